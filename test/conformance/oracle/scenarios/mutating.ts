import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import {
  ADMISSION,
  applying,
  conditions,
  mutating,
  patching,
  rule,
  settled,
  validating,
  validations,
  variables,
} from '../policies.ts'
import { cmBody, ns, patch, post, put } from '../../engine/steps.ts'

const maps = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`

/** Builds a rule that matches creates and updates of the ConfigMap called `name`. */
const named = (name: string): object =>
  rule({ operations: ['CREATE', 'UPDATE'], resources: ['configmaps'], resourceNames: [name] })

const label = (key: string, value: string): object =>
  applying(`Object{metadata: Object.metadata{labels: {"${key}": "${value}"}}}`)

const pod = (name: string, more: object = {}): object => ({
  metadata: { name },
  spec: { containers: [{ name: 'a', image: 'a' }], ...more },
})

/** Valid and invalid mutations, which test the validation of the policy itself. None is stored. */
const policySpecs: Readonly<Record<string, object>> = {
  types: { mutations: [{}, { patchType: 'X' }, { patchType: 'JSONPatch' }, { patchType: 'ApplyConfiguration' }] },
  both: {
    mutations: [
      { ...patching('[]'), applyConfiguration: { expression: 'Object{}' } },
      { ...applying('Object{}'), jsonPatch: { expression: '[]' } },
    ],
  },
  blank: { mutations: [applying(' '), patching(' ')] },
  returns: {
    mutations: [applying('1'), applying('Object.spec{}'), applying('{"a": 1}'), patching('1'), patching('[1]')],
  },
  names: {
    mutations: [applying('Foo{}'), applying('Objects{}'), applying('Object'), applying('string{}'), patching('nope')],
  },
  fields: {
    mutations: [
      patching('[JSONPatch{op: 1}]'),
      patching('[JSONPatch{op: "add", path: ["a"], from: null}]'),
      applying('Object{spec: nope}'),
      applying('Object{spec: Object.spec{a: object.nope.x, ?b: 1, ?c: optional.none()}}'),
    ],
  },
  escaping: { mutations: [patching('[JSONPatch{op: "add", path: "/" + jsonpatch.escapeKey("a/b"), value: 1}]')] },
  'escaping-elsewhere': { ...conditions({ a: 'jsonpatch.escapeKey("a") == "a"' }), mutations: [patching('[]')] },
  variables: {
    ...variables({ a: 'Object{}', b: '1', 'c-d': '1', e: ' ' }),
    mutations: [applying('Object{spec: Object.spec{replicas: variables.b}}'), patching('variables.b')],
  },
  params: { mutations: [applying('Object{spec: Object.spec{replicas: params.x}}')] },
  reinvocation: { mutations: [applying('Object{}')], reinvocationPolicy: 'Always' },
  nothing: { mutations: [], reinvocationPolicy: '' },
}

const dry = ([name, spec]: readonly [string, object]): RequestStep =>
  post(name, `${ADMISSION}/mutatingadmissionpolicies?dryRun=All`, {
    metadata: { name },
    spec: {
      matchConstraints: { resourceRules: [rule({ operations: ['CREATE'] })] },
      reinvocationPolicy: 'Never',
      ...spec,
    },
  })

/** Policy specs, each of which mutates the ConfigMap of the same name. The write's response shows the result. */
const policiesByConfigMap: Readonly<Record<string, object>> = {
  'apply-adds': { mutations: [applying('Object{data: {"a": "b"}}')] },
  'apply-twice': { mutations: [label('a', 'b'), label('c', 'd')] },
  'apply-sees': {
    mutations: [label('a', 'b'), applying('Object{data: {"seen": string(has(object.metadata.labels.a))}}')],
  },
  'apply-typed': { mutations: [applying('Object{metadata: Object.metadata{labels: Object.metadata.labels{a: "b"}}}')] },
  'apply-misnamed': { mutations: [applying('Object{metadata: Object.meta{labels: Object.meta.labels{a: "b"}}}')] },
  'apply-unknown': { mutations: [applying('Object{nope: 1}')] },
  'apply-mistyped': { mutations: [applying('Object{data: {"a": 1}}')] },
  'apply-error': { mutations: [applying('Object{data: {"a": object.data.nope}}')] },
  'apply-ignored': { failurePolicy: 'Ignore', mutations: [applying('Object{data: {"a": object.data.nope}}')] },
  'apply-half': { mutations: [label('a', 'b'), applying('Object{nope: 1}')] },
  'apply-half-ignored': { failurePolicy: 'Ignore', mutations: [label('a', 'b'), applying('Object{nope: 1}')] },
  'apply-name': { mutations: [applying('Object{metadata: Object.metadata{name: "other"}}')] },
  'patch-adds': { mutations: [patching('[JSONPatch{op: "add", path: "/data/a", value: "b"}]')] },
  'patch-all': {
    mutations: [
      patching(`[
        JSONPatch{op: "test", path: "/data/k", value: "v"},
        JSONPatch{op: "copy", from: "/data/k", path: "/data/l"},
        JSONPatch{op: "move", from: "/data/k", path: "/data/m"},
        JSONPatch{op: "replace", path: "/data/l", value: "w"},
        JSONPatch{op: "add", path: "/metadata/labels", value: {"a": "b"}},
        JSONPatch{op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("x.y/z"), value: "c"}
      ]`),
    ],
  },
  'patch-object': {
    mutations: [
      patching('[JSONPatch{op: "add", path: "/metadata/labels", value: Object.metadata.labels{a: object.data.k}}]'),
    ],
  },
  'patch-misnamed': {
    mutations: [
      patching('[JSONPatch{op: "add", path: "/metadata", value: Object.metadata{labels: Object.x{a: "b"}}}]'),
    ],
  },
  'patch-test-fails': {
    mutations: [
      patching(
        '[JSONPatch{op: "add", path: "/data/a", value: "b"}, JSONPatch{op: "test", path: "/data/k", value: "x"}]',
      ),
    ],
  },
  'patch-missing': { mutations: [patching('[JSONPatch{op: "remove", path: "/data/nope"}]')] },
  'patch-nowhere': { mutations: [patching('[JSONPatch{op: "add", path: "/a/b/c", value: 1}]')] },
  'patch-replaces-nothing': { mutations: [patching('[JSONPatch{op: "replace", path: "/data/a", value: "b"}]')] },
  'patch-operation': { mutations: [patching('[JSONPatch{op: "nope", path: "/data/a"}]')] },
  'patch-unknown': { mutations: [patching('[JSONPatch{op: "add", path: "/nope", value: 1}]')] },
  'patch-mistyped': { mutations: [patching('[JSONPatch{op: "add", path: "/data/a", value: 1}]')] },
  'patch-empty': { mutations: [patching('[]')] },
  'condition-no': { ...conditions({ a: 'object.data.k == "x"' }), mutations: [label('a', 'b')] },
  'condition-error': { ...conditions({ a: 'object.data.nope == "x"' }), mutations: [label('a', 'b')] },
  'condition-ignored': {
    failurePolicy: 'Ignore',
    ...conditions({ a: 'object.data.nope == "x"' }),
    mutations: [label('a', 'b')],
  },
  variables: {
    ...variables({ a: 'object.data.k + "!"', b: 'variables.a + "?"' }),
    mutations: [applying('Object{data: {"made": variables.b, "by": request.userInfo.username}}')],
  },
  authorizer: {
    mutations: [applying('Object{data: {"may": string(authorizer.requestResource.check("update").allowed())}}')],
  },
}

const LABELS = 'has(object.metadata.labels) ? string(size(object.metadata.labels)) : "none"'

export default [
  {
    name: 'mutating-expressions',
    about: 'mutations are compiled when they are written',
    steps: Object.entries(policySpecs).map(dry),
  },
  {
    name: 'mutating-answers',
    about: 'what mutations make of a write, and how they fail',
    steps: [
      ns('m-a'),
      ...Object.entries(policiesByConfigMap).flatMap(([name, spec]) => mutating(name, { spec, rules: [named(name)] })),
      settled,
      ...Object.keys(policiesByConfigMap).map((name) => post(`create-${name}`, maps('m-a'), cmBody(name))),
    ],
  },
  {
    name: 'mutating-sidecar',
    about: 'the sidecar of the documentation',
    steps: [
      ns('m-b'),
      post('account', '/api/v1/namespaces/m-b/serviceaccounts', { metadata: { name: 'default' } }),
      ...mutating('sidecar-policy.example.com', {
        spec: {
          failurePolicy: 'Fail',
          reinvocationPolicy: 'IfNeeded',
          ...conditions({
            'does-not-already-have-sidecar':
              '!has(object.spec.initContainers) || !object.spec.initContainers.exists(ic, ic.name == "mesh-proxy")',
          }),
          mutations: [
            applying(`Object{
              spec: Object.spec{
                initContainers: [
                  Object.spec.initContainers{
                    name: "mesh-proxy",
                    image: "mesh/proxy:v1.0.0",
                    args: ["proxy", "sidecar"],
                    restartPolicy: "Always"
                  }
                ]
              }
            }`),
          ],
        },
        rules: [rule({ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] })],
      }),
      settled,
      post('pod', '/api/v1/namespaces/m-b/pods', pod('a')),
      post('other-init', '/api/v1/namespaces/m-b/pods', pod('b', { initContainers: [{ name: 'i', image: 'i' }] })),
      post('has-it', '/api/v1/namespaces/m-b/pods', pod('c', { initContainers: [{ name: 'mesh-proxy', image: 'i' }] })),
    ],
  },
  {
    name: 'mutating-pods',
    about: 'mutations of lists by their keys, and of what is replaced as a whole',
    steps: [
      ns('m-c'),
      post('account', '/api/v1/namespaces/m-c/serviceaccounts', { metadata: { name: 'default' } }),
      ...Object.entries({
        container:
          '{containers: [Object.spec.containers{name: "a", env: [Object.spec.containers.env{name: "x", value: "y"}]}]}',
        selector: '{nodeSelector: {"a": "b"}}',
        tolerations: '{tolerations: [Object.spec.tolerations{key: "a", operator: "Exists"}]}',
        arguments: '{containers: [Object.spec.containers{name: "a", args: ["b"]}]}',
        keyless: '{containers: [Object.spec.containers{image: "b"}]}',
        reference: '{securityContext: Object.spec.securityContext{runAsNonRoot: true, runAsUser: 5}}',
        atomic:
          '{affinity: Object.spec.affinity{nodeAffinity: Object.spec.affinity.nodeAffinity{requiredDuringSchedulingIgnoredDuringExecution: Object.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution{nodeSelectorTerms: []}}}}',
      }).flatMap(([name, fields]) =>
        mutating(name, {
          spec: { mutations: [applying(`Object{spec: Object.spec${fields}}`)] },
          rules: [rule({ operations: ['CREATE'], resources: ['pods'], resourceNames: [name] })],
        }),
      ),
      settled,
      ...['container', 'selector', 'tolerations', 'arguments', 'keyless', 'reference', 'atomic'].map((name) =>
        post(`pod-${name}`, '/api/v1/namespaces/m-c/pods', pod(name)),
      ),
    ],
  },
  {
    name: 'mutating-reinvocation',
    about: 'who sees once more what others have changed',
    steps: [
      ns('m-d'),
      ...['a', 'c'].flatMap((name) =>
        mutating(name, {
          spec: { reinvocationPolicy: 'Never', mutations: [label(name, 'x')] },
          rules: [rule({ operations: ['CREATE', 'UPDATE'], resources: ['configmaps'] })],
        }),
      ),
      ...mutating('b', {
        spec: {
          reinvocationPolicy: 'IfNeeded',
          mutations: [applying(`Object{metadata: Object.metadata{annotations: {"seen": ${LABELS}}}}`)],
        },
        rules: [rule({ operations: ['CREATE', 'UPDATE'], resources: ['configmaps'] })],
      }),
      settled,
      post('create', maps('m-d'), cmBody('a')),
      put('update', `${maps('m-d')}/a`, cmBody('a', { k: 'w' })),
      patch('patch', `${maps('m-d')}/a`, 'merge', { data: { k: 'x' } }),
      patch('apply', `${maps('m-d')}/b?fieldManager=me`, 'apply', cmBody('b')),
      post('dry', `${maps('m-d')}?dryRun=All`, cmBody('c')),
    ],
  },
  {
    name: 'mutating-before-validating',
    about: 'policies that judge see what policies that change have made',
    steps: [
      ns('m-e'),
      ...mutating('mend', { spec: { mutations: [applying('Object{data: {"k": "good"}}')] }, rules: [named('mended')] }),
      ...validating('judge', {
        spec: validations('object.data.k == "good"'),
        rules: [rule({ resources: ['configmaps'] })],
      }),
      settled,
      post('mended', maps('m-e'), cmBody('mended')),
      post('other', maps('m-e'), cmBody('other')),
    ],
  },
  {
    name: 'mutating-params',
    about: 'mutations with parameters, bound well and badly',
    steps: [
      ns('m-f'),
      post('param', maps('m-f'), cmBody('param', { team: 'a' }, { labels: { role: 'param' } })),
      post('second', maps('m-f'), cmBody('second', { team: 'b' }, { labels: { role: 'param' } })),
      ...Object.entries({
        named: { name: 'param', parameterNotFoundAction: 'Deny' },
        chosen: { selector: { matchLabels: { role: 'param' } }, parameterNotFoundAction: 'Deny' },
        missing: { name: 'none', parameterNotFoundAction: 'Deny' },
        allowed: { name: 'none', parameterNotFoundAction: 'Allow' },
      }).flatMap(([name, paramRef]) =>
        mutating(name, {
          spec: {
            paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
            mutations: [applying('Object{metadata: Object.metadata{labels: {params.data.team: "x"}}}')],
          },
          rules: [named(name)],
          binding: { paramRef },
        }),
      ),
      ...mutating('unknown', {
        spec: {
          paramKind: { apiVersion: 'x.example.com/v1', kind: 'Limit' },
          mutations: [applying('Object{}')],
        },
        rules: [named('unknown')],
        binding: { paramRef: { name: 'a', parameterNotFoundAction: 'Deny' } },
      }),
      settled,
      ...['named', 'chosen', 'missing', 'allowed', 'unknown'].map((name) =>
        post(`create-${name}`, maps('m-f'), cmBody(name)),
      ),
    ],
  },
  {
    name: 'mutating-subresources',
    about: 'mutations of a Scale, of a status, of a Binding',
    steps: [
      ns('m-g'),
      ...mutating('scale', {
        spec: { mutations: [applying('Object{spec: Object.spec{replicas: 7}}')] },
        rules: [rule({ operations: ['UPDATE'], resources: ['deployments/scale'] })],
      }),
      ...mutating('status', {
        spec: { mutations: [applying('Object{status: Object.status{replicas: 9}}')] },
        rules: [rule({ operations: ['UPDATE'], resources: ['deployments/status'] })],
      }),
      ...mutating('binding', {
        spec: { mutations: [applying('Object{metadata: Object.metadata{labels: {"bound": "yes"}}}')] },
        rules: [rule({ operations: ['CREATE'], resources: ['pods/binding'] })],
      }),
      settled,
      post('deployment', '/apis/apps/v1/namespaces/m-g/deployments', {
        metadata: { name: 'a' },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } },
        },
      }),
      patch('patch-scale', '/apis/apps/v1/namespaces/m-g/deployments/a/scale', 'merge', { spec: { replicas: 2 } }),
      patch('patch-status', '/apis/apps/v1/namespaces/m-g/deployments/a/status', 'merge', { status: { replicas: 1 } }),
      post('account', '/api/v1/namespaces/m-g/serviceaccounts', { metadata: { name: 'default' } }),
      post('pod', '/api/v1/namespaces/m-g/pods', pod('a')),
      post('bind', '/api/v1/namespaces/m-g/pods/a/binding', {
        metadata: { name: 'a' },
        target: { kind: 'Node', name: 'n' },
      }),
      { id: 'bound', method: 'GET', path: '/api/v1/namespaces/m-g/pods/a' },
    ],
  },
] satisfies readonly Scenario[]

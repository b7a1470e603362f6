// Admission of a custom resource in a version other than the one that a webhook or a policy lists.
import { RESPONDER } from '../../engine/responder.ts'
import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import {
  applying,
  conditions,
  mutating,
  only,
  patching,
  rule,
  settled,
  validating,
  webhook,
  webhooks,
} from '../policies.ts'
import { del, get, patch, post, put } from '../../engine/steps.ts'

const GROUP = 'stable.example.com'

const text = { type: 'string' }
const count = { type: 'integer' }

const version = (name: string, stored: string, fields: object, served = true): object => ({
  name,
  served,
  storage: name === stored,
  subresources: { status: {}, scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' } },
  schema: {
    openAPIV3Schema: {
      type: 'object',
      properties: {
        spec: { type: 'object', properties: { cron: text, replicas: count, ...fields } },
        status: { type: 'object', properties: { replicas: count } },
      },
    },
  },
})

const kindOf = (plural: string): string => `${plural[0]!.toUpperCase()}${plural.slice(1, -1)}`

/** Creates a CRD whose versions have different fields, including one with a default. `v1alpha1` is not served. */
const crd = (plural: string, stored: string, converter?: string): RequestStep =>
  post(`crd-${plural}`, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      names: { plural, kind: kindOf(plural) },
      scope: 'Namespaced',
      ...(converter !== undefined && {
        conversion: {
          strategy: 'Webhook',
          webhook: { clientConfig: { url: `${RESPONDER}/${converter}` }, conversionReviewVersions: ['v1'] },
        },
      }),
      versions: [
        version('v1', stored, { hostPort: text, old: text, oldDefault: { ...text, default: 'one' } }),
        version('v2', stored, { host: text, port: text, newDefault: { ...text, default: 'two' } }),
        version('v3', stored, { host: text, port: text }),
        version('v1alpha1', stored, { host: text, port: text }, false),
      ],
    },
  })

/** Crontabs have a conversion webhook, and the others have the strategy None. */
const PLURALS = ['crontabs', 'newers', 'olders']
const crds = [crd('crontabs', 'v1', 'convert'), crd('newers', 'v2'), crd('olders', 'v1'), { sleep: 3000 }]

/** Mutating policies need a CRD's OpenAPI schema, which the server polls every five seconds. */
const schemasLoaded = { sleep: 7000 }

const at = (plural: string, of = 'v2'): string => `/apis/${GROUP}/${of}/namespaces/default/${plural}`

const SPEC = { host: 'example.com', port: '80', replicas: 1 }

const body = (plural: string, name: string, spec: object = SPEC, of = 'v2', metadata: object = {}): object => ({
  apiVersion: `${GROUP}/${of}`,
  kind: kindOf(plural),
  metadata: { name, labels: { for: name }, ...metadata },
  spec,
})

const create = (plural: string, name: string): RequestStep =>
  post(`${plural}-create-${name}`, at(plural), body(plural, name))

/** Creates an object in `v2`, and reads it in `v1`. */
const createEach = (...names: readonly string[]): RequestStep[] =>
  PLURALS.flatMap((plural) =>
    names.flatMap((name) => [create(plural, name), get(`${plural}-get-${name}`, `${at(plural, 'v1')}/${name}`)]),
  )

/** Every kind of write to one object, in `v2`. */
const writeEach = (name: string): RequestStep[] =>
  PLURALS.flatMap((plural) => {
    const [id, path] = [`${plural}-${name}`, `${at(plural)}/${name}`]
    const resourceVersion = `\${${plural}-create-${name}:metadata.resourceVersion}`
    return [
      create(plural, name),
      put(`${id}-update`, path, body(plural, name, { ...SPEC, port: '81' }, 'v2', { resourceVersion })),
      patch(`${id}-patch`, path, 'merge', { spec: { port: '82' } }),
      patch(`${id}-apply`, `${path}?fieldManager=me&force=true`, 'apply', body(plural, name, { ...SPEC, port: '83' })),
      patch(`${id}-status`, `${path}/status`, 'merge', { status: { replicas: 1 } }),
      patch(`${id}-scale`, `${path}/scale`, 'merge', { spec: { replicas: 2 } }),
      get(`${id}-get`, `${at(plural, 'v1')}/${name}`),
      del(`${id}-delete`, path),
      patch(`${id}-apply-new`, `${path}?fieldManager=me`, 'apply', body(plural, name)),
      del(`${id}-delete-all`, `${at(plural)}?labelSelector=for%3D${name}`),
    ]
  })

const rulesFor = (versions: string, more: object = {}): object[] => [
  rule({ apiGroups: [GROUP], apiVersions: versions.split(' '), resources: ['*/*'], ...more }),
]

/** A webhook for the objects that are labelled with the first part of its name. */
const hook = (name: string, path: string, versions: string, more: object = {}): object =>
  webhook(name, path, { rules: rulesFor(versions), ...only(name.split('.')[0]!), ...more })

/** Webhooks that show which version each way of matching selects. */
const matching = [
  hook('all', 'show/all', 'v1'),
  webhook('scale', 'show/scale', { rules: rulesFor('v1', { resources: ['*/scale'] }) }),
  hook('exact', 'show/exact', 'v1', { matchPolicy: 'Exact' }),
  hook('same', 'show/same', 'v2'),
  hook('several', 'show/several', 'v3 v1'),
  hook('rules', 'show/rules', '', { rules: [...rulesFor('v3'), ...rulesFor('v1')] }),
  hook('unserved', 'show/unserved', 'v1alpha1'),
  hook(
    'holds',
    'show/holds',
    'v1',
    conditions({ a: "object.apiVersion.endsWith('/v1') && request.kind.version == 'v1'" }),
  ),
  hook('field', 'show/field', 'v1', conditions({ a: 'has(object.spec.hostPort)' })),
  hook('resource', 'show/resource', 'v1', conditions({ a: "request.resource.version == 'v1'" })),
]
const MATCHING = ['exact', 'same', 'several', 'rules', 'unserved', 'holds', 'field', 'resource']

const BUILT_IN = [
  ['built-in', {}],
  ['built-in-ignore', { failurePolicy: 'Ignore' }],
] as const

const FIELDS = "['host', 'hostPort', 'newDefault', 'old', 'oldDefault', 'port']"

/** An expression for the version and the fields of an object. */
const describe = (object: string): string =>
  `(${object} == null ? 'null' : string(${object}.apiVersion) + ' ' + ` +
  `${FIELDS}.filter(key, key in ${object}.spec).map(key, key + '=' + string(${object}.spec[key])).join(','))`

const VERSIONS =
  "[request.kind.version, request.requestKind.version, request.resource.version, request.requestResource.version].join(',')"

/** A validating policy that reports an expression's value in a warning. */
const reporting = (name: string, versions: string, expression: string, spec = {}, binding = {}): RequestStep[] =>
  validating(name, {
    rules: rulesFor(versions),
    spec: { validations: [{ expression: 'false', messageExpression: expression }], ...spec },
    binding: { validationActions: ['Warn'], matchResources: only(name), ...binding },
  })

const WRITES = { operations: ['CREATE', 'UPDATE'], resources: ['*'] }

/** A mutating policy for the objects that are labelled with the first part of its name. */
const changing = (name: string, versions: string, mutations: readonly object[], spec = {}): RequestStep[] =>
  mutating(name, {
    rules: rulesFor(versions, WRITES),
    spec: { mutations, ...spec },
    binding: { matchResources: only(name.split('.')[0]!) },
  })

const setting = (field: string, expression: string): object =>
  patching(`[JSONPatch{op: 'add', path: '${field}', value: ${expression}}]`)

const labelling = (name: string): object => applying(`Object{metadata: Object.metadata{labels: {'${name}': 'x'}}}`)

const IF_NEEDED = { reinvocationPolicy: 'IfNeeded' }
const IGNORE = { failurePolicy: 'Ignore' }

const paramsOf = (plural: string, of: string): object => ({
  paramKind: { apiVersion: `${GROUP}/${of}`, kind: kindOf(plural) },
})

const FAILING = ['vw', 'vw-ignore', 'vw-conditions', 'mw', 'mw-ignore', 'vp', 'vp-ignore', 'mp', 'mp-ignore']

export default [
  {
    name: 'versions-validating-webhooks',
    about: 'the version in which a validating webhook receives a custom resource',
    steps: [
      ...crds,
      webhooks('Validating', 'all', ...matching),
      settled,
      ...writeEach('all'),
      ...createEach(...MATCHING),
    ],
  },
  {
    name: 'versions-mutating-webhooks',
    about: 'the version in which a mutating webhook receives a custom resource, and how its patch is converted back',
    steps: [
      ...crds,
      webhooks(
        'Mutating',
        'all',
        ...matching,
        hook('label', 'label/seen', 'v1', { rules: rulesFor('v1', { ...WRITES, resources: ['*', '*/status'] }) }),
        hook('converted', 'set/hostPort/other:1', 'v1'),
        hook('own', 'set/old/x', 'v1'),
        hook('unknown', 'set/unknown/x', 'v1'),
        hook('invalid', 'set/cron/1', 'v1'),
        hook('chain.a', 'set/old/x', 'v1'),
        hook('chain.b', 'show/b', 'v1'),
        hook('chain.c', 'set/port/http', 'v3'),
        hook('chain.d', 'show/d', 'v2'),
        hook('again.a', 'label/first', 'v1', IF_NEEDED),
        hook('again.b', 'show/b', 'v1', IF_NEEDED),
        hook('again.c', 'set/port/http', 'v2'),
        hook('again.d', 'label/second', 'v2'),
      ),
      settled,
      ...writeEach('all'),
      ...writeEach('label'),
      ...createEach(...MATCHING, 'converted', 'own', 'unknown', 'invalid', 'chain', 'again'),
    ],
  },
  {
    name: 'versions-validating-policies',
    about: 'the version in which a validating policy sees a custom resource and its parameters',
    steps: [
      ...crds,
      ...PLURALS.map((plural) => create(plural, 'param')),
      ...reporting('all', 'v1', `${VERSIONS} + ' ' + ${describe('object')} + ' ' + ${describe('oldObject')}`),
      ...reporting('same', 'v2', describe('object')),
      ...reporting('several', 'v3 v1', VERSIONS),
      ...reporting('unserved', 'v1alpha1', describe('object')),
      ...reporting('bound', '*', VERSIONS, {}, { matchResources: { ...only('bound'), resourceRules: rulesFor('v1') } }),
      ...reporting('exact', '', VERSIONS, {
        matchConstraints: { matchPolicy: 'Exact', resourceRules: rulesFor('v1') },
      }),
      ...reporting('field', 'v1', VERSIONS, conditions({ a: 'has(object.spec.hostPort)' })),
      ...reporting('resource', 'v1', VERSIONS, conditions({ a: "request.resource.version == 'v1'" })),
      ...validating('denies', {
        rules: rulesFor('v1'),
        spec: { validations: [{ expression: "!has(object.spec.hostPort) || !object.spec.hostPort.endsWith(':80')" }] },
        binding: { matchResources: only('denies') },
      }),
      ...PLURALS.flatMap((plural) =>
        ['v1', 'v2'].flatMap((of) =>
          reporting(`params-${plural}-${of}`, 'v2', describe('params'), paramsOf(plural, of), {
            paramRef: {
              parameterNotFoundAction: 'Deny',
              ...(of === 'v1' ? { name: 'param' } : { selector: { matchLabels: { for: 'param' } } }),
            },
          }),
        ),
      ),
      schemasLoaded,
      ...writeEach('all'),
      ...createEach('same', 'several', 'unserved', 'bound', 'exact', 'field', 'resource', 'denies'),
      ...PLURALS.flatMap((plural) => ['v1', 'v2'].map((of) => create('crontabs', `params-${plural}-${of}`))),
    ],
  },
  {
    name: 'versions-mutating-policies',
    about: 'the version in which a mutating policy changes a custom resource',
    steps: [
      ...crds,
      ...changing('all', 'v1', [
        setting(
          '/spec/cron',
          `${VERSIONS} + ' ' + (oldObject == null ? '' : oldObject.spec.?hostPort.orValue('none'))`,
        ),
      ]),
      ...changing('applied', 'v1', [labelling('seen')]),
      ...changing('converted', 'v1', [applying("Object{spec: Object.spec{hostPort: 'other:1'}}")]),
      ...changing('own', 'v1', [setting('/spec/old', "'x'"), setting('/spec/cron', describe('object'))]),
      ...changing('field', 'v1', [setting('/spec/cron', "'x'")], conditions({ a: 'has(object.spec.hostPort)' })),
      ...changing(
        'resource',
        'v1',
        [setting('/spec/cron', "'x'")],
        conditions({ a: "request.resource.version == 'v1'" }),
      ),
      // The real server runs policies in a random order and keeps only the last version's changes, so count the labels.
      ...validating('mixed', {
        rules: rulesFor('v2'),
        spec: { validations: [{ expression: 'false', messageExpression: 'string(object.metadata.labels.size())' }] },
        binding: { matchResources: only('mixed') },
      }),
      ...changing('mixed.a', 'v1', [setting('/metadata/labels/first', "'x'")]),
      ...changing('mixed.b', 'v2', [setting('/metadata/labels/second', "'x'")]),
      ...changing(
        'again.a',
        'v1',
        [setting('/spec/cron', "object.metadata.labels.?second.orValue('none')")],
        IF_NEEDED,
      ),
      ...changing('again.b', 'v1', [setting('/metadata/labels/second', "'x'")]),
      schemasLoaded,
      ...writeEach('all'),
      // Send at most one field that the policy's version lacks. With several, the ApplyConfiguration's error would name
      // a random one.
      ...PLURALS.flatMap((plural) => [
        post(`${plural}-applied`, at(plural, 'v3'), body(plural, 'applied', { host: 'example.com' }, 'v3')),
        post(`${plural}-converted`, at(plural, 'v3'), body(plural, 'converted', { cron: '*' }, 'v3')),
        get(`${plural}-get-converted`, `${at(plural, 'v1')}/converted`),
      ]),
      ...createEach('own', 'field', 'resource', 'mixed', 'again'),
    ],
  },
  {
    name: 'versions-impossible-mutations',
    about: 'a mutating policy for a version that is not served, or for another version of a built-in kind',
    steps: [
      crd('olders', 'v1'),
      { sleep: 3000 },
      ...changing('unserved', 'v1alpha1', [setting('/spec/cron', "'x'")]),
      ...changing('unserved-ignore', 'v1alpha1', [setting('/spec/cron', "'x'")], IGNORE),
      ...BUILT_IN.flatMap(([name, more]) =>
        mutating(name, {
          rules: [
            rule({ apiGroups: ['autoscaling'], apiVersions: ['v1'], resources: ['horizontalpodautoscalers'] }),
            rule({ apiGroups: ['events.k8s.io'], apiVersions: ['v1'], resources: ['events'] }),
          ],
          spec: { mutations: [setting('/metadata/labels/seen', "'x'")], ...more },
          binding: { matchResources: only(name) },
        }),
      ),
      schemasLoaded,
      create('olders', 'unserved'),
      create('olders', 'unserved-ignore'),
      ...BUILT_IN.flatMap(([name]) => [
        ...['v1', 'v2'].map((of) =>
          post(`${name}-${of}`, `/apis/autoscaling/${of}/namespaces/default/horizontalpodautoscalers`, {
            metadata: { name: `${name}-${of}`, labels: { for: name } },
            spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name } },
          }),
        ),
        post(`${name}-event`, '/api/v1/namespaces/default/events', {
          metadata: { name, labels: { for: name } },
          involvedObject: { namespace: 'default', name },
        }),
      ]),
    ],
  },
  {
    name: 'versions-failed-conversions',
    about: 'admission that needs a conversion which fails',
    steps: [
      crd('brokens', 'v2', 'convert-fails'),
      crd('oneways', 'v2', 'convert-to-v1'),
      { sleep: 3000 },
      webhooks(
        'Validating',
        'all',
        hook('vw', 'allow', 'v1'),
        hook('vw-ignore', 'allow', 'v1', IGNORE),
        hook('vw-conditions', 'allow', 'v1', conditions({ a: 'false' })),
      ),
      webhooks('Mutating', 'all', hook('mw', 'label/seen', 'v1'), hook('mw-ignore', 'label/seen', 'v1', IGNORE)),
      ...reporting('vp', 'v1', VERSIONS),
      ...reporting('vp-ignore', 'v1', VERSIONS, IGNORE),
      ...changing('mp', 'v1', [setting('/spec/cron', "'x'")]),
      ...changing('mp-ignore', 'v1', [setting('/spec/cron', "'x'")], IGNORE),
      create('brokens', 'param'),
      ...reporting('params', 'v2', describe('params'), paramsOf('brokens', 'v1'), {
        paramRef: { name: 'param', parameterNotFoundAction: 'Deny' },
      }),
      schemasLoaded,
      ...['brokens', 'oneways'].flatMap((plural) => FAILING.map((name) => create(plural, name))),
      create('brokens', 'params'),
    ],
  },
] satisfies readonly Scenario[]

import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { mutating, only, patching, rule, settled, webhook, webhooks } from '../policies.ts'
import { cmBody, del, ns, patch, post, put } from '../../engine/steps.ts'

const maps = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`

const create = (namespace: string, name: string): RequestStep =>
  post(`create-${name}`, maps(namespace), cmBody(name, { k: 'v' }, { labels: { for: name } }))

/** Maps a ConfigMap's name to the URL path of its webhook, which selects the webhook's response. */
const webhookPaths: Readonly<Record<string, string>> = {
  allow: 'allow',
  deny: 'deny',
  message: 'deny/not so',
  reason: 'deny//TooManyRequests',
  code: 'deny/not so/Invalid/418',
  'low-code': 'deny/not so//200',
  warn: 'warn/first/second',
  'wrong-uid': 'other-uid',
  empty: 'empty',
  'other-kind': 'other-kind',
  'other-version': 'other-version',
  'patch-without-type': 'patch-without-type',
  'type-without-patch': 'type-without-patch',
  'other-type': 'other-type',
  'no-patch': 'no-patch',
  'no-json': 'no-json',
  adds: 'patch/add/data.a/"b"',
  'removes-nothing': 'patch/remove/data.nope',
  nowhere: 'patch/add/a.b.c/1',
  mistyped: 'patch/add/data.a/1',
  unknown: 'patch/add/nope/1',
  renames: 'patch/replace/metadata.name/"other"',
}

/** The values that mutating webhooks write to `managedFields`, by case name. */
const owners: Readonly<Record<string, readonly object[]>> = {
  nobody: [],
  empty: [{}],
  version: [{ manager: 'a', operation: 'Update', fieldsType: 'FieldsV1', fieldsV1: {} }],
  type: [{ manager: 'a', operation: 'Update', apiVersion: 'v1', fieldsType: 'FieldsV2', fieldsV1: {} }],
  fields: [{ manager: 'a', operation: 'Update', apiVersion: 'v1', fieldsType: 'FieldsV1', fieldsV1: { data: {} } }],
  other: [{ manager: 'a', operation: 'Apply', apiVersion: 'v1', fieldsType: 'FieldsV1', fieldsV1: { 'f:data': {} } }],
}

const all = (kind: 'Validating' | 'Mutating'): RequestStep =>
  webhooks(
    kind,
    'all',
    ...Object.entries(webhookPaths).map(([name, path]) =>
      webhook(`${name}.all`, path.split('/').map(encodeURIComponent).join('/'), only(name)),
    ),
  )

const deployment = {
  metadata: { name: 'a' },
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } },
  },
}

const pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'a', image: 'a' }] } }

export default [
  {
    name: 'webhook-verdicts',
    about: 'what becomes of each answer of a validating webhook',
    steps: [ns('w-a'), all('Validating'), settled, ...Object.keys(webhookPaths).map((name) => create('w-a', name))],
  },
  {
    name: 'webhook-patches',
    about: 'what becomes of each answer of a mutating webhook',
    steps: [ns('w-b'), all('Mutating'), settled, ...Object.keys(webhookPaths).map((name) => create('w-b', name))],
  },
  {
    name: 'webhook-requests',
    about: 'what webhooks are told of a write',
    steps: [
      ns('w-c'),
      post('before', maps('w-c'), cmBody('a')),
      post('deployment', '/apis/apps/v1/namespaces/w-c/deployments', deployment),
      post('account', '/api/v1/namespaces/w-c/serviceaccounts', { metadata: { name: 'default' } }),
      post('pod', '/api/v1/namespaces/w-c/pods', pod),
      webhooks('Validating', 'tell', webhook('tell', 'tell', { rules: [rule({ resources: ['*/*'] })] })),
      settled,
      post('create', `${maps('w-c')}?fieldManager=me`, cmBody('b')),
      post('dry', `${maps('w-c')}?dryRun=All`, cmBody('c')),
      put('update', `${maps('w-c')}/a`, cmBody('a', { k: 'w' })),
      patch('patch', `${maps('w-c')}/a`, 'merge', { data: { k: 'x' } }),
      patch('apply', `${maps('w-c')}/d?fieldManager=me&force=true`, 'apply', cmBody('d')),
      del('delete', `${maps('w-c')}/a`, { propagationPolicy: 'Background' }),
      patch('status', '/apis/apps/v1/namespaces/w-c/deployments/a/status', 'merge', { status: { replicas: 1 } }),
      patch('scale', '/apis/apps/v1/namespaces/w-c/deployments/a/scale', 'merge', { spec: { replicas: 2 } }),
      post('bind', '/api/v1/namespaces/w-c/pods/a/binding', {
        metadata: { name: 'a' },
        target: { kind: 'Node', name: 'n' },
      }),
      post('evict', '/api/v1/namespaces/w-c/pods/a/eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'a' },
      }),
      post('token', '/api/v1/namespaces/w-c/serviceaccounts/default/token', {}),
      post('namespace', '/api/v1/namespaces', { metadata: { name: 'w-x' } }),
      del('delete-namespace', '/api/v1/namespaces/w-c'),
      post('cluster', '/apis/rbac.authorization.k8s.io/v1/clusterroles', { metadata: { name: 'a' } }),
      post('review', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
        spec: { resourceAttributes: { verb: 'get' } },
      }),
      post('configuration', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
        metadata: { name: 'other' },
      }),
    ],
  },
  {
    name: 'webhook-reinvocation',
    about: 'which webhooks and policies see once more what others have changed',
    steps: [
      ns('w-d'),
      webhooks(
        'Mutating',
        'first',
        webhook('a', 'label/a', { reinvocationPolicy: 'IfNeeded' }),
        webhook('b', 'label/b', { reinvocationPolicy: 'Never' }),
      ),
      webhooks('Mutating', 'second', webhook('c', 'label/c', { reinvocationPolicy: 'IfNeeded' })),
      settled,
      post('webhooks', maps('w-d'), cmBody('a')),
      ...mutating('policy', {
        spec: {
          reinvocationPolicy: 'IfNeeded',
          mutations: [
            patching(
              '[JSONPatch{op: "add", path: "/data/seen", value: has(object.metadata.labels) ? object.metadata.labels.map(k, k).sort().join(",") : ""}]',
            ),
          ],
        },
        rules: [rule({ operations: ['CREATE'], resources: ['configmaps'] })],
      }),
      settled,
      post('with-policy', maps('w-d'), cmBody('b')),
      patch('update', `${maps('w-d')}/a`, 'merge', { data: { k: 'w' } }),
    ],
  },
  {
    name: 'webhook-side-effects',
    about: 'webhooks and dry runs',
    steps: [
      ns('w-e'),
      ...(['Validating', 'Mutating'] as const).map((kind) =>
        webhooks(
          kind,
          'effects',
          webhook(`none.${kind.toLowerCase()}`, 'warn/none', { sideEffects: 'None', ...only('none') }),
          webhook(`dry.${kind.toLowerCase()}`, 'warn/dry', { sideEffects: 'NoneOnDryRun', ...only('dry') }),
        ),
      ),
      settled,
      ...['none', 'dry'].map((name) =>
        post(`dry-${name}`, `${maps('w-e')}?dryRun=All`, cmBody(name, {}, { labels: { for: name } })),
      ),
    ],
  },
  {
    name: 'webhook-versions',
    about: 'the version that a webhook wants to see, and the one that was written',
    steps: [
      ns('w-f'),
      webhooks(
        'Validating',
        'versions',
        webhook('exact.v2', 'tell', {
          ...only('exact'),
          matchPolicy: 'Exact',
          rules: [rule({ apiGroups: ['autoscaling'], apiVersions: ['v1'], resources: ['horizontalpodautoscalers'] })],
        }),
        webhook('equivalent.v2', 'tell', {
          ...only('equivalent'),
          rules: [rule({ apiGroups: ['autoscaling'], apiVersions: ['v1'], resources: ['horizontalpodautoscalers'] })],
        }),
        webhook('events.v2', 'tell', {
          ...only('events'),
          rules: [rule({ apiGroups: ['events.k8s.io'], apiVersions: ['v1'], resources: ['events'] })],
        }),
      ),
      settled,
      ...['exact', 'equivalent'].flatMap((name) =>
        ['v1', 'v2'].map((version) =>
          post(`${name}-${version}`, `/apis/autoscaling/${version}/namespaces/w-f/horizontalpodautoscalers`, {
            metadata: { name: `${name}-${version}`, labels: { for: name } },
            spec: { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'a' } },
          }),
        ),
      ),
      post('event', '/api/v1/namespaces/w-f/events', {
        metadata: { name: 'a', labels: { for: 'events' } },
        involvedObject: { namespace: 'w-f' },
      }),
    ],
  },
  {
    name: 'webhook-subresources',
    about: 'mutating webhooks on a Scale, a Binding, an Eviction and a status',
    steps: [
      ns('w-g'),
      post('deployment', '/apis/apps/v1/namespaces/w-g/deployments', deployment),
      post('account', '/api/v1/namespaces/w-g/serviceaccounts', { metadata: { name: 'default' } }),
      post('pod', '/api/v1/namespaces/w-g/pods', pod),
      webhooks(
        'Mutating',
        'parts',
        webhook('scale.parts', `patch/add/spec.replicas/7`, { rules: [rule({ resources: ['deployments/scale'] })] }),
        webhook('status.parts', 'patch/add/status.replicas/9', {
          rules: [rule({ resources: ['deployments/status'] })],
        }),
        webhook('binding.parts', `patch/add/metadata.labels/${encodeURIComponent('{"bound":"yes"}')}`, {
          rules: [rule({ resources: ['pods/binding'] })],
        }),
        webhook('eviction.parts', `patch/add/deleteOptions/${encodeURIComponent('{"dryRun":["All"]}')}`, {
          rules: [rule({ resources: ['pods/eviction'] })],
        }),
      ),
      settled,
      patch('scale', '/apis/apps/v1/namespaces/w-g/deployments/a/scale', 'merge', { spec: { replicas: 2 } }),
      patch('status', '/apis/apps/v1/namespaces/w-g/deployments/a/status', 'merge', { status: { replicas: 1 } }),
      post('evict', '/api/v1/namespaces/w-g/pods/a/eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'a' },
      }),
      post('bind', '/api/v1/namespaces/w-g/pods/a/binding', {
        metadata: { name: 'a' },
        target: { kind: 'Node', name: 'n' },
      }),
      { id: 'bound', method: 'GET', path: '/api/v1/namespaces/w-g/pods/a' },
    ],
  },
  {
    name: 'webhook-managed-fields',
    about: 'mutating webhooks that say who owns what',
    steps: [
      ns('w-h'),
      webhooks(
        'Mutating',
        'owners',
        ...Object.entries(owners).map(([name, value]) =>
          webhook(
            `${name}.owners`,
            `patch/add/metadata.managedFields/${encodeURIComponent(JSON.stringify(value))}`,
            only(name),
          ),
        ),
      ),
      settled,
      ...Object.keys(owners).map((name) => create('w-h', name)),
      put('update', `${maps('w-h')}/nobody`, cmBody('nobody', { k: 'w' }, { labels: { for: 'version' } })),
    ],
  },
] satisfies readonly Scenario[]

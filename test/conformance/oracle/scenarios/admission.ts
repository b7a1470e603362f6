import type { RequestStep, Scenario, SleepStep } from '../../engine/scenario.ts'
import { cmBody, del, ns, patch, post, put } from '../../engine/steps.ts'

const API = '/apis/admissionregistration.k8s.io/v1'

const policy = (name: string, spec: object, resources: readonly string[] = ['configmaps']): object => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name },
  spec: {
    matchConstraints: {
      resourceRules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources }],
    },
    ...spec,
  },
})

const validations = (...expressions: readonly string[]): object => ({
  validations: expressions.map((expression) => ({ expression })),
})

const variables = (entries: Readonly<Record<string, string>>): object => ({
  variables: Object.entries(entries).map(([name, expression]) => ({ name, expression })),
})

const conditions = (entries: Readonly<Record<string, string>>): object => ({
  matchConditions: Object.entries(entries).map(([name, expression]) => ({ name, expression })),
})

const params = { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }

/** Valid and invalid policy specs, which test the validation of the policy itself. None is stored. */
const policySpecs: Readonly<Record<string, object>> = {
  undeclared: validations('nope', 'params.x == 1', 'variables.a', 'object.x == 1'),
  types: validations('1', 'object.x', '[object.x]', '{"a": 1}', 'optional.of(1)', 'type(1)', 'request'),
  operators: validations('!', '!!!!', '-', '-- )', 'a && (!)', '[! ]', '!!true', '--1 == 1'),
  syntax: validations('!!!!', 'object.x ==', '\n nope', 'object.x.matches("[")', 'int("x") == 1'),
  fields: validations(
    'request.nope == 1',
    'request.namespace == ""',
    'namespaceObject.metadata.uid == ""',
    'namespaceObject.metadata.UID == ""',
    'namespaceObject.spec.x == 1',
    'request.userInfo.groups[0] == 1',
    'request.options.x == 1',
  ),
  authorizer: validations(
    'authorizer.requestResource.check("get").allowed()',
    'authorizer.group("").resource("pods").namespace("x").name("y").subresource("status").check("get").allowed()',
    'authorizer.check("x")',
    'authorizer.serviceAccount("a", "b").path("/x").check("get").reason() == ""',
    'authorizer.group("").resource("pods").fieldSelector("a=b").labelSelector("a=b").check("get").errored()',
  ),
  messages: {
    validations: [
      { expression: 'true', messageExpression: '1' },
      { expression: 'true', messageExpression: 'authorizer.path("/").check("get").reason()' },
      { expression: 'true', messageExpression: 'params.x' },
      { expression: 'true', messageExpression: '"a" + object.metadata.name' },
      { expression: 'true', messageExpression: ' ', message: 'a\nb', reason: 'Nope' },
      { expression: ' ', message: ' ' },
    ],
  },
  params: {
    ...params,
    validations: [{ expression: 'params.x == 1', messageExpression: 'string(params.x)' }],
    ...conditions({ a: 'params.x == 1' }),
  },
  'param-kinds': { paramKind: { apiVersion: 'a/b/c', kind: 'Con_figMap' }, ...validations('true') },
  'param-versions': { paramKind: { apiVersion: 'A_/V1', kind: 'C' }, ...validations('true') },
  'param-groups': { paramKind: { apiVersion: 'apps/', kind: 'C' }, ...validations('true') },
  variables: {
    ...variables({
      a: '1',
      b: 'variables.a + variables.c',
      'a-b': '1',
      in: 'nope',
      l: '[{"a": 1}]',
      r: 'request',
      e: ' ',
    }),
    ...validations(
      'variables.b == 1',
      'variables.a == "x"',
      'variables.d == 1',
      'variables.l[0].a == "x"',
      'variables.r.nope == 1',
    ),
  },
  conditions: {
    ...conditions({ a: 'nope', b: 'variables.x', c: '  1 ', d: 'params.x', e: 'request.operation == "CREATE"' }),
    ...validations('true'),
  },
  annotations: {
    auditAnnotations: [
      { key: 'a', valueExpression: 'nope' },
      { key: 'b', valueExpression: ' 1 ' },
      { key: 'c', valueExpression: 'null' },
      { key: 'd', valueExpression: 'object.x' },
      { key: 'e', valueExpression: '"x"' },
      { key: 'e', valueExpression: ' ' },
    ],
  },
}

const dryPolicy = ([name, spec]: readonly [string, object]): RequestStep =>
  post(name, `${API}/validatingadmissionpolicies?dryRun=All`, policy(name, spec))

const hook = (matchConditions: readonly object[]): object => ({
  name: 'a.b.c',
  clientConfig: { url: 'https://127.0.0.1:1' },
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
  matchConditions,
})

const hooks = (kind: string, ...webhooks: readonly object[]): RequestStep =>
  post(kind, `${API}/${kind.toLowerCase()}s?dryRun=All`, {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind,
    metadata: { name: 'w' },
    webhooks,
  })

const badConditions = [
  { name: 'a', expression: 'nope' },
  { name: 'b', expression: 'params.x == 1' },
  { name: 'c', expression: 'object.x' },
  { name: 'd', expression: 'authorizer.requestResource.check("get").allowed()' },
]

interface Bound {
  readonly policy: object
  readonly resources?: readonly string[]
  readonly binding?: object
}

/** Creates a ValidatingAdmissionPolicy and its binding, whose default action is Deny. */
const bound = (name: string, { policy: spec, resources, binding }: Bound): RequestStep[] => [
  post(name, `${API}/validatingadmissionpolicies`, policy(name, spec, resources)),
  post(`${name}-binding`, `${API}/validatingadmissionpolicybindings`, {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'], ...binding },
  }),
]

/** Waits for a policy change to take effect. A real server reloads its policies every second. */
const settled: SleepStep = { sleep: 2500 }

const maps = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`

/** Builds validations that always fail, so that each expression's value appears in a warning. */
const reporting = (...expressions: readonly string[]): object => ({
  validations: expressions.map((messageExpression) => ({ expression: 'false', messageExpression })),
})

const keysOf = (value: string): string =>
  `"${value}: " + (${value} == null ? "null" : dyn(${value}).map(k, k).sort().join(","))`

const pod = (name: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'a', image: 'a' }] },
})

const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'a' },
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } },
  },
}

/**
 * Policy specs, each of which applies to the ConfigMap of the same name. The write's response shows the policy's
 * verdict.
 */
const policiesByConfigMap: Readonly<Record<string, object>> = {
  plain: validations('object.data.k == "x"'),
  message: { validations: [{ expression: 'false', message: ' not so ' }] },
  expression: {
    validations: [{ expression: 'false', message: 'no', messageExpression: '"no " + object.metadata.name' }],
  },
  'message-error': { validations: [{ expression: 'false', message: 'no', messageExpression: 'string(object.nope)' }] },
  'message-blank': { validations: [{ expression: 'false', messageExpression: '"  "' }] },
  'message-lines': { validations: [{ expression: 'false', messageExpression: '"a\\nb"' }] },
  forbidden: { validations: [{ expression: 'false', reason: 'Forbidden' }] },
  large: { validations: [{ expression: 'false', reason: 'RequestEntityTooLarge' }] },
  second: validations('true', '1 == 2', '1 == 3'),
  error: validations('object.nope == 1'),
  'error-ignored': { failurePolicy: 'Ignore', ...validations('object.nope == 1') },
  'error-behind': { failurePolicy: 'Ignore', ...validations('object.nope == 1', 'false') },
  expensive: validations(
    '[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].all(a, lists.range(1000).all(b, lists.range(1000).all(c, c < 1000)))',
  ),
  variables: {
    ...variables({ a: 'object.data.k', b: 'variables.a + "!"', c: 'object.nope', d: 'variables.c' }),
    validations: [
      { expression: 'variables.b == "v!"' },
      { expression: 'variables.a == "x"', messageExpression: '"it is " + variables.b' },
    ],
  },
  'variable-errors': { ...variables({ c: 'object.nope', d: 'variables.c' }), ...validations('variables.d == 1') },
  'condition-no': {
    ...conditions({ a: 'object.metadata.name == "x"', b: 'object.nope == 1' }),
    ...validations('false'),
  },
  'condition-yes': { ...conditions({ a: 'request.operation == "CREATE"' }), ...validations('false') },
  'condition-error': { ...conditions({ a: 'object.nope == 1', b: 'true' }), ...validations('true') },
  'condition-errors': { ...conditions({ a: 'object.nope == 1', b: 'object.none == 1' }), ...validations('true') },
  'condition-ignored': {
    failurePolicy: 'Ignore',
    ...conditions({ a: 'object.nope == 1' }),
    ...validations('false'),
  },
  'condition-namespace': { ...conditions({ a: 'namespaceObject == null' }), ...validations('false') },
  namespace: validations('namespaceObject.metadata.labels["kubernetes.io/metadata.name"] == "x"'),
  authorizer: {
    validations: [
      { expression: 'authorizer.requestResource.check("update").allowed()' },
      { expression: 'authorizer.path("/x").check("get").allowed()' },
      { expression: 'authorizer.group("apps").resource("deployments").check("get").errored()' },
    ],
  },
  'authorizer-errors': validations('authorizer.path(" ").check("get").allowed()'),
  annotation: { auditAnnotations: [{ key: 'a', valueExpression: '"x" + object.nope' }] },
  'annotation-fine': { auditAnnotations: [{ key: 'a', valueExpression: 'object.metadata.name' }] },
}

/** Restricts a policy spec to the ConfigMap called `name`. */
const named = (name: string, spec: object): object => ({
  ...spec,
  matchConstraints: {
    resourceRules: [
      { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'], resourceNames: [name] },
    ],
  },
})

/** Builds a policy's `matchConstraints`, which select creates by label or by resource name. */
const about = (match: object = {}): object => ({
  matchConstraints: {
    resourceRules: [
      {
        apiGroups: ['*'],
        apiVersions: ['*'],
        operations: ['CREATE'],
        resources: ['configmaps', 'secrets', 'clusterroles', 'horizontalpodautoscalers'],
        ...('resourceNames' in match && match),
      },
    ],
    ...('resourceNames' in match ? {} : match),
  },
})

const rule = (more: object): object => ({
  apiGroups: ['*'],
  apiVersions: ['*'],
  operations: ['*'],
  resources: ['*'],
  ...more,
})

const selected = (name: string): object => ({ objectSelector: { matchLabels: { for: name } } })

const aimed: Readonly<Record<string, { readonly match: object; readonly binding?: object }>> = {
  object: { match: selected('object') },
  namespace: { match: { ...selected('namespace'), namespaceSelector: { matchLabels: { team: 'a' } } } },
  'not-namespace': {
    match: {
      ...selected('not-namespace'),
      namespaceSelector: { matchExpressions: [{ key: 'team', operator: 'DoesNotExist' }] },
    },
  },
  excluded: { match: { ...selected('excluded'), excludeResourceRules: [rule({ resources: ['secrets'] })] } },
  namespaced: { match: { ...selected('namespaced'), resourceRules: [rule({ scope: 'Namespaced' })] } },
  cluster: { match: { ...selected('cluster'), resourceRules: [rule({ scope: 'Cluster' })] } },
  groups: { match: { ...selected('groups'), resourceRules: [rule({ apiGroups: ['rbac.authorization.k8s.io'] })] } },
  versions: { match: { ...selected('versions'), resourceRules: [rule({ apiVersions: ['v2'] })] } },
  operations: { match: { ...selected('operations'), resourceRules: [rule({ operations: ['UPDATE', 'DELETE'] })] } },
  subresources: { match: { ...selected('subresources'), resourceRules: [rule({ resources: ['*/status'] })] } },
  bound: {
    match: selected('bound'),
    binding: { resourceRules: [rule({ resources: ['secrets'] })], namespaceSelector: { matchLabels: { team: 'a' } } },
  },
  'bound-object': { match: selected('bound-object'), binding: selected('else') },
}

interface Parameters {
  readonly ref?: object
  readonly [field: string]: unknown
}

const ref = (more: object): object => ({ parameterNotFoundAction: 'Deny', ...more })

const parameters: Readonly<Record<string, Parameters>> = {
  named: { ref: ref({ name: 'limit', namespace: 'g-f' }) },
  differs: { ref: ref({ name: 'other', namespace: 'g-f' }) },
  local: { ref: ref({ name: 'limit' }) },
  'local-allowed': { ref: { name: 'limit', parameterNotFoundAction: 'Allow' } },
  chosen: { ref: ref({ selector: { matchLabels: { role: 'limit' } }, namespace: 'g-f' }) },
  'none-chosen': { ref: ref({ selector: { matchLabels: { role: 'x' } }, namespace: 'g-f' }) },
  ignored: { ref: ref({ name: 'none' }), failurePolicy: 'Ignore' },
  unbound: {},
  unknown: { ref: ref({ name: 'a' }), paramKind: { apiVersion: 'x.example.com/v1', kind: 'Limit' } },
  clustered: {
    ref: ref({ name: 'default', namespace: 'g-f' }),
    paramKind: { apiVersion: 'v1', kind: 'Namespace' },
  },
  'cluster-wide': {
    ref: ref({ name: 'g-f' }),
    paramKind: { apiVersion: 'v1', kind: 'Namespace' },
    validations: [{ expression: 'params.metadata.name == "x"', messageExpression: '"not " + params.metadata.name' }],
  },
}

const securityLabels = (modes: Readonly<Record<string, string | null>>): object =>
  Object.fromEntries(Object.entries(modes).map(([mode, value]) => [`pod-security.kubernetes.io/${mode}`, value]))

const secured = (name: string, modes: Readonly<Record<string, string>>): RequestStep =>
  post(`ns-${name}`, '/api/v1/namespaces', { metadata: { name, labels: securityLabels(modes) } })

const labelled = (id: string, name: string, modes: Readonly<Record<string, string | null>>): RequestStep =>
  patch(id, `/api/v1/namespaces/${name}`, 'merge', { metadata: { labels: securityLabels(modes) } })

const privileged = (name: string): { readonly spec: object } => ({
  ...pod(name),
  spec: {
    hostNetwork: true,
    containers: [{ name: 'a', image: 'a', securityContext: { privileged: true } }],
  },
})

/** Configuration variants for a webhook whose endpoint does not exist. */
const missing: Readonly<Record<string, object>> = {
  fail: {},
  ignore: { failurePolicy: 'Ignore' },
  'other-port': { clientConfig: { service: { namespace: 'a', name: 'b', port: 8443 } }, timeoutSeconds: 2 },
  'condition-no': { matchConditions: [{ name: 'a', expression: 'request.operation == "DELETE"' }] },
  'condition-error': { matchConditions: [{ name: 'a', expression: 'object.nope == 1' }] },
  'condition-ignored': { failurePolicy: 'Ignore', matchConditions: [{ name: 'a', expression: 'object.nope == 1' }] },
}

export default [
  {
    name: 'admission-expressions',
    about: 'expressions in policies and webhooks are compiled when they are written',
    steps: [
      ...Object.entries(policySpecs).map(dryPolicy),
      hooks('ValidatingWebhookConfiguration', hook(badConditions)),
      hooks('MutatingWebhookConfiguration', hook(badConditions)),
    ],
  },
  {
    name: 'policy-requests',
    about: 'what policies see of a write',
    steps: [
      ...bound('show', {
        resources: ['*/*'],
        policy: reporting(
          'request.operation + " " + request.namespace + "/" + request.name + " dry " + string(request.dryRun)',
          '"resource " + request.resource.group + "/" + request.resource.version + "/" + request.resource.resource',
          '"kind " + request.kind.group + "/" + request.kind.version + "/" + request.kind.kind',
          '"subresource " + request.subResource + " " + request.requestSubResource',
          '"user " + request.userInfo.username + " " + request.userInfo.groups.join(",")',
          keysOf('request'),
          keysOf('request.options'),
          keysOf('object'),
          keysOf('object.metadata'),
          keysOf('object.spec'),
          keysOf('object.status'),
          keysOf('oldObject'),
          keysOf('oldObject.metadata'),
          keysOf('namespaceObject'),
          keysOf('namespaceObject.metadata'),
        ),
        binding: { validationActions: ['Warn', 'Audit'] },
      }),
      settled,
      ns('g-a'),
      post('create', maps('g-a'), cmBody('a')),
      post('dry', `${maps('g-a')}?dryRun=All&fieldManager=me`, cmBody('b')),
      put('update', `${maps('g-a')}/a`, cmBody('a', { k: 'w' })),
      patch('patch', `${maps('g-a')}/a`, 'merge', { data: { k: 'x' } }),
      patch('apply', `${maps('g-a')}/c?fieldManager=me`, 'apply', cmBody('c')),
      del('delete', `${maps('g-a')}/a`),
      del('delete-options', `${maps('g-a')}/c`, { propagationPolicy: 'Background', gracePeriodSeconds: 0 }),
      post('deployment', '/apis/apps/v1/namespaces/g-a/deployments', deployment),
      patch('status', '/apis/apps/v1/namespaces/g-a/deployments/a/status', 'merge', { status: { replicas: 1 } }),
      patch('scale', '/apis/apps/v1/namespaces/g-a/deployments/a/scale', 'merge', { spec: { replicas: 2 } }),
      post('account', '/api/v1/namespaces/g-a/serviceaccounts', { metadata: { name: 'default' } }),
      post('pod', '/api/v1/namespaces/g-a/pods', pod('a')),
      post('binding', '/api/v1/namespaces/g-a/pods/a/binding', {
        metadata: { name: 'a' },
        target: { kind: 'Node', name: 'n' },
      }),
      post('eviction', '/api/v1/namespaces/g-a/pods/a/eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'a' },
      }),
      del('namespace', '/api/v1/namespaces/g-a'),
      post('review', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
        spec: { resourceAttributes: { verb: 'get' } },
      }),
    ],
  },
  {
    name: 'policy-answers',
    about: 'how a write is refused by each way that a policy can fail',
    steps: [
      ns('g-b'),
      ...Object.entries(policiesByConfigMap).flatMap(([name, spec]) => bound(name, { policy: named(name, spec) })),
      settled,
      ...Object.keys(policiesByConfigMap).map((name) => post(`create-${name}`, maps('g-b'), cmBody(name))),
    ],
  },
  {
    name: 'policy-updates',
    about: 'policies on updates, deletions and collections',
    steps: [
      ns('g-c'),
      post('a', maps('g-c'), cmBody('a')),
      post('b', maps('g-c'), cmBody('b')),
      ...bound('keep', {
        policy: validations(
          'oldObject == null || object == null || object.data.k == oldObject.data.k',
          'request.operation != "DELETE"',
        ),
      }),
      settled,
      put('change', `${maps('g-c')}/a`, cmBody('a', { k: 'w' })),
      put('same', `${maps('g-c')}/a`, cmBody('a', { k: 'v', l: 'm' })),
      patch('patch', `${maps('g-c')}/a`, 'json', [{ op: 'replace', path: '/data/k', value: 'w' }]),
      del('delete', `${maps('g-c')}/a`),
      del('collection', maps('g-c')),
      del('unbind', `${API}/validatingadmissionpolicybindings/keep`),
      settled,
      del('delete-unbound', `${maps('g-c')}/a`),
    ],
  },
  {
    name: 'policy-matching',
    about: 'which writes a policy and its binding are about',
    steps: [
      ...bound('shown', {
        policy: { ...reporting('"versions " + request.kind.version + " " + request.requestKind.version'), ...about() },
        binding: { validationActions: ['Warn'] },
      }),
      ...Object.entries(aimed).flatMap(([name, { match, binding }]) =>
        bound(name, { policy: { ...validations('false'), ...about(match) }, binding: { matchResources: binding } }),
      ),
      settled,
      post('ns-labelled', '/api/v1/namespaces', { metadata: { name: 'g-d', labels: { team: 'a' } } }),
      ns('g-e'),
      ...Object.keys(aimed).flatMap((name) => [
        post(`${name}-d`, maps('g-d'), cmBody(`${name}-d`, {}, { labels: { for: name } })),
        post(`${name}-e`, maps('g-e'), cmBody(`${name}-e`, {}, { labels: { for: name } })),
        post(`${name}-secret`, '/api/v1/namespaces/g-e/secrets', { metadata: { name, labels: { for: name } } }),
        post(`${name}-role`, '/apis/rbac.authorization.k8s.io/v1/clusterroles', {
          metadata: { name, labels: { for: name } },
        }),
      ]),
      post('scaler', '/apis/autoscaling/v1/namespaces/g-d/horizontalpodautoscalers', {
        metadata: { name: 'a', labels: { for: 'none' } },
        spec: { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'a' } },
      }),
    ],
  },
  {
    name: 'policy-params',
    about: 'policies with parameters',
    steps: [
      ns('g-f'),
      ns('g-g'),
      post('limit', maps('g-f'), cmBody('limit', { word: 'x' }, { labels: { role: 'limit' } })),
      post('other', maps('g-f'), cmBody('other', { word: 'y' }, { labels: { role: 'limit' } })),
      ...Object.entries(parameters).flatMap(([name, { ref, ...spec }]) =>
        bound(name, {
          policy: {
            ...params,
            validations: [
              {
                expression: 'params == null || object.data.k == params.data.word',
                messageExpression: '"not " + params.data.word + " of " + params.apiVersion + " " + params.kind',
              },
            ],
            ...spec,
            ...about({ resourceNames: [name] }),
          },
          binding: ref === undefined ? {} : { paramRef: ref },
        }),
      ),
      settled,
      ...Object.keys(parameters).flatMap((name) => [
        post(`f-${name}`, maps('g-f'), cmBody(name, { k: 'x' })),
        post(`g-${name}`, maps('g-g'), cmBody(name, { k: 'x' })),
      ]),
    ],
  },
  {
    name: 'pod-security',
    about: 'what namespaces want of pods and workloads by their labels',
    steps: [
      secured('bad', { enforce: 'none', 'enforce-version': '1.2', audit: 'x', warn: '', 'warn-version': 'v1.x' }),
      secured('h-a', { warn: 'baseline' }),
      secured('h-b', { enforce: 'restricted' }),
      secured('h-c', { enforce: 'baseline', 'enforce-version': 'v1.20', warn: 'restricted', 'warn-version': 'latest' }),
      secured('h-d', { audit: 'restricted' }),
      ns('h-e'),
      ...['h-a', 'h-b', 'h-c', 'h-d'].flatMap((name) => [
        post(`account-${name}`, `/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } }),
        post(`pod-${name}`, `/api/v1/namespaces/${name}/pods`, pod('a')),
        post(`privileged-${name}`, `/api/v1/namespaces/${name}/pods`, privileged('b')),
        post(`deployment-${name}`, `/apis/apps/v1/namespaces/${name}/deployments`, deployment),
        post(`job-${name}`, `/apis/batch/v1/namespaces/${name}/cronjobs`, {
          metadata: { name: 'a' },
          spec: {
            schedule: '@daily',
            jobTemplate: { spec: { template: { spec: { ...privileged('b').spec, restartPolicy: 'Never' } } } },
          },
        }),
      ]),
      patch('image', '/api/v1/namespaces/h-a/pods/b', 'strategic', {
        spec: { containers: [{ name: 'a', image: 'b' }] },
      }),
      patch('label', '/api/v1/namespaces/h-a/pods/b', 'merge', { metadata: { labels: { a: 'b' } } }),
      post('controller', '/api/v1/namespaces/h-a/replicationcontrollers', {
        metadata: { name: 'a' },
        spec: { selector: { a: 'b' }, template: { metadata: { labels: { a: 'b' } }, spec: privileged('b').spec } },
      }),
      post('again', '/api/v1/namespaces/h-a/pods', privileged('c')),
      labelled('stricter', 'h-a', { enforce: 'baseline' }),
      labelled('strictest', 'h-a', { enforce: 'restricted' }),
      labelled('laxer', 'h-a', { enforce: 'baseline' }),
      labelled('versioned', 'h-a', { 'enforce-version': 'v1.10' }),
      labelled('wrong', 'h-a', { enforce: 'x' }),
      labelled('wrong-mode', 'h-e', { warn: 'x' }),
      labelled('other', 'h-e', { enforce: 'privileged' }),
      labelled('none', 'h-a', { enforce: null, 'enforce-version': null, warn: null }),
      post('free', '/api/v1/namespaces/h-a/pods', privileged('d')),
    ],
  },
  {
    name: 'webhook-failures',
    about: 'webhooks whose service does not exist',
    steps: [
      ...['Validating', 'Mutating'].map((kind) =>
        post(kind, `${API}/${kind.toLowerCase()}webhookconfigurations`, {
          apiVersion: 'admissionregistration.k8s.io/v1',
          kind: `${kind}WebhookConfiguration`,
          metadata: { name: 'w' },
          webhooks: Object.entries(missing).map(([name, more]) => ({
            ...hook([]),
            name: `${name}.${kind.toLowerCase()}.example.com`,
            clientConfig: { service: { namespace: 'a', name: 'b', path: '/c' } },
            rules: [rule({ resources: ['configmaps'] })],
            objectSelector: { matchLabels: { for: `${name}-${kind}` } },
            ...more,
          })),
        }),
      ),
      settled,
      ns('g-h'),
      ...['Validating', 'Mutating'].flatMap((kind) =>
        Object.keys(missing).map((name) =>
          post(`${name}-${kind}`, maps('g-h'), cmBody(name.toLowerCase(), {}, { labels: { for: `${name}-${kind}` } })),
        ),
      ),
    ],
  },
] satisfies Scenario[]

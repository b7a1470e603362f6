import type { RequestStep, Scenario, Step } from '../../engine/scenario.ts'
import { only, webhook, webhooks } from '../policies.ts'
import {
  as,
  bind,
  cmBody,
  collect,
  del,
  get,
  may,
  ns,
  patch,
  post,
  put,
  role,
  TABLE,
  watch,
} from '../../engine/steps.ts'

const CONFIG_MAPS = '/api/v1/namespaces/a/configmaps'
const PODS = '/api/v1/namespaces/a/pods'

const scenario = (
  name: string,
  about: string,
  auditPolicy: Scenario['auditPolicy'] & object,
  ...steps: readonly (Step | readonly Step[])[]
): Scenario => ({ name: `audit-${name}`, about, auditPolicy, steps: [...steps.flat(), { id: 'log', audit: true }] })

const everything = { rules: [{ level: 'RequestResponse' }], omitStages: ['RequestReceived'] } as const
const metadata = { rules: [{ level: 'Metadata' }], omitStages: ['RequestReceived'] } as const

const pod = (name: string, spec: object = {}): RequestStep =>
  post(`pod-${name}`, PODS, {
    metadata: { name },
    spec: { containers: [{ name: 'c', image: 'i' }], ...spec },
  })

const requests: readonly Step[] = [
  ns('a'),
  post('create', CONFIG_MAPS, cmBody('x')),
  post('again', CONFIG_MAPS, cmBody('x')),
  get('get', `${CONFIG_MAPS}/x`),
  get('missing', `${CONFIG_MAPS}/y`),
  put('update', `${CONFIG_MAPS}/x`, cmBody('x', { k: 'w' })),
  patch('merge', `${CONFIG_MAPS}/x`, 'merge', { data: { a: 'b' } }),
  patch('apply', `${CONFIG_MAPS}/x?fieldManager=me`, 'apply', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    data: { b: 'c' },
  }),
  get('list', CONFIG_MAPS),
  get('table', CONFIG_MAPS, { headers: TABLE }),
  del('delete', `${CONFIG_MAPS}/x`, { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 }),
  del('delete-all', CONFIG_MAPS),
]

export default [
  scenario(
    'metadata',
    'what is kept of writes and reads at level Metadata',
    { rules: [{ level: 'Metadata' }] },
    requests,
  ),
  scenario(
    'request',
    'what is kept at level Request',
    { rules: [{ level: 'Request' }], omitStages: ['RequestReceived'], omitManagedFields: true },
    requests,
  ),
  scenario('response', 'what is kept at level RequestResponse', everything, requests),
  scenario(
    'paths',
    'requests that are for no resource, and bad ones',
    everything,
    get('version', '/version'),
    get('api', '/api'),
    get('group', '/apis/apps/v1'),
    get('nope', '/nope'),
    get('unknown', '/apis/nope.example/v1/things'),
    post('bad', CONFIG_MAPS, { kind: 'Pod', apiVersion: 'v1' }),
    post('unparsed', CONFIG_MAPS, undefined, { rawBody: '{' }),
    post('invalid', '/api/v1/namespaces', { metadata: { name: 'A_B' } }),
    { id: 'method', method: 'PUT', path: CONFIG_MAPS, body: {} },
    get('id', '/version', { headers: { 'audit-id': 'mine' } }),
  ),
  scenario(
    'watch',
    'requests that last',
    everything,
    ns('a'),
    post('create', CONFIG_MAPS, cmBody('x')),
    watch('watch', `${CONFIG_MAPS}?watch=1&timeoutSeconds=1`),
    collect('watch', { count: 2, timeoutMs: 3000 }),
    { sleep: 1500 },
    pod('p'),
    get('pod-log', `${PODS}/p/log`),
  ),
  scenario(
    'rules',
    'the first rule that matches decides',
    {
      omitStages: ['RequestReceived'],
      rules: [
        { level: 'None', resources: [{ resources: ['secrets'] }] },
        { level: 'Request', namespaces: ['a'], resources: [{ resources: ['configmaps'], resourceNames: ['x'] }] },
        { level: 'Metadata', verbs: ['get'], resources: [{ resources: ['pods/*'] }, { group: 'apps' }] },
        { level: 'Metadata', resources: [{ group: '*', resources: ['*/status'] }], omitStages: ['ResponseComplete'] },
        { level: 'Metadata', nonResourceURLs: ['/api*'] },
        { level: 'Metadata', namespaces: [''] },
      ],
    },
    ns('a'),
    get('secret', '/api/v1/namespaces/a/secrets/x'),
    post('x', CONFIG_MAPS, cmBody('x')),
    put('put-x', `${CONFIG_MAPS}/x`, cmBody('x')),
    get('y', `${CONFIG_MAPS}/y`),
    get('pod', `${PODS}/x`),
    get('pod-status', `${PODS}/x/status`),
    get('deployments', '/apis/apps/v1/deployments'),
    get('deployment', '/apis/apps/v1/namespaces/a/deployments/x'),
    get('claim-status', '/api/v1/namespaces/a/persistentvolumeclaims/x/status'),
    get('apis', '/apis'),
    get('version', '/version'),
    get('nodes', '/api/v1/nodes'),
  ),
  {
    ...scenario(
      'users',
      'who asked, whom they were taken for, and why they may',
      {
        rules: [
          { level: 'None', users: ['bob'] },
          { level: 'Metadata', userGroups: ['developers', 'system:unauthenticated', 'system:masters'] },
          { level: 'Request' },
        ],
      },
      ns('a'),
      role('r', [
        may('list', 'pods'),
        may('impersonate', 'users'),
        may('impersonate:user-info', 'authentication.k8s.io:users'),
        may('impersonate-on:user-info:list', 'pods'),
      ]),
      bind('b', 'r', 'jane'),
      as('jane', get('jane', '/api/v1/pods')),
      as('jane', get('jane-refused', '/api/v1/nodes')),
      as('bob', get('bob', '/api/v1/pods')),
      get('anonymous', '/api/v1/pods', { headers: { authorization: 'none' } }),
      as('nobody', get('nobody', '/api/v1/pods')),
      as('jane', get('as-bob', '/api/v1/pods', { headers: { 'impersonate-user': 'bob' } })),
      as('jane', get('as-bob-nodes', '/api/v1/nodes', { headers: { 'impersonate-user': 'bob' } })),
      as('jane', get('as-group', '/api/v1/pods', { headers: { 'impersonate-user': 'bob', 'impersonate-group': 'x' } })),
      get('admin-as-bob', '/api/v1/pods', { headers: { 'impersonate-user': 'bob', 'impersonate-extra-a.b%2fc': 'd' } }),
    ),
    authorization: 'RBAC',
  },
  scenario(
    'pod-security',
    'what the Pod Security Standards say',
    metadata,
    ns('a', {
      'pod-security.kubernetes.io/enforce': 'baseline',
      'pod-security.kubernetes.io/audit': 'restricted',
      'pod-security.kubernetes.io/audit-version': 'v1.30',
    }),
    pod('good'),
    pod('bad', { hostNetwork: true }),
    post('deployment', '/apis/apps/v1/namespaces/a/deployments', {
      metadata: { name: 'x' },
      spec: {
        selector: { matchLabels: { a: 'b' } },
        template: {
          metadata: { labels: { a: 'b' } },
          spec: { hostNetwork: true, containers: [{ name: 'c', image: 'i' }] },
        },
      },
    }),
    patch('label', `${PODS}/good`, 'merge', { metadata: { labels: { a: 'b' } } }),
    ns('b'),
    post('elsewhere', '/api/v1/namespaces/b/pods', {
      metadata: { name: 'p' },
      spec: { containers: [{ name: 'c', image: 'i' }] },
    }),
    post('config-map', CONFIG_MAPS, cmBody('x')),
  ),
  scenario(
    'policies',
    'what admission policies say',
    metadata,
    ns('a'),
    ...(['deny', 'audit', 'warn'] as const).flatMap((action) => [
      post(`policy-${action}`, '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies', {
        metadata: { name: action },
        spec: {
          matchConstraints: {
            resourceRules: [
              { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
            ],
          },
          validations: [
            { expression: `object.metadata.name != "${action}"`, message: `no ${action}` },
            { expression: `object.metadata.name != "${action}"`, reason: 'Invalid' },
          ],
          auditAnnotations: [
            { key: 'name', valueExpression: '"name is " + object.metadata.name' },
            { key: 'sometimes', valueExpression: 'object.metadata.name == "deny" ? "yes" : null' },
          ],
        },
      }),
      post(`binding-${action}`, '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings', {
        metadata: { name: action },
        spec: {
          policyName: action,
          validationActions: action === 'warn' ? ['Warn', 'Audit'] : [action === 'deny' ? 'Deny' : 'Audit'],
        },
      }),
    ]),
    { sleep: 3000 },
    ...['good', 'deny', 'audit', 'warn'].map((name) => post(`make-${name}`, CONFIG_MAPS, cmBody(name))),
  ),
  scenario(
    'webhooks',
    'what webhooks say, and what they change',
    { ...metadata, rules: [{ level: 'Request' }], omitManagedFields: true },
    ns('a'),
    webhooks(
      'Mutating',
      'first',
      webhook('label', 'label/a', only('changes')),
      webhook('allow', 'allow', only('changes')),
      webhook('broken', 'empty', { ...only('breaks'), failurePolicy: 'Ignore' }),
      webhook('again', 'label/b', { ...only('changes'), reinvocationPolicy: 'IfNeeded' }),
      webhook('note', 'note/key/value', only('notes')),
      webhook('deny', 'deny', only('refused')),
    ),
    webhooks(
      'Validating',
      'second',
      webhook('note', 'note/key/other', only('notes')),
      webhook('allow', 'allow', only('breaks')),
      webhook('broken', 'empty', { ...only('breaks'), failurePolicy: 'Ignore' }),
    ),
    { sleep: 3000 },
    ...['changes', 'breaks', 'notes', 'refused', 'none'].map((name) =>
      post(`make-${name}`, CONFIG_MAPS, cmBody(name, {}, { labels: { for: name } })),
    ),
  ),
  scenario(
    'reviews',
    'questions, tokens and other objects that are not stored',
    everything,
    ns('a'),
    post('account', '/api/v1/namespaces/a/serviceaccounts', { metadata: { name: 'sa' } }),
    post('token', '/api/v1/namespaces/a/serviceaccounts/sa/token', {}),
    post('review', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
      spec: { resourceAttributes: { verb: 'get', resource: 'pods' } },
    }),
    post('deployment', '/apis/apps/v1/namespaces/a/deployments', {
      metadata: { name: 'x' },
      spec: {
        replicas: 1,
        selector: { matchLabels: { a: 'b' } },
        template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
      },
    }),
    get('scale', '/apis/apps/v1/namespaces/a/deployments/x/scale'),
    patch('scale-patch', '/apis/apps/v1/namespaces/a/deployments/x/scale', 'merge', { spec: { replicas: 2 } }),
    pod('p'),
    post('bind', `${PODS}/p/binding`, { target: { kind: 'Node', name: 'n' } }),
    post('evict', `${PODS}/p/eviction`, { metadata: { name: 'p' } }),
  ),
] satisfies readonly Scenario[]

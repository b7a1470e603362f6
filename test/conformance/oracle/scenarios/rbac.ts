import type { RequestStep, Scenario, Step } from '../../engine/scenario.ts'
import { as, bind, cmBody, del, get, may, ns, patch, post, put, RBAC, role, watch } from '../../engine/steps.ts'

const CONFIG_MAPS = '/api/v1/namespaces/a/configmaps'
const REVIEWS = '/apis/authorization.k8s.io/v1'

/** Creates a SubjectAccessReview. */
const sar = (id: string, spec: object): RequestStep => post(id, `${REVIEWS}/subjectaccessreviews`, { spec })
const ssar = (id: string, spec: object): RequestStep => post(id, `${REVIEWS}/selfsubjectaccessreviews`, { spec })
const rulesOf = (id: string, namespace: string): RequestStep =>
  post(id, `${REVIEWS}/selfsubjectrulesreviews`, { spec: { namespace } })

const CSRS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
const CSR =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIRk1HNENBUUF3RERFS01BZ0dBMVVFQXd3QmVEQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCRW9GK0JuckZIVExsN3NpTXlSVko3WXhSRnFTN3A1RUkyTHpQMkdyRFBpU2tHa1ZjRFloSU5aMW94RXR1M29QCjdSck9SU2doNVQzNTk0ekRzZEdBT1BxZ0FEQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQkptbFJndUVZdWU2Y3QKeFJBQXRRWm4rd0UxeFAzNTlJZTNNcmY5TWFrM2xnSWdWUS9pTE55SHpqenhIbmFOV01pQzZDZ3VPaFB0S2x5LwppMGRsZmhsZ3ViZz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=='
const approve = (id: string): RequestStep =>
  patch(id, `${CSRS}/x/approval`, 'merge', {
    status: { conditions: [{ type: 'Approved', status: 'True', reason: 'Trust' }] },
  })

const rbac = (name: string, about: string, ...steps: readonly (Step | readonly Step[])[]): Scenario => ({
  name: `rbac-${name}`,
  about,
  authorization: 'RBAC',
  steps: steps.flat(),
})

const roles = `${RBAC}/namespaces/a/roles`
const bindings = `${RBAC}/namespaces/a/rolebindings`
const roleBody = (name: string, ...rules: readonly object[]): object => ({ metadata: { name }, rules })
const bindingBody = (name: string, kind: string, to: string): object => ({
  metadata: { name },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: to },
  subjects: [{ kind: 'User', name: 'bob' }],
})

const CLAIMS = '/apis/resource.k8s.io/v1/namespaces/a/resourceclaims'
const claimed = { driver: 'a.example', pool: 'p', device: 'd' }
const allocation = { allocation: { devices: { results: [{ request: 'r', ...claimed }] } } }

export default [
  rbac(
    'nobody',
    'who may do nothing, and what everybody may',
    get('anonymous', '/api/v1/pods', { headers: { authorization: 'none' } }),
    get('anonymous-version', '/version', { headers: { authorization: 'none' } }),
    get('anonymous-api', '/api', { headers: { authorization: 'none' } }),
    get('anonymous-healthz', '/healthz', { headers: { authorization: 'none' } }),
    get('anonymous-metrics', '/metrics', { headers: { authorization: 'none' } }),
    get('unknown', '/api/v1/pods', { headers: { authorization: 'Bearer nope' } }),
    get('unknown-healthz', '/healthz', { headers: { authorization: 'Bearer nope' } }),
    get('unknown-yaml', '/apis/apps/v1/deployments', {
      headers: { authorization: 'Bearer nope', accept: 'application/yaml' },
    }),
    get('lower-case', '/api/v1/pods', { headers: { authorization: 'bearer jane' } }),
    get('two-spaces', '/api/v1/pods', { headers: { authorization: 'Bearer  jane' } }),
    get('more', '/api/v1/pods', { headers: { authorization: 'Bearer jane and more' } }),
    as('jane', get('list', '/api/v1/pods')),
    as('jane', get('get', '/apis/apps/v1/namespaces/default/deployments/x')),
    as('jane', get('scale', '/apis/apps/v1/namespaces/default/deployments/x/scale')),
    as('jane', get('no-such-resource', '/api/v1/namespaces/default/things/x')),
    as('jane', get('no-such-group', '/apis/nope.example/v1/things')),
    as('jane', get('path', '/nope')),
    as('jane', get('escaped', '/api/v1/namespaces/a%26b/pods/%3Cx%3E')),
    as('jane', get('groups', '/apis/apps')),
    as('jane', get('version', '/version/')),
    as('jane', get('logs', '/logs')),
    as('jane', post('create', CONFIG_MAPS, cmBody('x'))),
    as('jane', del('delete-all', CONFIG_MAPS)),
    as('jane', patch('patch', `${CONFIG_MAPS}/x`, 'merge', {})),
    as('jane', watch('watch', CONFIG_MAPS + '?watch=1')),
    as('jane', { id: 'strange', method: 'OPTIONS', path: CONFIG_MAPS }),
  ),
  rbac(
    'role',
    'verbs, resources, subresources and names of a Role',
    ns('a'),
    ns('b'),
    role(
      'r',
      [
        may('get list', 'pods pods/log apps:deployments'),
        may('update patch get', 'configmaps', { resourceNames: ['mine'] }),
        may('create', 'configmaps'),
        may('list watch', 'secrets', { resourceNames: ['mine'] }),
        may('get', 'apps:*/scale'),
      ],
      'a',
    ),
    bind('b', 'Role/r', 'jane', 'a'),
    as('jane', get('list', '/api/v1/namespaces/a/pods')),
    as('jane', get('list-elsewhere', '/api/v1/namespaces/b/pods')),
    as('jane', get('list-everywhere', '/api/v1/pods')),
    as('jane', get('get', '/api/v1/namespaces/a/pods/x')),
    as('jane', get('log', '/api/v1/namespaces/a/pods/x/log')),
    as('jane', get('status', '/api/v1/namespaces/a/pods/x/status')),
    as('jane', del('delete', '/api/v1/namespaces/a/pods/x')),
    as('jane', get('deployments', '/apis/apps/v1/namespaces/a/deployments')),
    as('jane', get('deployments-scale', '/apis/apps/v1/namespaces/a/deployments/x/scale')),
    as('jane', get('sets-scale', '/apis/apps/v1/namespaces/a/replicasets/x/scale')),
    as('jane', post('create', CONFIG_MAPS, cmBody('mine'))),
    as('jane', post('create-other', CONFIG_MAPS, cmBody('other'))),
    as('jane', get('mine', `${CONFIG_MAPS}/mine`)),
    as('jane', get('other', `${CONFIG_MAPS}/other`)),
    as('jane', put('update-mine', `${CONFIG_MAPS}/mine`, cmBody('mine', { k: 'w' }))),
    as('jane', put('update-other', `${CONFIG_MAPS}/other`, cmBody('other', { k: 'w' }))),
    as('jane', patch('patch-mine', `${CONFIG_MAPS}/mine`, 'merge', { data: { k: 'x' } })),
    as('jane', get('secrets', '/api/v1/namespaces/a/secrets')),
    as('jane', get('secrets-mine', '/api/v1/namespaces/a/secrets?fieldSelector=metadata.name=mine')),
    as('jane', get('secrets-other', '/api/v1/namespaces/a/secrets?fieldSelector=metadata.name=other')),
    as('jane', get('namespace', '/api/v1/namespaces/a')),
    as('bob', get('bob', '/api/v1/namespaces/a/pods')),
  ),
  rbac(
    'cluster-role',
    'a ClusterRole in one namespace and in all',
    ns('a'),
    ns('b'),
    role('reader', [may('get list', 'pods nodes'), { verbs: ['get'], nonResourceURLs: ['/metrics', '/logs*'] }]),
    bind('local', 'reader', 'bob', 'a'),
    bind('global', 'reader', 'Group/testers'),
    as('bob', get('local-pods', '/api/v1/namespaces/a/pods')),
    as('bob', get('local-other', '/api/v1/namespaces/b/pods')),
    as('bob', get('local-nodes', '/api/v1/nodes')),
    as('bob', get('local-logs', '/logs')),
    as('jane', get('global-pods', '/api/v1/pods')),
    as('jane', get('global-other', '/api/v1/namespaces/b/pods')),
    as('jane', get('global-node', '/api/v1/nodes/x')),
    as('jane', get('global-logs', '/logs/x')),
    as('jane', post('global-create', '/api/v1/nodes', { metadata: { name: 'x' } })),
    del('unbind', `${RBAC}/clusterrolebindings/global`),
    { sleep: 300 },
    as('jane', get('unbound', '/api/v1/pods')),
  ),
  rbac(
    'wildcards',
    'rules with stars',
    ns('a'),
    role('groups', [may('*', '*:pods')], 'a'),
    role('resources', [may('get', 'apps:*')], 'a'),
    role('subresources', [may('get', '*/status')], 'a'),
    bind('groups', 'Role/groups', 'jane', 'a'),
    bind('resources', 'Role/resources', 'bob', 'a'),
    bind('subresources', 'Role/subresources', 'bob', 'a'),
    as('jane', get('list', '/api/v1/namespaces/a/pods')),
    as('jane', del('delete', '/api/v1/namespaces/a/pods/x')),
    as('jane', get('status', '/api/v1/namespaces/a/pods/x/status')),
    as('bob', get('deployment', '/apis/apps/v1/namespaces/a/deployments/x')),
    as('bob', get('deployment-scale', '/apis/apps/v1/namespaces/a/deployments/x/scale')),
    as('bob', get('pod', '/api/v1/namespaces/a/pods/x')),
    as('bob', get('pod-status', '/api/v1/namespaces/a/pods/x/status')),
  ),
  rbac(
    'missing-role',
    'bindings whose roles are not there',
    ns('a'),
    bind('one', 'nope', 'jane'),
    as('jane', get('cluster', '/api/v1/pods')),
    bind('two', 'Role/neither', 'jane', 'a'),
    as('jane', get('both', '/api/v1/namespaces/a/pods')),
    as('jane', rulesOf('rules', 'a')),
    role('manager', [may('create', 'rbac.authorization.k8s.io:roles rbac.authorization.k8s.io:rolebindings')], 'a'),
    bind('manager', 'Role/manager', 'jane', 'a'),
    as('jane', post('escalate', roles, roleBody('x', may('get', 'pods')))),
    as('jane', post('escalate-binding', bindings, bindingBody('x', 'ClusterRole', 'cluster-admin'))),
    sar('review', { user: 'jane', resourceAttributes: { verb: 'get', resource: 'pods', namespace: 'a' } }),
  ),
  rbac(
    'subjects',
    'users, groups and service accounts',
    ns('a'),
    ns('b'),
    role('r', [may('get', 'pods')], 'a'),
    bind('b', 'Role/r', 'Group/developers ServiceAccount/own ServiceAccount/b:other', 'a'),
    ...[
      ['group', { user: 'x', groups: ['developers'] }],
      ['own', { user: 'system:serviceaccount:a:own' }],
      ['other', { user: 'system:serviceaccount:b:other' }],
      ['not-own', { user: 'system:serviceaccount:b:own' }],
      ['name', { user: 'developers' }],
      ['only-group', { groups: ['developers'] }],
    ].map(([id, who]) =>
      sar(id as string, { ...(who as object), resourceAttributes: { verb: 'get', resource: 'pods', namespace: 'a' } }),
    ),
    sar('masters', { groups: ['system:masters'], resourceAttributes: { verb: 'get', resource: 'pods' } }),
  ),
  rbac(
    'escalation-role',
    'nobody grants what they do not have',
    ns('a'),
    role(
      'manager',
      [may('get list create update patch delete', 'rbac.authorization.k8s.io:roles'), may('get list', 'pods')],
      'a',
    ),
    bind('b', 'Role/manager', 'jane', 'a'),
    as('jane', post('same', roles, roleBody('same', may('get list', 'pods')))),
    as('jane', post('less', roles, roleBody('less', may('get', 'pods', { resourceNames: ['x'] })))),
    as('jane', post('verb', roles, roleBody('verb', may('get delete create', 'pods')))),
    as(
      'jane',
      post('more', roles, roleBody('more', may('get delete', 'pods secrets apps:deployments'), may('*', 'nodes'))),
    ),
    as('jane', post('names', roles, roleBody('names', may('delete get', 'pods', { resourceNames: ['x', 'y'] })))),
    as('jane', post('sub', roles, roleBody('sub', may('get', 'pods/log')))),
    as('jane', post('invalid', roles, roleBody('invalid', { verbs: ['get'] }, may('delete', 'pods')))),
    as('jane', put('update', `${roles}/same`, roleBody('same', may('get list watch', 'pods')))),
    as('jane', patch('patch', `${roles}/same`, 'merge', { rules: [may('watch', 'pods')] })),
    as('jane', patch('finalizer', `${roles}/manager`, 'merge', { metadata: { finalizers: ['a.example/x'] } })),
    as('jane', patch('label', `${roles}/manager`, 'merge', { metadata: { labels: { a: 'b' } } })),
    as('jane', put('create-by-put', `${roles}/new`, roleBody('new', may('get', 'secrets')))),
    as('jane', put('create-by-put-less', `${roles}/new`, roleBody('new', may('get', 'pods')))),
    as('jane', post('dry', `${roles}?dryRun=All`, roleBody('dry', may('delete', 'pods')))),
    as('jane', post('cluster', `${RBAC}/clusterroles`, roleBody('x', may('get', 'pods')))),
    role('escalator', [may('escalate', 'rbac.authorization.k8s.io:roles')], 'a'),
    bind('escalator', 'Role/escalator', 'jane', 'a'),
    as('jane', post('escalate', roles, roleBody('escalated', may('*', 'secrets')))),
  ),
  rbac(
    'escalation-binding',
    'nobody binds what they do not have',
    ns('a'),
    role('binder', [
      may(
        'create update get delete',
        'rbac.authorization.k8s.io:rolebindings rbac.authorization.k8s.io:clusterrolebindings',
      ),
      may('get', 'pods'),
    ]),
    role('small', [may('get', 'pods')], 'a'),
    role('big', [may('get list', 'pods secrets'), { verbs: ['get', 'post'], nonResourceURLs: ['/x', '/y*'] }]),
    bind('b', 'binder', 'jane'),
    as('jane', post('small', bindings, bindingBody('small', 'Role', 'small'))),
    as('jane', post('big', bindings, bindingBody('big', 'ClusterRole', 'big'))),
    as('jane', post('big-cluster', `${RBAC}/clusterrolebindings`, bindingBody('big', 'ClusterRole', 'big'))),
    as('jane', post('missing', bindings, bindingBody('missing', 'Role', 'nope'))),
    as('jane', post('missing-cluster', bindings, bindingBody('missing', 'ClusterRole', 'nope'))),
    as('jane', post('wrong-kind', bindings, bindingBody('wrong', 'Thing', 'big'))),
    as('jane', put('subjects', `${bindings}/small`, { ...bindingBody('small', 'Role', 'small'), subjects: [] })),
    as('jane', put('other-role', `${bindings}/small`, bindingBody('small', 'ClusterRole', 'big'))),
    role('may-bind', [may('bind', 'rbac.authorization.k8s.io:clusterroles', { resourceNames: ['big'] })], 'a'),
    bind('may-bind', 'Role/may-bind', 'jane', 'a'),
    as('jane', post('bound', bindings, bindingBody('bound', 'ClusterRole', 'big'))),
    as('jane', post('bound-admin', bindings, bindingBody('bound-admin', 'ClusterRole', 'cluster-admin'))),
  ),
  rbac(
    'aggregation-rule',
    'who may set one, and that nothing follows it without its controller',
    role('maker', [may('create update patch get', 'rbac.authorization.k8s.io:clusterroles'), may('get', 'pods')]),
    bind('b', 'maker', 'jane'),
    ...(['jane', 'oracle'] as const).map((who) =>
      as(
        who,
        post(`${who}-create`, `${RBAC}/clusterroles`, {
          metadata: { name: 'all' },
          aggregationRule: { clusterRoleSelectors: [{ matchLabels: { to: 'all' } }] },
          rules: [],
        }),
      ),
    ),
    as('jane', patch('rules', `${RBAC}/clusterroles/all`, 'merge', { rules: [may('get', 'pods')] })),
    as('jane', patch('take-away', `${RBAC}/clusterroles/all`, 'merge', { aggregationRule: null })),
  ),
  rbac(
    'create-by-update',
    'a PUT or a patch that creates needs the verb create, too',
    ns('a'),
    role('r', [may('update patch get', 'coordination.k8s.io:leases configmaps events')], 'a'),
    bind('b', 'Role/r', 'jane', 'a'),
    as('jane', put('put', '/apis/coordination.k8s.io/v1/namespaces/a/leases/x', { metadata: { name: 'x' } })),
    as(
      'jane',
      put('put-invalid', '/apis/coordination.k8s.io/v1/namespaces/a/leases/x', {
        metadata: { name: 'x' },
        spec: { leaseDurationSeconds: -1 },
      }),
    ),
    as('jane', put('put-config-map', `${CONFIG_MAPS}/x`, cmBody('x'))),
    as('jane', patch('apply', `${CONFIG_MAPS}/x?fieldManager=me`, 'apply', cmBody('x'))),
    as('jane', patch('merge', `${CONFIG_MAPS}/x`, 'merge', cmBody('x'))),
    post('made', CONFIG_MAPS, cmBody('x')),
    as(
      'jane',
      patch('apply-made', `${CONFIG_MAPS}/x?fieldManager=me`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        data: { b: 'c' },
      }),
    ),
  ),
  rbac(
    'reviews',
    'what access reviews say, and why',
    ns('a'),
    role('r', [may('get', 'pods pods/log')], 'a'),
    role('c', [{ verbs: ['get'], nonResourceURLs: ['/x*'] }, may('list', 'nodes')]),
    bind('b', 'Role/r', 'jane', 'a'),
    bind('c', 'c', 'Group/developers'),
    as('jane', ssar('self', { resourceAttributes: { verb: 'get', resource: 'pods', namespace: 'a' } })),
    as('jane', ssar('self-no', { resourceAttributes: { verb: 'delete', resource: 'pods', namespace: 'a' } })),
    as(
      'jane',
      ssar('self-log', { resourceAttributes: { verb: 'get', resource: 'pods', subresource: 'log', namespace: 'a' } }),
    ),
    as('jane', ssar('self-nodes', { resourceAttributes: { verb: 'list', resource: 'nodes' } })),
    as('jane', ssar('self-path', { nonResourceAttributes: { verb: 'get', path: '/xyz' } })),
    as('jane', ssar('self-path-no', { nonResourceAttributes: { verb: 'get', path: '/y' } })),
    as('jane', sar('others', { user: 'bob', resourceAttributes: { verb: 'get', resource: 'pods' } })),
    sar('admin-asks', {
      user: 'jane',
      uid: 'x',
      groups: ['developers'],
      extra: { a: ['b'] },
      resourceAttributes: { verb: 'list', resource: 'nodes', version: 'v1' },
    }),
    post('local', `${REVIEWS}/namespaces/a/localsubjectaccessreviews`, {
      metadata: { namespace: 'a' },
      spec: { user: 'jane', resourceAttributes: { verb: 'get', resource: 'pods', namespace: 'a' } },
    }),
    ...[
      ['raw-fields', { fieldSelector: { rawSelector: 'a' } }],
      ['raw-labels', { labelSelector: { rawSelector: 'a==b==c' } }],
      ['good', { fieldSelector: { rawSelector: 'a=b' }, labelSelector: { rawSelector: 'a in (b)' } }],
      ['values', { fieldSelector: { requirements: [{ key: 'a', operator: 'In', values: ['b', 'c'] }] } }],
      [
        'exists',
        {
          fieldSelector: {
            requirements: [
              { key: 'a', operator: 'Exists' },
              { key: 'a', operator: 'In', values: ['b'] },
            ],
          },
        },
      ],
      [
        'operator',
        {
          labelSelector: {
            requirements: [
              { key: 'a', operator: 'Like', values: ['b'] },
              { key: 'a', operator: 'In', values: ['b'] },
            ],
          },
        },
      ],
      ['both', { fieldSelector: { rawSelector: 'a' }, labelSelector: { rawSelector: '!' } }],
    ].map(([id, selectors]) =>
      as(
        'jane',
        ssar(`selector-${id as string}`, {
          resourceAttributes: { verb: 'list', resource: 'pods', ...(selectors as object) },
        }),
      ),
    ),
  ),
  rbac(
    'rules-review',
    'all that somebody may do in a namespace',
    ns('a'),
    role('r', [may('get list', 'pods pods/log', { resourceNames: ['x'] }), may('*', 'apps:*')], 'a'),
    bind('b', 'Role/r', 'jane', 'a'),
    as('jane', rulesOf('jane', 'a')),
    as('jane', rulesOf('jane-elsewhere', 'default')),
    rulesOf('admin', 'a'),
    as('jane', post('none', `${REVIEWS}/selfsubjectrulesreviews`, { spec: {} })),
    post(
      'anonymous',
      `${REVIEWS}/selfsubjectrulesreviews`,
      { spec: { namespace: 'a' } },
      { headers: { authorization: 'none' } },
    ),
  ),
  rbac(
    'bootstrap',
    'the roles and bindings of a new cluster',
    ns('a'),
    get('cluster-roles', `${RBAC}/clusterroles`),
    get('cluster-role-bindings', `${RBAC}/clusterrolebindings`),
    get('roles', `${RBAC}/roles`),
    get('role-bindings', `${RBAC}/rolebindings`),
  ),
  rbac(
    'bootstrap-restart',
    'a server that starts again mends them',
    del('role', `${RBAC}/clusterroles/system:basic-user`),
    del('binding', `${RBAC}/clusterrolebindings/system:discovery`),
    { control: 'restart' },
    get('role-again', `${RBAC}/clusterroles/system:basic-user`),
    get('binding-again', `${RBAC}/clusterrolebindings/system:discovery`),
  ),
  rbac(
    'health',
    'a server that makes the default roles says so among its checks',
    get('ready', '/readyz?verbose'),
    get('check', '/livez/poststarthook/rbac/bootstrap-roles'),
    get('paths', '/'),
  ),
  rbac(
    'expressions',
    'policies ask the authorizer',
    ns('a'),
    role('r', [may('create update', 'configmaps'), may('bless', 'configmaps', { resourceNames: ['holy'] })], 'a'),
    bind('b', 'Role/r', 'jane', 'a'),
    post('policy', '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies', {
      metadata: { name: 'blessed' },
      spec: {
        matchConstraints: {
          resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
        },
        validations: [
          {
            expression:
              'authorizer.group("").resource("configmaps").namespace("a").name(object.metadata.name).check("bless").allowed()',
            message: 'not blessed',
          },
          {
            expression:
              'authorizer.requestResource.check("create").reason().startsWith("RBAC: allowed by RoleBinding") || request.userInfo.username == "admin"',
            message: 'no reason',
          },
        ],
      },
    }),
    post('policy-binding', '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings', {
      metadata: { name: 'blessed' },
      spec: { policyName: 'blessed', validationActions: ['Deny'] },
    }),
    { sleep: 3000 },
    as('jane', post('holy', CONFIG_MAPS, cmBody('holy'))),
    as('jane', post('profane', CONFIG_MAPS, cmBody('profane'))),
    post('admin', CONFIG_MAPS, cmBody('profane')),
  ),
  rbac(
    'signers',
    'who may approve a certificate',
    role('r', [
      may('create get', 'certificates.k8s.io:certificatesigningrequests'),
      may('patch', 'certificates.k8s.io:certificatesigningrequests/approval'),
    ]),
    bind('b', 'r', 'jane'),
    as(
      'jane',
      post('request', CSRS, {
        metadata: { name: 'x' },
        spec: { request: CSR, signerName: 'a.example/x', usages: ['client auth'] },
      }),
    ),
    as('jane', approve('refused')),
    role('approver', [may('approve', 'certificates.k8s.io:signers', { resourceNames: ['a.example/*'] })]),
    bind('approver', 'approver', 'jane'),
    as('jane', approve('approved')),
  ),
  rbac(
    'custom-resource',
    'roles know resources before they exist',
    role('r', [may('list create', 'a.example:things')]),
    bind('b', 'r', 'jane'),
    as('jane', get('before', '/apis/a.example/v1/things')),
    as('bob', get('before-bob', '/apis/a.example/v1/things')),
    post('crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'things.a.example' },
      spec: {
        group: 'a.example',
        scope: 'Cluster',
        names: { plural: 'things', kind: 'Thing' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
      },
    }),
    { sleep: 4000 },
    as(
      'jane',
      post('create', '/apis/a.example/v1/things', {
        apiVersion: 'a.example/v1',
        kind: 'Thing',
        metadata: { name: 'x' },
      }),
    ),
    as('jane', get('list', '/apis/a.example/v1/things')),
    as('jane', del('delete', '/apis/a.example/v1/things/x')),
    as('bob', get('bob', '/apis/a.example/v1/things')),
  ),
  rbac(
    'claims',
    'who may bind a ResourceClaim, and tell of its devices',
    ns('a'),
    post('claim', CLAIMS, {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata: { name: 'c' },
      spec: { devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'd' } }] } },
    }),
    role('writes', [may('get update patch', 'resource.k8s.io:resourceclaims/status')]),
    bind('writes', 'ClusterRole/writes', 'jane'),
    as('jane', patch('bind-refused', `${CLAIMS}/c/status`, 'merge', { status: allocation })),
    role('binds', [may('update patch', 'resource.k8s.io:resourceclaims/binding')]),
    bind('binds', 'ClusterRole/binds', 'jane'),
    as('jane', patch('bound', `${CLAIMS}/c/status`, 'merge', { status: allocation })),
    as('jane', patch('device-refused', `${CLAIMS}/c/status`, 'merge', { status: { devices: [claimed] } })),
    role('tells', [
      may('arbitrary-node:patch', 'resource.k8s.io:resourceclaims/driver', { resourceNames: ['a.example'] }),
    ]),
    bind('tells', 'ClusterRole/tells', 'jane'),
    as('jane', patch('device-told', `${CLAIMS}/c/status`, 'merge', { status: { devices: [claimed] } })),
  ),
] satisfies readonly Scenario[]

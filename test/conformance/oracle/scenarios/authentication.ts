import type { RequestStep, Scenario, Step } from '../../engine/scenario.ts'
import { as, bind, del, get, may, ns, post, role } from '../../engine/steps.ts'

const ACCOUNTS = '/api/v1/namespaces/a/serviceaccounts'
const PODS = '/api/v1/namespaces/a/pods'
const REVIEWS = '/apis/authentication.k8s.io/v1'

const scenario = (name: string, about: string, ...steps: readonly (Step | readonly Step[])[]): Scenario => ({
  name,
  about,
  authorization: 'RBAC',
  steps: steps.flat(),
})

const account = (name: string): RequestStep => post(`account-${name}`, ACCOUNTS, { metadata: { name } })
const token = (id: string, name: string, spec: object = {}): RequestStep =>
  post(id, `${ACCOUNTS}/${name}/token`, { spec })
const review = (id: string, text: string, audiences?: readonly string[]): RequestStep =>
  post(id, `${REVIEWS}/tokenreviews`, { spec: { token: text, ...(audiences && { audiences }) } })
const whoAmI = (id: string): RequestStep => post(id, `${REVIEWS}/selfsubjectreviews`, {})
const pod = (name: string, spec: object = {}): RequestStep =>
  post(`pod-${name}`, PODS, {
    metadata: { name },
    spec: { serviceAccountName: 'sa', containers: [{ name: 'c', image: 'i' }], ...spec },
  })

/** Waits for the real server's token authentication cache to expire, which takes ten seconds. */
const tokenCacheExpiry = { sleep: 11_000 }

/** Adds impersonation headers to a request. */
const impersonating = (step: RequestStep, user: string, more: Readonly<Record<string, string>> = {}): RequestStep => ({
  ...step,
  headers: { ...step.headers, ...(user && { 'impersonate-user': user }), ...more },
})

export default [
  scenario(
    'tokens-of-accounts',
    'a service account asks by its token',
    ns('a'),
    account('sa'),
    role('r', [may('get list', 'pods')], 'a'),
    bind('b', 'Role/r', 'ServiceAccount/sa', 'a'),
    token('token', 'sa'),
    as('${token:status.token}', get('allowed', PODS)),
    as('${token:status.token}', get('refused', ACCOUNTS)),
    as('${token:status.token}', whoAmI('who')),
    review('review', '${token:status.token}'),
    review('review-audience', '${token:status.token}', ['https://kubernetes.default.svc', 'other']),
    review('review-other-audience', '${token:status.token}', ['other']),
    review('review-broken', '${token:status.token}x'),
    as('${token:status.token}x', get('broken', PODS)),
    del('delete', `${ACCOUNTS}/sa`),
    tokenCacheExpiry,
    as('${token:status.token}', get('deleted', PODS)),
    review('review-deleted', '${token:status.token}'),
    post('account-again', ACCOUNTS, { metadata: { name: 'sa' } }),
    tokenCacheExpiry,
    as('${token:status.token}', get('another', PODS)),
    review('review-another', '${token:status.token}'),
  ),
  scenario(
    'tokens-audiences',
    'tokens that are meant for others',
    ns('a'),
    account('sa'),
    token('other', 'sa', { audiences: ['vault'] }),
    token('both', 'sa', { audiences: ['vault', 'https://kubernetes.default.svc'] }),
    as('${other:status.token}', get('other-get', '/version')),
    as('${both:status.token}', get('both-get', '/version')),
    review('other-review', '${other:status.token}'),
    review('other-review-vault', '${other:status.token}', ['vault']),
    review('both-review', '${both:status.token}'),
    review('both-review-vault', '${both:status.token}', ['vault', 'x']),
  ),
  scenario(
    'tokens-reviewed',
    'tokens of users, and texts that are none',
    review('jane', 'jane'),
    review('jane-audience', 'jane', ['other']),
    review('admin', 'oracle'),
    review('nobody', 'nobody'),
    review('dots', 'a.b.c'),
    review('json', 'eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJodHRwczovL2t1YmVybmV0ZXMuZGVmYXVsdC5zdmMifQ.AAAA'),
    review('other-issuer', 'eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJ4In0.AAAA'),
    review('none', ''),
    as('jane', whoAmI('who-jane')),
    as('bob', whoAmI('who-bob')),
    whoAmI('who-admin'),
  ),
  scenario(
    'tokens-that-end',
    'tokens that end with a pod, a secret or a node',
    ns('a'),
    account('sa'),
    account('default'),
    post('node', '/api/v1/nodes', { metadata: { name: 'n' } }),
    pod('p', { nodeName: 'n' }),
    pod('lost', { nodeName: 'gone' }),
    post('secret', '/api/v1/namespaces/a/secrets', { metadata: { name: 's' } }),
    token('of-pod', 'sa', { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' } }),
    token('of-lost', 'sa', { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'lost' } }),
    token('of-secret', 'sa', { boundObjectRef: { apiVersion: 'v1', kind: 'Secret', name: 's' } }),
    token('of-node', 'sa', { boundObjectRef: { apiVersion: 'v1', kind: 'Node', name: 'n' } }),
    token('of-unasked', 'sa', {
      expirationSeconds: 3607,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: '${pod-p:metadata.uid}' },
    }),
    token('of-webhook', 'sa', {
      boundObjectRef: {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingWebhookConfiguration',
        name: 'w',
      },
    }),
    ...['pod', 'lost', 'secret', 'node', 'unasked'].map((of) => review(`${of}-review`, `\${of-${of}:status.token}`)),
    as('${of-pod:status.token}', whoAmI('who')),
    del('delete-pod', `${PODS}/p?gracePeriodSeconds=0`),
    del('delete-secret', '/api/v1/namespaces/a/secrets/s'),
    del('delete-node', '/api/v1/nodes/n'),
    tokenCacheExpiry,
    ...['pod', 'lost', 'secret', 'node', 'unasked'].map((of) => review(`${of}-after`, `\${of-${of}:status.token}`)),
    as('${of-pod:status.token}', get('get-after', '/version')),
  ),
  scenario(
    'impersonate',
    'who may be taken for whom, by the verb that has always been there',
    ns('a'),
    account('sa'),
    role('r', [
      may('impersonate', 'users', { resourceNames: ['bob'] }),
      may('impersonate', 'groups', { resourceNames: ['testers'] }),
    ]),
    bind('b', 'r', 'jane'),
    role('reader', [may('list', 'pods')]),
    bind('reader', 'reader', 'Group/testers bob'),
    as('jane', impersonating(get('bob', '/api/v1/pods'), 'bob')),
    as('jane', impersonating(get('bob-nodes', '/api/v1/nodes'), 'bob')),
    as('jane', impersonating(get('joe', '/api/v1/pods'), 'joe')),
    as('jane', impersonating(get('bob-tester', '/api/v1/pods'), 'bob', { 'impersonate-group': 'testers' })),
    as('jane', impersonating(get('bob-master', '/api/v1/pods'), 'bob', { 'impersonate-group': 'system:masters' })),
    as('jane', impersonating(get('bob-uid', '/api/v1/pods'), 'bob', { 'impersonate-uid': 'x' })),
    as('jane', impersonating(get('bob-extra', '/api/v1/pods'), 'bob', { 'impersonate-extra-a.example%2fb': 'c' })),
    as('jane', impersonating(get('account', '/api/v1/pods'), 'system:serviceaccount:a:sa')),
    as('jane', impersonating(get('group-only', '/api/v1/pods'), '', { 'impersonate-group': 'testers' })),
    as('bob', impersonating(get('not-allowed', '/api/v1/pods'), 'jane')),
    as('bob', impersonating(get('not-allowed-path', '/version'), 'jane')),
    as('bob', impersonating(get('himself', '/api/v1/pods'), 'bob')),
    impersonating(get('admin-as-bob', '/api/v1/nodes'), 'bob'),
    impersonating(get('admin-as-account', '/api/v1/nodes'), 'system:serviceaccount:a:sa'),
    impersonating(whoAmI('who-node'), 'system:node:n'),
    impersonating(whoAmI('who-account'), 'system:serviceaccount:a:sa'),
    impersonating(whoAmI('who-anonymous'), 'system:anonymous'),
    impersonating(whoAmI('who-master'), 'bob', { 'impersonate-group': 'system:masters' }),
    impersonating(whoAmI('who-all'), 'bob', {
      'impersonate-uid': 'x',
      'impersonate-group': 'testers',
      'impersonate-extra-a.example%2fb': 'c',
    }),
  ),
  scenario(
    'impersonate-constrained',
    'who may be taken for whom, for some verbs only',
    ns('a'),
    account('sa'),
    role('reader', [may('list get', 'pods nodes')]),
    bind('reader', 'reader', 'bob Group/system:nodes ServiceAccount/a:sa'),
    role('r', [
      may('impersonate:user-info', 'authentication.k8s.io:users', { resourceNames: ['bob'] }),
      may('impersonate:user-info', 'authentication.k8s.io:groups', { resourceNames: ['testers', 'system:masters'] }),
      may('impersonate:user-info', 'authentication.k8s.io:userextras/a.example/b'),
      may('impersonate-on:user-info:list', 'pods'),
      may('impersonate:serviceaccount', 'authentication.k8s.io:serviceaccounts'),
      may('impersonate-on:serviceaccount:list', 'pods'),
      may('impersonate:arbitrary-node', 'authentication.k8s.io:nodes'),
      may('impersonate-on:arbitrary-node:list', 'nodes'),
    ]),
    bind('b', 'r', 'jane'),
    as('jane', impersonating(get('bob-list', '/api/v1/pods'), 'bob')),
    as('jane', impersonating(get('bob-get', '/api/v1/namespaces/a/pods/x'), 'bob')),
    as('jane', impersonating(get('joe-list', '/api/v1/pods'), 'joe')),
    as('jane', impersonating(get('bob-tester', '/api/v1/pods'), 'bob', { 'impersonate-group': 'testers' })),
    as('jane', impersonating(get('bob-master', '/api/v1/pods'), 'bob', { 'impersonate-group': 'system:masters' })),
    as('jane', impersonating(get('bob-extra', '/api/v1/pods'), 'bob', { 'impersonate-extra-a.example%2fb': 'c' })),
    as('jane', impersonating(get('bob-bad-extra', '/api/v1/pods'), 'bob', { 'impersonate-extra-b': 'c' })),
    as('jane', impersonating(get('account-list', '/api/v1/pods'), 'system:serviceaccount:a:sa')),
    as('jane', impersonating(get('account-get', '/api/v1/namespaces/a/pods/x'), 'system:serviceaccount:a:sa')),
    as('jane', impersonating(get('node-list', '/api/v1/nodes'), 'system:node:n')),
    as('jane', impersonating(get('node-list-pods', '/api/v1/pods'), 'system:node:n')),
  ),
  scenario(
    'impersonate-own-node',
    'what runs on a node may be taken for it',
    ns('a'),
    account('sa'),
    post('node', '/api/v1/nodes', { metadata: { name: 'n' } }),
    pod('p', { nodeName: 'n' }),
    role('reader', [may('list', 'pods nodes')]),
    bind('reader', 'reader', 'Group/system:nodes'),
    role('r', [
      may('impersonate:associated-node', 'authentication.k8s.io:nodes'),
      may('impersonate-on:associated-node:list', 'pods'),
    ]),
    bind('b', 'r', 'ServiceAccount/a:sa'),
    token('token', 'sa', { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' } }),
    as('${token:status.token}', impersonating(get('own', '/api/v1/pods'), 'system:node:n')),
    as('${token:status.token}', impersonating(get('own-nodes', '/api/v1/nodes'), 'system:node:n')),
    as('${token:status.token}', impersonating(get('other', '/api/v1/pods'), 'system:node:m')),
    as('${token:status.token}', get('itself', '/api/v1/pods')),
  ),
] satisfies readonly Scenario[]

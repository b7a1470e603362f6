import { createPrivateKey } from 'node:crypto'
import { stringify } from 'yaml'
import { type Case, type Cases, REJECTED, type Setup, kubeconfigOf } from './case.ts'
import { REFRESHED_TOKEN, idToken } from './identity-provider.ts'

const V1 = 'client.authentication.k8s.io/v1'

const bearer = (token: string) => ({ authorization: `Bearer ${token}` })

/** Encodes a key as SEC 1, but gives it the PEM label of PKCS #8. */
const mislabelled = (key: string) =>
  createPrivateKey(key).export({ type: 'sec1', format: 'pem' }).toString().replaceAll('EC PRIVATE', 'PRIVATE')

/** Static credentials and impersonation. */
export function userCases({ certificates: { alice, bob }, ports }: Setup): Cases {
  const files = { 'a.crt': alice.cert, 'a.key': alice.key, token: ' file\r\n' }
  const aliceFiles = { 'client-certificate': 'a.crt', 'client-key': 'a.key' }
  const bobData = { 'client-certificate-data': btoa(bob.cert), 'client-key-data': btoa(bob.key) }
  const impersonation = {
    user: {
      token: 't',
      as: 'zoë',
      'as-uid': '7',
      'as-groups': ['a,b', '开发'],
      'as-user-extra': { 'x.io/a%': ['1', '2'] },
    },
    expected: {
      impersonate: ['extra-x.io%2fa%25=1', 'extra-x.io%2fa%25=2', 'group=a,b', 'group=开发', 'uid=7', 'user=zoë'],
    },
  }
  return {
    'tokenFile before token': { files, user: { tokenFile: 'token', token: 't' }, expected: bearer('file') },
    'token when tokenFile is missing': { user: { tokenFile: 'gone', token: 't' }, expected: bearer('t') },
    'a missing tokenFile': { user: { tokenFile: 'gone' }, expected: { error: /tokenFile .*gone/ } },
    'token-file': {
      files: { token: 'file\n' },
      user: { 'token-file': '.kube/token' },
      expected: bearer('file'),
      kubectl: REJECTED,
    },
    'a line break in a token': { user: { token: 'a\nb' }, expected: { error: /remove line breaks/ } },
    'username and password': { user: { username: 'a', password: 'é:' }, expected: { authorization: 'Basic YTrDqTo=' } },
    'token and username': { user: { username: 'a', token: 't' }, expected: bearer('t'), kubectl: REJECTED },
    'no user': { context: { user: 'gone' }, expected: { authorization: null }, kubectl: REJECTED },
    'certificate files': { files, user: aliceFiles, expected: { certificate: 'alice' } },
    'certificate data and a token': {
      user: { ...bobData, token: 't' },
      expected: { certificate: 'bob', ...bearer('t') },
    },
    'certificate files and data': {
      files,
      user: { ...aliceFiles, ...bobData },
      expected: { certificate: 'alice' },
      kubectl: REJECTED,
    },
    'a mislabelled key': {
      user: { ...bobData, 'client-key-data': btoa(mislabelled(bob.key)) },
      expected: { certificate: 'bob' },
    },
    'a key with a header and an unknown label': {
      files: { ...files, 'a.key': alice.key.replaceAll('PRIVATE', 'ECDSA PRIVATE').replace('\n', '\nComment: a\n') },
      user: aliceFiles,
      expected: { certificate: 'alice' },
    },
    'a key without a certificate': { user: { 'client-key': 'gone', token: 't' }, expected: bearer('t') },
    'the wrong key': {
      user: { ...bobData, 'client-key-data': btoa(alice.key) },
      expected: { error: /do not belong together/ },
      limits: { deno: REJECTED },
    },
    'a placeholder as the key': {
      user: { ...bobData, 'client-key-data': 'DATA+OMITTED' },
      expected: { error: /"client-key-data" is a placeholder/ },
    },
    'a key instead of its path': {
      user: { 'client-certificate-data': btoa(bob.cert), 'client-key': btoa(bob.key) },
      expected: { error: /client-key <a file's content/ },
    },
    'an empty tokenFile': {
      files: { token: '' },
      user: { tokenFile: 'token' },
      expected: { authorization: null, stderr: /"tokenFile".* is empty/ },
      kubectl: REJECTED,
    },
    'a certificate on a WebSocket': {
      action: 'webSocket',
      user: { ...bobData, token: 't' },
      expected: { certificate: 'bob', ...bearer('t') },
    },
    impersonation,
    'impersonation over HTTP/1.1': {
      ...impersonation,
      cluster: { server: `https://127.0.0.1:${ports.http1}` },
      limits: { deno: { impersonate: /group=a,b,.*uid=7,user=zoÃ«/ } },
    },
    'impersonation on a WebSocket': { ...impersonation, action: 'webSocket' },
    'as-groups without as': {
      user: { token: 't', 'as-groups': ['a'] },
      expected: { error: /need "as"/ },
      kubectl: REJECTED,
    },
  }
}

export function execCases({ certificates: { alice }, ports }: Setup): Cases {
  const print = (status: object, apiVersion = V1): string =>
    `cat <<END\n${JSON.stringify({ kind: 'ExecCredential', apiVersion, status })}\nEND`
  const login = print({ token: 'exec' })
  const credential = JSON.stringify({ kind: 'ExecCredential', apiVersion: V1, status: { token: 'exec' } })
  const plugin = (script: string, exec: object = {}, user: object = {}): Case => ({
    files: { 'bin/login': `#!/bin/sh\nprintf %s "$KUBERNETES_EXEC_INFO" > exec-info\n${script}\n` },
    user: { exec: { apiVersion: V1, command: './bin/login', interactiveMode: 'IfAvailable', ...exec }, ...user },
    expected: bearer('exec'),
  })
  const certificate = { 'client-certificate-data': btoa(alice.cert), 'client-key-data': btoa(alice.key) }
  return {
    'exec args and env': {
      ...plugin(print({ token: '$1-$A-$B' }), { args: ['a;$b'], env: [{ name: 'A', value: 'own' }] }),
      env: { A: 'outer', B: 'outer' },
      expected: {
        ...bearer('a;$b-own-outer'),
        execInfo: { kind: 'ExecCredential', apiVersion: V1, spec: { interactive: false } },
      },
    },
    'exec v1beta1': plugin(print({ token: 'exec' }, `${V1}beta1`), {
      apiVersion: `${V1}beta1`,
      interactiveMode: null,
      args: null,
      env: null,
    }),
    'exec on PATH': plugin('', { command: 'sh', args: ['-c', login], interactiveMode: 'Never' }),
    'exec provideClusterInfo': plugin(login, { provideClusterInfo: true }),
    'exec provideClusterInfo with every field': {
      ...plugin(login, { provideClusterInfo: true }),
      cluster: {
        'certificate-authority-data': null,
        'insecure-skip-tls-verify': true,
        'tls-server-name': 'cluster.test',
        'proxy-url': `http://127.0.0.1:${ports.proxy}`,
        'disable-compression': true,
        extensions: [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'a', version: 2 } }],
      },
    },
    'exec certificate': {
      ...plugin(print({ clientCertificateData: alice.cert, clientKeyData: alice.key })),
      expected: { certificate: 'alice' },
    },
    'exec with a mislabelled key': {
      ...plugin(print({ clientCertificateData: alice.cert, clientKeyData: mislabelled(alice.key) })),
      expected: { certificate: 'alice' },
    },
    'exec prints YAML': plugin(`printf 'kind: ExecCredential\\napiVersion: ${V1}\\nstatus:\\n  token: exec'`),
    'exec reads its input': plugin(`cat\n${login}`),
    'exec prompts while it runs': plugin(
      `echo 'Enter code 1234' >&2\nuntil grep -q 1234 stderr; do sleep 0.05; done\n${login}`,
    ),
    'exec leaves a browser running': plugin(`(while [ -e stderr ]; do sleep 0.1; done) > /dev/null &\n${login}`),
    'exec outlives the request': { ...plugin('exec sleep 100'), action: 'timeout', expected: { error: /Timed out/ } },
    'exec fails': {
      ...plugin('echo expired >&2; exit 3'),
      expected: { error: /^(?!.*expired).*login.*exit code 3/, stderr: /expired/ },
    },
    'exec prints no credential': {
      ...plugin('echo secret'),
      expected: { error: /^(?!.*secret).*not an ExecCredential/ },
    },
    "exec on this process's PATH": plugin('', {
      command: 'sh',
      args: ['-c', `echo '${credential}'`],
      env: [{ name: 'PATH', value: '/missing' }],
    }),
    'exec on a relative PATH': {
      ...plugin(login, { command: 'login' }),
      env: { PATH: '.kube/bin' },
      expected: { error: /not found.*absolute path/ },
    },
    "exec only on the plugin's PATH": {
      ...plugin('', { command: 'sh', args: ['-c', `echo '${credential}'`], env: [{ name: 'PATH', value: '/bin' }] }),
      env: { PATH: '/missing' },
      kubectl: REJECTED,
    },
    'exec logs 16 MB on stdout': {
      ...plugin('yes "I0101 a: b: [" | head -c 16000000'),
      expected: { error: /not an ExecCredential/ },
    },
    'exec with a zero expiry': plugin(print({ token: 'exec', expirationTimestamp: '0001-01-01T00:00:00Z' })),
    'exec with an invalid expiry': {
      ...plugin(print({ token: 'exec', expirationTimestamp: 'soon' })),
      expected: { ...bearer('exec'), stderr: /expirationTimestamp/ },
      kubectl: REJECTED,
    },
    'exec with an invalid key': {
      ...plugin(print({ clientCertificateData: alice.cert, clientKeyData: 'key' })),
      expected: { error: /"clientKeyData" has no valid/ },
    },
    'exec installHint': {
      ...plugin('', { command: 'missing-plugin', installHint: 'Get it here' }),
      expected: { error: /not found.*\nGet it here/ },
    },
    'exec beside a token': { ...plugin(login, {}, { token: 't' }), expected: { ...bearer('t'), execInfo: undefined } },
    'exec missing beside a certificate': {
      ...plugin('', { command: 'missing-plugin' }, certificate),
      expected: { certificate: 'alice' },
    },
    'exec beside a certificate': { ...plugin(login, {}, certificate), kubectl: { authorization: null } },
    'exec v1alpha1': { ...plugin(login, { apiVersion: `${V1}alpha1` }), kubectl: REJECTED },
    'exec Always without a terminal': { ...plugin(login, { interactiveMode: 'Always' }), kubectl: REJECTED },
  }
}

export function authProviderCases(setup: Setup): Cases {
  const {
    certificates: { root },
    ports,
  } = setup
  const provider = (name: string, config: object) => ({ user: { 'auth-provider': { name, config } } })
  const oidc = (config: object): Case => ({
    ...provider('oidc', {
      'idp-issuer-url': `https://127.0.0.1:${ports.oidc}/realm/`,
      'idp-certificate-authority-data': btoa(root.cert),
      'client-id': 'public',
      'id-token': idToken('2000-01-01'),
      'refresh-token': 'first',
      ...config,
    }),
    expected: { ...bearer(REFRESHED_TOKEN), kubeconfig: /refresh-token: second/ },
  })
  const legacy = (name: string, config: object): Case => ({
    ...provider(name, config),
    files: { token: 'old', output: '{ "status": { "token": "old" } }' },
    expected: bearer('old'),
    kubectl: REJECTED,
  })
  return {
    'oidc valid token': { ...oidc({ 'id-token': idToken('2100-01-01') }), expected: bearer(idToken('2100-01-01')) },
    'oidc expired token': oidc({ 'extra-scopes': 'groups' }),
    'oidc keeps the rest of the file': {
      ...oidc({}),
      files: {
        config: stringify(kubeconfigOf(setup, { ...oidc({}), context: { namespace: 'n' } })).replace(
          /namespace: "?n"?/,
          'namespace:   12e4567',
        ),
      },
      expected: { namespace: '12e4567', kubeconfig: /refresh-token: second\n[^]*namespace: {3}12e4567\n/ },
    },
    'oidc placeholder as the CA': {
      ...oidc({ 'idp-certificate-authority-data': 'DATA+OMITTED' }),
      expected: { error: /"idp-certificate-authority-data" is a placeholder/ },
    },
    'oidc no token': oidc({ 'id-token': undefined }),
    'oidc secret in a header': oidc({ 'client-id': 'header', 'client-secret': 'secret' }),
    'oidc secret in the body': oidc({ 'client-id': 'body', 'client-secret': 'secret' }),
    'oidc CA file': {
      ...oidc({ 'idp-certificate-authority-data': undefined, 'idp-certificate-authority': '.kube/ca' }),
      files: { ca: root.cert },
    },
    'oidc revoked': { ...oidc({ 'refresh-token': 'revoked' }), expected: { error: /invalid_grant; log in again/ } },
    'oidc wrong issuer': {
      ...oidc({ 'idp-issuer-url': `https://127.0.0.1:${ports.oidc}` }),
      expected: { error: /404.*idp-issuer-url/ },
    },
    'oidc no refresh-token': {
      ...oidc({ 'refresh-token': undefined }),
      expected: { authorization: null, stderr: /log in again/ },
      kubectl: REJECTED,
    },
    'oidc locked kubeconfig': {
      ...oidc({}),
      files: { 'config.lock': '' },
      expected: { ...bearer(REFRESHED_TOKEN), stderr: /cannot save/ },
      kubectl: REJECTED,
    },
    'azure provider': legacy('azure', { 'access-token': 'old', 'expires-on': '9999999999' }),
    'gcp provider': legacy('gcp', {
      'access-token': 'x',
      expiry: '2000-01-01T00:00:00Z',
      'cmd-path': 'cat',
      'cmd-args': '.kube/output',
      'token-key': '{.status.token}',
    }),
    'exec provider': legacy('exec', { exec: { command: 'cat', args: ['.kube/output'] } }),
    'tokenFile provider': legacy('tokenFile', { tokenFile: '.kube/token' }),
  }
}

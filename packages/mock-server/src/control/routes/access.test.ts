import { MemoryKV, StoredValue } from '@freshread/core'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { ask, send } from '../../../test/requests.ts'
import { createKubeServer, type KubeServerOptions } from '../../server/kube-server.ts'
import { redactBody, redactHeaders } from '../journal/redact.ts'

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

const bearer = (token: string) => ({ authorization: `Bearer ${token}` })
const REVIEWS = '/apis/authentication.k8s.io/v1/tokenreviews'
const tokens = { 'janes-token': { username: 'jane', groups: [] } }

async function accountToken(server: ReturnType<typeof start>): Promise<string> {
  await server.load({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'a' } })
  const response = await send(server, 'POST', '/api/v1/namespaces/default/serviceaccounts/a/token', { spec: {} })
  return ((await response.json()) as { status: { token: string } }).status.token
}

describe('without anonymous access', () => {
  test('control routes that reveal or change objects need an admin', async () => {
    const server = start({ tokens, anonymousAuth: false })
    const routes = {
      GET: ['dump', 'unseen/api/v1/secrets', 'exchange', 'audit', 'journal', 'happenings', 'replica/_freshread/dump'],
      POST: ['load', 'restore', 'schedule', 'clearAudit', 'reset'],
    }
    for (const [method, names] of Object.entries(routes)) {
      for (const name of names) {
        const status = async (headers = {}) =>
          (await send(server, method, `/_freshread/${name}`, undefined, headers)).status
        const rejected = [await status(), await status(bearer('wrong')), await status(bearer('janes-token'))]
        expect([name, ...rejected]).toEqual([name, 401, 401, 403])
        expect([200, 400]).toContain(await status(bearer(server.adminToken)))
      }
    }
    expect((await send(server, 'POST', '/_freshread/freeze')).status).toBe(200)
  })

  test.each(['fail', 'failNext'])('the %s route needs an admin only if the fault sets `effect`', async (route) => {
    const server = start({ tokens, anonymousAuth: false })
    const status = async (fault: object, headers = {}) =>
      (await send(server, 'POST', `/_freshread/${route}`, fault, headers)).status
    expect(await status({ status: 504 })).toBe(200)
    expect(await status({ effect: 'twice' })).toBe(401)
    expect(await status({ effect: 'twice' }, bearer(server.adminToken))).toBe(200)
  })

  test('a user who is allowed everything is an admin', async () => {
    const server = start({ tokens, anonymousAuth: false, authorize: ({ user }) => user.username === 'jane' })
    expect((await server.fetch('/_freshread/dump', { headers: bearer('janes-token') })).status).toBe(200)
  })
})

describe('tokens', () => {
  test('a service account token with another signature gets 401 under RBAC', async () => {
    const server = start({ authorize: 'rbac' })
    const token = await accountToken(server)
    const status = async (sent: string) => (await server.fetch('/api/v1/secrets', { headers: bearer(sent) })).status
    expect(await status(token)).toBe(403)
    expect(await status(token.replace(/[^.]+$/, 'A'.repeat(86)))).toBe(401)
    expect(await status(server.adminToken)).toBe(200)
  })

  test('TokenReview accepts the token in the kubeconfig', async () => {
    const server = start()
    const review = await ask(server, 'POST', REVIEWS, { spec: { token: server.adminToken } })
    expect(review.status).toMatchObject({ authenticated: true, user: { username: 'admin' } })
  })

  test('are absent from recorded requests and responses', async () => {
    const server = start({ journalBodies: true })
    const token = await accountToken(server)
    await send(
      server,
      'POST',
      REVIEWS,
      { spec: { token: 'opaque' } },
      { accept: 'application/vnd.kubernetes.protobuf' },
    )
    await send(server, 'POST', '/api/v1/namespaces/default/secrets', {
      metadata: { name: 'kept' },
      stringData: { token: 'opaque', other: token },
    })
    const exchanges = server.journal.entries().map(({ id }) => server.journal.exchange(id)!)
    const text = exchanges
      .flatMap(({ request, response }) => [request, response].map(({ body }) => new TextDecoder().decode(body?.bytes)))
      .join()
    expect(text).toContain('"name":"kept"')
    for (const secret of [token, btoa(token), 'opaque', btoa('opaque')]) expect(text).not.toContain(secret.slice(-40))
  })

  test('redaction covers every credential header and leaves other bytes alone', () => {
    const headers = {
      'proxy-authorization': 'Basic opaque',
      'x-forwarded-access-token': 'opaque',
      'sec-websocket-protocol': 'base64url.bearer.authorization.k8s.io.opaque, binary.k8s.io',
    }
    expect(Object.values(redactHeaders(headers))).toEqual([
      'Basic <masked>',
      '<masked>',
      'base64url.bearer.authorization.k8s.io.<masked>, binary.k8s.io',
    ])
    const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte)
    expect(redactBody('/api/v1/pods', bytes)).toEqual(bytes)
  })
})

describe('reset on shared storage', () => {
  const key = '/registry/example.com/things/a'
  async function storageWith(value: string) {
    const storage = new MemoryKV()
    await storage.txn({ key, expectedRevision: 0, put: StoredValue.fromBytes(new TextEncoder().encode(value)) })
    return storage
  }

  test.each(['k8s\0protobuf}', 'k8s:enc:aescbc:v1:', '{"metadata":{}}\n'])(
    'erases the value %j, which FreshRead did not write, only with allowForeignReset',
    async (value) => {
      const storage = await storageWith(value)
      const server = start({ storage })
      await expect(server.reset()).rejects.toThrow('--allow-foreign-reset')
      expect((await storage.get(key)).kv).toBeDefined()
      expect((await server.fetch('/api/v1/namespaces/default')).status).toBe(200)
      await start({ storage, allowForeignReset: true }).reset()
      expect((await storage.get(key)).kv).toBeUndefined()
    },
  )

  test('erases values that FreshRead wrote, without allowForeignReset', async () => {
    const storage = await storageWith('{"metadata":{}}')
    await start({ storage }).reset()
    expect((await storage.get(key)).kv).toBeUndefined()
  })
})

describe('an admission webhook', () => {
  const clientConfig = { service: { namespace: 'a', name: 'b' } }
  test('causes one warning while webhooks are disabled', async () => {
    const object = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'a' },
      webhooks: [{ name: 'a.example.com', clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }],
    }
    using warn = vi.spyOn(console, 'warn').mockReturnValue()
    await start({ webhooks: {} }).load(object)
    await start().load([object, object])
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('--call-webhooks'))
  })
})

test('privileged containers are allowed by default, and rejected with allowPrivileged: false', async () => {
  const containers = [{ name: 'c', image: 'a', securityContext: { privileged: true } }]
  const create = (options = {}) =>
    ask(start(options), 'POST', '/api/v1/namespaces/default/pods', { metadata: { name: 'a' }, spec: { containers } })
  expect((await create()).code).toBe(201)
  expect((await create({ allowPrivileged: false })).message).toContain('disallowed by cluster policy')
})

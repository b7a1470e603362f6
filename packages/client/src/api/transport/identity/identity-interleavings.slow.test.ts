// Under any interleaving of users, retries, refreshes, shared reads and aborts, nothing crosses between users.
import { setImmediate } from 'node:timers/promises'
import type { TLSSocket } from 'node:tls'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocketServer } from 'ws'
import { makeCertificate } from '../../../../../mock-server/src/hosts/node/certificate.ts'
import { authorize } from '../../access/access-review.ts'
import { type Clock, FreshReadSession, KubeClient, type KubeError } from '../../../index.ts'
import { connect } from '../../../node.ts'
import { FakeWebSocket } from '../../../../test/support/stubs/fake-websocket.ts'
import { kubeconfigFile } from '../../../../test/support/kubeconfig-file.ts'
import { startTlsServer } from '../../../../test/support/stubs/tls-server.ts'

type WithOptions = Parameters<KubeClient['with']>[0]

/** How each user's client is derived, by the name that the server computes. Several differ only slightly. */
const USERS: Record<string, WithOptions[]> = {
  service: [],
  alice: [{ token: 'alice' }],
  bob: [{ impersonate: { user: 'alice' } }, { token: 'bob' }, { namespace: 'team' }],
  'service as alice': [{ impersonate: { user: 'alice' } }],
  'bob as alice': [{ token: 'bob' }, { impersonate: { user: 'alice' } }],
  'service as alice in a, b': [{ impersonate: { user: 'alice', groups: ['a, b'] } }],
  'service as alice in a and b': [{ impersonate: { user: 'alice', groups: ['a', 'b'] } }],
}

const MAPS = '/api/v1/namespaces/team/configmaps'
const FAULTS = { unauthorized: 401, throttled: 429, unavailable: 503 }

interface Incoming {
  readonly method: string
  readonly path: string
  readonly body: string
  readonly certificate?: string | undefined
  readonly headers: readonly (readonly [string, string])[]
}

/** Returns each request's user in its response, after a scripted delay or fault. */
class EchoServer {
  script: { ticks: number; fault: keyof typeof FAULTS | null }[] = []
  /** Requests that name one user in their path, but came from another. */
  readonly crossed: string[] = []

  async handle({ method, path, body, certificate, headers }: Incoming): Promise<{ status: number; body: string }> {
    const all = (name: string): string[] => headers.filter(([key]) => key === name).map(([, value]) => value)
    // As in kube-apiserver, a certificate takes precedence over a token.
    const caller = certificate ?? all('authorization')[0]?.replace(/^Bearer |-\d+$/g, '')
    const [as, groups] = [all('impersonate-user')[0], all('impersonate-group').join(' and ')]
    const user = [caller, as && `as ${as}`, groups && `in ${groups}`].filter(Boolean).join(' ')
    const sender = new URL(path, 'http://server').searchParams.get('sender')
    if (sender && sender !== user) this.crossed.push(`${method} of ${sender} arrived as ${user}`)
    const { ticks = 0, fault } = this.script.shift() ?? {}
    for (let tick = 0; tick < ticks; tick++) await setImmediate()
    if (fault) return { status: FAULTS[fault], body: JSON.stringify({ kind: 'Status', code: FAULTS[fault] }) }
    const allowed = path.endsWith('reviews') && JSON.parse(body).spec.resourceAttributes.name === user
    return {
      status: 200,
      body: JSON.stringify({ metadata: { name: 'a', resourceVersion: '1' }, user, status: { allowed } }),
    }
  }
}

const RESPONSE_HEADERS = { 'content-type': 'application/json', 'retry-after': '1' }

/** Retry delays pass in one turn of the event loop, and timeouts never do. */
function hurriedClock(): Clock {
  let now = 0
  return {
    now: () => now,
    setTimeout(callback, ms) {
      const timer = { isActive: ms < 3000 }
      const due = now + ms
      void setImmediate().then(() => {
        if (!timer.isActive) return
        now = Math.max(now, due)
        callback()
      })
      return timer
    },
    clearTimeout: (timer) => void Object.assign(timer as object, { isActive: false }),
  }
}

type Operation = (client: KubeClient, sender: string, signal: AbortSignal) => Promise<unknown>
const userOf = (body: unknown): unknown => (body as { user: string }).user

/** Each returns the user that the server saw. */
const OPERATIONS = {
  sharedRead: (client, _, signal) =>
    client.request({ method: 'GET', path: `${MAPS}/a`, query: { resourceVersion: '0' } }, { signal }).then(userOf),
  write: (client, sender, signal) =>
    client.request({ method: 'PUT', path: `${MAPS}/a`, query: { sender }, body: {} }, { signal }).then(userOf),
  async fetch(client, sender, signal) {
    const response = await client.fetch(`${MAPS}?sender=${encodeURIComponent(sender)}`, { signal })
    const body = await response.json()
    return response.ok ? userOf(body) : Promise.reject(body)
  },
  async raw(client, sender, signal) {
    const response = await client.fetch(`${MAPS}?sender=${encodeURIComponent(sender)}`, { signal, freshRead: false })
    const body = await response.json()
    return response.ok ? userOf(body) : Promise.reject(body)
  },
  async webSocket(client, sender, signal) {
    const { messages } = await client.upgrade({ method: 'GET', path: `${MAPS}/a/exec`, query: { sender } }, [], signal)
    const reader = messages.getReader()
    const { value } = await reader.read()
    await reader.cancel()
    signal.throwIfAborted()
    return userOf(JSON.parse(new TextDecoder().decode(value)))
  },
  // The server allows each user only the object with their own name.
  async review(client, _, signal) {
    const reviews = Object.keys(USERS).map((name) =>
      authorize(client, client, { verb: 'get', group: '', version: 'v1', resource: 'configmaps', name }, signal).then(
        () => [name],
        (error: KubeError) => (error.code === 403 && !error.cause ? [] : Promise.reject(error.cause ?? error)),
      ),
    )
    return (await Promise.all(reviews)).flat().join()
  },
} satisfies Record<string, Operation>

async function checkInterleavings(
  server: EchoServer,
  createClient: (session: FreshReadSession) => KubeClient,
  { users, numRuns }: { users: string[]; numRuns: number },
): Promise<void> {
  const ticks = fc.nat(3)
  const call = fc.record({
    user: fc.constantFrom(...users),
    operation: fc.constantFrom('sharedRead', 'sharedRead', 'sharedRead', 'write', 'raw', 'webSocket', 'review'),
    hasOwnSession: fc.boolean(),
    startAfter: ticks,
    abortAfter: fc.oneof({ weight: 5, arbitrary: fc.constant(null) }, ticks),
  })
  const fault = fc.constantFrom(null, null, null, 'unauthorized', 'unauthorized', 'throttled', 'unavailable')
  const wait = async (count: number): Promise<void> => {
    for (let tick = 0; tick < count; tick++) await setImmediate()
  }
  const seen = { successes: 0, shared: 0, retries: 0 }
  const property = fc.property(
    fc.array(call, { minLength: 6, maxLength: 14 }),
    fc.array(fc.record({ ticks, fault })),
    async (calls, script) => {
      server.script = [...script]
      server.crossed.length = 0
      const hasFaults = script.some((step) => step.fault)
      const clock = hurriedClock()
      const sessions: FreshReadSession[] = []
      const newSession = (): FreshReadSession => {
        sessions.push(new FreshReadSession({ clock, share: true, random: () => 0.5 }))
        return sessions.at(-1)!
      }
      const kube = createClient(newSession())
      const run = async ({ user, operation, hasOwnSession, startAfter, abortAfter }: (typeof calls)[number]) => {
        const steps = [...USERS[user]!, ...(hasOwnSession ? [{ session: newSession() }] : [])]
        const client = steps.reduce((parent, options) => parent.with(options), kube)
        const controller = new AbortController()
        await wait(startAfter)
        if (abortAfter !== null) void wait(abortAfter).then(() => controller.abort(new Error('aborted')))
        await OPERATIONS[operation](client, user, controller.signal).then(
          (result) => {
            expect(result).toBe(user)
            seen.successes++
          },
          (error: KubeError) => {
            const isFault = Object.values(FAULTS).includes(error.code) || String(error.name) === 'HandshakeError'
            if (!(hasFaults && isFault)) expect(error).toBe(controller.signal.reason)
          },
        )
      }
      await Promise.all(calls.map(run))
      expect(server.crossed).toEqual([])
      seen.shared += kube.session.stats().shared
      seen.retries += sessions.reduce((sum, session) => sum + session.stats().retry, 0)
    },
  )
  await fc.assert(property, { numRuns })
  expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([])
}

it('keeps users apart with a custom fetch and a token that is refreshed', async () => {
  const server = new EchoServer()
  const send = (url: string, method: string, headers: HeadersInit | undefined, body = '') =>
    server.handle({ method, path: url, body, headers: [...new Headers(headers)] })
  const createClient = (session: FreshReadSession): KubeClient => {
    let generation = 0
    return new KubeClient({
      baseURL: 'http://kube.test',
      session,
      async headers({ refresh }) {
        if (refresh) await setImmediate(generation++)
        return { authorization: `Bearer service-${generation}` }
      },
      async fetch(url, init) {
        const { status, body } = await send(url, init.method!, init.headers, init.body as string)
        init.signal?.throwIfAborted()
        return new Response(body, { status, headers: RESPONSE_HEADERS })
      },
      webSocket(url, _, headers) {
        const socket = new FakeWebSocket()
        void send(url, 'GET', headers).then(async ({ status, body }) => {
          await setImmediate()
          if (status !== 200) return socket.close()
          socket.accept('')
          socket.deliver(body)
        })
        return socket
      },
    })
  }
  // fetch cannot send two groups.
  await checkInterleavings(server, createClient, { users: Object.keys(USERS).slice(0, -1), numRuns: 40 })
})

it('keeps users apart on the connections of connect(), with a client certificate', async () => {
  const server = new EchoServer()
  const tls = await startTlsServer(await makeCertificate(['127.0.0.1']))
  onTestFinished(() => tls.close())
  const handle = (request: { method?: string; url?: string; rawHeaders: string[]; socket: unknown }, body = '') => {
    const { method = '', url = '', rawHeaders: raw, socket } = request
    const headers = raw.flatMap((name, index) => (index % 2 ? [] : [[name.toLowerCase(), raw[index + 1]!] as const]))
    const certificate = (socket as TLSSocket).getPeerCertificate().subjectaltname?.replace('DNS:', '')
    return server.handle({ method, path: url, body, certificate, headers })
  }
  tls.server.removeAllListeners('request').on('request', (request, response) => {
    let text = ''
    request.on('data', (chunk) => (text += String(chunk)))
    request.on('end', async () => {
      if (request.aborted) return
      const { status, body } = await handle(request, text)
      if (!request.stream.destroyed) response.writeHead(status, RESPONSE_HEADERS).end(body)
    })
  })
  const sockets = new WebSocketServer({ noServer: true })
  tls.server.on('upgrade', async (request, socket, head) => {
    socket.on('error', () => {})
    const { status, body } = await handle(request)
    if (status === 200) sockets.handleUpgrade(request, socket, head, (client) => client.send(body))
    else socket.end(`HTTP/1.1 ${status} Refused\r\n\r\n`)
  })
  const { cert, key } = await makeCertificate(['service'])
  const kubeconfig = kubeconfigFile(
    { server: tls.url, 'insecure-skip-tls-verify': true },
    { 'client-certificate-data': btoa(String(cert)), 'client-key-data': btoa(String(key)) },
  )
  const createClient = (session: FreshReadSession) => connect({ kubeconfig, session })
  await checkInterleavings(server, createClient, { users: Object.keys(USERS), numRuns: 8 })

  const before = tls.connections.length
  server.script = []
  const kube = connect({ kubeconfig })
  const reads = Array.from({ length: 90 }, (_, index) => {
    const client = kube.with({ session: new FreshReadSession(), token: `user${index}` })
    return client.request({ method: 'GET', path: `${MAPS}/a` }).then(userOf)
  })
  expect(new Set(await Promise.all(reads)).size).toBe(90)
  expect(tls.connections.length - before).toBe(1)
})

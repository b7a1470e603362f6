// A fault that never ends costs one wait, through every client.
import { FreshReadSession, mayHaveBeenApplied } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import type { HttpRequest } from '../../packages/client/test/support/http-clients.ts'
import { refusedConnection, responseOf } from './operations/interruptions.ts'
import { runUntilSettled } from './stalls/servers.ts'
import { CLIENTS, type ClientName, SENDERS } from './wiring/senders.ts'

const FROM_SERVER = { 'audit-id': '1' }
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const AGGREGATED = '/apis/wardle.example.com/v1/namespaces/default/flunders'
const PROBE = 'GET freshread-probe'

const statusOf = (code: number, fields: object) =>
  Response.json({ kind: 'Status', code, ...fields }, { status: code, headers: FROM_SERVER })

function unreachable(cause: Error): never {
  throw new TypeError('fetch failed', { cause })
}

function healthy(_method: string, path: string): Response {
  if (path.endsWith('freshread-probe')) return statusOf(404, { details: { name: 'freshread-probe' } })
  return Response.json({ metadata: { name: 'a', resourceVersion: '7' } }, { headers: FROM_SERVER })
}

interface Fault {
  readonly respond: (method: string, path: string) => Response
  /** The status of the caller's error, or 0 for a network error. */
  readonly status: number
  readonly collection?: string
  /** The first write may have been applied, so it fails at once, and the second one waits. */
  readonly leavesDoubt?: boolean
  /** The requests of a late write. */
  readonly lateWrite: readonly string[]
}

const FAULTS: Record<string, Fault> = {
  'refused connections': { respond: () => unreachable(refusedConnection()), status: 0, lateWrite: [PROBE] },
  'a wrong host': {
    respond: () =>
      unreachable(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND', syscall: 'getaddrinfo' })),
    status: 0,
    lateWrite: [PROBE],
  },
  "a gateway's 502": {
    respond: (_, path) => responseOf(502, path),
    status: 502,
    leavesDoubt: true,
    lateWrite: [PROBE, 'GET readyz'],
  },
  "Cloudflare's 521": {
    respond: () => new Response('Web server is down', { status: 521, headers: { 'retry-after': '120' } }),
    status: 521,
    leavesDoubt: true,
    lateWrite: [PROBE, 'GET readyz'],
  },
  etcd: {
    respond: () => statusOf(500, { message: 'rpc error: code = Unavailable desc = connection refused' }),
    status: 500,
    leavesDoubt: true,
    lateWrite: [PROBE],
  },
  'an aggregated API': {
    respond: (method, path) =>
      path.startsWith(AGGREGATED)
        ? new Response('service unavailable', { status: 503, headers: FROM_SERVER })
        : healthy(method, path),
    status: 503,
    collection: AGGREGATED,
    leavesDoubt: true,
    lateWrite: [PROBE],
  },
  'a webhook': {
    respond: (method, path) =>
      method === 'GET'
        ? healthy(method, path)
        : statusOf(500, { message: 'Internal error occurred: failed calling webhook "check.example.com": EOF' }),
    status: 500,
    lateWrite: ['POST configmaps'],
  },
}

/** Sends ten calls during the fault, and one after it. */
async function play(client: ClientName, fault: Fault, requestOf: (index: number) => HttpRequest) {
  const clock = new FakeClock(0)
  await using session = new FreshReadSession({ clock, random: () => 0, warn() {} })
  let { respond } = fault
  let sent: string[] = []
  let count = 0
  const fetch = async (input: Request | URL | string, init?: RequestInit) => {
    const { method, url } = new Request(input, init)
    const { pathname } = new URL(url)
    sent.push(`${method} ${pathname.split('/').at(-1)}`)
    return respond(method, pathname)
  }
  const send = SENDERS[client]({ baseURL: 'http://kube.test', clock, fetch, session })
  const call = async () => {
    const startedAt = clock.now()
    sent = []
    const { status, native } = await send(requestOf(count++)).catch((error: unknown) => ({ status: 0, native: error }))
    return { status, ms: clock.now() - startedAt, sent, isInDoubt: mayHaveBeenApplied(native) }
  }
  const calls = []
  while (calls.length < 10) calls.push(await runUntilSettled(clock, call()))
  respond = healthy
  return { calls, recovered: await runUntilSettled(clock, call()) }
}

describe.each(CLIENTS)('%s', (client) => {
  describe.each(Object.entries(FAULTS))('under %s', (name, fault) => {
    const { status, collection = CONFIG_MAPS } = fault

    it('waits only in the first read', async () => {
      const { calls, recovered } = await play(client, fault, () => ({ method: 'GET', path: `${collection}/a` }))
      if (name === 'a webhook') return expect(calls).toMatchObject(calls.map(() => ({ status: 200, sent: ['GET a'] })))
      expect(calls[0]).toMatchObject({ status, ms: expect.closeTo(60_000, -3) })
      expect(calls[0]!.sent.length).toBeLessThan(70)
      for (const call of calls.slice(1))
        expect(call).toMatchObject({ status, ms: expect.closeTo(250, -3), sent: ['GET a'] })
      expect(recovered).toMatchObject({ status: 200, sent: ['GET a'] })
    })

    it('waits only in the first writes, and sends no later one that could be applied', async () => {
      const write = (index: number) => ({ method: 'POST', path: collection, body: { metadata: { name: `a${index}` } } })
      const { calls, recovered } = await play(client, fault, write)
      if (fault.leavesDoubt) expect(calls.shift()).toMatchObject({ status, isInDoubt: true, sent: [expect.anything()] })
      // The server is ready, so a held write is risked two seconds before its end. The outage is not yet a minute old then.
      if (collection === AGGREGATED) expect(calls.shift()).toMatchObject({ status, ms: expect.closeTo(58_000, -3) })
      expect(calls[0]).toMatchObject({ status, ms: expect.closeTo(60_000, -4) })
      expect(calls[0]!.sent.length).toBeLessThan(250)
      for (const call of calls.slice(1))
        expect(call).toEqual({ status, ms: expect.closeTo(250, -3), sent: fault.lateWrite, isInDoubt: false })
      expect(recovered.status).toBe(200)
      expect(recovered.ms).toBeLessThan(1000)
    })
  })
})

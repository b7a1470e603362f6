// These clients need real sockets, so the seeded programs cannot cover them.
import { setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { freshReadInterceptor } from '@freshread/client/undici'
import { createKubeServer } from '@freshread/mock-server'
import { Agent, fetch as undiciFetch } from 'undici'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fetchSender } from '../../../packages/client/test/support/http-clients.ts'
import { listen } from '../../../packages/client/test/support/http-front.ts'
import { type Writer, callOf, requestOf, writerOf } from './requests.ts'
import { withoutOrder } from './unordered.ts'

type CreateSender = (url: string, session: FreshReadSession) => Writer

const VERBS = ['create', 'scale', 'patch', 'delete', 'create', 'status', 'apply', 'delete'] as const

const CLIENTS: Record<string, CreateSender> = {
  "undici's fetch with the interceptor"(url, session) {
    const dispatcher = new Agent().compose(freshReadInterceptor(session))
    onTestFinished(() => dispatcher.close())
    return fetchSender(url, (input, init) => undiciFetch(input, { ...(init as object), dispatcher }) as Promise<never>)
  },
  'connect() with a slow token function'(server, session) {
    // Each login is faster than the one before it.
    let loginMs = 200
    const kube = connect({ server, session, token: () => sleep((loginMs /= 2), 'admin') })
    onTestFinished(() => kube.close())
    return writerOf(kube)
  },
}

/** Starts all writes in one tick, and throttles the first call once. Returns the calls that were applied, in order. */
async function appliedCalls(createSender: CreateSender): Promise<number[]> {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  const applied: number[] = []
  const toThrottle = new Set([0])
  const { url, close } = await listen(async (request) => {
    if (request.method === 'GET') return server.fetch(request)
    const id = callOf(request)
    if (toThrottle.delete(id)) return new Response(null, { status: 429, headers: { 'retry-after': '1' } })
    const response = await server.fetch(request)
    if (response.ok) applied.push(id)
    return response
  })
  onTestFinished(close)
  const send = createSender(url, new FreshReadSession({ warn() {} }))
  await Promise.all(VERBS.map((verb, id) => send(requestOf({ verb, name: 'a' }, id))))
  return applied
}

describe.each(Object.entries(CLIENTS))('%s', (_, createSender) => {
  it('applies writes in call order', async () => {
    expect(await appliedCalls(createSender)).toEqual([...VERBS.keys()])
  })

  it('lets a later write pass if writes are not ordered', async () => {
    using _bug = withoutOrder()
    expect((await appliedCalls(createSender))[0]).toBeGreaterThan(0)
  })
})

// The contract of a request's fate, which every host must keep.
import { yieldMacrotask } from '@freshread/core/apiserver'
import { setupServer } from 'msw/node'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { createKubeServer, type KubeServer, type RequestFault } from '../index.ts'
import { serve } from './http.ts'
import { kubeHandlers, setupKubeServer } from './msw.ts'

interface Host {
  readonly server: KubeServer
  readonly url?: string
  readonly send?: KubeServer['fetch']
  close(): Promise<void>
}

const HOSTS: Record<string, () => Promise<Host>> = {
  'in process': async () => {
    const server = createKubeServer()
    return { server, send: server.fetch, close: server.close }
  },
  'behind setupKubeServer': async () => {
    const server = await setupKubeServer()
    return { server, close: () => server.close() }
  },
  'behind kubeHandlers': async () => {
    const server = createKubeServer()
    const network = setupServer(...kubeHandlers(server))
    network.listen()
    return { server, close: () => server.close().then(() => network.close()) }
  },
  'on a port': () => serve({ port: 0 }),
}

/** Each effect, with the number of stored objects before and after `applyDelayedWrites()`. */
const EFFECTS = [
  ['none', 0, 0],
  ['now', 1, 1],
  ['later', 0, 1],
  ['twice', 2, 2],
] as const

const GAVE_UP = new Error('gave up')
const until = (check: () => unknown) => vi.waitFor(check, { interval: 1, timeout: 4000 })

describe.each(Object.keys(HOSTS))('%s', (name) => {
  let host: Host
  let server: KubeServer
  beforeAll(async () => {
    host = await HOSTS[name]!()
    server = host.server
  })
  beforeEach(() => server.reset().then(() => server.journal.clear()))
  afterAll(() => host.close())

  const stored = async () => (await server.dump('secrets')).length

  /** Resolves when the server has received a create. Its `result` is the status or the error. */
  async function create(fault?: RequestFault) {
    if (fault) server.control.disruptNext(fault)
    const { send = fetch, url = 'https://cluster.test' } = host
    const caller = new AbortController()
    const result = send(`${url}/api/v1/namespaces/default/secrets`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ metadata: { generateName: 'a-' } }),
      signal: caller.signal,
    }).then(
      ({ status }) => status,
      (error: unknown) => error,
    )
    await until(() => expect(server.journal.writes()).toHaveLength(1))
    await yieldMacrotask()
    return { result, giveUp: () => caller.abort(GAVE_UP) }
  }

  describe.each(EFFECTS)('a write fault with the effect "%s"', (effect, before, after) => {
    async function expectEffect() {
      await until(async () => expect(await stored()).toBe(before))
      expect(await server.control.applyDelayedWrites()).toBe(after - before)
      expect(await stored()).toBe(after)
      expect(server.journal.writes()).toHaveLength(1)
    }

    it('applies the effect, and returns 201', async () => {
      // Only a responder can invent the response to a request that the server never handles.
      if (effect === 'none') server.control.failNext(() => ({ status: 201 }))
      const { result } = await create(effect === 'none' ? undefined : { effect })
      await expectEffect()
      expect(await result).toBe(201)
    })

    it('applies the effect, and returns the injected error status', async () => {
      const { result } = await create({ effect, status: 504 })
      expect(await result).toBe(504)
      await expectEffect()
    })

    it('applies the effect, and breaks the connection', async () => {
      const { result } = await create({ effect, connection: 'broken' })
      expect(await result).toBeInstanceOf(TypeError)
      await expectEffect()
    })

    it('applies the effect, and sends no response on a silent connection', async () => {
      const { result, giveUp } = await create({ effect, connection: 'silent' })
      await until(async () => expect(await stored()).toBe(before))
      expect(server.journal.format()).toContain('pending')
      giveUp()
      expect(await result).toBe(GAVE_UP)
      await until(() => expect(server.journal.format()).toContain('no response'))
      await expectEffect()
    })

    it('applies the effect even if the caller aborts during injected latency', async () => {
      // The latency outlasts the test, so polling cannot hide an effect that waits for it.
      server.control.latency(600_000)
      const { result, giveUp } = await create({ effect, status: 504 })
      giveUp()
      expect(await result).toBe(GAVE_UP)
      await expectEffect()
    })
  })

  describe.each([{ effect: 'later' }, { effect: 'later', connection: 'silent' }] as const)('%j', (fault) => {
    it.each([
      ['reset', 0],
      ['restart', 1],
    ] as const)('%s() breaks the connection, and leaves %i delayed writes to apply', async (method, count) => {
      const { result } = await create(fault)
      await server.control[method]()
      expect(await result).toBeInstanceOf(TypeError)
      expect(await server.control.applyDelayedWrites()).toBe(count)
      expect(await stored()).toBe(count)
    })
  })

  it('applies a delayed write whose caller has stopped waiting for the response', async () => {
    const { result, giveUp } = await create({ effect: 'later' })
    giveUp()
    expect(await result).toBe(GAVE_UP)
    await server.control.applyDelayedWrites()
    expect(await stored()).toBe(1)
  })

  it("keeps a schedule's delayed write if the caller gives up during latency", async () => {
    server.control.latency(600_000)
    server.control.schedule('1 delayedWrite')
    const { giveUp } = await create()
    giveUp()
    expect(await server.control.applyDelayedWrites()).toBe(1)
    expect(await stored()).toBe(1)
  })

  it('rejects with the abort reason if the caller aborts while a responder function hangs', async () => {
    server.control.failNext(() => new Promise(() => {}))
    const { result, giveUp } = await create()
    giveUp()
    expect(await result).toBe(GAVE_UP)
  })

  it('turns Response.error() into a network error', async () => {
    server.control.failNext(() => Response.error())
    expect(await (await create()).result).toBeInstanceOf(TypeError)
  })
})

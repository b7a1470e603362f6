// Tests that end while a call is still waiting, and the check that their teardown leaves nothing behind. The session has a
// fake clock, so that the minutes after the teardown pass at once.
import { inspect } from 'node:util'
import { KubeClient } from '@freshread/client'
import { FreshReadSession, attachFreshRead } from '@freshread/client/axios'
import { create } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FakeClock, type KubeServer, type KubeServerOptions } from '../../src/index.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
export const SERVER_OPTIONS: KubeServerOptions = { tuning: { blockTimeout: 5 } }

type Send = (method: string, path: string, body?: object) => Promise<unknown>
type Connect = (baseURL: string, session: FreshReadSession, fetch?: KubeServer['fetch']) => Send

export const CLIENTS: Record<'axios' | 'fetch' | 'KubeClient', Connect> = {
  axios(baseURL, session) {
    const http = create({ baseURL })
    attachFreshRead(http, session)
    return (method, url, data) => http.request({ method, url, data })
  },
  fetch: (baseURL, session) => (method, path, body) =>
    session.fetch(baseURL + path, {
      method,
      ...(body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
    }),
  KubeClient(baseURL, session, fetch) {
    const kube = new KubeClient({ baseURL, session, ...(fetch && { fetch }) })
    return (method, path, body) => kube.request({ method, path, body })
  },
}

/** The code under test, with the calls that the test has not awaited. */
export class Program {
  readonly clock: FakeClock = new FakeClock()
  readonly session: FreshReadSession = new FreshReadSession({ clock: this.clock, warn: () => {} })
  readonly send: Send
  readonly calls: Promise<unknown>[] = []

  constructor(connect: Connect, baseURL: string, fetch?: KubeServer['fetch']) {
    this.send = connect(baseURL, this.session, fetch)
  }

  /** Starts a call, and resolves at the session's next `event`. */
  startUntil(event: 'wait' | 'try', method: string, path: string): Promise<unknown> {
    const reached = new Promise((resolve) => this.session.once(event, resolve))
    this.calls.push(this.send(method, path).catch((error: unknown) => error))
    return reached
  }
}

/** Checks that every call has ended, and that the session sends nothing in the next five minutes. */
export async function expectIdle({ session, clock, calls }: Program): Promise<void> {
  const { sent } = session.stats()
  await Promise.all(calls)
  expect(clock.pendingTimers).toBe(0)
  await clock.step(300_000)
  expect(session.stats().sent).toBe(sent)
}

export const ENDINGS: Record<string, (program: Program, server: KubeServer) => Promise<unknown>> = {
  async 'an outage'(program, { control }) {
    // A handler must throw to refuse a connection, and MSW logs that.
    const log = vi.spyOn(console, 'error').mockReturnValue()
    onTestFinished(() => log.mockRestore())
    control.outage()
    await program.startUntil('wait', 'DELETE', `${MAPS}/a`)
    await program.startUntil('wait', 'DELETE', `${MAPS}/held`)
  },
  async 'a 429'(program, { control }) {
    control.failNext({ status: 429, retryAfterSeconds: 1 })
    await program.startUntil('wait', 'DELETE', `${MAPS}/a`)
  },
  async 'a frozen cache'(program, { control }) {
    control.freeze()
    await program.send('POST', MAPS, { metadata: { name: 'a' } })
    await program.startUntil('wait', 'GET', `${MAPS}?resourceVersion=0`)
  },
  async 'a queued write'(program, server) {
    await ENDINGS['a 429']!(program, server)
    await program.startUntil('wait', 'DELETE', `${MAPS}/a`)
  },
  'a write that has just started': (program) => program.startUntil('try', 'DELETE', `${MAPS}/a`),
}

export interface SetUp {
  readonly server: KubeServer
  readonly url: string
  readonly fetch?: KubeServer['fetch']
  readonly isGuarded?: true
  /** Closes the mock. Resolves to a function that returns the requests that have arrived at its address since. */
  close(): Promise<() => Promise<string>>
}

export function describeTeardown(name: string, setUp: () => Promise<SetUp>, clients: readonly string[]): void {
  describe.each(clients as (keyof typeof CLIENTS)[])(`${name} and %s`, (client) => {
    it.each(Object.keys(ENDINGS))('a test that ends during %s leaves nothing behind', async (ending) => {
      const { server, url, fetch, close } = await setUp()
      const program = new Program(CLIENTS[client], url, fetch)
      await ENDINGS[ending]!(program, server)

      await program.session.close()
      const received = await close()

      await expectIdle(program)
      expect(await received()).toBe('')
    })

    it('without session.close(), a retry outlives the test, and only MSW has a guard against it', async () => {
      const { server, url, fetch, close, isGuarded } = await setUp()
      const program = new Program(CLIENTS[client], url, fetch)
      onTestFinished(() => program.session.close())
      await ENDINGS['a 429']!(program, server)

      const received = await close()

      await program.clock.step(5000)
      if (isGuarded) {
        const [error] = await Promise.all(program.calls)
        expect(inspect(error)).toContain('Blocked DELETE')
        expect(await received()).toBe('')
      } else await expect.poll(received).toContain('DELETE')
    })
  })
}

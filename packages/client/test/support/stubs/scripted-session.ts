import { FakeClock } from '@freshread/core/testing'
import { expect } from 'vitest'
import { wrapFetch, type Fetch } from '../../../src/adapters/fetch/fetch.ts'
import { FreshReadSession } from '../../../src/session/fresh-read-session.ts'
import type { SessionOptions } from '../../../src/session/options.ts'
import { type Scripted, scriptedFetch } from './scripted.ts'

export const BASE = 'https://h:6443'
export const LIST: string = `${BASE}/api/v1/namespaces/default/configmaps`
export const OBJECT: string = `${LIST}/a`
/** Reads at `resourceVersion=0`, which a session pins. */
export const CACHED_LIST: string = `${LIST}?resourceVersion=0`
export const CACHED_OBJECT: string = `${OBJECT}?resourceVersion=0`

/** A session, a server with scripted responses, and the fake clock that they share. */
export interface Setup {
  readonly clock: FakeClock
  readonly session: FreshReadSession
  readonly fetch: Fetch
  /** Returns the query of each request sent, prefixed with the method unless it is GET. */
  readonly queries: () => string[]
  readonly times: () => number[]
  readonly events: string[]
}

export function setup(script: readonly (Scripted | ((url: URL) => Scripted))[], options: SessionOptions = {}): Setup {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, random: () => 0, share: true, ...options })
  const server = scriptedFetch(clock, script)
  const through = wrapFetch(server.fetch, session)
  const events: string[] = []
  for (const name of ['pin', 'wait', 'retry', 'unpin', 'rewind', 'throttled', 'gone', 'give-up'] as const) {
    session.on(name, () => events.push(name))
  }
  return {
    clock,
    session,
    events,
    async fetch(input, init) {
      const response = await through(input, init)
      // Consume the body, because the session records a list's version only when the body is read.
      await response.clone().text()
      return response
    },
    queries: () =>
      server.sent.map(
        ({ method, url }) => (method === 'GET' ? '' : `${method} `) + decodeURIComponent(new URL(url).search),
      ),
    times: () => server.sent.map(({ at }) => at),
  }
}

export const write = { method: 'POST', body: '{}' }
export const PINNED_GET = '?resourceVersion=7'
export const PINNED_LIST = '?resourceVersion=7&resourceVersionMatch=NotOlderThan'

/** Advances the clock by `ms`, asserts that no timer is left, and returns the promise's result. */
export async function after<T>(clock: FakeClock, ms: number, promise: Promise<T>): Promise<T> {
  promise.catch(() => {})
  await clock.step(ms)
  expect(clock.pendingTimers).toBe(0)
  return promise
}

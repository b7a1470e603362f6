import { describe, expect, it } from 'vitest'
import {
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_GET,
  after,
  setup,
  write,
} from '../../test/support/stubs/scripted-session.ts'
import { configMap } from '../../test/support/stubs/scripted.ts'
import { THROTTLED } from '../../test/support/stubs/switchable-server.ts'
import { KubeClient } from '../api/kube-client.ts'
import { settingsOf } from '../api/transport/transport.ts'
import { freshReadToken } from '../integrations/middleware/token-middleware.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import type { SessionOptions } from './options.ts'

const baseURL = 'https://cluster.test'

describe('a session without options', () => {
  it('does not let a retry undo a later write', async () => {
    const { fetch, clock, queries, times } = setup([THROTTLED, configMap('a', '7')])
    const calls = ['red', 'blue'].map((color) => fetch(`${OBJECT}?fieldManager=${color}`, { method: 'PATCH' }))
    await after(clock, 1000, Promise.all(calls))
    expect(queries()).toEqual(['red', 'red', 'blue'].map((color) => `PATCH ?fieldManager=${color}`))
    expect(times()).toEqual([0, 1000, 1000])
  })

  it('leaves plain reads consistent after a write, and pins cached ones', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    for (const url of [OBJECT, CACHED_OBJECT, LIST]) await fetch(url)
    expect(queries().slice(1)).toEqual(['', PINNED_GET, ''])
  })

  it('waits for the server and for a lagging cache', () => {
    expect(new FreshReadSession().options).toMatchObject({
      waitForServerMs: 60_000,
      fallback: 'wait',
    })
    expect(new FreshReadSession().options.maxWaitMs).toBeUndefined()
  })
})

it("freshReadToken's sessions have the default options, and share a retry budget", async () => {
  const withSession = freshReadToken()
  const sessions: FreshReadSession[] = []
  const handle = () => withSession(new Request('https://app.test'), (each) => (sessions.push(each), new Response()))
  await handle()
  await handle()
  expect(sessions[0]!.options).toEqual(new FreshReadSession().options)
  expect(sessions[1]!.options.retryBudget).toBe(sessions[0]!.options.retryBudget)
})

describe("a derived client's new session", () => {
  const derive = (parent: SessionOptions, own: SessionOptions = {}) =>
    settingsOf(
      new KubeClient({ baseURL, session: new FreshReadSession(parent) }).with({ session: new FreshReadSession(own) }),
    )

  it("inherits the parent's fallback and waitForServerMs", () => {
    const options = { fallback: 'unpin', waitForServerMs: 0 } as const
    expect(derive(options)).toMatchObject(options)
  })

  it('keeps the options that it sets, even to their defaults', () => {
    const own = { fallback: 'wait', waitForServerMs: 60_000 } as const
    expect(derive({ fallback: 'unpin', waitForServerMs: 0 }, own)).toMatchObject(own)
  })
})

import { describe, expect, it, vi } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import {
  BASE,
  LIST,
  OBJECT,
  PINNED_GET,
  type Setup,
  setup,
  write,
} from '../../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../../api/kube-client.ts'
import { ownSignal } from '../../../lib/deadline.ts'
import type { SessionOptions } from '../../options.ts'

type Server = (url: URL) => Scripted

const isPinned = (url: URL) => url.searchParams.has('resourceVersion')
const isList = (url: URL) => url.pathname.endsWith('configmaps')
const TIMED_OUT = new DOMException('The operation timed out', 'TimeoutError')

/** A session that has just written `a`. Each further write gets a newer version. */
async function start(pinnedRead: Server, options: SessionOptions = {}) {
  let version = 6
  let isWriting = false
  const respond: Server = (url) => {
    if (isWriting) return configMap('a', String(++version))
    const result = isList(url) ? configMapList(String(version)) : configMap('a', String(version))
    return isPinned(url) ? { ...result, ...pinnedRead(url) } : { ...result, after: isList(url) ? 3000 : 0 }
  }
  const warn = vi.fn()
  const context = setup([respond], { warn, ...options })
  const update = async () => {
    isWriting = true
    await context.fetch(LIST, write)
    isWriting = false
  }
  await update()
  return { ...context, warn, update, read: reader(context) }
}

/** Runs the clock until a read ends, and returns its status or error with its duration. */
function reader({ clock, fetch }: Setup) {
  return async (url: string, timeoutMs?: number, reason?: unknown) => {
    const controller = new AbortController()
    if (timeoutMs) clock.setTimeout(() => controller.abort(reason), timeoutMs)
    const startedAt = clock.now()
    let outcome: string | undefined
    fetch(url, timeoutMs ? { signal: controller.signal } : {}).then(
      ({ status }) => (outcome = `${status} after ${clock.now() - startedAt}`),
      ({ name }) => (outcome = `${name} after ${clock.now() - startedAt}`),
    )
    await clock.step(0)
    // oxlint-disable-next-line no-unmodified-loop-condition -- the read sets it
    while (!outcome) await clock.step(50)
    return outcome
  }
}

const frozen: Server = () => NOT_YET

describe('a pinned read that times out', () => {
  it.each([
    [2000, TIMED_OUT],
    [200, TIMED_OUT],
    [2000, undefined],
    [500, undefined],
  ])(
    'after %d ms with the reason %s makes later reads bypass the cache, and warns unless it was cancelled',
    async (timeoutMs, reason) => {
      const { read, update, warn } = await start(frozen)
      const outcomes = []
      for (let i = 0; i < 8; i++) outcomes.push(await update().then(() => read(OBJECT, timeoutMs, reason)))
      expect(outcomes.slice(1)).toEqual(Array(7).fill('200 after 0'))
      expect(warn.mock.calls).toEqual(reason ? [[expect.stringContaining('"pinTimeoutMs"')]] : [])
    },
  )

  it('also makes the read of an older write bypass the cache', async () => {
    const other = setup(
      [configMap('a', '7'), configMap('b', '8'), (url) => (isPinned(url) ? NOT_YET : configMap('a', '7'))],
      { warn() {} },
    )
    await other.fetch(LIST, write)
    await other.fetch(LIST, write)
    await reader(other)(`${LIST}/b`, 2000)
    expect(await reader(other)(OBJECT, 2000)).toBe('200 after 0')
  })

  it('causes no warning if the server is as slow with writes', async () => {
    const warn = vi.fn()
    const context = setup([{ ...configMap('a', '7'), after: 1000 }], { warn })
    await Promise.all([context.fetch(LIST, write), context.clock.step(1000)])
    await reader(context)(OBJECT, 600)
    expect(warn).not.toHaveBeenCalled()
  })

  it('does not include an abort after 300 ms, which leaves the next read pinned', async () => {
    const { read, queries } = await start(frozen)
    await read(OBJECT, 300)
    await read(OBJECT, 300)
    expect(queries().slice(1)).toEqual([PINNED_GET, PINNED_GET])
  })
})

describe('the first 504', () => {
  it.each([
    ['a get', OBJECT, 5000, '200 after 4000'],
    ['a list', LIST, 10_000, '200 after 7000'],
    ["a get with the server's timeout", `${OBJECT}?timeout=5s`, undefined, '200 after 4000'],
  ])('drops the pin of %s that may time out', async (_, url, timeoutMs, expected) => {
    const { read, warn } = await start(frozen)
    expect(await read(url, timeoutMs)).toBe(expected)
    expect(warn).not.toHaveBeenCalled()
  })

  it.each([
    ['no signal', undefined, 2],
    ["the library's signal", ownSignal(new AbortController().signal), 2],
    ["the application's signal", new AbortController().signal, 1],
  ])(
    "drops the pin of a KubeClient call with a long timeoutMs only if the signal is the application's: %s",
    async (_, signal, expected) => {
      const { session, fetch, clock } = await start(frozen)
      const kube = new KubeClient({
        baseURL: BASE,
        fetch: (url, init) => fetch(url, { ...init, freshRead: false }),
        session,
      })
      const read = kube.request({ method: 'GET', path: OBJECT.slice(BASE.length) }, { signal, timeoutMs: 60_000 })
      await clock.step(10_000)
      await read
      expect(session.stats().pinned).toBe(expected)
    },
  )

  it('drops the pin of a read with a signal, even if an identical read without one is in flight', async () => {
    const { read, fetch } = await start(frozen)
    void fetch(OBJECT)
    expect(await read(OBJECT, 5000)).toBe('200 after 4000')
  })

  it('drops the pin of a read with a signal at once if Retry-After exceeds a second', async () => {
    const { read } = await start(() => ({ ...NOT_YET, headers: { 'retry-after': '5' } }))
    expect(await read(OBJECT, 5000)).toBe('200 after 3000')
  })

  it('makes a get with a signal check for a rewind if its object is gone', async () => {
    const context = setup([configMap('a', '7'), NOT_YET, { status: 404 }, configMapList('5')])
    await context.fetch(LIST, write)
    await reader(context)(OBJECT, 5000)
    expect(context.events).toContain('rewind')
  })
})

describe('a pinned attempt that is cut short', () => {
  const timeout = { status: 'Failure', reason: 'Timeout', code: 504 }

  it.each<[string, string, Scripted, string]>([
    ['the server', '?timeout=2s', { status: 504, body: timeout, after: 2000 }, '200 after 2000'],
    ['the server, quickly', '?timeout=100ms', { status: 504, body: timeout, after: 100 }, '200 after 100'],
    [
      "the server's handler",
      '?timeout=2s',
      { status: 504, body: { ...timeout, kind: 'Status' }, after: 2000 },
      '200 after 2000',
    ],
    ['a gateway', '', { status: 504, body: '<html>', after: 2000 }, '200 after 2000'],
    ["a gateway's 503", '', { status: 503, after: 2000 }, '200 after 2250'],
    ['a reset', '', { broken: true, after: 2000 }, '200 after 2250'],
  ])('by %s is retried without its pin, and counts as lag', async (_, query, response, expected) => {
    const { read } = await start(() => response)
    expect(await read(OBJECT + query)).toBe(expected)
    expect(await read(OBJECT + query)).toBe('200 after 0')
  })
})

describe('a steady lag', () => {
  it('delays two gets, until a probe finds that it has ended', async () => {
    let lagMs = 2000
    const { read, update, clock, queries } = await start(() => ({ after: lagMs }))
    const updateAndGet = () => update().then(() => read(OBJECT))
    const outcomes = [await updateAndGet(), await updateAndGet(), await updateAndGet()]
    await clock.step(10_000)
    outcomes.push(await updateAndGet())
    expect(outcomes).toEqual(['200 after 2000', '200 after 2000', '200 after 0', '200 after 10'])

    lagMs = 0
    await clock.step(60_000)
    await updateAndGet()
    await updateAndGet()
    expect(queries().at(-1)).toBe('?resourceVersion=13')
  })

  it('keeps reads bypassing the cache after a probe for an old write succeeds', async () => {
    let lagMs = 2000
    const { read, update, clock } = await start(() => ({ after: lagMs }))
    await read(OBJECT, 1000)
    await clock.step(3000)
    lagMs = 0
    await read(OBJECT, 1000)
    lagMs = 2000
    await update()
    expect(await read(OBJECT, 1000)).toBe('200 after 0')
  })

  it('is not inferred from a server that is as slow with writes', async () => {
    const context = setup([{ ...configMap('a', '7'), after: 1000 }])
    for (let i = 0; i < 4; i++) {
      await Promise.all([context.fetch(LIST, write), context.clock.step(1000)])
      await reader(context)(OBJECT)
    }
    expect(context.events).not.toContain('unpin')
  })

  it('is not inferred from large lists at version 0', async () => {
    const { read, update } = await start(() => ({ after: 1000 }))
    const list = () => update().then(() => read(`${LIST}?resourceVersion=0`))
    expect([await list(), await list(), await list()]).toEqual(Array(3).fill('200 after 1000'))
  })
})

describe('a probe', () => {
  it.each([Infinity, 250, 10_000])('delays its caller by 10 ms with a pinTimeoutMs of %d', async (pinTimeoutMs) => {
    const { read, update, clock } = await start(frozen, { pinTimeoutMs })
    await read(LIST, 10_000)
    await clock.step(60_000)
    await update()
    expect(await read(LIST, 3500)).toBe('200 after 3010')
  })

  it('resumes pinning if its response arrives before that of the consistent read', async () => {
    const far = { ...configMap('a', '8'), after: 200 }
    const context = setup([configMap('a', '7'), NOT_YET, configMap('a', '8'), far, far, configMap('a', '9')], {
      warn() {},
    })
    const { fetch, clock, queries } = context
    await fetch(LIST, write)
    await reader(context)(OBJECT, 2000)
    await clock.step(10_000)
    await fetch(LIST, write)
    expect(await reader(context)(OBJECT)).toBe('200 after 200')
    await fetch(LIST, write)
    await fetch(OBJECT)
    expect(queries().at(-1)).toBe('?resourceVersion=9')
  })
})

it('a read with a signal does not join an identical one that waits for its retry', async () => {
  const context = setup([{ status: 429, headers: { 'retry-after': '20' } }, configMapList('7')])
  void context.fetch(LIST)
  await context.clock.step(5000)
  expect(await reader(context)(LIST, 2000)).toBe('200 after 0')
})

it('a read does not join an identical one that hangs', async () => {
  const context = setup([{ after: 1e9 }, configMapList('7')])
  void context.fetch(`${LIST}?resourceVersion=0`)
  await context.clock.step(400)
  expect(await reader(context)(`${LIST}?resourceVersion=0`, 2000)).toBe('200 after 0')
})

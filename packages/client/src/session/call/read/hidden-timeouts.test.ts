import { describe, expect, it, vi } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import {
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  PINNED_GET,
  type Setup,
  setup,
  write,
} from '../../../../test/support/stubs/scripted-session.ts'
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

describe('a pinned read with a timeout that the session cannot see', () => {
  it.each([
    [2000, TIMED_OUT],
    [200, TIMED_OUT],
    [3500, TIMED_OUT],
    [2000, undefined],
    [3500, undefined],
  ])('warns once after %d ms with the reason %s, unless it was cancelled', async (timeoutMs, reason) => {
    const { read, update, warn } = await start(frozen)
    for (const _ of [1, 2]) await update().then(() => read(CACHED_OBJECT, timeoutMs, reason))
    expect(warn.mock.calls).toEqual(reason ? [[expect.stringContaining('outlasts the lag')]] : [])
  })

  it('warns after the 504 of a read that it has joined', async () => {
    const { read, fetch, session, warn } = await start(frozen)
    void fetch(CACHED_OBJECT)
    await read(CACHED_OBJECT, 3500, TIMED_OUT)
    expect(session.stats().shared).toBe(1)
    expect(warn).toHaveBeenCalledOnce()
  })

  it("does not warn with fallback: 'error'", async () => {
    const { read, warn } = await start(frozen, { fallback: 'error' })
    expect(await read(CACHED_OBJECT, 3500, TIMED_OUT)).toBe('TimeoutError after 3500')
    expect(warn).not.toHaveBeenCalled()
  })

  it('does not warn if the server is as slow with writes', async () => {
    const warn = vi.fn()
    const context = setup([{ ...configMap('a', '7'), after: 1000 }], { warn })
    await Promise.all([context.fetch(LIST, write), context.clock.step(1000)])
    await reader(context)(CACHED_OBJECT, 600, TIMED_OUT)
    expect(warn).not.toHaveBeenCalled()
  })

  it.each([
    [500, true],
    [300, false],
  ])('counts towards an expired pin if it is aborted after %d ms: %s', async (timeoutMs, isExpired) => {
    const { read, clock } = await start(frozen)
    for (const _ of [1, 2]) await read(CACHED_OBJECT, timeoutMs).then(() => clock.step(31_000))
    expect(await read(CACHED_OBJECT, 300)).toBe(isExpired ? '200 after 0' : 'AbortError after 300')
  })

  it.each([
    ['a get', CACHED_OBJECT, 1000, '200 after 250'],
    ['a list', CACHED_LIST, 4000, '200 after 3250'],
  ])("succeeds with fallback: 'unpin': %s", async (_, url, timeoutMs, expected) => {
    const { read, warn } = await start(frozen, { fallback: 'unpin' })
    expect(await read(url, timeoutMs, TIMED_OUT)).toBe(expected)
    expect(warn).not.toHaveBeenCalled()
  })

  it('checks for a rewind if its object is gone after a 504', async () => {
    const context = setup([configMap('a', '7'), NOT_YET, { status: 404 }, configMapList('5')], { maxWaitMs: 0 })
    await context.fetch(LIST, write)
    await reader(context)(CACHED_OBJECT, 5000)
    expect(context.events).toContain('rewind')
  })
})

describe('a pinned attempt that is cut short', () => {
  const timeout = { status: 'Failure', reason: 'Timeout', code: 504 }

  it.each<[string, string, Scripted, string]>([
    ['the server', '&timeout=2s', { status: 504, body: timeout, after: 2000 }, '200 after 2000'],
    ['the server, quickly', '&timeout=100ms', { status: 504, body: timeout, after: 100 }, '200 after 100'],
    [
      "the server's handler",
      '&timeout=2s',
      { status: 504, body: { ...timeout, kind: 'Status' }, after: 2000 },
      '200 after 2000',
    ],
    ['a gateway', '', { status: 504, body: '<html>', after: 2000 }, '200 after 2000'],
  ])('by %s is retried without its pin', async (_, query, response, expected) => {
    const { read } = await start(() => response)
    expect(await read(CACHED_OBJECT + query)).toBe(expected)
  })

  it.each<[string, Scripted]>([
    ["a gateway's 503", { status: 503, after: 2000 }],
    ['a reset', { broken: true, after: 2000 }],
  ])('by %s is retried with its pin', async (_, response) => {
    const context = setup([configMap('a', '7'), response, configMap('a', '7')])
    await context.fetch(LIST, write)
    expect(await reader(context)(CACHED_OBJECT)).toBe('200 after 2250')
    expect(context.queries().slice(1)).toEqual([PINNED_GET, PINNED_GET])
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

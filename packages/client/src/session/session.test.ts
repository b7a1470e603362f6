import { describe, expect, it, vi } from 'vitest'
import { NOT_YET, type Scripted, configMap, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import {
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_GET,
  after,
  setup,
  write,
} from '../../test/support/stubs/scripted-session.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { FreshReadSession } from './fresh-read-session.ts'

describe('the session', () => {
  it.each([
    ['plainReads', 'x'],
    ['fallback', null],
    ['maxWaitMs', -1],
    ['maxWaitMs', Number.NaN],
    ['maxWaitMs', '5'],
    ['maxObjects', -1],
    ['clock', {}],
    ['clock', null],
    ['servers', null],
    ['servers', ['http://']],
    ['servers', 'https://cluster:6443'],
    ['random', 0.5],
    ['warn', 'x'],
    ['retries', 3],
    ['toString', 3],
  ])('throws a TypeError for the option %s: %j', (name, value) => {
    expect(() => new FreshReadSession({ [name]: value } as never)).toThrow(new RegExp(`TypeError|${name}`))
    expect(() => new FreshReadSession({ [name]: value } as never)).toThrow(TypeError)
  })

  it('uses the default for an option that is undefined', () => {
    expect(new FreshReadSession({ fallback: undefined } as never).options.fallback).toBe('wait')
  })

  it('does not fail a request if a listener throws', async () => {
    const thrown: unknown[] = []
    const original = globalThis.queueMicrotask
    vi.stubGlobal('queueMicrotask', (callback: () => void) =>
      original(() => {
        try {
          callback()
        } catch (error) {
          thrown.push(error)
        }
      }),
    )
    try {
      const { fetch, session } = setup([configMap('a', '7')])
      session.on('pin', () => {
        throw new Error('listener')
      })
      expect((await fetch(LIST, write)).status).toBe(200)
      await Promise.resolve()
      expect(thrown).toEqual([new Error('listener')])
    } finally {
      vi.unstubAllGlobals()
    }
  })

  it('counts requests and events in stats()', async () => {
    const { fetch, clock, session } = setup([configMap('a', '7'), NOT_YET, NOT_YET, configMap('a', '8')], {
      maxWaitMs: 7000,
    })
    await fetch(LIST, write)
    await after(clock, 7000, fetch(CACHED_OBJECT))
    expect(session.stats()).toEqual({
      sent: 4,
      pinned: 2,
      shared: 0,
      waitedMs: 1000,
      pin: 2,
      try: 2,
      response: 4,
      warning: 0,
      write: 1,
      wait: 1,
      retry: 2,
      unpin: 1,
      rewind: 0,
      throttled: 0,
      gone: 0,
      'give-up': 0,
      end: 2,
    })
  })

  it("does not multiply the retries if it wraps another session's fetch", async () => {
    const { clock } = setup([])
    const server = scriptedFetch(clock, [{ status: 503, body: '' }])
    const inner = wrapFetch(server.fetch, new FreshReadSession({ clock, random: () => 0, waitForServerMs: 2000 }))
    const fetch = wrapFetch(inner, new FreshReadSession({ clock, random: () => 0, waitForServerMs: 2000 }))
    await after(clock, 10_000, fetch(OBJECT))
    expect(server.sent).toHaveLength(5)
  })

  it('fetches through the global fetch, looked up at each call', async () => {
    const { clock } = setup([])
    const server = scriptedFetch(clock, [configMap('a', '7')])
    vi.stubGlobal('fetch', server.fetch)
    try {
      const session = new FreshReadSession({ clock })
      await session.fetch(LIST, write)
      await session.fetch(CACHED_OBJECT)
      expect(server.sent[1]!.url).toBe(OBJECT + PINNED_GET)
    } finally {
      vi.unstubAllGlobals()
    }
  })
})
describe('conflicts', () => {
  const conflict: Scripted = { status: 409, body: { kind: 'Status', reason: 'Conflict', code: 409 } }

  it("are returned, and make the object's next read consistent", async () => {
    const { fetch, queries } = setup([configMap('a', '7'), conflict, configMap('a', '9')])
    await fetch(LIST, write)
    expect((await fetch(OBJECT, { method: 'PUT', body: '{}' })).status).toBe(409)
    await fetch(CACHED_OBJECT)
    await fetch(CACHED_OBJECT)
    expect(queries()).toEqual(['POST ', 'PUT ', '', '?resourceVersion=9'])
  })

  it('leave the pins of other objects alone', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), conflict, configMap('a', '7')])
    await fetch(LIST, write)
    await fetch(`${LIST}/b`, { method: 'PUT', body: '{}' })
    await fetch(CACHED_OBJECT)
    expect(queries().at(-1)).toBe(PINNED_GET)
  })
})

describe('410 Gone', () => {
  it('is returned, and emits gone with the continue token', async () => {
    const { fetch, session } = setup([
      { status: 410, body: { kind: 'Status', reason: 'Expired', metadata: { continue: 'abc' }, code: 410 } },
    ])
    const gone = vi.fn()
    session.on('gone', gone)
    expect((await fetch(`${LIST}?continue=old`)).status).toBe(410)
    expect(gone.mock.calls[0]![0]).toMatchObject({ outcome: { kind: 'gone', continueToken: 'abc' } })
  })
})

it.each([
  [{ maxWait: 5 }, 'unknown option "maxWait"; did you mean "maxWaitMs"?'],
  [{ fallback: 'x' }, 'option "fallback" must be "wait" or "unpin" or "error", got "x"'],
  [{ retryBudget: { capcity: 1 } }, 'did you mean "capacity"?'],
  ['https://cluster', 'options must be an object'],
])('explains what is wrong with the options %j', (options, message) => {
  expect(() => new FreshReadSession(options as never)).toThrow(message)
})

it('emits each server warning once', async () => {
  const warning = '299 - "unknown field \\"a, b\\"", 110 proxy "stale", 299 - "caf\xc3\xa9 100%"'
  const { fetch, session } = setup([{ ...configMap('a', '7'), headers: { warning } }])
  const messages: string[] = []
  session.on('warning', ({ message }) => messages.push(message))
  await fetch(LIST, write)
  await fetch(OBJECT)
  expect(messages).toEqual(['unknown field "a, b"', 'café 100%'])
})

it('records a write whose response races with an abort', async () => {
  const { fetch, session, queries } = setup([configMap('a', '7')])
  const controller = new AbortController()
  session.once('response', () => controller.abort())
  await fetch(LIST, { ...write, signal: controller.signal }).catch(() => {})
  await fetch(CACHED_OBJECT)
  expect(queries()[1]).toBe(PINNED_GET)
})

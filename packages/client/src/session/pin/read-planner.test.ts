import { describe, expect, it } from 'vitest'
import { NOT_YET, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import {
  LIST,
  OBJECT,
  PINNED_GET,
  PINNED_LIST,
  after,
  setup as setupSession,
  write,
} from '../../../test/support/stubs/scripted-session.ts'
import { systemClock } from '../../lib/clock.ts'

const setup: typeof setupSession = (script, options) => setupSession(script, { plainReads: 'after-write', ...options })

const patch = { method: 'PATCH', body: '{}' }

describe('plainReads: after-write', () => {
  it('leaves plain reads alone after a read, and still raises resourceVersion=0', async () => {
    const { fetch, queries } = setup([configMapList('7'), configMap('a', '5')])
    for (const url of [LIST, OBJECT, `${OBJECT}?resourceVersion=0`]) await fetch(url)
    expect(queries()).toEqual(['', '', PINNED_GET])
  })

  it.each([
    [{}, 9000, PINNED_GET],
    [{}, 9500, ''],
    [{ pinWindowMs: 0 }, 0, ''],
    [{ pinWindowMs: Infinity }, 1e12, PINNED_GET],
  ])('counts the window from when the write was sent: %j, %i ms after its response', async (options, ms, query) => {
    const { fetch, clock, queries } = setup([{ ...configMap('a', '7'), after: 500 }, configMap('a', '7')], options)
    await after(clock, 500 + ms, fetch(LIST, write))
    await fetch(OBJECT)
    expect(queries()[1]).toBe(query)
  })

  it('stops pinning once a read has returned a newer version', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), configMapList('9')])
    await fetch(LIST, write)
    for (const url of [LIST, LIST, OBJECT]) await fetch(url)
    expect(queries().slice(1)).toEqual([PINNED_LIST, '', ''])
  })

  it('keeps the pin on a retry after pinWindowMs, and sends a new read separately without a pin', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), NOT_YET, configMap('a', '7')])
    await after(clock, 9000, fetch(LIST, write))
    const early = fetch(OBJECT)
    await clock.step(3500)
    await fetch(OBJECT)
    await after(clock, 500, early)
    expect(queries().slice(1)).toEqual([PINNED_GET, '', PINNED_GET])
  })

  it('pins only the object after a write that may have changed nothing', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(OBJECT, patch)
    for (const url of [OBJECT, LIST]) await fetch(url)
    expect(queries().slice(1)).toEqual([PINNED_GET, ''])
  })

  it.each([
    ['5', PINNED_LIST],
    ['7', ''],
  ])('pins lists only if the write moved the version from %s to 7', async (resourceVersion, query) => {
    const updated = setup([configMap('a', '7')])
    await updated.fetch(OBJECT, { method: 'PUT', body: JSON.stringify({ metadata: { resourceVersion } }) })
    const patched = setup([configMap('a', resourceVersion), configMap('a', '7')])
    await patched.fetch(OBJECT)
    await patched.fetch(OBJECT, patch)
    for (const { fetch, queries } of [updated, patched]) {
      await fetch(LIST)
      expect(queries().at(-1)).toBe(query)
    }
  })

  it.each([
    ['the wall clock is set back', -60_000, 11_000],
    ['the machine sleeps', 60_000, 1],
  ])('ends the window when %s', async (_, wall, monotonic) => {
    let time = { wall: 0, monotonic: 0 }
    const clock = { ...systemClock, now: () => time.wall, monotonic: () => time.monotonic }
    const { fetch, queries } = setup([configMap('a', '7')], { clock })
    await fetch(LIST, write)
    time = { wall, monotonic }
    await fetch(OBJECT)
    expect(queries()[1]).toBe('')
  })

  it.each([
    [0, 9000, PINNED_GET],
    [0, 11_000, ''],
    [3_600_000, 0, ''],
  ])('carries a write at %i ms through a token and JSON to a read at %i ms', async (writtenAt, readAt, query) => {
    const [writer, relay, reader] = [setup([configMap('a', '7')]), setup([]), setup([configMap('a', '7')])]
    await writer.clock.step(writtenAt)
    await writer.fetch(LIST, write)
    for (const { clock } of [relay, reader]) await clock.step(readAt)
    reader.session.importPins(relay.session.fromToken(writer.session.toToken()).exportPins())
    for (const url of [OBJECT, `${OBJECT}?resourceVersion=0`]) await reader.fetch(url)
    expect(reader.queries()).toEqual([query, PINNED_GET])
  })

  it('does not treat an imported list version as a write', async () => {
    const { fetch, session } = setup([configMapList('7')])
    await fetch(LIST)
    const reader = setup([configMap('a', '5')])
    reader.session.fromToken(session.toToken()).importPins(session.exportPins())
    await reader.fetch(OBJECT)
    expect(reader.queries()).toEqual([''])
  })
})

it('sends a consistent read without a version, whatever the session options', async () => {
  const { fetch, queries } = setup([configMap('a', '7')], { plainReads: 'pin' })
  await fetch(LIST, write)
  for (const url of [OBJECT, `${LIST}/b`, `${LIST}?resourceVersion=0`])
    await fetch(url, { freshRead: { consistent: true } })
  expect(queries().slice(1)).toEqual(['', '', ''])
})

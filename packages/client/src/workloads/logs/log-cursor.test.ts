import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { LogCursor } from './log-cursor.ts'

const START = Date.UTC(2026, 0, 1)

function logOf(gapsMs: number[], textOf: (index: number) => string) {
  let now = START
  return gapsMs.map((gapMs, index) => ({ time: (now += gapMs), text: textOf(index) }))
}

/** As the kubelet does: the tail first, and then the filter by whole seconds. */
function readStream(cursor: LogCursor, log: ReturnType<typeof logOf>, length = Infinity) {
  const { sinceTime = 0, tailLines = Infinity } = cursor.resume()
  const since = Math.floor(Number(sinceTime) / 1000) * 1000
  return log
    .slice(-tailLines)
    .filter(({ time }) => time >= since)
    .slice(0, length)
    .flatMap(
      ({ time, text }) => cursor.read(`${new Date(time).toISOString().replace('Z', '000123Z')} ${text}`)?.text ?? [],
    )
}

it('returns each line once, wherever the streams break, even if the times are out of order', async () => {
  const gaps = fc.array(fc.constantFrom(0, 0, 1, 700, 90_000, -1, -1500), { maxLength: 30, size: 'max' })
  const holds = fc.property(gaps, fc.array(fc.nat(30)), (gapsMs, streamLengths) => {
    const log = logOf(gapsMs, (index) => (index % 3 ? ` line ${index}` : ''))
    const cursor = new LogCursor(100)
    const read = [...streamLengths, Infinity].flatMap((length) => readStream(cursor, log, length))
    expect(read).toEqual(log.map(({ text }) => text))
  })
  await fc.assert(holds, { numRuns: 500 })
})

it('returns each line once of a log that outgrows the tail', async () => {
  const bursts = fc.array(fc.array(fc.constantFrom(0, 1, 700, -1, -1500), { maxLength: 4 }))
  const holds = fc.property(bursts, (gapsMs) => {
    const log = logOf(gapsMs.flat(), String)
    const cursor = new LogCursor(4)
    let written = 0
    const read = gapsMs.flatMap(({ length }) => readStream(cursor, log.slice(0, (written += length))))
    expect(read).toEqual(log.map(({ text }) => text))
  })
  await fc.assert(holds)
})

it('repeats nothing if the tail begins within a long line', () => {
  const cursor = new LogCursor(100)
  const log = logOf([0, 5, 5, 5], (index) => (index === 0 ? 'start and end' : `line ${index}`))
  readStream(cursor, log.slice(0, 3))
  expect(readStream(cursor, [{ time: START + 1, text: ' and end' }, ...log.slice(1)])).toEqual(['line 3'])
})

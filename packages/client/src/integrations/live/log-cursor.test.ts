import fc from 'fast-check'
import { expect, it } from 'vitest'
import { LogCursor } from './log-cursor.ts'

it('returns each line once, wherever the streams break', () => {
  const holds = fc.property(fc.array(fc.constantFrom(0, 0, 1, 700)), fc.array(fc.nat(10)), (gapsMs, streamLengths) => {
    let now = 0
    const log = gapsMs.map((gapMs, index) => ({ time: (now += gapMs), text: index % 3 ? ` line ${index}` : '' }))
    const cursor = new LogCursor(100)
    const read = [...streamLengths, Infinity].flatMap((length) => {
      const since = Math.floor(Number(cursor.resume().sinceTime ?? 0) / 1000) * 1000
      return log
        .filter(({ time }) => time >= since)
        .slice(0, length)
        .flatMap(
          ({ time, text }) => cursor.read(`${new Date(time).toISOString().replace('Z', '000123Z')} ${text}`) ?? [],
        )
    })
    expect(read).toEqual(log.map(({ text }) => text))
  })
  fc.assert(holds)
})

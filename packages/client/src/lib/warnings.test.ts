import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { systemClock } from './clock.ts'
import { CONSOLE, logWarning, shareLoggedWarnings, warnOnce } from './warnings.ts'

function setUp() {
  const lines: string[] = []
  const time = { now: 0 }
  const clock = { ...systemClock, monotonic: () => time.now }
  const session = { options: { clock, warn: (line: string) => void lines.push(line) } }
  return { lines, time, session }
}

function repeat(count: number, run: (index: number) => void) {
  for (let index = 0; index < count; index++) run(index)
}

it.each([260, 5000])('logs 50 of %d distinct warnings and a notice, however many rounds there are', (count) => {
  const { lines, session } = setUp()
  repeat(3, () => repeat(count, (index) => warnOnce(session, 'pin', `warning ${index}`)))
  expect(lines).toHaveLength(51)
  expect(lines[50]).toContain('too many "pin" warnings')
})

it('neither hides nor repeats another kind during a flood', () => {
  const { lines, session } = setUp()
  repeat(2, () => {
    repeat(5000, (index) => warnOnce(session, 'pin', `warning ${index}`))
    warnOnce(session, 'wait', 'other')
  })
  expect(lines.slice(51)).toEqual(['FreshRead: other'])
})

it('limits a session for each request together', () => {
  const { lines, session } = setUp()
  repeat(100, () => {
    const derived = { options: { warn: (line: string) => session.options.warn(line) } }
    shareLoggedWarnings(derived, session)
    logWarning(derived, 'pin', 'derived')
    logWarning({ options: { ...session.options } }, 'pin', 'unrelated')
  })
  expect(lines).toHaveLength(51)
})

it('starts again for a replaced console.warn', () => {
  repeat(2, () => {
    using warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    repeat(60, () => logWarning(CONSOLE, 'pin', 'failed'))
    expect(warn).toHaveBeenCalledTimes(51)
  })
})

it('keeps to its rate, and logs or counts every warning', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(200_000), fc.nat(120))), (bursts) => {
      const { lines, time, session } = setUp()
      let total = 0
      for (const [ms, count] of [...bursts, [60_000, 1] as const]) {
        time.now += ms
        total += count
        repeat(count, () => logWarning(session, 'pin', 'failed'))
      }
      const counts = lines
        .filter((line) => line.startsWith('FreshRead: failed'))
        .map((line) => 1 + Number(/\d+/.exec(line)))
      expect(counts.length).toBeLessThanOrEqual(50 + time.now / 60_000)
      expect(counts.reduce((sum, count) => sum + count)).toBe(total)
    }),
  )
})

it('logs any text as one short line that keeps its remedy', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary-ascii' }), fc.nat(2000), (text, times) => {
      const { lines, session } = setUp()
      logWarning(session, 'pin', `Problem ${`${text}\u009b\u2028\u202e`.repeat(times)}; remedy`)
      expect(lines[0]).toMatch(/^FreshRead: Problem [ -~…]{0,1973}; remedy$/)
    }),
  )
})

it("appends an error's frames, without control characters", () => {
  const { lines, session } = setUp()
  logWarning(session, 'pin', 'failed', new Error('a\n  at \u001b[2J\nforged'))
  expect(lines[0]).toMatch(/^FreshRead: failed\n {4}at \\u001b\[2J\n {4}forged\n {4}at .*warnings\.test/)
})

it('is the only caller of console.warn and of the option warn', () => {
  const root = join(import.meta.dirname, '..')
  const direct = /^(?! *\/?\*).*((console|options|settings)\??\.warn\(|\{ warn \} = .*options)/m
  const callers = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .filter((file) => direct.test(readFileSync(join(root, file), 'utf8')))
  expect(callers).toEqual([join('lib', 'warnings.ts')])
})

it("does not count a session's own warn function against the console of its original", () => {
  const warned = Array.from({ length: 60 }, () => {
    const messages: string[] = []
    const session = { options: { warn: (message: string) => void messages.push(message) } }
    shareLoggedWarnings(session, { options: CONSOLE.options })
    logWarning(session, 'proxy', 'a problem')
    return messages
  })
  expect(warned.at(-1)).toEqual(['FreshRead: a problem'])
})

it("adds no prefix to a server's warning", () => {
  const { lines, session } = setUp()
  logWarning(session, 'server', 'Kubernetes warning: deprecated')
  expect(lines).toEqual(['Kubernetes warning: deprecated'])
})

import { FakeClock } from '@freshread/core/testing'
import { expect, test } from 'vitest'
import { progressOn, showElapsed } from './progress.ts'

function load(isTTY: boolean, msEach: number): string {
  let written = ''
  let now = 0
  const output = { isTTY, write: (text: string) => (written += text) !== '' }
  const progress = progressOn(output, () => now)
  for (let stored = 1; stored <= 4; stored++) {
    now += msEach
    progress(stored, 4)
  }
  return written
}

test('shows the progress of a slow load on one terminal line', () => {
  expect(load(true, 300)).toBe('\r\u001b[KLoaded 2 of 4 objects\r\u001b[K')
  expect(load(true, 1)).toBe('')
})

test('prints no progress if the output is not a terminal', () => {
  expect(load(false, 300)).toBe('')
})

test.each([
  [true, '|Checking: 0 s |Checking: 1 s |'],
  [false, ''],
])('shows the elapsed time only on a terminal: %s', async (isTTY, expected) => {
  const clock = new FakeClock()
  let written = ''
  const hide = showElapsed({ isTTY, write: (text: string) => (written += text) !== '' }, clock, 'Checking')
  await clock.step(1500)
  hide()
  await clock.step(1500)
  expect(written.replaceAll('\r\u001b[K', '|')).toBe(expected)
})

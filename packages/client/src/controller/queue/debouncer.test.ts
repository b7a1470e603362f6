import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { Debouncer } from './debouncer.ts'
import type { Priority } from './work-queue.ts'

function setUp() {
  const clock = new FakeClock(0)
  const passed: string[] = []
  const debouncer = new Debouncer(clock, 100, (key, priority) => passed.push(`${key} ${priority} at ${clock.now()}`))
  return { clock, passed, debouncer }
}

it('passes on a key that changes continuously every ten periods', async () => {
  const { clock, passed, debouncer } = setUp()
  while (clock.now() < 2100) {
    debouncer.add('a', 'normal')
    await clock.step(70)
  }
  expect(passed).toEqual(['a normal at 1000', 'a normal at 2050'])
})

it.each<[Priority, Priority, Priority]>([
  ['normal', 'low', 'normal'],
  ['low', 'normal', 'normal'],
  ['low', 'low', 'low'],
])('merges the priorities %s and %s into %s', async (first, second, merged) => {
  const { clock, passed, debouncer } = setUp()
  debouncer.add('a', first)
  debouncer.add('a', second)
  await clock.step(1000)
  expect(passed).toEqual([`a ${merged} at 100`])
})

it.each([
  ['flush', ['a low at 0']],
  ['clear', []],
] as const)('%s() ends every wait', async (method, expected) => {
  const { clock, passed, debouncer } = setUp()
  debouncer.add('a', 'low')
  debouncer[method]()
  await clock.step(1000)
  debouncer.flush()
  expect(passed).toEqual(expected)
})

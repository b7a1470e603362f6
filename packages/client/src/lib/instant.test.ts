import { expect, it } from 'vitest'
import { laterOf } from './instant.ts'

const early = { wall: 9, monotonic: 1 }
const late = { wall: 0, monotonic: 2 }

it.each([
  [early, late],
  [late, early],
  [late, undefined],
  [undefined, late],
])('laterOf(%j, %j) follows the monotonic clock', (a, b) => {
  expect(laterOf(a, b)).toBe(late)
})

import { expect, it } from 'vitest'
import { formatAge } from './format-age.ts'

const [MINUTE, HOUR, DAY, YEAR] = [60, 3600, 86_400, 365 * 86_400]

it.each([
  [NaN, '<unknown>'],
  [-2, '<invalid>'],
  [-1.9, '0s'],
  [119.9, '119s'],
  [2 * MINUTE, '2m'],
  [10 * MINUTE - 1, '9m59s'],
  [10 * MINUTE + 1, '10m'],
  [3 * HOUR - 1, '179m'],
  [8 * HOUR - 1, '7h59m'],
  [2 * DAY - 1, '47h'],
  [8 * DAY - 1, '7d23h'],
  [2 * YEAR - 1, '729d'],
  [8 * YEAR - 1, '7y364d'],
  [8 * YEAR + DAY, '8y'],
])('formats %d s as %s', (seconds, age) => {
  expect(formatAge(seconds * 1000)).toBe(age)
})

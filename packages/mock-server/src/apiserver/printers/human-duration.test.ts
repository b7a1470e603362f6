import { describe, expect, it, test } from 'vitest'
import { ageAt, humanDuration, withAgeExpiry } from './human-duration.ts'

describe('humanDuration', () => {
  it.each([
    [-5, '<invalid>'],
    [-1, '0s'],
    [0, '0s'],
    [119, '119s'],
    [120, '2m'],
    [599, '9m59s'],
    [600, '10m'],
    [10_799, '179m'],
    [10_800, '3h'],
    [28_740, '7h59m'],
    [28_800, '8h'],
    [172_799, '47h'],
    [172_800, '2d'],
    [176_400, '2d1h'],
    [691_200, '8d'],
    [63_071_999, '729d'],
    [63_072_000, '2y'],
    [66_000_000, '2y33d'],
    [252_288_000, '8y'],
  ])('prints %d seconds as %s', (seconds, text) => {
    expect(humanDuration(seconds * 1000)).toBe(text)
  })
})

test('withAgeExpiry returns a time before which no printed age changes', () => {
  const began = Date.parse('2026-01-01T00:00:00.250Z')
  for (let age = -3_000; age < 10 * 365 * 86_400_000; age = Math.floor(age * (age < 0 ? 0.5 : 1.07)) + 777) {
    const now = began + age
    const { made, until } = withAgeExpiry(() => [ageAt(now, began), ageAt(now, began - 400)])
    expect(until).toBeGreaterThan(now)
    expect([ageAt(until - 1, began), ageAt(until - 1, began - 400)]).toEqual(made)
  }
})

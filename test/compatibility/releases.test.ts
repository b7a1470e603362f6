import { expect, test } from 'vitest'
import { lastRelease, releases, sortReleases } from './releases.ts'

test('versions sort by number, after the commits', () => {
  const sorted = ['916100f', 'd513c27', 'v0.1.0', 'v0.9.0', 'v0.10.0', 'v0.10.2', 'v0.10.10', 'v1.0.0']
  expect(sortReleases(sorted.toReversed())).toEqual(sorted)
})

test('the last release is the newest recorded one', () => {
  expect(releases.at(-1)).toBe(lastRelease)
})

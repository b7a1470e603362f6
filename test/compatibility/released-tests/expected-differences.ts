/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  /** The test file's path in the last release. */
  readonly file: string
  /** Why the change is no break. ../README.md lists the changes that qualify. */
  readonly reason: string
  readonly before: string
  readonly after: string
}

export const expectedDifferences: readonly ExpectedDifference[] = [
  {
    file: 'packages/client/src/session/pin/list-line.test.ts',
    reason: 'Only the timing of requests changes: a miss of a version that another replica has served ends the line.',
    before: "await read('d')\n  expect(atServer()).toEqual(['b', 'c'])",
    after: "await read('d')\n  expect(atServer()).toEqual(['b', 'c', 'd'])",
  },
  {
    file: 'packages/client/src/session/pin/list-line.test.ts',
    reason: 'Only the timing of requests changes: the place passes on after 2.75 s.',
    before: '[3999, 1],\n    [1, 2],\n    [5999, 3],',
    after: '[2749, 1],\n    [1, 2],\n    [5499, 3],',
  },
  ...['freshness/freshness', 'views/kube-cache', 'views/namespace-selector-view'].map((name) => ({
    file: `packages/client/src/cache/${name}.test.ts`,
    reason: 'A message is reworded, because a cached read is a read at version 0.',
    before: 'waiting for a cached read of',
    after: 'waiting for a read from a view of',
  })),
]

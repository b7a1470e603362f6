/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  /** The test file's path in the last release. */
  readonly file: string
  /** Why the change is no break. ../README.md lists the changes that qualify. */
  readonly reason: string
  readonly before: string
  readonly after: string
}

export const expectedDifferences: readonly ExpectedDifference[] = []

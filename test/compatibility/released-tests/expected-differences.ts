/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  /** The path in the release. */
  readonly file: string
  /** Any other change breaks the promise in docs/compatibility.md. */
  readonly kind: 'corrected result' | 'message wording'
  readonly reason: string
  readonly before: string
  readonly after: string
}

export const expectedDifferences: readonly ExpectedDifference[] = []

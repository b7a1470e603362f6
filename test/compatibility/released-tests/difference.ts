/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
export interface ExpectedDifference {
  readonly release: string
  /** The path in the release. */
  readonly file: string
  /** Any other change breaks the promise in docs/reference/compatibility.md. */
  readonly kind: 'corrected result' | 'security fix' | 'message wording' | 'request cost' | 'new warning'
  readonly reason: string
  readonly before: string
  readonly after: string
}

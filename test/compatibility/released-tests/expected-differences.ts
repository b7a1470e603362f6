/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  /** The test file's path in the last release. */
  readonly file: string
  /** Why the change is no break. ../README.md lists the changes that qualify. */
  readonly reason: string
  readonly before: string
  readonly after: string
}

const XHR_HEADER = 'A correction: XHR also sends no-store, because Firefox ignores no-cache alone after Back'

export const expectedDifferences: readonly ExpectedDifference[] = [
  {
    file: 'packages/client/src/adapters/axios/http-cache.test.ts',
    reason: XHR_HEADER,
    before: "'no-cache'",
    after: "'no-cache, no-store'",
  },
]

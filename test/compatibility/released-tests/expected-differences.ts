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
  {
    file: 'packages/client/src/session/request/read/pin-timeout.test.ts',
    reason: 'A success in place of a failure: a session accepts timeoutMs, which was an unknown option',
    before: "expect(() => new FreshReadSession({ timeoutMs: 5000 } as never)).toThrow('pass it to a KubeClient')",
    after: 'expect(new FreshReadSession({ timeoutMs: 5000 }).options.pinTimeoutMs).toBe(Infinity)',
  },
  {
    file: 'packages/client/src/session/request/read/pin-timeout.test.ts',
    reason: 'A correction: the remedy for a misspelled timeout said that a session has no such option',
    before: "'; use the timeout of your HTTP client'",
    after: `'; did you mean "timeoutMs"?'`,
  },
]

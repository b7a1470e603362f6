/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  readonly release: string
  /** The path in the release. */
  readonly file: string
  /** Any other change breaks the promise in docs/reference/compatibility.md. */
  readonly kind: 'corrected result' | 'message wording'
  readonly reason: string
  readonly before: string
  readonly after: string
}

const IGNORED_LIMIT =
  'The server ignores `limit` with resourceVersion=0. Keeping it with another version truncated the list.'

export const expectedDifferences: readonly ExpectedDifference[] = [
  {
    release: 'd513c27',
    file: 'packages/client/src/adapters/axios.test.ts',
    kind: 'corrected result',
    reason: IGNORED_LIMIT,
    before: '?limit=5&resourceVersion=7&',
    after: '?resourceVersion=7&',
  },
  {
    release: 'd513c27',
    file: 'packages/client/src/session/version-tracker.test.ts',
    kind: 'corrected result',
    reason: IGNORED_LIMIT,
    before: "'?continue=x', '?limit=1',",
    after: "'?continue=x', '',",
  },
  {
    release: 'd513c27',
    file: 'packages/mock-server/src/cluster/kubelet/kubelet.test.ts',
    kind: 'corrected result',
    reason: 'A container with only `args` reported success without warning that nothing ran.',
    before: `register it as "ghcr.io/acme/report"'),`,
    after: `register it as "ghcr.io/acme/report"'), ...Array(2).fill(expect.stringContaining('is not simulated')),`,
  },
  {
    release: '51fb0dd',
    file: 'packages/client/src/controller/lifecycle.test.ts',
    kind: 'message wording',
    reason: 'The error for a missing source no longer recommends the deprecated option.',
    before: 'option "informer" is required to reconcile keys, or "for"',
    after: 'option "for" is required',
  },
]

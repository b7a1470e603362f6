/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
export interface ExpectedDifference {
  readonly release: string
  /** The test file's path in the release. */
  readonly file: string
  /** The kind of change. A change that fits none of these breaks the promise in docs/reference/compatibility.md. */
  readonly kind:
    | 'corrected result'
    | 'security fix'
    | 'message wording'
    | 'request cost'
    | 'new warning'
    | 'new option value'
  readonly reason: string
  readonly before: string
  readonly after: string
}

const RELEASES = [
  'd513c27',
  '51fb0dd',
  'cf41204',
  'v0.1.0',
  'v0.2.0',
  'v0.3.0',
  'v0.4.0',
  'v0.5.0',
  'v0.6.0',
  'v0.7.0',
  'v0.8.0',
]

/**
 * Applies the same changes to a test file in a range of releases.
 *
 * @param releases the first and the last release with the expectation. The last is v0.4.0 by default
 * @param file relative to the client package. A folder in brackets exists only since v0.1.0
 */
export function since(
  releases: string | readonly [first: string, last: string],
  file: string,
  kind: ExpectedDifference['kind'],
  reason: string,
  ...changes: readonly (readonly [before: string, after: string])[]
): ExpectedDifference[] {
  const [first, last] = typeof releases === 'string' ? [releases, 'v0.4.0'] : releases
  return RELEASES.slice(RELEASES.indexOf(first), RELEASES.indexOf(last) + 1).flatMap((release) => {
    const path = `packages/client/${file.replace(/\[(.*)\]/, release.startsWith('v') ? '$1' : '')}`
    return changes.map(([before, after]) => ({ release, file: path, kind, reason, before, after }))
  })
}

/** A changed expectation in a released test. The test still runs, with every `before` in its file replaced by `after`. */
interface ExpectedDifference {
  /** The test file's path in the last release. */
  readonly file: string
  /** Why the change is no break. ../README.md lists the changes that qualify. */
  readonly reason: string
  readonly before: string
  readonly after: string
}

const MONITOR = 'packages/client/src/workloads/wait/obstacle-monitor.test.ts'
const SLOW_MONITOR = 'packages/client/src/workloads/wait/obstacle-monitor.slow.test.ts'

function differences(
  file: string,
  reason: string,
  pairs: readonly (readonly [string, string])[],
): ExpectedDifference[] {
  return pairs.map(([before, after]) => ({ file, reason, before, after }))
}

export const expectedDifferences: readonly ExpectedDifference[] = [
  ...differences(
    'packages/mock-server/src/server/kube-server.test.ts',
    'A message is reworded: it suggested an option that this function refuses too.',
    [['baseURL; did you mean baseUrl?', 'baseURL; a server by itself has no address to match']],
  ),
  ...differences(
    SLOW_MONITOR,
    "A warning is reworded: it quotes the pod's status instead of an Event, and never a probe's output, which is a security fix.",
    [
      ['Failed to pull image "missing"', 'failed to pull and unpack image "missing"'],
      ['Failed to pull image', 'failed to pull'],
      ['Readiness probe failed', 'readiness probe is not passing'],
      ['Startup probe failed', 'CrashLoopBackOff'],
      ['the wait continues. Pod default/a`', "the wait continues. ${kind === 'Pod' ? '' : 'Pod default/a'}`"],
      ["toContain('latest warning')", "toContain('. Pod default/a: ')"],
      ['.*allow "list" on events$/', '/'],
    ],
  ),
  ...differences(
    SLOW_MONITOR,
    'Other requests: a check reads Events only if no status has the cause, shares its lists, and does not repeat a forbidden one.',
    [
      ['expect(lists.at(-1)!.at).toBe(second)', 'expect(lists.filter(({ at }) => at > second)).toEqual([])'],
      [
        '    await stepTo(520)\n    expect([...new Set(lists.map(({ at }) => at))]).toEqual([',
        "    await stepTo(520)\n    expect([...new Set(lists.map(({ at }) => at))]).toEqual(kind === 'Pod' ? [] : [",
      ],
      ['toEqual([0, 1, 2, 3, 4, 5, 6, 7])', 'toEqual([])'],
      ['toEqual([8, 9, 10, 11, 12, 13, 14, 15])', 'toEqual([])'],
      ['toEqual([0, 16, 17, 18, 19, 20, 21, 22])', 'toEqual([])'],
      ["'adds nothing if its lists %s', async (_,", "'adds nothing if its lists %s', async (name,"],
      ['expect(lists).toHaveLength(6)', "expect(lists).toHaveLength(name === 'are forbidden' ? 2 : 6)"],
      ['FAILURES.slice(0, 2)', 'FAILURES.slice(1, 2)'],
      ['expect(lists).toHaveLength(8)', 'expect(lists).toHaveLength(4)'],
    ],
  ),
  ...differences(
    SLOW_MONITOR,
    'A warning comes earlier: an obstacle that only an Event shows counts from the last progress.',
    [
      [
        'delete(\'db\')\n    await expectWarningAt(150, /secret "db" not found/)',
        'delete(\'db\')\n    await expectWarningAt(70, /secret "db" not found/)',
      ],
    ],
  ),
  ...differences(MONITOR, 'Other requests: a check reads Events only if no status has the cause.', [
    ['[false, false]', '[false]'],
    ['[true, true]', '[true]'],
    [
      'await clock.step(10_000)\n  expect(checks()).toHaveLength(2)',
      'await clock.step(10_000)\n  expect(checks()).toHaveLength(1)',
    ],
    ["url.includes('/events'))).toHaveLength(1)", "url.includes('/events'))).toHaveLength(0)"],
  ]),
]

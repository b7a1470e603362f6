import type { PermittedDifference } from './compare.ts'

/** How today's packages may differ from the last release. Recording a release empties this list. */
export const PERMITTED_DIFFERENCES: readonly PermittedDifference[] = [
  {
    kind: 'corrected result',
    reason: 'A held write is no longer sent into an outage of over a minute',
    cases: /^a create that is repeated while unsent; resilient; 90 s of /,
    changes: [
      'result: threw KubeError -> succeeded',
      'stored./registry/configmaps/run/new: absent -> Object',
      'writes: fewer',
    ],
  },
  {
    kind: 'trade-off',
    reason: 'A route that hides every probe looks like an outage, so its writes stay held as in 0.5.0',
    upgradeRow: 'hides both a 404 and `/readyz`',
    cases: /^a create that is repeated while unsent; resilient; hidden 404 and readyz;/,
    changes: ['result: succeeded -> kept running', 'stored./registry/configmaps/run/new: Object -> absent'],
  },
  {
    kind: 'trade-off',
    reason: "If the pod list fails again after a long Retry-After, the Job's error has been delayed in vain",
    upgradeRow: 'no longer loses its exit code to a `Retry-After`',
    cases: /^waitForJob \(with timeoutMs\); \w+; (doubling 429|shutdown 503) always; from GET \/api\/v1\/pods/,
    changes: ['ms: more'],
  },
]

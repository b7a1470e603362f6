import type { PermittedDifference } from './compare.ts'

/** How today's packages may differ from the last release. Recording a release empties this list. */
export const PERMITTED_DIFFERENCES: readonly PermittedDifference[] = [
  {
    kind: 'corrected result',
    reason:
      "From Kubernetes 1.38, a lagging cache's 429 can follow a stored step of a collection delete or an eviction",
    cases: /^(ResourceClient\.deleteCollection|evictPod); \w+; (lagging cache 429 always|lag of \d+ s with the gate)/,
    changes: ['error.mayHaveBeenApplied: false -> true', 'session.write: 0 -> some'],
  },
]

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
  {
    kind: 'other requests',
    reason: 'After a miss, only one pinned list waits at the server',
    cases: /^overlapping lists at version 0 after writes; recommended; lag of 20 s/,
    changes: ['requests: fewer'],
  },
  {
    kind: 'new member or event',
    reason: 'A list that waits in the client emits `wait` before its first attempt, as a queued write does',
    cases: /^overlapping lists at version 0 after writes; recommended; lag of/,
    changes: ['without-try.wait: absent -> emitted'],
  },
]

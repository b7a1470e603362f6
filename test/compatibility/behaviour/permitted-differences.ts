import type { PermittedDifference } from './compare.ts'

/** How today's packages may differ from the last release. Recording a release empties this list. */
export const PERMITTED_DIFFERENCES: readonly PermittedDifference[] = [
  {
    kind: 'corrected result',
    reason: "Another library's error no longer causes a TypeError",
    cases: /; SDK error /,
    changes: [
      'uncaught: TypeError: headers.get is not a function -> absent',
      ...[
        'succeeded',
        'kept running',
        'threw Error',
        'threw KubeError',
        'threw HandshakeError',
        'threw AssertionError',
      ].map((result) => `result: threw TypeError -> ${result}`),
      'result: threw ApplyError -> succeeded',
      'error.errors.0: "TypeError" -> "KubeError"',
      'error.errors.0: "TypeError" -> "Error"',
      'stored./registry/leases/run-N/a: absent -> Object',
    ],
  },
  {
    kind: 'corrected result',
    reason: 'The retries of waits, streams and Events are reported and counted as those of one request',
    cases:
      /waitFor|\((a CRD|waiting)\)|^(EventRecorder|Informer|CacheView|Controller|LeaderElector|runOperator|followLogs|use|live|twenty)/,
    changes: [
      'session.retry: 0 -> some',
      'session.wait: 0 -> some',
      'session.waitedMs: 0 -> some',
      'without-try.wait: emitted -> absent',
      'without-try.give-up: emitted -> absent',
      'error.triesOf: absent -> 1',
      'error.triesOf: absent -> "several"',
    ],
  },
  {
    kind: 'corrected result',
    reason: "Core's guards do not mistake a timeout for its cause",
    cases: /^(waitFor \(with timeoutMs\);.*|CacheView.get;.* lagging cache 429) always/,
    changes: ['isNotFound', 'isForbidden', 'isTimeout', 'isTooManyRequests'].map(
      (guard) => `error.core.${guard}: true -> false`,
    ),
  },
  {
    kind: 'corrected result',
    reason: "An exec tries v5 after a gateway's bare 404",
    cases: /^(execIn|attachTo|copyTo|copyFrom)Pod; \w+; 404 once/,
    changes: ['result: threw HandshakeError -> succeeded'],
  },
  {
    kind: 'corrected result',
    reason: 'followLogs ends after a minute of 408s',
    cases: /^followLogs; defaults; 408 always/,
    changes: ['result: kept running -> threw KubeError'],
  },
  {
    kind: 'other requests',
    reason: "The search for a failed Job's exit code ends after 30 s, or a longer waitForServerMs",
    cases: /^waitForJob \(with timeoutMs\); .* always; from GET \/api\/v1\/pods/,
    changes: ['ms: fewer', 'requests: fewer'],
  },
  {
    kind: 'corrected result',
    reason: "A Retry-After beyond that limit does not delay the Job's error, which then lacks the exit code",
    cases: /^waitForJob \(with timeoutMs\); \w+; 429 for 90 s \w+; from GET \/api\/v1\/pods/,
    changes: ['result: succeeded -> threw AssertionError', 'session.wait: some -> 0'],
  },
  {
    kind: 'other requests',
    reason: "The retry budget limits informers' quick retries",
    cases: /^twenty informers for a minute; defaults; gateway 503 always/,
    changes: ['requests: fewer'],
  },
  {
    kind: 'other requests',
    reason: 'An apply reads the CRD that it has written, and ignores the errors of that read',
    cases: /^KubeClient.apply \(a CRD\); .*; from GET /,
    changes: ['the failing request: new'],
  },
  {
    kind: 'other requests',
    reason: 'A consistent list proves a recovery, so the next write is not held',
    cases: /^migrateStorage; resilient; lost response once/,
    changes: ['without-try.wait: emitted -> absent'],
  },
]

// The rules for the writes of a session, which may wait for a probe after a failed or slow request.
import { FeatureGates } from '@freshread/core'
import type { Pair } from './play.ts'
import type { WritePair } from './user.ts'

/** How long a probe is silent before the session also sends a list that does not wait for the cache. */
const SILENT_PROBE_MS = 250

/** Returns the steps that break each rule. */
export function worseThanPlainWrites(pairs: readonly Pair[], noiseMs: number): Record<string, readonly Pair[]> {
  const some = (isWrong: (write: WritePair, dueMs: number) => boolean): Pair[] =>
    pairs.filter((pair) =>
      pair.writes.some((write) => !write.plain.error && isWrong(write, write.plain.ms + marginMs(pair) + noiseMs)),
    )
  return {
    'a write failed although a plain one succeeded with the margin to spare': some(
      ({ session, limitMs }, dueMs) => !!session.error && dueMs < limitMs,
    ),
    'a create took longer than a plain one and its margin': some(
      ({ kind, session }, dueMs) => kind === 'create' && session.ms > dueMs,
    ),
  }
}

/** The time for a probe. From Kubernetes 1.38, a probe waits for a stalled cache, so its list must follow. */
function marginMs({ program: { latencyMs, server }, condition }: Pair): number {
  const gates = new FeatureGates({ emulatedVersion: server.emulatedVersion })
  return 'ms' in condition && gates.isAtLeast('1.38') ? SILENT_PROBE_MS + 2 * latencyMs : latencyMs
}

export function describeWrites({ writes }: Pair): string {
  const describe = ({ ms, error }: WritePair['plain']): string => `${error ? 'failed' : 'succeeded'} in ${ms} ms`
  return writes
    .map(
      ({ kind, limitMs, plain, session }) =>
        `${kind} within ${limitMs}: ${describe(session)}, plain ${describe(plain)}`,
    )
    .join('; ')
}

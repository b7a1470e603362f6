// The promises of "A lagging cache" and "What is retried" in docs/client/retries.md.
import type { Pair } from './play.ts'

/** The server's wait for its cache, and its Retry-After with the most jitter. */
const PINNED_ATTEMPT_MS = 4500
/** The time for which a probe delays its caller. */
const PROBE_MS = 10
/** A read that loses more than this to its pin counts as slow. */
const SLOW_MS = 1000

/** @param noiseMs how much the times of two equal requests may differ */
export function violationsOf(pairs: readonly Pair[], noiseMs = 0): string[] {
  const stalls = Map.groupBy(pairs, ({ client, episode }) => `${client} ${episode}`)
  return [...stalls.values()].flatMap((stall) => {
    const lost = stall.filter((pair) => isLost(pair, noiseMs))
    const slow = stall.filter((pair) => isSlow(pair, noiseMs))
    const broken: Record<string, readonly Pair[]> = {
      'a read was stale': stall.filter(({ session }) => session.outcome === 'stale'),
      'a stall cost a second read its result': lost.slice(1),
      'a read failed although it had time for its pin': lost.filter((pair) => !mayFail(pair, noiseMs)),
      'a read failed without a warning': lost.filter(({ hasWarned, step }) => !hasWarned && !isServerLimit(step)),
      'a stall delayed a third read': slow.slice(2),
      'a 429 surfaced': stall.filter(({ step, session }) => step.throttleSeconds && isEarly429(step, session)),
      'a healthy cache was bypassed': stall.filter(({ isRecovered, wasPinned }) => isRecovered && !wasPinned),
    }
    return Object.entries(broken).flatMap(([rule, some]) => some.map((pair) => `${rule}: ${describe(pair)}`))
  })
}

/** Whether the read failed with a session, although it succeeded without one. */
export function isLost({ plain, session, step }: Pair, noiseMs: number): boolean {
  const hadTimeForProbe = plain.ms + PROBE_MS + noiseMs < (step.limit?.ms ?? Infinity)
  return plain.outcome === 'fresh' && hadTimeForProbe && session.outcome !== 'fresh'
}

export function isSlow({ plain, session }: Pair, noiseMs: number): boolean {
  return plain.outcome === 'fresh' && session.ms > plain.ms + SLOW_MS + noiseMs
}

/** Whether the timeout is too short for one pinned attempt and a plain read. */
function mayFail({ client, step, plain, pinTimeoutMs, condition }: Pair, noiseMs: number): boolean {
  const { limit } = step
  if (!limit || isServerLimit(step) || !('ms' in condition)) return false
  // A KubeClient knows its own timeout, and plans for it.
  if (client === 'KubeClient' && limit.kind === 'client option' && limit.ms > plain.ms + 3000) return false
  return limit.ms <= Math.min(pinTimeoutMs, PINNED_ATTEMPT_MS) + plain.ms + noiseMs
}

function isServerLimit({ limit }: Pair['step']): boolean {
  return limit?.kind === 'server timeout'
}

/** Whether the session gave up before the server's first Retry-After had passed, although its caller had the time. */
function isEarly429({ limit, throttleSeconds = 0 }: Pair['step'], { outcome, ms }: Pair['session']): boolean {
  const delayMs = throttleSeconds * 1000
  return outcome !== 'fresh' && ms < delayMs && (!limit || (ms < limit.ms && delayMs < limit.ms))
}

export function describe({ client, episode, condition, step, plain, session }: Pair): string {
  const { writes, pauseMs, read, limit, throttleSeconds } = step
  return [
    `episode ${episode} (${Object.values(condition).join(' ')}), ${client}:`,
    `[${writes.join(', ')}], pause ${pauseMs},`,
    read === 'list' ? 'list' : `get ${read}`,
    limit ? `with ${limit.kind} ${limit.ms}` : 'without a limit',
    throttleSeconds ? `under 429 for ${throttleSeconds} s` : '',
    `→ plain ${plain.outcome} in ${plain.ms} ms, session ${session.outcome} in ${session.ms} ms`,
  ].join(' ')
}

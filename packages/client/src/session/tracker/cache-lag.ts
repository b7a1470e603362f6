// A circuit breaker for one resource's watch cache, so that a stall delays one read instead of every read.
// It is pure, and its times are monotonic. docs/internals/pin-states.md has a diagram.
import { isNewer, isOlder, newerOf } from '../../protocol/resource-version.ts'

/** How long to wait before probing the cache again if the last probe was inconclusive. */
const PROBE_TIMEOUT_MS = 5000
const MAX_PROBE_INTERVAL_MS = 60_000
/**
 * Normally, only a fast read of a recent write proves that the cache has recovered. Once no pin has failed for this
 * long, a fast read of an older write is enough.
 */
const QUIET_MS = 60_000

interface History {
  /** The highest version that the cache has served. It is cleared if the cache later fails to reach it. */
  readonly served: string | undefined
  readonly missedAt: number
}

/**
 * The circuit breaker is closed, so reads use the cache. After one slow read it is `suspect` but stays closed, because
 * the stall may already be over.
 */
interface Closed extends History {
  readonly name: 'healthy' | 'suspect'
}

/**
 * The circuit breaker is open, so only probes use the cache. In the `stalled` state, even a slow successful read can
 * close the breaker. In the `lagging` state, the read must be fast.
 */
interface Open extends History {
  readonly name: 'stalled' | 'lagging'
  /** The lowest version that the cache has failed to reach. */
  readonly missed: string
  readonly since: number
  readonly probeAt: number
}

export type Lag = Closed | Open

export const HEALTHY: Lag = { name: 'healthy', served: undefined, missedAt: -Infinity }

/** What a pinned attempt has shown about the cache. */
export interface Evidence {
  readonly kind:
    | 'probe-sent'
    /** The cache did not reach the version in the time that the server or the session allowed. */
    | 'missed'
    /** The caller's or a gateway's timeout ended the attempt. */
    | 'lost'
    | 'served-slowly'
    /** The cache served an old version quickly. That does not rule out a steady lag. */
    | 'served'
    /** The cache quickly served the version of a write that had only just been made. */
    | 'caught-up'
  readonly version: string
  readonly sentAt: number
  readonly retryAfterMs?: number | undefined
}

export function nextLag(lag: Lag, evidence: Evidence, now: number): Lag {
  const { kind, version } = evidence
  const hasBeenSlow = lag.name === 'suspect' || lag.name === 'lagging'
  const history = { served: newerOf(lag.served, version), missedAt: lag.missedAt }
  const isQuiet = now - lag.missedAt > QUIET_MS
  switch (kind) {
    case 'probe-sent':
      return isOpen(lag) ? { ...lag, probeAt: now + PROBE_TIMEOUT_MS } : lag
    case 'missed':
      return open(hasBeenSlow ? 'lagging' : 'stalled', lag, evidence, now)
    case 'lost':
      return open('lagging', lag, evidence, now)
    case 'served-slowly':
      if (hasBeenSlow) return { ...open('lagging', lag, evidence, now), served: version }
      if (isOpen(lag) && !isBehind(lag, version)) return { ...lag, ...history, name: 'lagging' }
      return { ...history, name: 'suspect' }
    case 'served':
      if (isQuiet && isBehind(lag, version)) return { ...history, name: hasBeenSlow ? 'suspect' : 'healthy' }
      return { ...lag, ...history }
    case 'caught-up':
      // Keep the breaker open if this version is older than the version that the cache failed to reach. After
      // `QUIET_MS`, close it anyway: if new writes still get such low versions, storage must have been restored.
      if (isOpen(lag) && !isBehind(lag, version) && !isQuiet) return { ...lag, ...history }
      return { ...history, name: 'healthy' }
  }
}

function open(name: Open['name'], lag: Lag, { version, sentAt, retryAfterMs = 0 }: Evidence, now: number): Open {
  const since = isOpen(lag) ? lag.since : sentAt
  return {
    name,
    missed: isOpen(lag) && isBehind(lag, version) ? lag.missed : version,
    // If the cache failed to reach a version that it served before, forget `served`. That value must have come from
    // another replica, or from before a storage restore.
    served: isNewer(version, lag.served) ? lag.served : undefined,
    missedAt: now,
    since,
    // The interval grows with the length of the stall.
    probeAt: now + Math.max(retryAfterMs, Math.min(MAX_PROBE_INTERVAL_MS, now - since)),
  }
}

export function isOpen(lag: Lag): lag is Open {
  return lag.name === 'stalled' || lag.name === 'lagging'
}

/** Whether the cache was behind `version` when it was last read. */
export function isBehind(lag: Lag, version: string): boolean {
  return isOpen(lag) && !isOlder(version, lag.missed)
}

export type Admission = 'pin' | 'probe' | 'bypass'

/** How the breaker treats a read that needs `version`. */
export function admissionOf(lag: Lag, version: string, now: number): Admission {
  if (!isOpen(lag) || !isNewer(version, lag.served)) return 'pin'
  return now < lag.probeAt ? 'bypass' : 'probe'
}

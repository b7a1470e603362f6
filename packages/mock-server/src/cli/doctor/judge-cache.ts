import { QUEUEING, type Verdict, seconds, verdict, verdictOfProblem } from './check.ts'
import { type Lag, type Probe, SERVER_WAIT_MS, SLOW_MS } from './lag-probes.ts'
import type { CacheMeasurement } from './measure.ts'

const USE_METRICS = 'Use the metric apiserver_watch_cache_read_wait_seconds instead.'
const ASK_OPERATOR = "Ask the cluster's operator to check the API server and etcd."
/** From this minor version, more than lists wait for the cache. */
const FIRST_MINOR_WITH_WAITING_GETS = 38

export function judgeCache({ probes }: CacheMeasurement, minor: number): Verdict {
  if (probes === 'no cache') return verdict('unknown', 'Events have no watch cache', 'Choose another resource.')
  if (probes === 'old server') return verdict('unknown', 'lag cannot be measured before Kubernetes 1.31', USE_METRICS)

  if (probes.filter(({ kind }) => kind === 'ahead').length > 1)
    return verdict(
      'fail',
      'the cache is ahead of etcd',
      'If etcd was restored from a backup, restart every API server.',
    )
  const measured = probes.filter((probe) => probe.kind === 'lag')
  const behind = measured.filter(({ ms }) => ms >= SLOW_MS).toSorted((a, b) => b.ms - a.ms)
  const slow = probes.filter((probe) => probe.kind === 'slow')
  const lost = probes.filter(({ kind }) => kind === 'timeout' || kind === 'error')
  // One slow response can be an accident. Even the server's confirmation can be, because a paused etcd stalls its cache.
  const wasResponsive = slow.length === 0 && lost.length === 0
  const queueing = wasDelayed(probes) ? [QUEUEING] : []
  if (behind.length > 1 || (wasResponsive && behind.some(isConfirmed))) {
    const lag = judgeLag(behind, measured.length, minor)
    return { ...lag, advice: [...lag.advice, ...queueing] }
  }

  const currentCount = measured.length - behind.length
  if (slow.length > Math.max(1, currentCount)) {
    const message = `a read that avoids the cache took ${seconds(Math.max(...slow.map(({ ms }) => ms)))}`
    return verdict(
      'warn',
      message,
      'That delay does not show whether the cache lags.',
      QUEUEING,
      "Otherwise check etcd, the server's load and the network.",
    )
  }
  if (currentCount === 0) return explainUnknown(probes)
  if (lost.length > 1) {
    const message = `${lost.length} of ${probes.length} probes failed or timed out, and the others found no lag`
    return verdict('warn', message, ...queueing, 'Check the API server, etcd and any gateway.')
  }
  const outlier = behind.length > 0 ? ', of which one was slow' : ''
  return verdict('ok', `under 1 s behind (${probes.length} probes${outlier})`)
}

/** Whether the server was slow for another reason than its cache. */
export function wasDelayed(probes: CacheMeasurement['probes']): boolean {
  return typeof probes !== 'string' && probes.some(({ kind }) => kind === 'slow' || kind === 'timeout')
}

function isConfirmed({ missed, wasRefused }: Lag): boolean {
  return Boolean(missed ?? wasRefused)
}

/** @param behind the slow probes, slowest first */
function judgeLag(behind: readonly Lag[], total: number, minor: number): Verdict {
  const { ms, missed, hasMoved, wasRefused } = behind.find((lag) => lag.missed) ?? behind[0]!
  const isStuck = missed && !hasMoved
  const extent = isStuck ? `and stuck for ${seconds(ms)}` : `by at least ${seconds(ms)}`
  const versions = missed ? ` (cache ${missed.cache}, etcd ${missed.etcd})` : ''
  const hasFailed = ms >= SERVER_WAIT_MS
  const cause = behind.length < total ? ['One replica lags, or the lag comes and goes.'] : []
  const effect = hasFailed
    ? `Pinned reads get 504. Plain lists wait 3 s, and then ${wasRefused ? 'get 429' : 'go to etcd'}.`
    : 'Pinned reads and plain lists wait that long. Other cached reads are stale.'
  const others =
    minor >= FIRST_MINOR_WITH_WAITING_GETS ? ['Plain gets, deletes and some updates wait like plain lists.'] : []
  const message = `behind in ${behind.length} of ${total} probes, ${extent}${versions}`
  return {
    ...verdict(hasFailed ? 'fail' : 'warn', message, ...cause, effect, ...others, ASK_OPERATOR),
    lagMs: Math.round(ms),
  }
}

function explainUnknown(probes: readonly Probe[]): Verdict {
  const problem = probes.find((probe) => 'message' in probe)
  if (problem) return verdictOfProblem(problem, 'list')
  if (probes.some(({ kind }) => kind === 'bypassed'))
    return verdict('unknown', 'plain lists do not wait for the cache that served the probes', USE_METRICS)
  if (probes.some(({ kind }) => kind !== 'idle')) return verdict('unknown', 'too few probes had a result', 'Try again.')
  const advice = 'A frozen cache would look the same. Change any object while the check runs.'
  return verdict('unknown', 'nothing was written in the cluster during the check', advice)
}

import { type Check, type Verdict, verdict, verdictOfProblem } from './check.ts'
import { judgeCache, wasDelayed } from './judge-cache.ts'
import { SLOW_MS } from './lag-probes.ts'
import type { Measurements } from './measure.ts'
import { WATCH_MS } from './watch-probe.ts'

/** Data that arrives this close to the end of a watch was held until that end. */
const END_MARGIN_MS = 500
const NOT_CHECKED = verdict('unknown', 'not checked, because no resource above could be probed')
const STOP_BUFFERING = 'Turn off its buffering. In nginx, set "proxy_buffering off".'
const CHECK_QUEUES = [
  "The slow reads may have queued, even behind this check's own probes.",
  'See the metric apiserver_flowcontrol_current_inqueue_requests.',
]
const THROTTLING_ADVICE = [
  "In a small priority level, this check's own probes can cause 429s, above all while a cache lags.",
  'If your application gets them too, reduce its load or ask for more seats.',
]

export interface Diagnosis {
  readonly checks: readonly Check[]
  /** 1 if a check failed, and otherwise 2 if no cache could be measured. */
  readonly exitCode: 0 | 1 | 2
}

/** @param user the impersonated user */
export function judge(measurements: Measurements, user: string | undefined): Diagnosis {
  const caches = measurements.caches.map((cache) => ({ name: cache.name, ...judgeCache(cache, measurements.minor) }))
  const checks = [
    ...caches,
    { name: 'pins', ...judgePins(measurements) },
    { name: 'watch', ...judgeWatch(measurements) },
    { name: 'throttling', ...judgeThrottling(measurements, user) },
  ]
  if (checks.some(({ status }) => status === 'fail')) return { checks, exitCode: 1 }
  return { checks, exitCode: caches.every(({ status }) => status === 'unknown') ? 2 : 0 }
}

function judgePins({ futureRead: read }: Measurements): Verdict {
  if (!read) return NOT_CHECKED
  if (read.kind === 'ok')
    return verdict('fail', 'the server ignores resourceVersion', 'A pinned read can be stale. Use consistent: true.')
  if (read.kind === 'error' && (read.code ?? 0) >= 500) {
    const message = `a version from the future got ${read.code}, without the API server's explanation`
    return verdict('warn', message, "Let your gateway wait over 3 s, and pass on the API server's 504 unchanged.")
  }
  if (read.kind !== 'behind') return verdictOfProblem(read, 'list')
  // etcd refuses such a version at once, and rightly without a Retry-After.
  if (read.retryAfterMs === undefined && read.ms >= 2 * SLOW_MS)
    return verdict('warn', 'the 504 has no Retry-After header', 'Let your gateway pass on that header.')
  return verdict('ok', 'versions are integers, and are honoured')
}

function judgeWatch({ watch }: Measurements): Verdict {
  if (!watch) return NOT_CHECKED
  if (watch.kind !== 'ok') return verdictOfProblem(watch, 'watch')
  const { expectsBookmark, headersMs, bookmarkMs, endMs } = watch
  const wasHeld = (ms: number): boolean => ms > Math.max(WATCH_MS, endMs) - END_MARGIN_MS
  if (!expectsBookmark) {
    if (wasHeld(headersMs)) return verdict('unknown', 'a proxy holds the headers, and may hold events', STOP_BUFFERING)
    return verdict('ok', 'it opens at once; bookmarks cannot be checked on this server')
  }
  if (bookmarkMs === undefined)
    return verdict('warn', 'no bookmark arrived', 'If a proxy drops bookmarks, give informers watchList: false.')
  if (wasHeld(bookmarkMs)) return verdict('fail', 'a proxy holds events until the watch ends', STOP_BUFFERING)
  return verdict('ok', 'events and bookmarks arrive at once')
}

function judgeThrottling({ throttled, requests, caches }: Measurements, user: string | undefined): Verdict {
  if (throttled === 0) {
    const message = user ? `no 429 for ${user}` : 'no 429 for you; to check your application, pass --as'
    return verdict('info', message, ...(caches.some(({ probes }) => wasDelayed(probes)) ? CHECK_QUEUES : []))
  }
  return verdict('warn', `${throttled} of ${requests} reads got 429`, ...THROTTLING_ADVICE)
}

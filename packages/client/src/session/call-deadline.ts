// Resolves a call's deadline once, into data. `CallTime` plans the call's waits by its length, and a `DeadlineEnforcer`
// interrupts what it names.
//
// A `timeoutMs` that the application has set covers the whole call. The default must not harm a program that never
// asked for it, so it interrupts only attempts. The call's waits end earlier by themselves.
import { defaultTimeoutMs } from '../failures/time-options.ts'
import { realClock, systemClock } from '../lib/clock.ts'
import type { CallDeadline } from '../lib/deadline.ts'
import { isPossibleResource } from '../protocol/core-resources.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import type { AdapterResponse, OwnExchange } from './exchange.ts'
import type { Settings } from './settings.ts'

/**
 * How long a request can last:
 * - `brief`: kube-apiserver ends it after a minute.
 * - `stream`: a watch or a log.
 * - `open-ended`: any other subresource, which may be a stream, an upload or a long poll.
 * - `foreign`: it is not known to be for Kubernetes, so it is not ours to limit.
 */
export type Duration = 'brief' | 'stream' | 'open-ended' | 'foreign'

const BRIEF_SUBRESOURCE = /^(|status|scale|binding|eviction|finalize|approval|resize|ephemeralcontainers|token)$/

export function durationOf({ verb, group, version, resource, subresource }: RequestInfo): Duration {
  if (!isPossibleResource(group, version, resource)) return 'foreign'
  if (verb === 'watch' || subresource === 'log') return 'stream'
  return BRIEF_SUBRESOURCE.test(subresource) ? 'brief' : 'open-ended'
}

type Limits = Pick<OwnExchange<AdapterResponse>, 'client' | 'options' | 'buffers' | 'hasTimeout' | 'replayable'>

/** The order of the rules is their precedence. */
export function resolveDeadline(exchange: Limits, settings: Settings, duration: Duration): CallDeadline {
  const { clock, timeoutMs: setMs } = settings
  const defaultMs = defaultTimeoutMs(settings)
  const wholeCall = (timeoutMs: number): CallDeadline =>
    timeoutMs < Infinity ? { timeoutMs, interrupts: 'call', clock } : waitsOnly(timeoutMs)
  const waitsOnly = (timeoutMs: number): CallDeadline => ({ timeoutMs, interrupts: 'nothing', clock })

  // A `KubeClient` has started its own enforcer, which also covers its login and its headers.
  if (exchange.client) return waitsOnly(setMs ?? defaultMs)
  if (exchange.options?.timeoutMs !== undefined) return wholeCall(exchange.options.timeoutMs)
  if (duration === 'foreign') return waitsOnly(defaultMs)
  if (setMs === Infinity) return waitsOnly(setMs)
  // An outer adapter's session has applied its own limit.
  if (settings.isNested) return waitsOnly(defaultMs)
  // If the library returns only whole bodies, the limit would end a healthy stream.
  if (setMs !== undefined)
    return duration === 'stream' && exchange.buffers === 'all' ? waitsOnly(defaultMs) : wholeCall(setMs)
  if (duration !== 'brief' || exchange.hasTimeout === true || !exchange.replayable || defaultMs === Infinity)
    return waitsOnly(defaultMs)
  // A test's fake timers must not end a request that travels in real time.
  return { timeoutMs: defaultMs, interrupts: 'attempts', clock: clock === systemClock ? realClock : clock }
}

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

export interface ResolvedDeadline extends CallDeadline {
  /**
   * How much of a successful list the deadline covers:
   * - `body`: all of it, so the call must read the body before it returns the response.
   * - `headers`: only those. The download may take any time, because the caller could have streamed it.
   * - `attempt`: whatever the attempt reads anyway.
   */
  readonly coversList: 'body' | 'headers' | 'attempt'
}

type Limits = Pick<
  OwnExchange<AdapterResponse>,
  'client' | 'caller' | 'options' | 'buffers' | 'hasTimeout' | 'replayable'
>

/** The order of the rules is their precedence. */
export function resolveDeadline(exchange: Limits, settings: Settings, duration: Duration): ResolvedDeadline {
  const { timeoutMs: setMs } = settings
  const defaultMs = defaultTimeoutMs(settings)
  const deadline = (wanted: CallDeadline['interrupts'], timeoutMs: number): ResolvedDeadline => {
    const interrupts = timeoutMs < Infinity ? wanted : 'nothing'
    // A test's fake timers must not end a request that travels in real time.
    const clock = interrupts === 'attempts' && settings.clock === systemClock ? realClock : settings.clock
    return { timeoutMs, interrupts, clock, coversList: coverageOfList(exchange, settings, interrupts) }
  }

  // A `KubeClient` has started its own enforcer, which also covers its login and its headers.
  if (exchange.client) return deadline('nothing', setMs ?? defaultMs)
  if (exchange.options?.timeoutMs !== undefined) return deadline('call', exchange.options.timeoutMs)
  if (duration === 'foreign') return deadline('nothing', defaultMs)
  if (setMs === Infinity) return deadline('nothing', setMs)
  // An outer adapter's session has applied its own limit.
  if (settings.isNested) return deadline('nothing', defaultMs)
  // If the library returns only whole bodies, the limit would end a healthy stream.
  if (setMs !== undefined)
    return duration === 'stream' && exchange.buffers === 'all'
      ? deadline('nothing', defaultMs)
      : deadline('call', setMs)
  const isSpared = duration !== 'brief' || exchange.hasTimeout === true || !exchange.replayable
  return deadline(isSpared ? 'nothing' : 'attempts', defaultMs)
}

function coverageOfList(
  { buffers, caller }: Limits,
  { fallback }: Settings,
  interrupts: CallDeadline['interrupts'],
): ResolvedDeadline['coversList'] {
  if (!buffers) return interrupts === 'attempts' ? 'headers' : 'attempt'
  // `kube.fetch` runs within its client's deadline. With `unpin`, its caller has asked for a stream.
  const coversCall = caller === 'raw' ? fallback !== 'unpin' : interrupts === 'call'
  return buffers === 'lists' && coversCall ? 'body' : 'attempt'
}

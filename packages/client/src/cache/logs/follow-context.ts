import { ResourceClient } from '../../api/resource/resource-client.ts'
import { OutagePolicy } from '../../api/transport/outage-policy.ts'
import type { Pod } from '../../api/types/objects.generated.ts'
import type { Clock } from '../../lib/clock.ts'
import { ownSignal } from '../../lib/deadline.ts'
import { logWarning } from '../../lib/warnings.ts'
import { LineChannel } from './line-channel.ts'
import { StreamSlots } from './stream-slots.ts'
import type { FollowLogsOptions } from './types.ts'

const DEFAULT_MAX_STREAMS = 50

/** The followers do their own retrying, because the log that they need can change between attempts. */
export const ONE_ATTEMPT = { maxWaitMs: 0, waitForServerMs: 0, timeoutMs: 30_000 } as const

/** The state that all parts of one `followLogs` call share. */
export class FollowContext {
  readonly pods: ResourceClient<Pod>
  readonly options: FollowLogsOptions
  readonly clock: Clock
  /** Aborts when the call ends for any reason. */
  readonly signal: AbortSignal
  readonly fail: (error: unknown) => void
  readonly lines: LineChannel
  readonly slots: StreamSlots
  readonly logOutages: OutagePolicy
  /** The option `sinceTime` in milliseconds, or 0. */
  readonly since: number
  /** The latest failure that is being retried. */
  lastError: unknown

  constructor({ client, namespace }: ResourceClient, options: FollowLogsOptions) {
    const { sinceTime = 0, maxStreams = DEFAULT_MAX_STREAMS } = options
    const ended = new AbortController()
    this.pods = new ResourceClient<Pod>(client, 'v1', 'pods', namespace, 'Pod', true)
    this.options = options
    this.clock = client.session.options.clock
    this.signal = ownSignal(ended.signal)
    this.fail = (error): void => ended.abort(error)
    this.lines = new LineChannel(this.signal)
    this.slots = new StreamSlots(maxStreams, this.signal, () =>
      this.warn(
        `has reached its limit of ${maxStreams} open streams, so the logs of further containers are delayed. Raise "maxStreams", or pass "container"`,
      ),
    )
    this.logOutages = new OutagePolicy(this.clock)
    this.since = new Date(sinceTime).getTime()
  }

  warn(problem: string): void {
    if (!this.signal.aborted) logWarning(this.pods.client.session, 'followLogs', `FreshRead: followLogs ${problem}`)
  }
}

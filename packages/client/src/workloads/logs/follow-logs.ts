/*
 * - `WorkloadFollower` watches the object and its pods, and starts a `ContainerFollower` for each container.
 * - `ContainerFollower` reads a container's runs in order. Each restart begins a new run with its own log.
 * - `RunReader` requests one run's log repeatedly, until the log is complete.
 * - `LogCursor` drops duplicate lines, and `LineChannel` passes the new lines to the caller.
 */
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { pathSegment } from '../../api/transport/request/paths.ts'
import { bindToClient } from '../../api/transport/transport.ts'
import { startTimer } from '../../lib/clock.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { interruptible } from '../../lib/interruptible.ts'
import { onAbort } from '../../lib/signal.ts'
import { setMessage, timeoutError, withLastFailure } from '../../lib/timeout-error.ts'
import { type Rules, ofType, wholeNumber, withMethods } from '../../lib/validate.ts'
import { checkResource } from '../../cache/informer-options.ts'
import { LIMIT_RULES, validateLimits } from '../../api/transport/options/call-limits.ts'
import { FINAL_SEARCH, findCause, isPods, isWorkloads } from '../status/cause/find-cause.ts'
import { FollowContext } from './follow-context.ts'
import type { FollowLogsOptions, LogLine } from './types.ts'
import { WorkloadFollower } from './workload-follower.ts'

const RULES: Rules<Omit<FollowLogsOptions, keyof CallLimits>> = {
  container: ofType('string'),
  endWithContainer: ofType('boolean'),
  onLinesLost: ofType('function'),
  tailLines: /* @__PURE__ */ wholeNumber(0, 1_000_000),
  sinceTime: { expected: 'a Date or an RFC 3339 timestamp, such as "2026-01-31T12:00:00Z"', test: isTime },
  maxStreams: /* @__PURE__ */ wholeNumber(1, 10_000),
}

/**
 * Yields the log lines of a pod, or of all pods of a Job, Deployment, StatefulSet or DaemonSet.
 *
 * @example
 * ```ts
 * for await (const { pod, line } of followLogs(jobs, 'migrate')) console.log(pod, line)
 * await waitForJob(jobs, 'migrate') // The loop also ends normally for a Job that has failed
 * ```
 * @remarks
 * It waits for containers to start, and follows restarts and new pods. Each line arrives once, in its container's order,
 * across lost connections and outages. It warns if lines can no longer be read, or if a pod cannot start.
 *
 * The loop ends when the pod or Job has finished and its logs have been read, or when the object is deleted. It needs
 * permission to `get`, `list` and `watch` the object and pods, and to `get` `pods/log`.
 *
 * @throws KubeError if the object or a permission is missing; a TimeoutError or the signal's reason
 */
export function followLogs(
  resource: ResourceClient,
  name: string,
  options: FollowLogsOptions = {},
): AsyncGenerator<LogLine, void, undefined> {
  return interruptible(options?.signal, (signal) => {
    checkResource('followLogs', resource)
    if (!isPods(resource) && !isWorkloads(resource)) {
      throw new TypeError(
        `followLogs: expected pods, jobs, deployments, statefulsets or daemonsets, got ${resource.name} (${resource.apiVersion})`,
      )
    }
    pathSegment('name', name)
    const checked = validateLimits('followLogs', options, { ...RULES, ...LIMIT_RULES })
    if (checked.endWithContainer && !(isPods(resource) && checked.container)) {
      throw new TypeError(
        'followLogs: option "endWithContainer" needs a client for pods and the option "container", as in followLogs(pods, name, { container: "main", endWithContainer: true })',
      )
    }
    return follow(resource.namespace ? resource : resource.in(requireNamespace(resource)), name, { ...checked, signal })
  })
}

async function* follow(resource: ResourceClient, name: string, options: FollowLogsOptions): AsyncGenerator<LogLine> {
  const { timeoutMs = Infinity } = options
  const context = new FollowContext(resource, options)
  const follower = new WorkloadFollower(context, resource, name)
  const call = bindToClient(resource.client, options.signal)
  let timeout: Error | undefined
  const onTimeout = (): void => {
    const failure = context.watches.find(({ lastFailure }) => lastFailure)?.lastFailure ?? context.lastError
    // Omit the object's state from the message while requests fail, because it may be outdated.
    const state = failure === undefined && follower.describeState()
    const waitingFor = `the logs of ${follower.subject} to end${state ? ` (${state})` : ''}`
    timeout = withLastFailure(timeoutError(timeoutMs, waitingFor), failure)
    context.fail(timeout)
  }
  const cancelTimer = startTimer(context.clock, onTimeout, timeoutMs)
  onAbort(call.signal, () => context.fail(call.signal.reason))
  onAbort(context.signal, cancelTimer)
  try {
    follower.run().then(() => context.lines.close(), context.fail)
    yield* context.lines.read()
  } catch (error) {
    if (timeout && error === timeout && follower.object) {
      const { text } = await findCause(resource, follower.object, call.signal, FINAL_SEARCH)
      if (text) setMessage(timeout, `${timeout.message}. ${text}`)
    }
    throw error
  } finally {
    call.end()
  }
}

/** Accepts a Date, or a timestamp with a time zone. A string without a zone would be read as local time. */
function isTime(value: unknown): boolean {
  const isTimestamp = typeof value === 'string' && /^\d{4}-\d\d-\d\dT.+(Z|[+-]\d\d:\d\d)$/i.test(value)
  return (isTimestamp || withMethods('getTime').test(value)) && !Number.isNaN(new Date(value as Date).getTime())
}

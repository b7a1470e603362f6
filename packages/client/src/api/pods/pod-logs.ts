import { abortable, withDeadline } from '../../lib/deadline.ts'
import { standardSignal } from '../../lib/signal.ts'
import { checkOption, ofType } from '../../lib/validate.ts'
import { waitForContainer } from './container-start.ts'
import { withDefaultContainer } from './default-container.ts'
import { withDefaultTimeout } from '../transport/default-timeout.ts'
import { logLines, logText } from '../transport/reply.ts'
import { findTransport } from '../transport/transport.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../transport/kube-request.ts'
import { confirmLogEnd } from './log-end.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { type PodResource, podPath, rethrowPodError } from './pod-request.ts'
import { readStream } from '../transport/read-stream.ts'
import { LOG_ARGUMENTS } from '../explain/arguments.ts'

/** Options of {@link podLogs} and {@link followPodLogs}. */
export interface LogOptions extends CallOptions {
  /**
   * Default: the container that the annotation `kubectl.kubernetes.io/default-container` names, or else the first.
   * Finding the default needs permission to `get` the pod.
   */
  readonly container?: string
  /** Reads the container's previous, terminated instance. */
  readonly previous?: boolean
  /** Starts this many lines from the end. */
  readonly tailLines?: number
  readonly sinceSeconds?: number
  /** A Date or an RFC 3339 timestamp. */
  readonly sinceTime?: Date | string
  /** Prefixes each line with its RFC 3339 timestamp. */
  readonly timestamps?: boolean
  readonly limitBytes?: number
  /**
   * Waits until the container has started. Without this option, the log is empty until the pod has a node, and the
   * server responds with 400 while the container is being created.
   *
   * The wait polls the pod, which must exist, so it needs permission to `get` it. `timeoutMs` limits that wait, and
   * then the request. The timeout's message says why the container has not started. If the pod finishes without
   * starting the container, the error has the code `ERR_CONTAINER_NOT_STARTED`.
   */
  readonly waitForStart?: boolean
}

/**
 * Returns a container's log as text. Unlike {@link followPodLogs}, it does not detect that a node has ended the log
 * early.
 *
 * @example
 * console.log(await podLogs(pods, 'web', { tailLines: 100 }))
 */
export async function podLogs(pods: PodResource, name: string, options: LogOptions = {}): Promise<string> {
  const { request, call } = logRequest(pods, name, options, false)
  const transport = findTransport(pods.client)
  const limits = withDefaultTimeout(pods.client, call)
  // The deadline below covers the body too, so the request needs no timeout of its own.
  const timeoutMs = transport?.link.timeoutMs === undefined ? undefined : Infinity
  const read = async (signal: AbortSignal | undefined): Promise<string> =>
    abortable(logText(await logSource(pods, name, options).stream(request, { ...limits, signal, timeoutMs })), signal)
  try {
    if (options.waitForStart) await waitForContainer(pods, name, options.container, limits)
    const { clock } = pods.client.session.options
    return await withDeadline(clock, limits, read, () => `the log of Pod ${requireNamespace(pods)}/${name}`)
  } catch (error) {
    transport?.lifetime.throwIfClosed()
    return rethrowPodError(error, pods, call)
  }
}

/**
 * Yields a container's log line by line, without newlines, until the container stops. Leaving the loop closes the
 * connection. `timeoutMs` applies until the stream opens. A lost connection causes a network error such as
 * `ECONNRESET`.
 *
 * The log of a pod that has no node yet is empty, and ends with a warning. Pass `waitForStart` for a new pod.
 *
 * A node or proxy can end the stream of a running container, and the API server reports that as a normal end. The pod
 * is therefore read when the stream ends. That needs permission to `get` it, and logs a warning otherwise. A status can
 * be late, so if it shows a running container, the log is opened a second time:
 *
 * - If the second stream ends normally, as the log of a stopped container or a stubbed log does, the loop ends at once.
 * - If it stays open and the container is still running after 5 s, the loop throws with the code
 *   `ERR_STREAM_INTERRUPTED`.
 * - If it fails, the same happens after 30 s.
 *
 * An interruption is not detected in these cases:
 *
 * - You pass `previous` or `limitBytes`.
 * - The container has already stopped, or stops during the check.
 * - The second stream is also closed within five seconds.
 * - The container has restarted before, and the stream lasted less than ten seconds.
 *
 * To be able to resume, follow the log with `timestamps: true`, and pass the last timestamp as `sinceTime`. The server
 * then repeats the lines of that second.
 *
 * undici's `bodyTimeout` does not end a quiet log or watch. With `watchTransport: 'websocket'`, the log is followed
 * over WebSocket, or over HTTP if none can be opened. Over WebSocket, kube-apiserver can drop the last chunk of a log
 * if it reaches the kubelet over HTTP/1.1.
 *
 * @example
 * for await (const line of followPodLogs(pods, 'web')) console.log(line)
 */
export async function* followPodLogs(
  pods: PodResource,
  name: string,
  options: LogOptions = {},
): AsyncGenerator<string, void, undefined> {
  const { container, signal, previous, limitBytes } = options
  let openedAt = 0
  let isEmpty = true
  const onOpen = (): void => void (openedAt = pods.client.session.options.clock.now())
  for await (const line of streamPodLogs(pods, name, options, onOpen)) {
    isEmpty = false
    yield line
  }
  // These end while the container runs.
  if (previous || (limitBytes !== undefined && !isEmpty)) return
  const reopen = (until: AbortSignal): AsyncIterator<string> =>
    streamPodLogs(pods, name, { ...options, tailLines: 0, waitForStart: false, signal: until })
  await confirmLogEnd(pods, name, { container, openedAt, isEmpty, signal: standardSignal(signal), reopen })
}

/** Yields the lines of one request for a followed log, which can end before the container stops. */
export async function* streamPodLogs(
  pods: PodResource,
  name: string,
  options: LogOptions,
  onOpen?: () => void,
): AsyncGenerator<string, void, undefined> {
  const { request, call } = logRequest(pods, name, options, true)
  try {
    if (options.waitForStart)
      await waitForContainer(pods, name, options.container, withDefaultTimeout(pods.client, call))
    yield* readStream(logSource(pods, name, options), request, call, (body) => {
      onOpen?.()
      return logLines(body)
    })
  } catch (error) {
    await rethrowPodError(error, pods, call)
  }
}

function logSource(pods: PodResource, name: string, { container: given }: LogOptions): Pick<KubeSender, 'stream'> {
  return {
    stream: (request, call) =>
      withDefaultContainer(pods, name, { ...call, container: given }, (container) =>
        pods.client.stream({ ...request, query: { ...request.query, container } }, call),
      ),
  }
}

function logRequest(
  pods: PodResource,
  name: string,
  options: LogOptions,
  follow: boolean,
): { request: KubeRequest; call: CallOptions } {
  if (typeof options === 'string') throw new TypeError(`The options must be an object, not a string. ${LOG_ARGUMENTS}`)
  if ('follow' in options)
    throw new TypeError('Unknown option "follow"; followPodLogs() follows, and podLogs() does not')
  const { waitForStart, sinceTime: since, ...others } = options
  const { container, previous, tailLines, sinceSeconds, timestamps, limitBytes, ...call } = others
  checkOption(follow ? 'followPodLogs' : 'podLogs', 'waitForStart', waitForStart, ofType('boolean'))
  const sinceTime = typeof since === 'object' ? since.toISOString() : since
  const query = {
    container,
    previous,
    tailLines,
    sinceSeconds,
    sinceTime,
    timestamps,
    limitBytes,
    ...(follow && { follow }),
  }
  // The server refuses text/plain: it negotiates the format of errors only.
  return { request: { method: 'GET', path: podPath(pods, name, 'log'), query, accept: 'application/json, */*' }, call }
}

import { isNetworkFailure } from '../../adapters/network-error.ts'
import { withCallerStack } from '../../lib/caller-stack.ts'
import { abortable, withDeadline } from '../../lib/deadline.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { interruptible } from '../../lib/interruptible.ts'
import { messageOf } from '../../lib/platform.ts'
import { checkOption, ofType } from '../../lib/validate.ts'
import { type ByteStream, withoutNewline } from '../../protocol/json-lines.ts'
import { waitForContainer } from './container-start.ts'
import { withDefaultContainer } from '../default-container.ts'
import { timeoutCountsSilence, withDefaultTimeout } from '../../api/transport/options/default-timeout.ts'
import { sessionOptions } from '../../api/transport/options/call-options.ts'
import { PROBE } from '../../api/transport/request/optional-read.ts'
import { logLines, logText, responseOf } from '../../api/transport/response/reply.ts'
import { transportOf } from '../../api/transport/transport.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../../api/transport/kube-request.ts'
import { LogPosition } from './log-position.ts'
import { type LogOpening, confirmLogEnd } from './log-end.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { type PodResource, podPath, rethrowPodError } from '../pod-request.ts'
import { refuseBareLimit } from '../../api/transport/options/call-limits.ts'
import { ReaderLag } from './reader-lag.ts'
import { readStream } from '../../api/transport/response/read-stream.ts'
import { ownOptions } from '../../api/transport/options/own-options.ts'
import { LOG_ARGUMENTS } from '../../api/explain/arguments.ts'
import { withNetworkRemedy } from '../../api/explain/outage.ts'
import { withMessage } from '../../api/explain/remedy.ts'

/**
 * Matches the kubelet's timestamp prefix, which always has nine fractional digits. A test stub may omit the prefix, and
 * a looser pattern could then strip the application's own timestamp.
 */
const NODE_TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:]{8}\.\d{9}(Z|[+-]\d\d:\d\d) /

const CUT_REMEDY = 'A load balancer or proxy can cut a quiet log. Use followLogs(), which resumes'

/**
 * Options of {@link podLogs} and {@link followPodLogs}.
 *
 * undici's `bodyTimeout` does not end a quiet log or watch.
 *
 * With `watchTransport: 'websocket'`, `followPodLogs` uses a WebSocket, and falls back to HTTP if it cannot open one. A
 * log sent over WebSocket can lose its last chunk if kube-apiserver connects to the kubelet with HTTP/1.1.
 */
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
   * The wait polls the pod, which must exist, so it needs permission to `get` it. It survives outages. `timeoutMs`, or
   * else the client's default timeout, limits the wait and then the request. The timeout's message says why the container
   * has not started. If the pod finishes without starting it, the error has the code `ERR_CONTAINER_NOT_STARTED`.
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
  const transport = transportOf(pods.client)
  const limits = withDefaultTimeout(pods.client, call)
  // The deadline below covers the body too, so the request needs no timeout of its own.
  const read = async (signal: AbortSignal | undefined, onProgress?: () => void): Promise<string> => {
    const body = await logSource(pods, name, options).stream(request, { ...limits, signal, timeoutMs: Infinity })
    return abortable(logText(body, onProgress), signal)
  }
  try {
    if (options.waitForStart) await waitForContainer(pods, name, options.container, limits)
    const { clock } = pods.client.session.options
    const deadline = { ...limits, countsSilence: timeoutCountsSilence(pods.client, request, call) }
    return await withDeadline(clock, deadline, read, () => `the log of Pod ${requireNamespace(pods)}/${name}`)
  } catch (error) {
    transport.lifetime.throwIfClosed()
    return rethrowPodError(withCallerStack(error, call.signal), pods, call)
  }
}

/**
 * Yields a container's log line by line, without newlines, until the container stops.
 *
 * @example
 * ```ts
 * for await (const line of followPodLogs(pods, 'web', { waitForStart: true })) console.log(line)
 * ```
 * @remarks
 * Leaving the loop closes the connection. `timeoutMs` applies until the stream opens. To resume after an interruption,
 * use {@link followLogs}.
 *
 * If the node cuts a log stream short, the API server still ends it normally. To detect this, the loop reads the pod
 * and the log's last lines at the end, and warns if it cannot. The check is skipped with `previous` or `limitBytes`.
 * It compares timestamps, so the request has `timestamps=true`. Your lines have them only if you pass that option.
 *
 * @throws a network error if the connection is lost, or an error with the code `ERR_STREAM_INTERRUPTED` in these cases:
 * - The container is still running 5 s after the stream ended (30 s if its node does not respond).
 * - The container has stopped, and its log has more lines or is unreachable.
 */
export function followPodLogs(
  pods: PodResource,
  name: string,
  options: LogOptions = {},
): AsyncGenerator<string, void, undefined> {
  return interruptible(options?.signal, (signal) => followToEnd(pods, name, options, signal))
}

async function* followToEnd(
  pods: PodResource,
  name: string,
  options: LogOptions,
  signal: AbortSignal,
): AsyncGenerator<string> {
  // Called only to validate the arguments.
  logRequest(pods, name, options, true)
  const { container, previous, limitBytes } = options
  // The check of the log's end needs timestamps to distinguish identical lines. Do not add them if `limitBytes` is set,
  // because they would count toward that limit.
  const addsTimestamps = !options.timestamps && !previous && limitBytes === undefined
  const requested = addsTimestamps ? { ...ownOptions(options), timestamps: true } : options
  const { tailLines, sinceSeconds, ...whole } = requested
  const lag = new ReaderLag(pods.client.session.options.clock)
  const received = new LogPosition(!sinceSeconds && tailLines === undefined)
  let opened!: LogOpening
  let partialTimestamp: string | undefined
  let hasTimestamps = false
  const onOpen = (body: ByteStream): void => {
    const { clock } = pods.client.session.options
    const response = responseOf(body)
    const wallTime = Date.parse(String(response.headers?.get('date'))) || clock.now()
    opened = { wallTime, monotonicTime: monotonicNow(clock), status: response.status }
  }
  try {
    for await (const lines of lag.measure(streamPodLogs(pods, name, requested, { follow: true, signal, onOpen }))) {
      for (const line of lines) {
        received.add(line)
        const text = addsTimestamps ? line.replace(NODE_TIMESTAMP, '') : line
        hasTimestamps ||= text !== line
        if (addsTimestamps && text === line && /^\d[\dTZ:.+-]*$/.test(line)) partialTimestamp = line
        else if (text) yield withoutNewline(text)
      }
    }
  } catch (error) {
    // `followLogs` cannot read a previous container's log.
    throw opened && !previous && !signal.aborted && isNetworkFailure(error) ? explainCut(error) : error
  }
  // Skip the check with `previous` or `limitBytes`, because those logs normally end while the container is running.
  if (previous || (limitBytes !== undefined && received.lines > 0)) return
  await confirmLogEnd(pods, name, {
    container,
    isFromStart: !sinceSeconds && (tailLines === undefined || (tailLines > 0 && received.lines === 0)),
    wasReadLate: lag.isLarge,
    opened,
    received,
    signal,
    reopen: ({ signal: until, ...changes }, follow) => {
      const again = { ...whole, ...changes, waitForStart: false }
      return streamPodLogs(pods, name, again, { follow, signal: until, isProbe: true })
    },
  })
  // `partialTimestamp` is trailing text that looked like a truncated timestamp. If the server sent no timestamps at
  // all, as a test stub may do, the text is real output.
  if (partialTimestamp && !hasTimestamps) yield partialTimestamp
}

/** Explains the loss of an open log's connection. The server has responded, so advice about its address is removed. */
function explainCut(error: unknown): unknown {
  const [problem] = messageOf(error).split('; ')
  return withNetworkRemedy(withMessage(error, problem!), CUT_REMEDY)
}

interface StreamSettings {
  readonly follow: boolean
  readonly signal: AbortSignal
  /** Marks the request with {@link PROBE}. */
  readonly isProbe?: boolean
  readonly onOpen?: (body: ByteStream) => void
}

/** Yields the lines of one request with their newlines, in batches. A followed log can end before the container stops. */
export async function* streamPodLogs(
  pods: PodResource,
  name: string,
  options: LogOptions,
  { follow, signal, isProbe, onOpen }: StreamSettings,
): AsyncGenerator<string[], void, undefined> {
  const { request, call: given } = logRequest(pods, name, options, follow)
  const query = { ...request.query, ...(isProbe && PROBE) }
  const call = { ...given, signal }
  try {
    if (options.waitForStart)
      await waitForContainer(pods, name, options.container, withDefaultTimeout(pods.client, call))
    yield* readStream(logSource(pods, name, options), { ...request, query }, call, (body) => {
      onOpen?.(body)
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
  const owner = follow ? 'followPodLogs' : 'podLogs'
  refuseBareLimit(owner, options)
  if ('follow' in options)
    throw new TypeError('Unknown option "follow"; followPodLogs() follows, and podLogs() does not')
  const path = podPath(pods, name, 'log')
  const { waitForStart, sinceTime: since, ...others } = ownOptions(options)
  const { container, previous, tailLines, sinceSeconds, timestamps, limitBytes, ...call } = others
  checkOption(owner, 'waitForStart', waitForStart, ofType('boolean'))
  // Throw before the wait for the container's start, and before the read of its pod.
  sessionOptions(call, { method: 'GET', path })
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
  // Do not ask for text/plain, which the server refuses. The Accept header selects only the format of errors.
  return { request: { method: 'GET', path, query, accept: 'application/json, */*' }, call }
}

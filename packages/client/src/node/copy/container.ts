// The parts that both directions of a copy share.
import { showingCaller } from '../../lib/caller-stack.ts'
import { type ExecOptions, type ExecResult, execInPod } from '../../workloads/exec/pod-exec.ts'
import { type PodResource, podPath } from '../../workloads/pod-request.ts'
import { startTimer } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { type CallLimits, abortable, inheritDeadline, withDeadline } from '../../lib/deadline.ts'
import { withAnySignal } from '../../lib/any-signal.ts'
import { escapeControls } from '../../lib/log-text.ts'
import { SIGNAL, onAbort } from '../../lib/signal.ts'
import { describeValue, duration, ofType, validateOptions } from '../../lib/validate.ts'
import { logWarning } from '../../lib/warnings.ts'
import { networkClock } from '../http/event-loop.ts'

/**
 * Options of {@link copyToPod} and {@link copyFromPod}. `timeoutMs` covers the whole copy. After a timeout or an abort, a
 * copy waits up to a second for the local file system, so that it can remove an incomplete file.
 */
export interface CopyOptions extends CallLimits {
  /**
   * The container's name. Default: the one in the annotation `kubectl.kubernetes.io/default-container`, or else the
   * first. Finding the default needs permission to `get` the pod.
   */
  readonly container?: string | undefined
}

/** The result of {@link copyToPod} and {@link copyFromPod}. */
export interface CopyResult {
  /** The entries that were not copied, by their path at the source. If there are any, a warning is logged too. */
  readonly skipped: readonly { readonly path: string; readonly reason: string }[]
}

export type SkippedEntry = CopyResult['skipped'][number]

interface CopyRequest {
  readonly pods: PodResource
  readonly name: string
  readonly from: string
  readonly to: string
  readonly options: CopyOptions
}

const MAX_QUOTED_LENGTH = 500
const CLEANUP_MS = 1000

/** Runs the commands of one copy. */
export class Container {
  /** Aborts when the caller cancels the copy, or it times out. */
  readonly signal: AbortSignal | undefined
  readonly #request: CopyRequest
  readonly #subject: string

  constructor(request: CopyRequest, subject: string, signal: AbortSignal | undefined) {
    this.#request = request
    this.#subject = subject
    this.signal = signal
  }

  exec(command: readonly string[], streams: ExecOptions = {}): Promise<ExecResult> {
    const { pods, name, options } = this.#request
    const { container } = options
    return withAnySignal([this.signal, streams.signal], (signal) => {
      inheritDeadline(signal, this.signal)
      return execInPod(pods, name, command, { ...streams, ...(container && { container }), signal })
    })
  }

  tar(args: readonly string[], streams: ExecOptions = {}): Promise<ExecResult> {
    // Stop GNU tar from interpreting backslashes in names. Use a variable, because BusyBox would reject the flag.
    const prefix = args.some((arg) => arg.includes('\\')) ? ['env', 'TAR_OPTIONS=--no-unquote'] : []
    return this.exec([...prefix, 'tar', ...args], streams)
  }

  tarFailure({ exitCode, stderr }: ExecResult): Error {
    let remedy = ''
    if (exitCode === 126 || exitCode === 127) remedy = '; the container must have tar'
    else if (stderr.includes('short read')) remedy = '; if a file shrank meanwhile, copy again'
    return this.failure(`tar exited with code ${exitCode}: ${quote(stderr.trim())}${remedy}`)
  }

  /** Reports a problem that did not stop the copy. */
  warn(problem: string): void {
    logWarning(this.#request.pods.client.session, 'copy', `${this.#subject} ${problem}`)
  }

  failure(problem: string, options?: ErrorOptions): Error {
    return codedError('ERR_COPY_FAILED', `Cannot complete ${this.#subject}: ${problem}`, options)
  }
}

/** Validates a request, runs `transfer` within its limits, and reports the entries that were skipped. */
export async function runCopy(
  owner: 'copyToPod' | 'copyFromPod',
  request: CopyRequest,
  transfer: (container: Container) => Promise<SkippedEntry[]>,
): Promise<CopyResult> {
  const { pods, name, from, to, options } = request
  const rules = { container: ofType('string'), signal: SIGNAL, timeoutMs: duration }
  validateOptions(owner, options, rules)
  podPath(pods, name, 'exec')
  for (const [argument, path] of Object.entries({ from, to })) {
    if (typeof path !== 'string' || path === '' || path.includes('\0')) {
      throw new TypeError(`${owner}: "${argument}" must be the path of a file or directory, got ${describeValue(path)}`)
    }
  }
  const subject = `the copy of ${quote(from)} ${owner === 'copyToPod' ? 'to' : 'from'} Pod ${name}`
  const run = async (signal: AbortSignal | undefined): Promise<CopyResult> => {
    const container = new Container(request, subject, signal)
    const skipped = await withCleanupLimit(transfer(container), signal)
    const [first] = skipped
    if (first) {
      const others = skipped.length > 1 ? ` and ${skipped.length - 1} more; see "skipped" in the result` : ''
      container.warn(`skipped ${quote(first.path)} (${first.reason})${others}`)
    }
    return { skipped }
  }
  return showingCaller(
    withDeadline(pods.client.session.options.clock, options, run, () => subject),
    options.signal,
  )
}

/** Limits the wait for an aborted transfer. A file system call cannot be aborted, and may hang on a network mount. */
async function withCleanupLimit<T>(transfer: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  const cleanupTimeout = new AbortController()
  let cancelTimer: (() => void) | undefined
  const removeAbortListener = onAbort(signal, () => {
    cancelTimer = startTimer(networkClock, () => cleanupTimeout.abort(signal?.reason), CLEANUP_MS)
  })
  try {
    return await abortable(transfer, cleanupTimeout.signal)
  } finally {
    removeAbortListener()
    cancelTimer?.()
  }
}

/** Truncates and escapes text for a message, because a container's output may be long or have control sequences. */
export function quote(text: string): string {
  return escapeControls(JSON.stringify(text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text))
}

/** Splits a container's path. It is not normalized, because `..` after a symbolic link depends on the link's target. */
export function splitRemotePath(path: string): { readonly directory: string; readonly base: string } {
  const start = path.lastIndexOf('/') + 1
  const base = path.slice(start)
  if (['', '.', '..'].includes(base)) return { directory: path, base: '.' }
  return { directory: start === 0 ? '.' : path.slice(0, start - 1) || '/', base }
}

import { isStream } from '../../adapters/streams.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { isBytes, isWebStream } from '../../lib/platform.ts'
import { type Rules, duration, ofType, withMethods } from '../../lib/validate.ts'
import type { ByteStream } from '../../protocol/json-lines.ts'
import { validateLimits } from '../../api/transport/options/call-limits.ts'

/**
 * Options of {@link execInPod} and {@link attachToPod}. `timeoutMs` covers the whole command.
 *
 * Two limits apply if a gateway or server does not accept exec protocol v4:
 * - On a node before 1.36, a failed command can be reported with exit code 0, even without `stdin`.
 * - With a standard WebSocket, as in browsers, the command runs twice if the server starts it without selecting v4.
 */
export interface ExecOptions extends CallLimits {
  /**
   * Default: the container that the annotation `kubectl.kubernetes.io/default-container` names, or else the first.
   * Finding the default needs permission to `get` the pod.
   */
  readonly container?: string
  /**
   * The command's input, which is closed at its end. A stream is cancelled if the command exits first.
   *
   * Before Kubernetes 1.30, the client cannot tell the command that its input has ended, and logs a warning.
   */
  readonly stdin?: string | Uint8Array | ByteStream
  /** How long to keep trying to connect while the server is unavailable. Default: the client's. */
  readonly waitForServerMs?: number
  /**
   * Allocates a terminal, which merges stderr into stdout.
   *
   * @example
   * ```ts
   * // An interactive shell
   * const { stdin, stdout } = process
   * const resize = new PassThrough({ objectMode: true })
   * const sendSize = () => resize.write({ width: stdout.columns, height: stdout.rows })
   * sendSize()
   * stdout.on('resize', sendSize)
   * stdin.setRawMode(true)
   * await execInPod(pods, 'web', ['sh'], { tty: true, stdin, resize, onStdout: (bytes) => stdout.write(bytes) })
   * stdout.off('resize', sendSize)
   * ```
   */
  readonly tty?: boolean
  /**
   * The terminal's sizes in characters, beginning with the initial size. Requires `tty`. Each size is sent as it
   * arrives. A stream is cancelled when the command exits. An invalid size or a stream error ends the session.
   */
  readonly resize?: Iterable<TerminalSize> | AsyncIterable<TerminalSize> | ReadableStream<TerminalSize>
  /**
   * Receives stdout as it arrives, which leaves the result's `stdout` empty. Return a promise to pause reading of the
   * whole connection, including stderr.
   */
  readonly onStdout?: (chunk: Uint8Array) => unknown
  /**
   * Receives stderr as it arrives, which leaves the result's `stderr` empty. Return a promise to pause reading of the
   * whole connection, including stdout.
   */
  readonly onStderr?: (chunk: Uint8Array) => unknown
}

export interface TerminalSize {
  readonly width: number
  readonly height: number
}

const RULES: Rules<ExecOptions> = {
  container: ofType('string'),
  stdin: {
    expected: 'a string, a Uint8Array or a stream',
    test: (value) =>
      typeof value === 'string' || isBytes(value) || isWebStream(value) || Symbol.asyncIterator in Object(value),
  },
  tty: ofType('boolean'),
  resize: {
    expected: 'an array or a stream of sizes, such as [{ width: 80, height: 24 }]',
    test: (value) => isStream(value) || Symbol.iterator in Object(value),
  },
  onStdout: ofType('function'),
  onStderr: ofType('function'),
  signal: withMethods('addEventListener'),
  timeoutMs: duration,
  waitForServerMs: duration,
}

export function validateExecOptions(owner: string, options: ExecOptions): void {
  const { tty, resize } = validateLimits(owner, options, RULES)
  if (resize && !tty) throw new TypeError(`${owner}: option "resize" needs a terminal; pass { tty: true }`)
}

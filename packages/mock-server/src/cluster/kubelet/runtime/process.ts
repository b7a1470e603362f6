import type { Clock } from '@freshread/core'
import { anySignal, isErrorNamed, pause, toError } from '@freshread/core/apiserver'
import type { ContainerContext, ContainerFunction, ContainerOutput, ImageDefinition } from '../container-api.ts'
import type { Guess, ShellGap } from '../guesses.ts'
import type { CpuQuota } from './cpu-quota.ts'
import type { FileSystem } from './file-system.ts'
import type { Pipe } from './pipe.ts'
import type { PortHandler, Ports } from './ports.ts'
import { EXIT_TERMINATED, whenAborted } from './signals.ts'

/** The state that the processes of one container share. */
export interface ProcessHost {
  readonly identity: Pick<ContainerContext, 'pod' | 'name' | 'image' | 'restartCount'>
  readonly image: ImageDefinition
  readonly userId: number
  /** The group IDs, with the primary group first. */
  readonly groupIds: readonly number[]
  /**
   * Warns that the cluster has to assume an outcome that it cannot simulate. Returns false if strict mode forbids the
   * assumption, in which case the caller must fail.
   */
  readonly mayGuess: (guess: Guess) => boolean
  readonly startedAt: number
  readonly clock: Clock
  readonly ports: Ports
  readonly setReady: (isReady: boolean) => void
  /** Makes `settled()` wait for asynchronous work that takes longer than a microtask. */
  readonly track: <T>(work: Promise<T>) => Promise<T>
  /** Runs `process.command` as a registered or built-in command. */
  readonly spawn: Program
}

export interface Stdio {
  readonly stdin: Pipe
  readonly stdout: ContainerOutput
  readonly stderr: ContainerOutput
}

/**
 * A simulated process. A child process is created by copying its parent's `Process` object and replacing members such
 * as `command`.
 */
export interface Process extends Stdio {
  readonly host: ProcessHost
  readonly command: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly fs: FileSystem
  readonly tty: boolean
  /** The stdout of the container's main process. */
  readonly containerLog: ContainerOutput
  /** Aborts on SIGTERM. It also aborts when `killed` does. */
  readonly signal: AbortSignal
  /**
   * Aborts on SIGKILL. This signal never aborts for a background job that finishes by itself, so code that releases
   * ports or other resources must also listen to `containerExited`.
   */
  readonly killed: AbortSignal
  /**
   * Abort signals that simulate SIGHUP, which ends background jobs. They abort when the enclosing exec session, probe,
   * hook or `timeout` command is interrupted or times out, but not when it exits normally.
   */
  readonly hangups: readonly AbortSignal[]
  /** Makes the enclosing background job ignore SIGHUP, as `nohup` does. It is `undefined` outside a background job. */
  readonly ignoreHangup?: () => void
  /** Aborts when the container exits, which ends every process, including daemons and background jobs. */
  readonly containerExited: AbortSignal
  readonly cpu: CpuQuota
  /** The number of ancestor processes, used to limit recursion. */
  readonly depth: number
  readonly onUnknownCommand: UnknownCommandHandler
}

/**
 * Provides the exit code of a command that is not simulated. It is also called when a built-in command cannot continue,
 * and `gap` then names the unsupported feature or missing script.
 */
export type UnknownCommandHandler = (process: Process, gap?: ShellGap) => Promise<number>

/** Runs a process and returns its exit code. */
export type Program = (process: Process) => Promise<number>

const programs = new WeakMap<ContainerFunction, Program>()

/**
 * Lets a built-in program, such as the simulated nginx, be registered like a user's `ContainerFunction`. Built-in
 * programs need internals such as the clock, so `runFunction` passes them the whole `Process` instead of a
 * `ContainerContext`.
 */
export function asContainerFunction(program: Program): ContainerFunction {
  const run: ContainerFunction = () => {
    throw new TypeError('Only the simulated kubelet can run a command of a built-in image')
  }
  programs.set(run, program)
  return run
}

/** Runs a registered image's `run` function or one of its `commands` as a process, and returns the exit code. */
export async function runFunction(run: ContainerFunction, process: Process): Promise<number> {
  const program = programs.get(run)
  if (program) return program(process)
  let isServer = false
  const context = createContext(process, (port, handler) => {
    process.host.ports.open(port, handler, anySignal([process.killed, process.containerExited]).signal)
    isServer = true
  })
  try {
    const exitCode = await run(context)
    warnUnlessExitCode(process, exitCode)
    if (typeof exitCode === 'number') return exitCode & 0xff
    if (isServer) await whenAborted(process.signal)
    return 0
  } catch (error) {
    if (process.signal.aborted && isErrorNamed(error, 'AbortError')) return EXIT_TERMINATED
    const { stack, message } = toError(error)
    // Print the stack trace if it includes the error message, as in V8. Other engines omit the message from the stack,
    // so print the message instead.
    process.stderr.write(`${stack?.includes(message) ? stack : message}\n`)
    return 1
  }
}

/** Warns about a return value such as `{ exitCode: 1 }` or `false`, which would otherwise silently count as a success. */
function warnUnlessExitCode({ host, command: [name] }: Process, result: unknown): void {
  if (result === undefined || result === null || Number.isFinite(result)) return
  const type = typeof result === 'object' ? 'an object' : `a ${typeof result}`
  const subject = `the function of image "${host.identity.image}"${name ? ` for "${name}"` : ''}`
  host.mayGuess({
    problem: `${subject} returned ${typeof result === 'number' ? result : type} instead of an exit code`,
    assumption: 'it succeeds',
    remedy: 'Return a number, as in "return 1", or nothing. For output, call stdout.write()',
    onlyWarns: true,
  })
}

function createContext(process: Process, openPort: (port: number, handler: PortHandler) => void): ContainerContext {
  const { host, command, env, fs, stdin, stdout, stderr, tty, signal } = process
  return {
    ...host.identity,
    command,
    env,
    cwd: fs.cwd,
    fs,
    stdin,
    stdout,
    stderr,
    tty,
    signal,
    sleep: (ms) => sleep(process, ms),
    untilStopped: () => whenAborted(signal),
    setReady: host.setReady,
    serve: (port, fetch) => openPort(port, { fetch }),
    listen: (port, connect) => openPort(port, { connect }),
    exec: (child) => host.spawn({ ...process, command: child, depth: process.depth + 1 }),
  }
}

function sleep({ host, signal, killed, containerExited }: Process, ms: number): Promise<void> {
  if (!(ms >= 0)) throw new TypeError(`sleep: expected a number of milliseconds, got ${ms}`)
  // JavaScript cannot terminate a running function. If the process has been killed, return a promise that never
  // settles, which suspends the function forever. A rejection would not stop a loop that catches every error.
  if (killed.aborted || containerExited.aborted) return new Promise(() => {})
  // A sleep that starts after SIGTERM simulates a slow shutdown, so only SIGKILL interrupts it.
  const interrupt = signal.aborted ? killed : signal
  const sleeping = pause(host.clock, Math.max(1, ms), interrupt).then(() => interrupt.throwIfAborted())
  sleeping.catch(() => {})
  return sleeping
}

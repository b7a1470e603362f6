import type { StdioOptions } from 'node:child_process'
import { constants } from 'node:os'
// On Windows, npm installs commands as .cmd shims. cross-spawn finds those shims and quotes the arguments, whereas
// Node's `shell: true` leaves the arguments unquoted.
import spawn from 'cross-spawn'
import { printError } from '../lib/terminal.ts'

/** Options of {@link execute}. */
export interface Execution {
  readonly env: NodeJS.ProcessEnv
  /** The program's standard streams. Default: inherited from this process. */
  readonly stdio?: StdioOptions
  /** Runs the program as a shell command line. Default false. */
  readonly shell?: boolean
  /** Kills the program after this many milliseconds. Default: no limit. */
  readonly timeoutMs?: number
  /** Kills the program when aborted. */
  readonly signal?: AbortSignal
  /** While the program runs, these signals are forwarded to it and do not end this process. Default: none. */
  readonly signals?: readonly NodeJS.Signals[]
}

const NOT_FOUND = 127
const NOT_EXECUTABLE = 126

/** Runs a program and returns its exit code, as a shell reports it. Prints an error if the program cannot be started. */
export function execute(program: string, args: readonly string[], execution: Execution): Promise<number> {
  const { env, stdio = 'inherit', shell = false, timeoutMs, signal, signals = [] } = execution
  return new Promise((resolve) => {
    const child = spawn(program, args, { env, stdio, shell, timeout: timeoutMs, killSignal: 'SIGKILL' })
    const forward = (received: NodeJS.Signals): void => {
      // Do not forward SIGINT in a terminal. Ctrl-C sends it to the whole process group, so the program would get it
      // twice.
      if (received !== 'SIGINT' || !process.stdin.isTTY) child.kill(received)
    }
    const kill = (): void => void child.kill('SIGKILL')
    for (const name of signals) process.on(name, forward)
    signal?.addEventListener('abort', kill, { once: true })
    const end = (code: number): void => {
      for (const name of signals) process.off(name, forward)
      signal?.removeEventListener('abort', kill)
      resolve(code)
    }
    child.once('error', (error: NodeJS.ErrnoException) => {
      printError(`freshread: ${program}: ${error.code === 'ENOENT' ? 'command not found' : error.message}`)
      end(error.code === 'ENOENT' ? NOT_FOUND : NOT_EXECUTABLE)
    })
    child.once('exit', (code, killedBy) => end(code ?? 128 + constants.signals[killedBy!]))
  })
}

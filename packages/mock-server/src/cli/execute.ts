import type { StdioOptions } from 'node:child_process'
import { constants } from 'node:os'
// On Windows it finds npm's .cmd shims and quotes arguments, which `shell: true` does not.
import spawn from 'cross-spawn'
import { printError } from '../lib/terminal.ts'

/** How a program is run. */
export interface Execution {
  readonly env: NodeJS.ProcessEnv
  /** Default: this process' own. */
  readonly stdio?: StdioOptions
  /** The program is a line for a shell. Default false. */
  readonly shell?: boolean
  /** Milliseconds after which it is killed. Default: never. */
  readonly timeoutMs?: number
  /** Kills it. */
  readonly signal?: AbortSignal
  /** Signals that are for the program, and not for this process, as long as it runs. Default: none. */
  readonly signals?: readonly NodeJS.Signals[]
}

const NOT_FOUND = 127
const NOT_EXECUTABLE = 126

/** Runs a program. Answers its exit code, as a shell tells it; says so when it cannot even be started. */
export function execute(program: string, args: readonly string[], execution: Execution): Promise<number> {
  const { env, stdio = 'inherit', shell = false, timeoutMs, signal, signals = [] } = execution
  return new Promise((resolve) => {
    const child = spawn(program, args, { env, stdio, shell, timeout: timeoutMs, killSignal: 'SIGKILL' })
    const pass = (received: NodeJS.Signals): void => {
      // A terminal has told the program itself.
      if (received !== 'SIGINT' || !process.stdin.isTTY) child.kill(received)
    }
    const kill = (): void => void child.kill('SIGKILL')
    for (const name of signals) process.on(name, pass)
    signal?.addEventListener('abort', kill, { once: true })
    const end = (code: number): void => {
      for (const name of signals) process.off(name, pass)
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

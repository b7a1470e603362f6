import type { StdioOptions } from 'node:child_process'
import { constants } from 'node:os'
// On Windows, npm installs commands as .cmd shims. cross-spawn finds those shims and quotes the arguments, whereas
// Node's `shell: true` leaves the arguments unquoted.
import { spawn } from 'cross-spawn'
import { printError } from '../lib/terminal.ts'
import { ProcessTree } from './process-tree.ts'

/** Options of {@link execute}. */
export interface Execution {
  readonly env: NodeJS.ProcessEnv
  /** The program's standard streams. Default: inherited from this process. */
  readonly stdio?: StdioOptions
  /** Runs the program as a shell command line. Default false. */
  readonly shell?: boolean
  /** When to kill the program and its descendants. They are also killed if a signal ends it. Default: never. */
  readonly killOn?: { readonly timeoutMs: number; readonly signal: AbortSignal }
  /** While the program runs, these signals are forwarded to it and do not end this process. Default: none. */
  readonly signals?: readonly NodeJS.Signals[]
}

const NOT_FOUND = 127
const NOT_EXECUTABLE = 126
/** If a signal ends a program, its exit code is this plus the signal's number. */
const SIGNAL_BASE = 128
/** The exit code of a program that was killed with SIGKILL, or because of `killOn`. */
export const KILLED = 137

// explore() replaces the global timers with fake ones.
const { setTimeout, clearTimeout } = globalThis

/** Runs a program and returns its exit code, as a shell reports it. Prints an error if the program cannot be started. */
export function execute(program: string, args: readonly string[], execution: Execution): Promise<number> {
  const { env, stdio = 'inherit', shell = false, killOn, signals = [] } = execution
  return new Promise((resolve) => {
    const tree = killOn && new ProcessTree()
    // A hidden program has its own console on Windows. Ctrl-C then cannot end a parent before its children are found.
    const child = spawn(program, args, { env: { ...env, ...tree?.env }, stdio, shell, windowsHide: stdio === 'ignore' })
    const forward = (received: NodeJS.Signals): void => {
      // On Windows, a signal comes from the console, which sends it to the program too, and `kill` would end the
      // program at once.
      if (process.platform === 'win32') return
      // Do not forward SIGINT in a terminal. Ctrl-C sends it to the whole process group, so the program would get it
      // twice.
      if (received !== 'SIGINT' || !process.stdin.isTTY) child.kill(received)
    }
    let isKilled = false
    const kill = (): void => {
      isKilled = true
      tree?.kill(child)
    }
    for (const name of signals) process.on(name, forward)
    const timer = killOn && setTimeout(kill, killOn.timeoutMs)
    killOn?.signal.addEventListener('abort', kill, { once: true })
    const end = (code: number): void => {
      for (const name of signals) process.off(name, forward)
      clearTimeout(timer)
      killOn?.signal.removeEventListener('abort', kill)
      resolve(code)
    }
    const onExit = (code: number): void => {
      // Ctrl-C can end the program before `signal` aborts. After any other failure, a descendant may still write its log.
      if (code > SIGNAL_BASE && !isKilled) tree?.kill(child)
      // On Windows, a killed program exits with 1.
      end(isKilled && code !== 0 ? KILLED : code)
    }
    child.once('error', (error: NodeJS.ErrnoException) => {
      printError(`freshread: ${program}: ${error.code === 'ENOENT' ? 'command not found' : error.message}`)
      end(error.code === 'ENOENT' ? NOT_FOUND : NOT_EXECUTABLE)
    })
    child.once('exit', (code, killedBy) => onExit(code ?? SIGNAL_BASE + constants.signals[killedBy!]))
  })
}

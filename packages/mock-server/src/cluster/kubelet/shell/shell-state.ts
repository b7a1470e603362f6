import { messageOf } from '@freshread/core/apiserver'
import { parse, type Function as FunctionNode, type Statement } from 'unbash'
import { commandGuess } from '../guesses.ts'
import type { FileSystem } from '../runtime/file-system.ts'
import type { Process, ProcessHost, Stdio } from '../runtime/process.ts'
import { SystemError } from '../runtime/system-error.ts'
import { ScriptError, UnsupportedError, ignoreUnlessStrict } from './command.ts'

/** The limit for nested processes, subshells and function calls. */
export const MAX_DEPTH = 64

/** The initial value of `IFS`. */
export const DEFAULT_SEPARATORS = ' \t\n'

/** `kill` passes one of these errors as the abort reason, so that the job can tell which signal it received. */
export const SIGKILL: Error = new DOMException('Killed', 'AbortError')
export const SIGTERM: Error = new DOMException('Terminated', 'AbortError')

/** The state of one shell or subshell. */
export interface Shell {
  readonly process: Process
  /** Aborts when the shell itself receives SIGTERM. The separate `process.signal` stops the shell's foreground children. */
  readonly sigterm: AbortSignal
  readonly variables: Map<string, string>
  readonly exported: Set<string>
  readonly readOnly: Set<string>
  readonly functions: Map<string, FunctionNode['body']>
  /** The trap scripts by signal name, such as `TERM` or `EXIT`. */
  readonly traps: Map<string, string>
  /** The enabled options by their long names, such as `errexit`. */
  readonly options: Set<string>
  /** The exit codes of this shell's background jobs, by process ID. */
  readonly jobs: Map<number, Promise<number>>
  /**
   * The container's process table: the last process ID that was assigned, and the running background jobs that `kill`
   * can signal. All shells of a container share this object.
   */
  readonly processes: { lastId: number; readonly running: Map<number, AbortController> }
  /** The interpreter, which expansions and builtins call recursively. */
  readonly execute: (shell: Shell, statements: readonly Statement[]) => Promise<number>
  /** `$0`, `$1` and so on. */
  args: readonly string[]
  fs: FileSystem
  stdio: Stdio
  /** The exit code of the last command (`$?`). */
  status: number
  /**
   * The value of `$?` before the EXIT trap started. Inside the trap, `exit` without an argument uses this exit code.
   */
  statusBeforeTrap?: number | undefined
  /** The process ID of the last background job (`$!`). */
  lastJob: number
  depth: number
  /** The number of enclosing loops, which limits `N` in `break N` and `continue N`. */
  loops: number
  /**
   * Whether the current command is a condition, such as that of `if` or the left side of `&&`. If so, a failure does
   * not exit the shell under `set -e`.
   */
  isInCondition: boolean
  /** The exit code of the current command's last `$(...)`. */
  substitutionStatus: number
  /**
   * The outer values that `local` has shadowed in the current function. They are restored when the function returns.
   * Outside a function, this is `undefined`.
   */
  shadowed: Map<string, string | undefined> | undefined
  /**
   * Interrupts a running `wait` builtin. It is called after a TERM trap, because a trapped signal interrupts `wait` in
   * a real shell.
   */
  interruptWait?: () => void
}

/** Thrown by `exit`, `return`, `break` and `continue` to unwind to the enclosing shell, function or loop. */
export class Jump {
  readonly kind: 'exit' | 'return' | 'break' | 'continue'
  /** The exit code for `exit` and `return`, or the number of loops to leave for `break` and `continue`. */
  readonly value: number

  constructor(kind: Jump['kind'], value: number) {
    this.kind = kind
    this.value = value
  }
}

const processTables = new WeakMap<ProcessHost, Shell['processes']>()

export function createShell(process: Process, sigterm: AbortSignal, execute: Shell['execute']): Shell {
  const { env, fs, stdin, stdout, stderr, depth } = process
  const processes = processTables.getOrInsertComputed(process.host, () => ({ lastId: 1, running: new Map() }))
  return {
    process,
    sigterm,
    execute,
    fs,
    depth,
    variables: new Map([...Object.entries(env), ['PWD', fs.cwd], ['IFS', DEFAULT_SEPARATORS]]),
    exported: new Set(Object.keys(env)),
    readOnly: new Set(),
    functions: new Map(),
    traps: new Map(),
    options: new Set(),
    jobs: new Map(),
    processes,
    shadowed: undefined,
    loops: 0,
    args: process.command.slice(0, 1),
    stdio: { stdin, stdout, stderr },
    status: 0,
    lastJob: 1,
    isInCondition: false,
    substitutionStatus: 0,
  }
}

/** Runs `body` in a copy of the shell, and returns its exit code. */
export function runSubshell(
  parent: Shell,
  stdio: Partial<Stdio>,
  body: (shell: Shell) => Promise<number>,
): Promise<number> {
  const shell: Shell = {
    ...parent,
    variables: new Map(parent.variables),
    exported: new Set(parent.exported),
    readOnly: new Set(parent.readOnly),
    functions: new Map(parent.functions),
    options: new Set(parent.options),
    traps: new Map(),
    jobs: new Map(),
    statusBeforeTrap: undefined,
    shadowed: parent.shadowed && new Map(parent.shadowed),
    stdio: { ...parent.stdio, ...stdio },
  }
  return runUntilExit(shell, () => nested(shell, () => body(shell))).finally(() => {
    if (shell.sigterm.reason === SIGTERM && shell.traps.has('TERM'))
      ignoreUnlessStrict(shell.process, 'a trap on TERM in a subshell')
  })
}

/**
 * Runs `body` and then the EXIT trap. Returns the exit code. If `body` fails with a shell error, the error is printed
 * and the exit code is 2.
 */
export async function runUntilExit(shell: Shell, body: () => Promise<number>): Promise<number> {
  const exitCode = await body().catch((error: unknown) => {
    if (error instanceof Jump) return error.kind === 'exit' || error.kind === 'return' ? error.value : 0
    if (error instanceof UnsupportedError) throw error
    if (!(error instanceof ScriptError || error instanceof SystemError)) reportPossibleGap(shell, messageOf(error))
    if (!(error instanceof SystemError && error.code === 'EPIPE')) shell.stdio.stderr.write(`sh: ${messageOf(error)}\n`)
    return 2
  })
  const trap = shell.traps.get('EXIT')
  if (trap === undefined) return exitCode
  shell.traps.delete('EXIT')
  shell.status = exitCode
  shell.statusBeforeTrap = exitCode
  return runUntilExit(shell, () => runSource(shell, trap).then(() => exitCode))
}

/**
 * Warns that the script ended with an error, such as a syntax error or an exceeded limit, that might not occur in a
 * real shell.
 */
function reportPossibleGap({ process: { host, command } }: Shell, message: string): void {
  const [name = ''] = command
  const feature = `a script that ends with "${message}"`
  const guess = commandGuess(host.identity, name, 'a real shell fails too', { unsupported: feature })
  const problem = `the simulated ${name} stopped with "${message}"`
  // Only warn, even in strict mode, because a script may expect the error, as in `(eval "$probe") || fallback`.
  host.mayGuess({ ...guess, problem, topic: guess.problem, onlyWarns: true })
}

export async function runSource(shell: Shell, source: string): Promise<number> {
  const { commands, errors = [] } = parse(source)
  if (errors[0]) throw new Error(`syntax error: ${errors[0].message}`)
  return nested(shell, () => shell.execute(shell, commands))
}

export async function nested(shell: Shell, body: () => Promise<number>): Promise<number> {
  if (shell.depth > MAX_DEPTH) throw new Error('recursion limit exceeded')
  shell.depth++
  return body().finally(() => shell.depth--)
}

/**
 * Returns the `Process` from which to start a command. It has the shell's current exported variables, working directory
 * and redirections.
 */
export function currentProcess({ process, variables, exported, fs, stdio, depth }: Shell): Process {
  const env = Object.fromEntries([...variables].filter(([name]) => exported.has(name)))
  return { ...process, ...stdio, env, fs, depth }
}

/** Whether the shell was started as `bash`, for the few cases in which bash differs from a POSIX shell. */
export function isBash({ process }: Shell): boolean {
  return process.command[0]!.endsWith('bash')
}

import { messageOf } from '@freshread/core/apiserver'
import { UnsupportedError, ignoreUnlessStrict, parseInteger, spawn } from './command.ts'
import { kill, wait } from './jobs.ts'
import { read } from './read.ts'
import { Jump, currentProcess, isBash, runSource, type Shell } from './shell-state.ts'
import { setVariable } from './variables.ts'

type Builtin = (shell: Shell, args: readonly string[]) => number | void | Promise<number | void>

const OPTION_NAMES: Readonly<Record<string, string>> = {
  a: 'allexport',
  e: 'errexit',
  f: 'noglob',
  u: 'nounset',
  x: 'xtrace',
}
const SIMULATED_OPTIONS = new Set([...Object.values(OPTION_NAMES), 'c', 'pipefail'])
/**
 * The shell options that are ignored without a warning. They affect only interactive use, diagnostics, or features that
 * already cause a warning when a script uses them.
 */
const HARMLESS_OPTIONS = new Set([...'EThilmsv', 'errtrace', 'functrace', 'hashall', 'monitor', 'posix', 'verbose'])
const HARMLESS_LONG_OPTIONS = new Set(['--login', '--noediting', '--noprofile', '--norc', '--posix', '--verbose'])
/**
 * The signals and conditions that `trap` accepts without a warning. Only EXIT and TERM traps ever run, because the
 * simulation never delivers the other signals.
 */
const TRAP_CONDITIONS =
  /^(?:\d\d?|EXIT|TERM|ABRT|ALRM|BUS|CONT|FPE|HUP|ILL|INT|KILL|PIPE|QUIT|SEGV|STOP|TRAP|TSTP|TTIN|TTOU|USR[12]|WINCH|IO|PROF|PWR|RTM(?:IN|AX)(?:[-+]\d\d?)?|STKFLT|SYS|URG|VTALRM|XCPU|XFSZ)$/
const UNSUPPORTED_TRAPS = new Set(['DEBUG', 'ERR', 'RETURN'])
const SIGNAL_NAMES = new Map([
  ['0', 'EXIT'],
  ['15', 'TERM'],
])

/** The commands that change the shell's own state. */
export const BUILTINS: ReadonlyMap<string, Builtin> = new Map(
  Object.entries<Builtin>({
    ':': () => 0,
    '.': source,
    source,
    cd: withOptions('L', cd),
    exec,
    kill,
    read,
    set,
    shift,
    trap: withOptions('', trap),
    wait: withOptions('n', wait),
    break: (shell, [count = '1']) => leaveLoops(shell, 'break', count),
    continue: (shell, [count = '1']) => leaveLoops(shell, 'continue', count),
    exit: ({ status, statusBeforeTrap = status }, [code = String(statusBeforeTrap)]) =>
      jump('exit', parseInteger(code) & 0xff),
    return: ({ status }, [code = String(status)]) => jump('return', parseInteger(code) & 0xff),
    command: commandBuiltin,
    eval: (shell, args) => runSource(shell, args.join(' ')),
    // `export -f`, `local -a` and `local -A` are not supported, but are accepted without a warning. The shell warns
    // only if the script uses the exported function or the array.
    export: withOptions('f', (shell, args) => declare(shell, args, shell.exported)),
    local: withOptions('aAr', local),
    readonly: withOptions('', (shell, args) => declare(shell, args, shell.readOnly)),
    unset: withOptions('fv', unset),
  }),
)

/**
 * Wraps a builtin so that it receives its operands and its leading options separately. The wrapper warns about each
 * option that is not in `letters`.
 */
function withOptions(
  letters: string,
  builtin: (shell: Shell, operands: readonly string[], options: string) => ReturnType<Builtin>,
): Builtin {
  return (shell, args) => {
    const count = [...args, ''].findIndex((arg) => !/^-[a-z]+$/i.test(arg))
    const options = args.slice(0, count).join('').replaceAll('-', '')
    for (const letter of options) if (!letters.includes(letter)) ignoreUnlessStrict(shell.process, `option -${letter}`)
    return builtin(shell, args.slice(args[count] === '--' ? count + 1 : count), options)
  }
}

/** Applies the leading options of `sh` or `set`, and returns the operands. */
export function applyOptions({ options, process }: Shell, args: readonly string[]): string[] {
  const rest = [...args]
  while (/^[-+]/.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift()!
    if (letters.join('') === '-') break
    const long = letters[0] === '-' ? `-${letters.join('')}` : undefined
    if (long && !HARMLESS_LONG_OPTIONS.has(long)) ignoreUnlessStrict(process, `option ${long}`)
    for (const letter of long ? [] : letters) {
      const name = (letter === 'o' ? rest.shift() : OPTION_NAMES[letter]) ?? letter
      const isKnown = SIMULATED_OPTIONS.has(name) || HARMLESS_OPTIONS.has(name)
      if (sign === '-' && !isKnown) ignoreUnlessStrict(process, `option ${name}`)
      // `+` turns an option off. Warn about brace expansion, which is on by default and cannot be turned off here. Also
      // warn about a bare `+o`, which should list the options.
      if (sign === '+' && ['B', 'braceexpand', 'o'].includes(name)) ignoreUnlessStrict(process, `option ${name}`)
      if (sign === '-') options.add(name)
      else options.delete(name)
    }
  }
  return rest
}

/**
 * Runs a script file. A missing script probably exists only in the real image, so the script is treated as an unknown
 * command.
 */
export function runFile(shell: Shell, path: string): Promise<number> {
  if (shell.fs.exists(path)) return runSource(shell, shell.fs.readText(path))
  return shell.process.onUnknownCommand({ ...currentProcess(shell), command: [path] }, { missingScript: path })
}

/** A `catch` handler for functions and sourced files. It turns the `Jump` that `return` throws into an exit code. */
export function catchReturn(error: unknown): number {
  if (error instanceof Jump && error.kind === 'return') return error.value
  throw error
}

function jump(kind: Jump['kind'], value: number): never {
  throw new Jump(kind, value)
}

function commandBuiltin(shell: Shell, args: readonly string[]): ReturnType<Builtin> {
  const builtin = BUILTINS.get(args[0] ?? ':')
  if (builtin) return builtin(shell, args.slice(1))
  return spawn(currentProcess(shell), args[0] === '-v' ? args.with(0, 'which') : args)
}

function leaveLoops({ loops }: Shell, kind: 'break' | 'continue', count: string): void {
  if (parseInteger(count) < 1) throw new Error(`${kind}: invalid number '${count}'`)
  if (loops > 0) jump(kind, Math.min(Number(count), loops))
}

async function source(shell: Shell, [path = '', ...parameters]: readonly string[]): Promise<number> {
  const { args } = shell
  if (parameters.length > 0) shell.args = [args[0]!, ...parameters]
  try {
    return await runFile(shell, path).catch(catchReturn)
  } finally {
    if (parameters.length > 0) shell.args = args
  }
}

/**
 * Calls `action` for each `name[=value]`. If a name is invalid or read-only, bash prints an error, continues and
 * returns 1. Other shells exit instead.
 */
function forEachName(shell: Shell, args: readonly string[], action: (name: string, value?: string) => void): number {
  let exitCode = 0
  for (const arg of args) {
    const [name = '', value] = arg.split(/=(.*)/s)
    try {
      action(name, value)
    } catch (error) {
      if (!isBash(shell) || error instanceof UnsupportedError) throw error
      shell.stdio.stderr.write(`sh: ${messageOf(error)}\n`)
      exitCode = 1
    }
  }
  return exitCode
}

/**
 * Implements `export` and `readonly`. Assigns each `name=value`, and adds each name to `marked`, which is the set of
 * exported or read-only variables.
 */
function declare(shell: Shell, args: readonly string[], marked: Set<string>): number {
  if (args.length === 0) ignoreUnlessStrict(shell.process, 'listing variables')
  return forEachName(shell, args, (name, value) => {
    if (value !== undefined) setVariable(shell, name, value)
    marked.add(name)
  })
}

function local(shell: Shell, args: readonly string[], options: string): number {
  const { shadowed, variables, process } = shell
  if (!shadowed) ignoreUnlessStrict(process, 'local outside a function')
  if (args.length === 0) ignoreUnlessStrict(process, 'listing variables')
  return forEachName(shell, args, (name, value) => {
    if (name === '-') return ignoreUnlessStrict(process, 'local -')
    const outer = variables.get(name)
    const isNew = shadowed !== undefined && !shadowed.has(name)
    // In bash, a new local variable without a value is unset. In other shells, it inherits the outer value.
    setVariable(shell, name, value ?? (isNew && isBash(shell) ? undefined : outer))
    if (isNew) shadowed.set(name, outer)
    if (options.includes('r')) shell.readOnly.add(name)
  })
}

function unset(shell: Shell, names: readonly string[], options: string): number {
  return forEachName(shell, names, (name) => {
    // bash treats a word that is not a valid variable name as a function name.
    const isFunction = !shell.variables.has(name) && (shell.functions.has(name) || /^[^[]*[-.:][^[]*$/.test(name))
    if (options.includes('f') || (options === '' && isFunction)) {
      shell.functions.delete(name)
    } else {
      setVariable(shell, name, undefined)
      shell.exported.delete(name)
    }
  })
}

function cd(shell: Shell, [path = shell.variables.get('HOME') ?? '/']: readonly string[]): number {
  const { fs, variables, stdio } = shell
  try {
    shell.fs = fs.at(path === '-' ? (variables.get('OLDPWD') ?? '.') : path)
  } catch (error) {
    stdio.stderr.write(`sh: cd: ${messageOf(error)}\n`)
    return 2
  }
  variables.set('OLDPWD', fs.cwd).set('PWD', shell.fs.cwd)
  if (path === '-') stdio.stdout.write(`${shell.fs.cwd}\n`)
  return 0
}

/** The `exec` builtin. The command replaces the shell, so SIGTERM goes to the command and the shell's traps do not run. */
async function exec(shell: Shell, command: readonly string[]): Promise<void> {
  if (command.length === 0) return
  shell.traps.clear()
  shell.traps.set('TERM', '')
  jump('exit', await spawn({ ...currentProcess(shell), signal: shell.sigterm }, command))
}

function set(shell: Shell, args: readonly string[]): void {
  if (args.length === 0) ignoreUnlessStrict(shell.process, 'listing variables')
  const operands = applyOptions(shell, args)
  if (operands.length > 0 || args.includes('--')) shell.args = [shell.args[0]!, ...operands]
}

function shift(shell: Shell, [count = '1']: readonly string[]): number {
  if (parseInteger(count) < 0 || Number(count) >= shell.args.length) return 1
  shell.args = shell.args.toSpliced(1, Number(count))
  return 0
}

function trap({ traps, process }: Shell, args: readonly string[]): void {
  if (args.length === 0) ignoreUnlessStrict(process, 'listing traps')
  // If no script is given, reset the traps of the listed conditions.
  const [script = '-', ...signals] = args.length === 1 || /^\d+$/.test(args[0] ?? '') ? ['-', ...args] : args
  for (const signal of signals) {
    const name = SIGNAL_NAMES.get(signal) ?? signal.toUpperCase().replace(/^SIG/, '')
    if (script === '-') traps.delete(name)
    else if (UNSUPPORTED_TRAPS.has(name)) ignoreUnlessStrict(process, `a trap on ${name}`)
    else if (!TRAP_CONDITIONS.test(name)) ignoreUnlessStrict(process, `a trap on ${name}`)
    else traps.set(name, script)
  }
}

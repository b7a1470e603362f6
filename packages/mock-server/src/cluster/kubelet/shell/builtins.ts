import { messageOf } from '@freshread/core/apiserver'
import { EXIT_TERMINATED } from '../runtime/signals.ts'
import { ignoreUnsupported, parseInteger, spawn } from './command.ts'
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
/** These only affect interactive use, diagnostics or features that are reported themselves. */
const HARMLESS_OPTIONS = new Set([...'EThilmsv', 'errtrace', 'functrace', 'hashall', 'monitor', 'posix', 'verbose'])
const HARMLESS_LONG_OPTIONS = new Set(['--login', '--noprofile', '--norc'])
/** Only EXIT and TERM ever occur. Nothing sends the other signals, so their traps are never needed. */
const TRAP_CONDITIONS =
  /^(?:\d\d?|EXIT|TERM|ABRT|ALRM|BUS|CONT|FPE|HUP|ILL|INT|KILL|PIPE|QUIT|SEGV|STOP|TRAP|TSTP|TTIN|TTOU|USR[12]|WINCH)$/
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
    wait: withOptions('', wait),
    break: (shell, [count = '1']) => leaveLoops(shell, 'break', count),
    continue: (shell, [count = '1']) => leaveLoops(shell, 'continue', count),
    exit: ({ status }, [code = String(status)]) => jump('exit', parseInteger(code) & 0xff),
    return: ({ status }, [code = String(status)]) => jump('return', parseInteger(code) & 0xff),
    command: (shell, args) => spawn(currentProcess(shell), args[0] === '-v' ? args.with(0, 'which') : args),
    eval: (shell, args) => runSource(shell, args.join(' ')),
    export: withOptions('', (shell, args) => declare(shell, args, shell.exported)),
    local: withOptions('r', local),
    readonly: withOptions('', (shell, args) => declare(shell, args, shell.readOnly)),
    unset: withOptions('fv', unset),
  }),
)

/** Separates a builtin's leading options from its operands, and reports each option that is not in `letters`. */
function withOptions(
  letters: string,
  builtin: (shell: Shell, operands: readonly string[], options: string) => ReturnType<Builtin>,
): Builtin {
  return (shell, args) => {
    const count = [...args, ''].findIndex((arg) => !/^-[a-z]+$/i.test(arg))
    const options = args.slice(0, count).join('').replaceAll('-', '')
    for (const letter of options) if (!letters.includes(letter)) ignoreUnsupported(shell.process, `option -${letter}`)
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
    if (long && !HARMLESS_LONG_OPTIONS.has(long)) ignoreUnsupported(process, `option ${long}`)
    for (const letter of long ? [] : letters) {
      const name = (letter === 'o' ? rest.shift() : OPTION_NAMES[letter]) ?? letter
      const isKnown = SIMULATED_OPTIONS.has(name) || HARMLESS_OPTIONS.has(name)
      // Turning an option off changes nothing, unless it is on by default.
      if (sign === '-' ? !isKnown : ['B', 'braceexpand', 'o'].includes(name))
        ignoreUnsupported(process, `option ${name}`)
      if (sign === '-') options.add(name)
      else options.delete(name)
    }
  }
  return rest
}

/** A missing script is probably part of the real image, so it counts as an unknown command. */
export function runFile(shell: Shell, path: string): Promise<number> {
  if (shell.fs.exists(path)) return runSource(shell, shell.fs.readText(path))
  return shell.process.onUnknownCommand({ ...currentProcess(shell), command: [path] }, { missingScript: path })
}

/** Ends a function or a sourced file at `return`. */
export function catchReturn(error: unknown): number {
  if (error instanceof Jump && error.kind === 'return') return error.value
  throw error
}

function jump(kind: Jump['kind'], value: number): never {
  throw new Jump(kind, value)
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

/** Assigns each `name=value`, and adds each name to `marked`. */
function declare(shell: Shell, args: readonly string[], marked?: Set<string>): void {
  if (args.length === 0) ignoreUnsupported(shell.process, 'listing variables')
  for (const arg of args) {
    const [name = '', value] = arg.split(/=(.*)/s)
    if (value !== undefined) setVariable(shell, name, value)
    marked?.add(name)
  }
}

function local(shell: Shell, args: readonly string[], options: string): void {
  const { shadowed, variables } = shell
  if (!shadowed) ignoreUnsupported(shell.process, 'local outside a function')
  for (const name of args.map((arg) => arg.split('=')[0]!)) {
    if (!shadowed || shadowed.has(name)) continue
    const value = variables.get(name)
    // In other shells, the variable keeps its outer value.
    setVariable(shell, name, isBash(shell) ? undefined : value)
    shadowed.set(name, value)
  }
  declare(shell, args, options.includes('r') ? shell.readOnly : undefined)
}

function unset(shell: Shell, names: readonly string[], options: string): void {
  for (const name of names) {
    if (options.includes('f') || (options === '' && !shell.variables.has(name) && shell.functions.has(name))) {
      shell.functions.delete(name)
    } else {
      setVariable(shell, name, undefined)
      shell.exported.delete(name)
    }
  }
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

/** The command replaces the shell, so it receives SIGTERM itself. */
async function exec(shell: Shell, command: readonly string[]): Promise<void> {
  if (command.length === 0) return
  shell.traps.clear()
  shell.traps.set('TERM', '')
  jump('exit', await spawn({ ...currentProcess(shell), signal: shell.sigterm }, command))
}

/** Only the shell's own background jobs have process IDs, and every signal acts as SIGTERM. */
function kill(shell: Shell, args: readonly string[]): number {
  const [first = '', second = ''] = args
  const count = first === '-s' ? 2 : Number(first.startsWith('-'))
  const signal = ['TERM', first.slice(1), second][count]!
  if (!/^(?:-|0|15|(?:SIG)?TERM)$/i.test(signal)) ignoreUnsupported(shell.process, `kill -${signal}`)
  const targets = jobIds(shell, args.slice(count)).map((id) => shell.jobs.get(id))
  if (signal !== '0') for (const job of targets) job?.stop()
  if (targets.every(Boolean)) return 0
  shell.stdio.stderr.write('sh: kill: No such process\n')
  return 1
}

/** Reports job specifications such as `%1`, process groups and the shell's own ID, none of which matches a job. */
function jobIds({ process }: Shell, args: readonly string[]): number[] {
  for (const arg of args) if (!(Number(arg) > 1)) ignoreUnsupported(process, `the process ID ${arg}`)
  return args.map(Number)
}

function set(shell: Shell, args: readonly string[]): void {
  if (args.length === 0) ignoreUnsupported(shell.process, 'listing variables')
  const operands = applyOptions(shell, args)
  if (operands.length > 0 || args.includes('--')) shell.args = [shell.args[0]!, ...operands]
}

function shift(shell: Shell, [count = '1']: readonly string[]): number {
  if (parseInteger(count) < 0 || Number(count) >= shell.args.length) return 1
  shell.args = shell.args.toSpliced(1, Number(count))
  return 0
}

function trap({ traps, process }: Shell, args: readonly string[]): void {
  if (args.length === 0) ignoreUnsupported(process, 'listing traps')
  // Without a script, the conditions are reset.
  const [script = '-', ...signals] = args.length === 1 || /^\d+$/.test(args[0] ?? '') ? ['-', ...args] : args
  for (const signal of signals) {
    const name = SIGNAL_NAMES.get(signal) ?? signal.toUpperCase().replace(/^SIG/, '')
    if (script === '-') traps.delete(name)
    else if (!TRAP_CONDITIONS.test(name)) ignoreUnsupported(process, `a trap on ${name}`)
    else traps.set(name, script)
  }
}

function wait(shell: Shell, ids: readonly string[]): Promise<number> {
  const jobs = ids.length > 0 ? jobIds(shell, ids) : [...shell.jobs.keys()]
  const exitCodes = jobs.map(async (id) => shell.jobs.get(id)?.exitCode.finally(() => shell.jobs.delete(id)) ?? 127)
  return new Promise((resolve) => {
    shell.interruptWait = () => resolve(EXIT_TERMINATED)
    void Promise.all(exitCodes).then((codes) => resolve(ids.length > 0 ? codes.at(-1)! : 0))
  })
}

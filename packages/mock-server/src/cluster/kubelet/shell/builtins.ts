import { messageOf } from '@freshread/core/apiserver'
import { toText } from '../runtime/bytes.ts'
import { EXIT_TERMINATED } from '../runtime/signals.ts'
import { ignoreUnsupported, parseInteger, parseOptions, spawn } from './command.ts'
import { Jump, currentProcess, runSource, setVariable, type Shell } from './shell-state.ts'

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
    cd,
    exec,
    kill,
    read,
    set,
    shift,
    trap,
    wait,
    break: (_, [loops = '1']) => jump('break', parseInteger(loops)),
    continue: (_, [loops = '1']) => jump('continue', parseInteger(loops)),
    exit: ({ status }, [code = String(status)]) => jump('exit', parseInteger(code) & 0xff),
    return: ({ status }, [code = String(status)]) => jump('return', parseInteger(code) & 0xff),
    command: (shell, args) => spawn(currentProcess(shell), args[0] === '-v' ? args.with(0, 'which') : args),
    eval: (shell, args) => runSource(shell, args.join(' ')),
    export: (shell, args) => declare(shell, args, (name) => shell.exported.add(name)),
    local: (shell, args) =>
      declare(shell, args, (name) => shell.shadowed.has(name) || shell.shadowed.set(name, shell.variables.get(name))),
    readonly: (shell, args) => declare(shell, args, () => {}),
    unset: (shell, names) => names.forEach((name) => shell.variables.delete(name)),
  }),
)

/** Applies the leading options of `sh` or `set`, and returns the operands. */
export function applyOptions({ options, process }: Shell, args: readonly string[]): string[] {
  const rest = [...args]
  while (/^[-+]/.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift()!
    if (letters.join('') === '-') break
    // Long options, such as --login, have no effect.
    for (const letter of letters[0] === '-' ? [] : letters) {
      const name = (letter === 'o' ? rest.shift() : OPTION_NAMES[letter]) ?? letter
      const isKnown = SIMULATED_OPTIONS.has(name) || HARMLESS_OPTIONS.has(name)
      if (sign === '-' && !isKnown) ignoreUnsupported(process, `option ${name}`)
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

function source(shell: Shell, [path = '']: readonly string[]): Promise<number> {
  return runFile(shell, path).catch(catchReturn)
}

function declare(shell: Shell, args: readonly string[], mark: (name: string) => void): void {
  for (const arg of args) {
    const [name = '', value] = arg.split(/=(.*)/s)
    mark(name)
    if (value !== undefined) setVariable(shell, name, value)
  }
}

function cd(shell: Shell, [path = shell.variables.get('HOME') ?? '/']: readonly string[]): number {
  const { fs, variables } = shell
  try {
    shell.fs = fs.at(path === '-' ? (variables.get('OLDPWD') ?? '.') : path)
    variables.set('OLDPWD', fs.cwd).set('PWD', shell.fs.cwd)
    return 0
  } catch (error) {
    shell.stdio.stderr.write(`sh: cd: ${messageOf(error)}\n`)
    return 2
  }
}

/** The command replaces the shell, so it receives SIGTERM itself. */
async function exec(shell: Shell, command: readonly string[]): Promise<void> {
  if (command.length === 0) return
  shell.traps.clear()
  shell.traps.set('TERM', '')
  jump('exit', await spawn({ ...currentProcess(shell), signal: shell.sigterm }, command))
}

/** Only the shell's own background jobs have process IDs. */
function kill({ jobs, stdio }: Shell, args: readonly string[]): number {
  const targets = args.filter((arg) => /^\d+$/.test(arg)).map((id) => jobs.get(Number(id)))
  if (args[0] !== '-0') for (const job of targets) job?.stop()
  if (targets.every(Boolean)) return 0
  stdio.stderr.write('sh: kill: No such process\n')
  return 1
}

async function read(shell: Shell, args: readonly string[]): Promise<number> {
  const { options, operands } = parseOptions(args, 'rsp:')
  const names = operands.length > 0 ? operands : ['REPLY']
  const line = toText((await shell.stdio.stdin.readLineBytes()) ?? new Uint8Array())
  const separators = shell.variables.get('IFS') ?? ' \t\n'
  let rest = line.replace(/\n$/, '')
  if (!options.has('r')) rest = rest.replaceAll(/\\(.)/g, '$1')
  for (const [index, name] of names.entries()) {
    if (separators.includes(' ')) rest = rest.trim()
    const end =
      index === names.length - 1 ? -1 : rest.split('').findIndex((character) => separators.includes(character))
    setVariable(shell, name, end < 0 ? rest : rest.slice(0, end))
    rest = end < 0 ? '' : rest.slice(end + 1)
  }
  return line.endsWith('\n') ? 0 : 1
}

function set(shell: Shell, args: readonly string[]): void {
  const operands = applyOptions(shell, args)
  if (operands.length > 0 || args.includes('--')) shell.args = [shell.args[0]!, ...operands]
}

function shift(shell: Shell, [count = '1']: readonly string[]): number {
  if (parseInteger(count) >= shell.args.length) return 1
  shell.args = shell.args.toSpliced(1, Number(count))
  return 0
}

function trap({ traps, process }: Shell, [script = '-', ...signals]: readonly string[]): void {
  for (const signal of signals) {
    const name = SIGNAL_NAMES.get(signal) ?? signal.toUpperCase().replace(/^SIG/, '')
    if (script === '-') traps.delete(name)
    else if (UNSUPPORTED_TRAPS.has(name)) ignoreUnsupported(process, `a trap on ${name}`)
    else traps.set(name, script)
  }
}

function wait(shell: Shell, ids: readonly string[]): Promise<number> {
  const jobs = ids.length > 0 ? ids.map(Number) : [...shell.jobs.keys()]
  const exitCodes = jobs.map(async (id) => shell.jobs.get(id)?.exitCode.finally(() => shell.jobs.delete(id)) ?? 127)
  return new Promise((resolve) => {
    shell.interruptWait = () => resolve(EXIT_TERMINATED)
    void Promise.all(exitCodes).then((codes) => resolve(ids.length > 0 ? codes.at(-1)! : 0))
  })
}

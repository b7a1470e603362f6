import { ScriptError, UnsupportedError, ignoreUnlessStrict } from './command.ts'
import { DEFAULT_SEPARATORS, isBash, type Shell } from './shell-state.ts'

/**
 * The variables that a real shell sets automatically, but the simulated shell does not. Reading one causes a warning.
 */
const SET_BY_SHELL =
  /^(?:[-_]|BASH(?:_\w+|OPTS|PID)?|DIRSTACK|EPOCH(?:REALTIME|SECONDS)|FUNCNAME|GROUPS|HISTCMD|(?:HOST|MACH|OS)TYPE|LINENO|OPT(?:ERR|IND)|PIPESTATUS|PPID|PS4|SECONDS|SHELL(?:OPTS)?|SHLVL|SRANDOM)$/
/** The variables that change a real shell's behaviour, but have no effect here. Setting one causes a warning. */
const READ_BY_SHELL =
  /^(?:BASH_(?:COMPAT|ENV|XTRACEFD)|CDPATH|FUNCNEST|GLOBIGNORE|POSIXLY_CORRECT|RANDOM|SECONDS|TMOUT)$/

/**
 * Whether a real shell would set the variable automatically. For `BASH`, `BASH_VERSION` and `SHELL`, this is true only
 * in bash. Portable scripts read these variables to detect bash, and that check must not cause a warning in other
 * shells.
 */
function isSetByShell(shell: Shell, name: string): boolean {
  return SET_BY_SHELL.test(name) && (isBash(shell) || !/^(?:BASH_VERSION|BASH|SHELL)$/.test(name))
}

export function isVariableName(text: string): boolean {
  return /^[a-z_]\w*$/i.test(text)
}

/** Assigns a variable, or removes it if `value` is undefined. */
export function setVariable(shell: Shell, name: string, value: string | undefined): void {
  if (name.includes('[')) throw new UnsupportedError('an array')
  if (!isVariableName(name)) throw new Error(`${name}: bad variable name`)
  if (shell.readOnly.has(name)) throw new ScriptError(`${name}: is read only`)
  if (value && READ_BY_SHELL.test(name)) ignoreUnlessStrict(shell.process, `setting ${name}`)
  if (value === undefined) shell.variables.delete(name)
  else shell.variables.set(name, value)
  if (shell.options.has('allexport')) shell.exported.add(name)
}

/** Returns the value of a variable, a special parameter or a positional parameter. */
export function getParameter(shell: Shell, name: string): string | undefined {
  const { args, status, lastJob, variables, process } = shell
  switch (name) {
    case '?':
      return String(status)
    case '#':
      return String(args.length - 1)
    case '$':
      return '1'
    case '!':
      return lastJob > 1 ? String(lastJob) : undefined
    case '@':
    case '*':
      return args.length > 1 ? args.slice(1).join(' ') : undefined
    case 'RANDOM':
      return String(Math.floor(Math.random() * 32_768))
    case 'UID':
    case 'EUID':
      return variables.get(name) ?? String(process.host.userId)
    default:
      if (/^\d+$/.test(name)) return args[Number(name)]
      if (isSetByShell(shell, name) && !variables.has(name)) ignoreUnlessStrict(process, `$${name}`)
      return variables.get(name)
  }
}

/** Like {@link getParameter}, but returns `''` for an unset parameter, or throws under `set -u`. */
export function requireParameter(shell: Shell, name: string): string {
  const value = getParameter(shell, name)
  if (value === undefined && shell.options.has('nounset')) {
    throw isSetByShell(shell, name) ? new UnsupportedError(`$${name}`) : new ScriptError(`${name}: parameter not set`)
  }
  return value ?? ''
}

/** The characters that separate fields. */
export function separatorsOf({ variables }: Shell): string {
  return variables.get('IFS') ?? DEFAULT_SEPARATORS
}

import type { ContainerOutput } from '../container-api.ts'
import { commandGuess } from '../guesses.ts'
import { Pipe } from '../runtime/pipe.ts'
import type { Process } from '../runtime/process.ts'
import { SystemError } from '../runtime/system-error.ts'

/** A built-in command. It returns its exit code (default 0), or throws to print a message and exit with 1. */
export type Command = (process: Process, args: readonly string[]) => number | void | Promise<number | void>

export type Commands = Readonly<Record<string, Command>>

/** Thrown for syntax or an option that is not simulated. The command is then treated as an unknown command. */
export class UnsupportedError extends Error {
  readonly feature: string
  /**
   * The suggested fix that the warning prints. If unset, the warning suggests registering a stub for the command that
   * exits with 0.
   */
  remedy: string | undefined

  constructor(feature: string) {
    super(`${feature} is not supported by the simulated shell; register a function for the image or command`)
    this.feature = feature
  }
}

/**
 * Creates the error for the `default` case of a switch over syntax nodes. The parameter's type is `never`, so the call
 * fails to compile if the switch misses a node type.
 */
export function unknownSyntax(node: never): UnsupportedError {
  return new UnsupportedError((node as { readonly type: string }).type)
}

/**
 * An error that a real shell would also report, such as an unset variable under `set -u`. The cluster prints no warning
 * for such an error. Any other error that ends a script causes a warning, because the simulation may be at fault.
 */
export class ScriptError extends Error {}

/**
 * Warns that `feature` is not simulated, and lets the command continue without it. In strict mode, this function also
 * throws {@link UnsupportedError}.
 */
export function ignoreUnlessStrict({ host, command: [name = ''] }: Process, feature: string): void {
  const guess = commandGuess(host.identity, name, 'it can be ignored', { unsupported: feature })
  if (!host.mayGuess(guess)) throw new UnsupportedError(feature)
}

export const DISCARD: ContainerOutput = { write: () => {} }

interface ParsedArguments {
  /** The option values by letter. A flag without a value has `''`. */
  readonly options: ReadonlyMap<string, string>
  /** All options in order, including repeated ones. */
  readonly allOptions: readonly [letter: string, value: string][]
  readonly operands: string[]
}

/**
 * @param letters the accepted options in getopt syntax, in which a letter followed by `:` requires a value
 * @param longNames maps the name of each long option to the letter of its short option
 */
export function parseOptions(
  args: readonly string[],
  letters: string,
  longNames: Readonly<Record<string, string>> = {},
): ParsedArguments {
  const allOptions: [string, string][] = []
  const operands: string[] = []
  const rest = args.toReversed()
  while (rest.length > 0) {
    const arg = rest.pop()!
    if (arg === '--') break
    if (!/^-./.test(arg)) {
      operands.push(arg)
      continue
    }
    const [, long, attached = long ? '' : arg.slice(2)] = /^--([^=]+)=?(.*)/s.exec(arg) ?? []
    const letter = long ? longNames[long] : arg[1]
    if (!letter || !letters.includes(letter)) throw new UnsupportedError(`option ${arg}`)
    const hasValue = letters.includes(`${letter}:`)
    const value = hasValue ? attached || rest.pop() : ''
    if (value === undefined) throw new Error(`option ${arg} requires an argument`)
    allOptions.push([letter, value])
    if (!hasValue && !long && attached) rest.push(`-${attached}`)
  }
  return { options: new Map(allOptions), allOptions, operands: [...operands, ...rest.toReversed()] }
}

export function parseInteger(text: string | undefined): number {
  if (!/^[-+]?\d+$/.test(text?.trim() ?? '')) throw new Error(`invalid number '${text ?? ''}'`)
  return Number(text)
}

export function openInput(process: Process, path = '-'): Pipe {
  const { fs, stdin } = process
  if (path === '-' || descriptorOf(path) === 0) return stdin
  reportSpecialFile(process, path)
  return Pipe.of(fs.readFile(path))
}

export function openOutput(process: Process, path: string, append: boolean): ContainerOutput {
  const { fs, stdout, stderr, containerLog } = process
  if (descriptorOf(path) === 1) return stdout
  if (descriptorOf(path) === 2) return stderr
  if (/^\/proc\/1\/fd\/[12]$/.test(path)) return containerLog
  reportSpecialFile(process, path)
  if (append) fs.appendFile(path, '')
  else fs.writeFile(path, '')
  return { write: (data) => fs.appendFile(path, data) }
}

/** Returns the file descriptor for a path such as `/dev/stdout` or `/dev/fd/1`, or -1 for other paths. */
function descriptorOf(path: string): number {
  const [, number] = /^\/(?:dev|proc\/self)\/fd\/(\d)$/.exec(path) ?? []
  return number === undefined ? ['/dev/stdin', '/dev/stdout', '/dev/stderr'].indexOf(path) : Number(number)
}

/**
 * Reports the use of a missing special file that the kernel or bash would provide. Throws `UnsupportedError` for
 * sockets, file descriptors and random devices. Unless the mode is strict, it only warns about files such as those in
 * `/proc`, because these files vary by host and scripts often have a fallback.
 */
function reportSpecialFile(process: Process, path: string): void {
  if (!/^\/(?:dev|proc|sys)\//.test(path) || process.fs.exists(path)) return
  if (/^\/dev\/(?:tcp\/|udp\/|fd\/|u?random$)/.test(path)) throw new UnsupportedError(`the file ${path}`)
  if (/^\/(?:proc\/|sys\/|dev\/(?:console|full|tty|zero)$)/.test(path)) ignoreUnlessStrict(process, `the file ${path}`)
}

/**
 * Runs `action` for each path. If the action fails with a file system error, prints the error and continues with the
 * next path. Returns 1 if any path failed, and otherwise 0.
 */
export async function forEachPath(
  { command, stderr }: Process,
  paths: readonly string[],
  action: (path: string) => unknown,
): Promise<number> {
  if (paths.length === 0) throw new Error('missing operand')
  let exitCode = 0
  for (const path of paths) {
    try {
      await action(path)
    } catch (error) {
      if (!(error instanceof SystemError) || error.code === 'EPIPE') throw error
      stderr.write(`${command[0]}: ${error.message}\n`)
      exitCode = 1
    }
  }
  return exitCode
}

/** Opens each file and calls `action` with its contents. If `paths` is empty, calls `action` with stdin. */
export function forEachInput(
  process: Process,
  paths: readonly string[],
  action: (input: Pipe, path: string) => unknown,
): Promise<number> {
  return forEachPath(process, paths.length > 0 ? paths : ['-'], (path) => action(openInput(process, path), path))
}

export function forEachLine(
  process: Process,
  paths: readonly string[],
  action: (line: string, path: string) => void,
): Promise<number> {
  return forEachInput(process, paths, async (input, path) => {
    for (let line = await input.readLine(); line !== undefined; line = await input.readLine()) action(line, path)
  })
}

export function writeLines(output: ContainerOutput, lines: readonly string[]): void {
  output.write(lines.map((line) => `${line}\n`).join(''))
}

/** Starts another command as a child of `process`. */
export function spawn(process: Process, command: readonly string[]): Promise<number> {
  return process.host.spawn({ ...process, command, depth: process.depth + 1 })
}

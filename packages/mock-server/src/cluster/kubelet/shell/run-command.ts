import { messageOf } from '@freshread/core/apiserver'
import type { ContainerFunction } from '../container-api.ts'
import { commandGuess } from '../guesses.ts'
import { runFunction, type Process } from '../runtime/process.ts'
import { EXIT_BROKEN_PIPE, EXIT_TERMINATED, raceAbort } from '../runtime/signals.ts'
import { SystemError } from '../runtime/system-error.ts'
import { splitPath } from '../runtime/volume.ts'
import { DISCARD, UnsupportedError, writeLines, type Command } from './command.ts'
import { fileCommands } from './commands/files.ts'
import { filterCommands } from './commands/filters.ts'
import { find } from './commands/find.ts'
import { gzipCommands } from './commands/gzip.ts'
import { noOpCommands } from './commands/no-ops.ts'
import { printCommands } from './commands/print.ts'
import { streamCommands } from './commands/streams.ts'
import { systemCommands } from './commands/system.ts'
import { tar } from './commands/tar.ts'
import { conditionCommands } from './commands/conditions.ts'
import { isCopyToPod, runRegisteredTar } from './registered-tar.ts'
import { runScriptFile } from './script-file.ts'
import { sh } from './sh.ts'
import { MAX_DEPTH } from './shell-state.ts'

const COMMANDS = new Map<string, Command>(
  Object.entries({
    ...conditionCommands,
    ...fileCommands,
    ...filterCommands,
    ...gzipCommands,
    ...noOpCommands,
    ...printCommands,
    ...streamCommands,
    ...systemCommands,
    find,
    tar,
    which,
    sh,
    ash: sh,
    bash: sh,
    dash: sh,
  }),
)

/** Runs a registered command, a script file or a built-in command. Nothing is ever looked up on the host. */
export async function runCommand(process: Process): Promise<number> {
  const [path = '', ...args] = process.command
  try {
    if (process.depth > MAX_DEPTH) throw new Error('too many nested processes')
    const registered = findRegistered(process, path)
    if (registered) return await (isCopyToPod(process) ? runRegisteredTar : runFunction)(registered, process)
    if (path.includes('/') && process.fs.stat(path)?.type === 'file') return await runScriptFile(process, path)
    const command = findBuiltIn(path)
    if (!command) return await process.onUnknownCommand(process)
    const running = Promise.resolve(command(process, args))
    // The shell handles SIGTERM itself, because the script may have set a trap. Every other built-in command exits
    // immediately on SIGTERM.
    return (await (command === sh ? running : raceAbort(running, process.signal, EXIT_TERMINATED))) ?? 0
  } catch (error) {
    if (error instanceof SystemError && error.code === 'EPIPE') return EXIT_BROKEN_PIPE
    process.stderr.write(`${splitPath(path)[1]}: ${messageOf(error)}\n`)
    return error instanceof UnsupportedError
      ? process.onUnknownCommand({ ...process, stderr: DISCARD }, { unsupported: error.feature, remedy: error.remedy })
      : 1
  }
}

function findRegistered({ host }: Process, path: string): ContainerFunction | undefined {
  const { commands = {} } = host.image
  const name = [path, splitPath(path)[1]].find((candidate) => Object.hasOwn(commands, candidate))
  return name === undefined ? undefined : commands[name]
}

function findBuiltIn(path: string): Command | undefined {
  return COMMANDS.get(path.replace(/^(?:\/usr(?:\/local)?)?\/s?bin\//, ''))
}

function which(process: Process, names: readonly string[]): number | Promise<number> {
  const found = names.filter((name) => findRegistered(process, name) ?? findBuiltIn(name))
  const { identity, mayGuess } = process.host
  for (const name of names.filter((candidate) => !found.includes(candidate))) {
    if (!mayGuess(commandGuess(identity, name, 'it is not installed')))
      return process.onUnknownCommand({ ...process, command: [name] })
  }
  writeLines(
    process.stdout,
    found.map((name) => (name.includes('/') ? name : `/bin/${name}`)),
  )
  return found.length === names.length ? 0 : 1
}

import { messageOf } from '@freshread/core/apiserver'
import { CommanderError } from 'commander'
import { exploreCommand } from './explore-command.ts'
import { createProgram } from './program.ts'
import { runCommand } from './run-command.ts'
import { serveCommand } from './serve-command.ts'

/** Parses the command line and runs the command. */
export async function main(): Promise<void> {
  try {
    await createProgram({
      serve: serveCommand,
      explore: async (command, flags) => process.exit(await exploreCommand(command, flags)),
      run: async (command, flags) => process.exit(await runCommand(command, flags)),
    }).parseAsync()
  } catch (error) {
    const isSaid = error instanceof CommanderError
    if (!isSaid) console.error(`freshread: ${messageOf(error)}`)
    // What was begun, an open port or a connection to etcd, would keep the process alive.
    process.exit(isSaid && error.exitCode === 0 ? 0 : 2)
  }
}

import { messageOf } from '@freshread/core/apiserver'
import { CommanderError } from 'commander'
import { printError } from '../lib/terminal.ts'
import { createProgram } from './program.ts'
import { serveCommand } from './serve-command.ts'

/** Parses the command line and runs the command. `entry` is the URL of the executable. */
export async function main(entry: URL): Promise<void> {
  try {
    await createProgram({
      serve: (flags) => serveCommand(flags, entry),
      // Import the other commands on demand, because they load the server's modules. `serve` runs the server on a
      // worker thread, so its main thread does not need those modules.
      async explore(command, flags) {
        const { exploreCommand } = await import('./explore-command.ts')
        process.exit(await exploreCommand(command, flags))
      },
      async run(command, flags) {
        const { runCommand } = await import('./run-command.ts')
        process.exit(await runCommand(command, flags))
      },
      async types(paths, flags) {
        const { typesCommand } = await import('./types-command.ts')
        await typesCommand(paths, flags)
      },
      async manifests(file) {
        const { manifestsCommand } = await import('./manifests-command.ts')
        await manifestsCommand(file)
      },
      async doctor(resources, flags) {
        const { doctorCommand } = await import('./doctor-command.ts')
        process.exitCode = await doctorCommand(resources, flags, process.uptime() * 1000)
      },
    }).parseAsync()
  } catch (error) {
    const isReported = error instanceof CommanderError
    if (!isReported) printError(`freshread: ${messageOf(error)}`)
    // Exit explicitly, because an open port or etcd connection would keep the process alive.
    process.exit(isReported && error.exitCode === 0 ? 0 : 2)
  }
}

import type { createProgram } from '../../../packages/mock-server/src/cli/program.ts'

type Command = ReturnType<typeof createProgram>

/** Lists every command, flag and allowed flag value, hidden ones included, such as `freshread serve --port`. */
export function cliFlags(command: Command, path: string = command.name()): string[] {
  const flags = command.options.flatMap(({ short, long, argChoices = [] }) =>
    [short, long, ...argChoices.map((choice) => `${long}=${choice}`)].filter((flag) => flag !== undefined),
  )
  const nested = command.commands.flatMap((child) => cliFlags(child, `${path} ${child.name()}`))
  return [path, ...flags.map((flag) => `${path} ${flag}`), ...nested].sort()
}

import { type Command, Option } from 'commander'

/** Keeps the flags of earlier releases working. They are hidden from `--help`. */
export function addDeprecatedFlags(program: Command, serve: Command): void {
  addHiddenFlag(serve, '--host <address>', (address) => serve.setOptionValue('bind', address))
  // Commander stores `false` under `cors`, where --cors collects a list.
  addHiddenFlag(serve, '--no-cors', () => serve.setOptionValue('cors', []).setOptionValue('noCors', true))
  for (const command of [program, serve]) addHiddenFlag(command, '-v', () => command.parseOptions(['--version']))
}

function addHiddenFlag(command: Command, flag: string, onGiven: (value: string) => void): void {
  const option = new Option(flag).hideHelp()
  command.addOption(option).on(`option:${option.name()}`, onGiven)
}

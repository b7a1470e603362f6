import { type Command, Option } from 'commander'
import { several } from './flag-values.ts'

/** These flags are also accepted in camelCase, as they were in the first release. */
const CAMEL_CASE_FLAGS = ['featureGates', 'emulatedVersion', 'controlFrom']

/** Keeps the flags of earlier releases working. They are hidden from `--help`. */
export function addDeprecatedFlags(program: Command, serve: Command): void {
  addHiddenFlag(serve, '--host <address>', (address) => serve.setOptionValue('bind', address))
  addHiddenFlag(serve, '--control', () => serve.setOptionValue('control', true))
  // With only --no-control defined, Commander defaults `control` to true. Defining --control removes that default, so
  // restore it.
  serve.setOptionValueWithSource('control', true, 'default')
  addBooleanCors(serve)
  for (const name of CAMEL_CASE_FLAGS) {
    const { parseArg } = findOption(serve, name)
    serve.addOption(new Option(`--${name} <value>`).argParser(parseArg!).hideHelp())
  }
  for (const command of [program, serve]) addHiddenFlag(command, '-v', () => command.parseOptions(['--version']))
}

/** Adds the deprecated boolean forms of `--cors`: a bare `--cors`, `--cors=true`, `--cors=false` and `--no-cors`. */
function addBooleanCors(serve: Command): void {
  const originsFor = (isEnabled: boolean): readonly string[] => {
    serve.setOptionValue('booleanCors', isEnabled)
    return isEnabled ? ['*'] : []
  }
  Object.assign(findOption(serve, 'cors'), { required: false, optional: true })
    .preset('true')
    .argParser((text, before: readonly string[]) =>
      text === 'true' || text === 'false' ? originsFor(text === 'true') : several(text, before),
    )
  // For --no-cors, Commander would set the `cors` option to `false`. Store an empty list of origins instead.
  addHiddenFlag(serve, '--no-cors', () => serve.setOptionValue('cors', originsFor(false)))
}

function findOption(command: Command, name: string): Option {
  return command.options.find((option) => option.attributeName() === name)!
}

function addHiddenFlag(command: Command, flag: string, onGiven: (value: string) => void): void {
  const option = new Option(flag).hideHelp()
  command.addOption(option).on(`option:${option.name()}`, onGiven)
}

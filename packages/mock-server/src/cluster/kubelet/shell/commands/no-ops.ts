import { UnsupportedError, type Command, type Commands } from '../command.ts'

const ignore: Command = () => 0

/**
 * Implements `ulimit` and `umask` by accepting a new value and discarding it. No value is stored, so printing the
 * current value is not supported.
 */
const ignoreSetting: Command = (_, args) => {
  if (args.every((arg) => arg.startsWith('-'))) throw new UnsupportedError('printing the current value')
}

/** Commands that have no effect here, because the state that they change is not simulated. */
export const noOpCommands: Commands = {
  disown: ignore,
  sync: ignore,
  ulimit: ignoreSetting,
  umask: ignoreSetting,
  unalias: ignore,
  hash(_, args) {
    if (args.some((arg) => arg !== '-r')) throw new UnsupportedError('looking up a command')
  },
}

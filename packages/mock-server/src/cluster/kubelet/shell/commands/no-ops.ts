import { UnsupportedError, type Command, type Commands } from '../command.ts'

const ignore: Command = () => 0

/** The value is not stored, so printing it would be a guess. */
const ignoreSetting: Command = (_, args) => {
  if (args.every((arg) => arg.startsWith('-'))) throw new UnsupportedError('printing the current value')
}

/** Commands that only change state that is not simulated. */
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

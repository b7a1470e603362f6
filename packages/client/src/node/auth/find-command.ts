import { accessSync, constants, statSync } from 'node:fs'
import { basename, delimiter, extname, isAbsolute, join } from 'node:path'
import { variableOf } from './environment.ts'

/**
 * Returns the path of a command, or `undefined` if there is none. As in Go, it searches this process's PATH and skips
 * relative entries, which would run a program from the working directory.
 *
 * @param pluginPath the PATH that the kubeconfig gives the plugin, which is searched last
 */
export function findCommand(command: string, pluginPath = ''): string | undefined {
  const ownPath = variableOf(process.env, 'PATH') ?? '/usr/bin:/bin'
  const directories = [ownPath, pluginPath]
    .flatMap((path) => path.split(delimiter))
    .map((directory) => directory.replace(/^"(.*)"$/, '$1'))
    .filter((directory) => isAbsolute(directory))
  // For an explicit path, check only that the file exists. spawn() reports a missing permission more precisely.
  if (command !== basename(command)) return withExtensions(command).find((path) => isFile(path, constants.F_OK))
  const candidates = directories.flatMap((directory) => withExtensions(join(directory, command)))
  return candidates.find((path) => isFile(path, constants.X_OK))
}

function withExtensions(path: string): string[] {
  if (process.platform !== 'win32') return [path]
  const extensions = (variableOf(process.env, 'PATHEXT') || '.COM;.EXE;.BAT;.CMD').split(';').filter(Boolean)
  const paths = extensions.map((extension) => path + extension)
  return extname(path) ? [path, ...paths] : [...paths, path]
}

function isFile(path: string, mode: number): boolean {
  try {
    accessSync(path, mode)
    return !statSync(path).isDirectory()
  } catch {
    return false
  }
}

// Finds programs that some tests need and the repository does not include.
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, resolve } from 'node:path'

type Tool =
  | 'busybox'
  | 'chromium'
  | 'etcd'
  | 'firefox'
  | 'haproxy'
  | 'kubectl'
  | 'mkfifo'
  | 'nginx'
  | 'promtool'
  | 'tar'
  | 'webkit'
  | 'xvfb'

export const SKIP_MESSAGE = 'Skipping the tests that need'

/** Returns the path of a tool. If the tool is missing, calls {@link reportMissingTool} and returns undefined. */
export function externalTool(name: Tool): string | undefined {
  const path = findTool(name)
  if (path === undefined) reportMissingTool(name)
  return path
}

/** Returns `$FRESHREAD_<NAME>`, or else the first of `commands` that is an absolute path or on PATH. */
export function findTool(name: Tool, commands: readonly string[] = [name]): string | undefined {
  const setting = process.env[settingName(name)]
  if (setting) {
    const path = [resolve(setting), ...candidatesOnPath(setting)].find(isExecutable)
    if (path !== undefined) return path
    console.warn(`Ignoring ${settingName(name)}: ${setting} is not an executable file`)
  }
  return commands.flatMap(candidatesOnPath).find(isExecutable)
}

/**
 * Logs why tests are skipped. Throws instead if `$FRESHREAD_REQUIRE` lists the tool.
 *
 * @param missing the program that was not found, which may be a dependency of the tool `name`
 */
export function reportMissingTool(name: Tool, reason = 'not found', missing: Tool = name): void {
  const problem = `${reason} (set ${settingName(missing)} or put it on PATH)`
  const required = (process.env['FRESHREAD_REQUIRE'] ?? '').split(',')
  if (required.includes(name)) throw new Error(`FRESHREAD_REQUIRE lists ${name}: ${problem}`)
  console.log(`${SKIP_MESSAGE} ${name}: ${problem}`)
}

function settingName(name: Tool): string {
  return `FRESHREAD_${name.toUpperCase()}`
}

function candidatesOnPath(command: string): string[] {
  const paths = (process.env['PATH'] ?? '').split(delimiter).map((directory) => resolve(directory, command))
  return paths.flatMap((path) => [path, `${path}.exe`])
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

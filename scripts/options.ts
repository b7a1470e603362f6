import { readFileSync } from 'node:fs'
import { parseArgs, type ParseArgsConfig } from 'node:util'

/**
 * Parses a script's command-line arguments. `--help` prints the script's header comment as its usage, and exits. An
 * invalid argument prints the error and the usage, and exits with 2.
 */
export function readOptions<T extends ParseArgsConfig>(config: T): ReturnType<typeof parseArgs<T>> {
  if (process.argv.includes('--help')) {
    console.log(usage())
    process.exit()
  }
  try {
    return parseArgs(config)
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${usage()}`)
    process.exit(2)
  }
}

/** Returns the running script's header comment, which describes its usage. */
export function usage(): string {
  const comment = /^(?:\/\/.*\n)+/.exec(readFileSync(process.argv[1]!, 'utf8'))?.[0] ?? ''
  return comment.replaceAll(/^\/\/ ?/gm, '').trimEnd()
}

import { execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { repository } from '../../conformance/oracle/files.ts'

export const GUIDE: string = join(repository, 'examples/controller')

/**
 * Runs the guide's build script on a program.
 *
 * @param flags more flags for esbuild
 */
export function bundle(entry: string, outfile: string, flags = ''): void {
  const { scripts } = JSON.parse(readFileSync(join(GUIDE, 'package.json'), 'utf8')) as { scripts: { build: string } }
  const command = scripts.build.replace('main.ts', '"$ENTRY"').replace('dist/operator.mjs', '"$OUTFILE"')
  const PATH = [join(import.meta.dirname, '../node_modules/.bin'), process.env['PATH']].join(delimiter)
  execSync(`${command} ${flags}`, { env: { PATH, ENTRY: entry, OUTFILE: outfile }, stdio: 'pipe' })
}

import { execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { KubeClient } from '@freshread/client'
import type { Container } from '@freshread/client/types'
import { repository } from '../../support/real-server/files.ts'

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

/** The container of the guide's Deployment, with the defaults of the server on which it is installed. */
export async function containerOf(admin: KubeClient): Promise<Container> {
  const { spec } = await admin.resource('apps/v1', 'deployments').in('ops').get('website-controller')
  return spec.template.spec!.containers[0]!
}

export function variablesOf({ env = [] }: Container): NodeJS.ProcessEnv {
  return Object.fromEntries(env.map(({ name, value }) => [name, value]))
}

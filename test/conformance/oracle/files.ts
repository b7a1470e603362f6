import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** Folder of this repository. */
export const repository: string = fileURLToPath(new URL('../../..', import.meta.url))

/** The Go module that everything real is built from. */
export const goModule: string = fileURLToPath(new URL('server', import.meta.url))

/** The version of Kubernetes that all of it is made with, as go.mod names it: `v1.37.2`. */
export const kubernetesVersion: string = versionOf('k8s.io/kubernetes')

const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'freshread')

/** Where the programs are built; `ORACLE_BIN` names another folder. */
export const binFolder: string = process.env['ORACLE_BIN'] ?? join(cache, `kubernetes-${kubernetesVersion}`)

/** Where the server at a port keeps its data and writes its logs. */
export function runFolder(port: number): string {
  return join(cache, 'oracle', String(port))
}

function versionOf(module: string): string {
  const goMod = readFileSync(join(goModule, 'go.mod'), 'utf8')
  const version = new RegExp(`^\\t${module} (v\\S+)`, 'm').exec(goMod)?.[1]
  if (version === undefined) throw new Error(`${goModule}/go.mod requires no ${module}`)
  return version
}

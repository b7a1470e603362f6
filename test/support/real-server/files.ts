import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** Folder of this repository. */
export const repository: string = fileURLToPath(new URL('../../..', import.meta.url))

/** The folder of the Go module from which kube-apiserver and the oracle's other programs are built. */
export const goModule: string = fileURLToPath(new URL('../../conformance/oracle/server', import.meta.url))

/** The Kubernetes version that go.mod requires, such as `v1.38.0`. */
export const kubernetesVersion: string = versionOf('k8s.io/kubernetes')

/** The `emulatedVersion` with which the mock server matches the oracle, such as `1.38`. The default is one behind it. */
export const oracleVersion: string = kubernetesVersion.slice(1).split('.', 2).join('.')

const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'freshread')

/** The folder of the built programs. `ORACLE_BIN` overrides it. */
export const binFolder: string = process.env['ORACLE_BIN'] ?? join(cache, `kubernetes-${kubernetesVersion}`)

/** Returns the folder for the data and logs of the server on `port`. */
export function runFolder(port: number): string {
  return join(cache, 'oracle', String(port))
}

function versionOf(module: string): string {
  const goMod = readFileSync(join(goModule, 'go.mod'), 'utf8')
  const version = new RegExp(`^\\t${module} (v\\S+)`, 'm').exec(goMod)?.[1]
  if (version === undefined) throw new Error(`${goModule}/go.mod requires no ${module}`)
  return version
}

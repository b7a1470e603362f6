import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { isIPv6 } from 'node:net'
import { devNull, homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import { runInThisContext } from 'node:vm'
import type * as Client from '@freshread/client/node'
import { parseYAML } from '@freshread/core/apiserver'
import { listAt, type Fields } from '../../../apiserver/resources/fields.ts'
import { isAllowedCluster } from './allowed-clusters.ts'

// A test may mock this module.
const { existsSync, readFileSync } = process.getBuiltinModule('node:fs')

/** The names that RFC 2606 reserves for tests and examples. `localhost` is missing, because it can be a real cluster. */
const RESERVED = /(?:^|\.)(?:test|invalid|example(?:\.(?:com|net|org))?)\.?$/

/** The SHA-256 of test-kubeconfig.yaml, with LF line endings. */
const SHIPPED_HASH = 'ab5fbecad5836e9fb0d1802f179c4b1cfbe75918a14f5da032fec8f1e3dc4f11'

/** The number of calls that are in effect, and the changes to undo when the last one ends. */
let holders = 0
const undoSteps: (() => void)[] = []

/**
 * Hides the developer's cluster from the test and from its child processes, which nothing intercepts.
 *
 * @returns a function that restores the variables, unless another call is still in effect
 * @throws Error if `testKubeconfig` is needed, and an earlier test has changed it
 */
export function hideRealCluster(testKubeconfig: string): () => void {
  const { env } = process
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = env
  if (host && !isForTests(`https://${isIPv6(host) ? `[${host}]` : host}:${port || 443}`)) {
    setVariable(env, 'KUBERNETES_SERVICE_HOST', undefined)
    setVariable(env, 'KUBERNETES_SERVICE_PORT', undefined)
  }
  if (env['KUBECONFIG'] !== testKubeconfig && !hasTestConfiguration()) setVariable(env, 'KUBECONFIG', testKubeconfig)

  // Jest gives a test file a copy of the environment, but its child processes inherit the original.
  const inherited = runInThisContext('process.env') as NodeJS.ProcessEnv
  for (const name of ['KUBECONFIG', 'KUBERNETES_SERVICE_HOST', 'KUBERNETES_SERVICE_PORT']) {
    if (inherited[name] !== env[name]) setVariable(inherited, name, name === 'KUBECONFIG' ? testKubeconfig : undefined)
  }

  if (env['KUBECONFIG'] === testKubeconfig && testKubeconfig !== devNull && !isUnchanged(testKubeconfig))
    throw new Error(
      `FreshRead's kubeconfig for tests, ${testKubeconfig}, has been changed, probably by a test that wrote to KUBECONFIG ` +
        'or ran kubectl config. Reinstall @freshread/mock-server, and give that test its own file first, as with ' +
        "vi.stubEnv('KUBECONFIG', path)",
    )
  holders++
  let isHeld = true
  return () => {
    if (isHeld && --holders === 0) for (const undo of undoSteps.splice(0).toReversed()) undo()
    isHeld = false
  }
}

/** A bundle lacks the package's kubeconfig. An empty one hides the cluster too. */
export function orEmpty(kubeconfig: string): string {
  return existsSync(kubeconfig) ? kubeconfig : devNull
}

function setVariable(env: NodeJS.ProcessEnv, name: string, value: string | undefined): void {
  const assign = (text: string | undefined): unknown => (text === undefined ? delete env[name] : (env[name] = text))
  const before = env[name]
  assign(value)
  // Keep a value that the test has set in the meantime.
  undoSteps.push(() => env[name] === value && assign(before))
}

function isUnchanged(file: string): boolean {
  const text = existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r', '') : ''
  return createHash('sha256').update(text).digest('hex') === SHIPPED_HASH
}

function hasTestConfiguration(): boolean {
  // Only `*` allows this address.
  if (isAllowedCluster(new URL('https://any.invalid'))) return true
  try {
    if (isObviouslyReal()) return false
    // Loading the client would cost each test file a tenth of a second. An `await` would let other imports run first.
    const contexts = (createRequire(import.meta.url)('@freshread/client/node') as typeof Client).listContexts()
    // Without a kubeconfig, a client uses the in-cluster address, which has just been checked.
    if (contexts.length === 0) return Boolean(process.env['KUBERNETES_SERVICE_HOST']) || isScratchKubeconfig()
    // A test's own kubeconfig needs no current context, if the code under test selects one.
    const current = contexts.filter(({ isCurrent }) => isCurrent)
    return (current.length > 0 ? current : contexts).every(({ server = '' }) => isForTests(server))
  } catch {
    // The developer's kubeconfig is invalid, which must not fail a test. kubectl might still accept it.
    return false
  }
}

/** Whether the environment cannot be a test's own: it has no configuration at all, or only other servers. */
function isObviouslyReal(): boolean {
  const { KUBECONFIG, KUBERNETES_SERVICE_HOST } = process.env
  const files = KUBECONFIG ? KUBECONFIG.split(delimiter) : [join(homedir(), '.kube', 'config')]
  const text = files.map((file) => (existsSync(file) ? readFileSync(file, 'utf8') : '')).join('\n')
  const urls = text.replaceAll(/^\s*#.*/gm, '').match(/(?<=\bserver["']?\s*:\s*["']?)https?:\/\/[^\s"',}]+/gi)
  return urls ? !urls.some(isForTests) : !KUBECONFIG && !KUBERNETES_SERVICE_HOST && text === ''
}

/** Whether `KUBECONFIG` names only files without a cluster. Clients do not fall back to `~/.kube/config` then. */
function isScratchKubeconfig(): boolean {
  const files = (process.env['KUBECONFIG'] ?? '').split(delimiter).filter(Boolean)
  const hasCluster = (file: string): boolean =>
    existsSync(file) && listAt(Object(parseYAML(readFileSync(file)).value) as Fields, 'clusters').length > 0
  return files.length > 0 && !files.some(hasCluster)
}

function isForTests(server: string): boolean {
  if (!URL.canParse(server)) return false
  const url = new URL(server)
  return RESERVED.test(url.hostname) || isAllowedCluster(url)
}

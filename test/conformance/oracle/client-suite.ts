// Runs the client's behaviour suite against real kube-apiservers, one after another, in real time.
//   pnpm suite real-client [KUBE_APISERVER_BINARY...] [--test PATTERN]
// The default binary is the oracle's. `pnpm oracle build` provides etcd and the lag proxy.
import { execFileSync, spawnSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { built } from '../../support/real-server/build.ts'
import { RealServer } from '../../support/real-server/real-server.ts'

/** Run in this order: the last three leave objects in a namespace that the others expect to be empty. */
const SUITES = [
  'packages/client/test/cache/cached-reads.real.test.ts',
  'packages/client/test/adapters/session-matrix.real.test.ts',
  'packages/client/test/session/frozen-cache.real.test.ts',
  'packages/client/test/identities/identities.real.test.ts',
  'packages/client/test/connections/server-limits.real.test.ts',
]
const root = join(import.meta.dirname, '../../..')

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: { test: { type: 'string', default: '.' } },
})
const binaries = positionals.length > 0 ? positionals.map((path) => resolve(path)) : [built('kube-apiserver')]
// Ctrl-C also reaches vitest. Staying alive lets `finally` stop the server, which is detached.
let isInterrupted = false
process.on('SIGINT', () => (isInterrupted = true))

for (const apiServer of binaries) {
  if (isInterrupted) break
  const version = execFileSync(apiServer, ['--version'], { encoding: 'utf8' }).trim()
  const server = new RealServer({ apiServer, authorization: 'RBAC' })
  try {
    await server.start()
    const passed = SUITES.map((suite) => runSuite(suite, server)).every(Boolean)
    console.log(`${version}: ${passed ? 'passed' : 'FAILED'}`)
    if (!passed) process.exitCode = 1
  } finally {
    await server.stop()
  }
}

function runSuite(suite: string, { base, secureBase, controlBase }: RealServer): boolean {
  const env = {
    ...process.env,
    FRESHREAD_REAL_BEHAVIOURS: '1',
    KUBE_API: base,
    KUBE_TLS_API: secureBase,
    KUBE_CONTROL: controlBase,
  }
  const args = ['run', '--testTimeout=120000', `--testNamePattern=${values.test}`, suite]
  return spawnSync(join(root, 'node_modules/.bin/vitest'), args, { cwd: root, env, stdio: 'inherit' }).status === 0
}

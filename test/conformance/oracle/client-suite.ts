// Runs every `*.real.test.ts` and `*.real.slow.test.ts` file against real kube-apiservers, one after another, in real time.
//   pnpm suite real-client [KUBE_APISERVER_BINARY...] [--file PATTERN] [--test PATTERN]
// The default binary is the oracle's. `pnpm oracle build` provides etcd and the lag proxy.
import { execFileSync, spawnSync } from 'node:child_process'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { built, existingBinary } from '../../support/real-server/build.ts'
import { RealServer } from '../../support/real-server/real-server.ts'

const root = join(import.meta.dirname, '../../..')

const { values, positionals } = readOptions({
  allowPositionals: true,
  options: { file: { type: 'string', default: '.' }, test: { type: 'string', default: '.' } },
})
const files = globSync('packages/*/{src,test}/**/*.real{,.slow}.test.ts', { cwd: root })
  .filter((file) => new RegExp(values.file).test(file))
  .sort()
if (files.length === 0) throw new Error(`--file ${values.file} matches no *.real.test.ts file`)
const binaries = positionals.length > 0 ? positionals.map(existingBinary) : [built('kube-apiserver')]
// Ctrl-C also reaches vitest. Staying alive lets `finally` stop the server, which is detached.
let isInterrupted = false
process.on('SIGINT', () => (isInterrupted = true))

for (const apiServer of binaries) {
  if (isInterrupted) break
  const version = execFileSync(apiServer, ['--version'], { encoding: 'utf8' }).trim()
  const failed: string[] = []
  for (const file of files) {
    if (isInterrupted) break
    // Each file gets an empty server, because tests leave objects behind.
    const server = new RealServer({ apiServer, authorization: 'RBAC' })
    try {
      await server.start()
      if (!runSuite(file, server, version)) failed.push(file)
    } finally {
      await server.stop()
    }
  }
  const passed = failed.length === 0 && !isInterrupted
  console.log([`${version}: ${passed ? `${files.length} files passed` : 'FAILED'}`, ...failed].join('\n  '))
  if (!passed) process.exitCode = 1
}

function runSuite(suite: string, { base, secureBase, controlBase }: RealServer, version: string): boolean {
  const env = {
    ...process.env,
    FRESHREAD_REAL_BEHAVIOURS: '1',
    // A file may use this server after it has closed a mock server, which would otherwise cause a warning.
    FRESHREAD_ALLOW_CLUSTERS: secureBase,
    KUBE_API: base,
    KUBE_TLS_API: secureBase,
    KUBE_CONTROL: controlBase,
    KUBE_VERSION: /1\.\d+/.exec(version)?.[0],
  }
  const args = ['run', '--testTimeout=120000', `--testNamePattern=${values.test}`, suite]
  return spawnSync(join(root, 'node_modules/.bin/vitest'), args, { cwd: root, env, stdio: 'inherit' }).status === 0
}

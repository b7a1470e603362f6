// Runs examples/cronjob as real processes on the real server, with its generated manifests. See ../README.md.
//   pnpm suite cronjob
// It needs `pnpm oracle build` and openssl, and uses ten ports from $ORACLE_PORT.
import { readOptions } from '../../../scripts/options.ts'
import { Cluster } from './cluster.ts'
import { STEPS } from './steps.ts'

readOptions({ options: {} })
const cluster = new Cluster()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void cluster.stop().then(() => process.exit(1)))
console.log(`Logs are in ${cluster.folder}`)
try {
  await cluster.start()
  for (const [name, step] of Object.entries(STEPS)) {
    process.stdout.write(`${name}: `)
    console.log((await step(cluster)) ?? 'ok')
  }
} finally {
  await cluster.stop()
}

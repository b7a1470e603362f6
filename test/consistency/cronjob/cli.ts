// Runs examples/cronjob as real processes on the real server, with its generated manifests. See ../README.md.
//   pnpm suite cronjob
// It needs `pnpm oracle build` and openssl, and uses eleven ports from $ORACLE_PORT.
import { join } from 'node:path'
import manifests from '../../../examples/cronjob/manifests.ts'
import { readOptions } from '../../../scripts/options.ts'
import { repository } from '../../support/real-server/files.ts'
import { bundle } from '../operator/guide.ts'
import { Cluster } from './cluster.ts'
import { STEPS, bundleOf } from './steps.ts'

readOptions({ options: {} })
const cluster = new Cluster('cronjobs')
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void cluster.stop().then(() => process.exit(1)))
console.log(`Logs are in ${cluster.folder}`)
try {
  bundle(join(repository, 'examples/cronjob/main.ts'), bundleOf(cluster), '--conditions=@freshread/source')
  await cluster.start(manifests)
  for (const [name, step] of Object.entries(STEPS)) {
    process.stdout.write(`${name}: `)
    console.log((await step(cluster)) ?? 'ok')
  }
} finally {
  await cluster.stop()
}

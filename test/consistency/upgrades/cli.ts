// Follows docs/guides/upgrades.md on the real server, under continuous writes. See ../README.md.
//   pnpm suite upgrades [--from CHECKOUT]
// --from builds the first release with another FreshRead, such as an installed checkout of 0.1.0.
// It needs `pnpm oracle build` and openssl, and uses twelve ports from $ORACLE_PORT.
import { readOptions } from '../../../scripts/options.ts'
import { STEPS } from './steps.ts'
import { Upgrade } from './upgrade.ts'

const { values } = readOptions({ options: { from: { type: 'string' } } })
const upgrade = new Upgrade()
const { cluster } = upgrade
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void cluster.stop().then(() => process.exit(1)))
console.log(`Logs are in ${cluster.folder}`)
try {
  await upgrade.install(values.from)
  for (const [name, step] of Object.entries(STEPS)) {
    process.stdout.write(`${name}: `)
    console.log(`${await upgrade.underWrites(() => step(upgrade))} requests`)
  }
} finally {
  await cluster.stop()
}

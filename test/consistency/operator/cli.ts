// Runs the guide's operator and variant.ts as real processes on the real server, under faults. See ../README.md.
//   pnpm suite operator [--minutes N] [--seed 1] [--shards 16] [--only FAULT]...
// It needs `pnpm oracle build --controllers`, and uses ten ports from $ORACLE_PORT.
import { setTimeout as sleep } from 'node:timers/promises'
import { readOptions } from '../../../scripts/options.ts'
import { Checker } from './checker.ts'
import { Cluster } from './cluster.ts'
import { findDifferences } from './differences.ts'
import { ELECTION_FAULTS } from './election-faults.ts'
import { FAULTS } from './faults.ts'
import { Replicas } from './replicas.ts'
import { SHARD_FAULTS } from './shard-faults.ts'
import { changeWebsite } from './users.ts'
import { waitFor } from './wait-for.ts'

const { values } = readOptions({
  options: {
    minutes: { type: 'string' },
    seed: { type: 'string', default: '1' },
    shards: { type: 'string' },
    only: { type: 'string', multiple: true, default: [''] },
  },
})
for (const flag of ['minutes', 'seed', 'shards'] as const) {
  if (!(Number(values[flag] ?? 1) > 0)) throw new TypeError(`--${flag} must be a positive number; got ${values[flag]}`)
}

const finished = new AbortController()
const report = (message: string): void => {
  if (!finished.signal.aborted) console.log(`${new Date().toISOString().slice(11, 19)} ${message}`)
}
const shards = Number(values.shards) || undefined
const cluster = new Cluster(shards !== undefined)
const checker = new Checker(report)
const replicas = new Replicas(cluster, checker, shards)
let observedAt = 0

const faults = { ...FAULTS, ...ELECTION_FAULTS, ...(shards && SHARD_FAULTS) }
const names = Object.keys(faults).filter((name) => values.only.some((part) => name.includes(part)))
const unknown = values.only.find((part) => !names.some((name) => name.includes(part)))
if (unknown) throw new TypeError(`--only ${unknown} must be part of one of: ${Object.keys(faults).join('; ')}`)

function randomOf(seed: number): () => number {
  let state = seed
  return () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32
}

/** Returns the number of successful steps. A step may fail, because the faults affect the admin's requests too. */
async function repeat(everyMs: number, signal: AbortSignal, step: () => Promise<void>): Promise<number> {
  let count = 0
  for (; !signal.aborted; await sleep(everyMs))
    await step().then(
      () => count++,
      () => {},
    )
  return count
}

/** Records a failed step as a violation. The run continues, so that the final checks still happen. */
async function attempt(step: Promise<unknown>): Promise<void> {
  await step.catch((error: unknown) => checker.violate(String(error)))
}

/**
 * Waits until the cluster is healthy. Otherwise a probe that still fails from this fault would make the checker accept
 * a stall during the next fault.
 */
async function recover(what: string): Promise<void> {
  await sleep(3000)
  const since = Date.now()
  await waitFor(what, async () => {
    const areReady = await Promise.all(replicas.pods().map((pod) => pod.isReady()))
    const isHealthy = areReady.every(Boolean) && (await replicas.coverEveryKey())
    return isHealthy && observedAt > since && checker.hasRecoveredFrom(since)
  })
}

async function run(): Promise<void> {
  await cluster.start({ withControllers: true })
  replicas.build()
  replicas.replenish()

  void repeat(1000, finished.signal, () => replicas.checkReadiness())
  let undone = 0
  void repeat(2000, finished.signal, async () => {
    const at = Date.now()
    const differences = await findDifferences(cluster.admin)
    checker.observe(differences, at)
    undone = differences.length
    observedAt = at
  })
  await recover('the start')

  const [random, userRandom] = [randomOf(Number(values.seed)), randomOf(Number(values.seed) + 1e6)]
  const usersLeft = new AbortController()
  const users = AbortSignal.any([usersLeft.signal, finished.signal])
  const changes = repeat(500, users, () => changeWebsite(cluster.admin, checker, userRandom))
  const end = Date.now() + Number(values.minutes) * 60_000
  let faultCount = 0
  // Every fault occurs once before any occurs again.
  for (let deck: string[] = []; values.minutes ? Date.now() < end : faultCount < names.length; faultCount++) {
    if (deck.length === 0) deck = [...names]
    const [name = ''] = deck.splice(Math.floor(random() * deck.length), 1)
    const victims = await replicas.chooseVictims(random())
    checker.beginFault(name)
    await attempt(faults[name]!({ cluster, checker, replicas, victims }))
    await attempt(recover(`the recovery from "${name}"`))
  }
  usersLeft.abort()
  const changeCount = await changes
  const lastChange = Date.now()
  await attempt(waitFor('the last work', () => observedAt > lastChange && undone === 0))
  console.table({ faults: faultCount, 'changes to Websites': changeCount, ...checker.finish() })
}

async function stop(): Promise<void> {
  finished.abort()
  await replicas.delete(replicas.pods(), 'SIGKILL')
  await cluster.stop()
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void stop().then(() => process.exit(1)))
report(`Logs are in ${cluster.folder}`)
await run().finally(stop)
process.exitCode = checker.violations.length > 0 ? 1 : 0

// Reconciles per second of an operator with 16 shards, on 1, 2 and 4 processes and a real kube-apiserver.
//   node --conditions=@freshread/source benchmarks/client/shards/main.ts [--cpu]
// Each reconcile waits for 50 ms, or computes with --cpu, and then patches its object. Needs `pnpm build` and
// `pnpm oracle build`.
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { readOptions } from '../../../scripts/options.ts'
import { Cluster } from '../../../test/consistency/operator/cluster.ts'
import { bundle } from '../../../test/consistency/operator/guide.ts'
import { Pod } from '../../../test/consistency/operator/pod.ts'
import { KEYS, SHARDS } from './settings.ts'

const { values } = readOptions({ options: { cpu: { type: 'boolean', default: false } } })
const cluster = new Cluster(true)
const pods: Pod[] = []
/** The pod that printed each line. */
const done = new Map<string, string>()

async function waitFor(what: string, everyMs: number, isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (const deadline = Date.now() + 300_000; !(await isDone()); await sleep(everyMs)) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${what}; the logs are in ${cluster.folder}`)
  }
}

async function scaleTo(replicas: number, program: string): Promise<void> {
  for (let slot = pods.length; slot < replicas; slot++) {
    const name = `replica-${slot}`
    pods.push(new Pod(cluster, { name, slot, bundle: program, onLine: (line) => void done.set(line, name) }))
  }
  await waitFor('the shards to balance', 500, async () => {
    // Each replica also holds the operator's own Lease.
    return (await Promise.all(pods.map((pod) => pod.leases()))).every(
      (leases) => leases.length === SHARDS / replicas + 1,
    )
  })
  // A new holder passes over its keys once. Without a round, that is no work.
  await sleep(3000)
}

/** Times one reconcile of every key, until the slowest replica has finished. */
async function measure(round: string): Promise<{ readonly perSecond: number; readonly largestShare: number }> {
  const secrets = cluster.admin.resource('v1', 'secrets', { namespace: 'sites' })
  done.clear()
  const startedAt = performance.now()
  await secrets.create({ metadata: { name: 'round', labels: { round, work: values.cpu ? 'CPU' : 'waiting' } } })
  await waitFor('every key', 10, () => done.size === KEYS.length)
  const perSecond = KEYS.length / ((performance.now() - startedAt) / 1000)
  await secrets.delete('round')
  const shares = pods.map(({ name }) => [...done.values()].filter((pod) => pod === name).length)
  return { perSecond, largestShare: Math.max(...shares) }
}

try {
  await cluster.start({ withControllers: false })
  const program = join(cluster.folder, 'benchmark.mjs')
  bundle(join(import.meta.dirname, 'operator.ts'), program)
  const websites = cluster.admin.resource('example.com/v1', 'websites', { namespace: 'sites' })
  for (const name of KEYS) await websites.create({ metadata: { name }, spec: { image: 'web' } })
  const rows = []
  let baseline: number | undefined
  for (const replicas of [1, 2, 4]) {
    await scaleTo(replicas, program)
    const { perSecond, largestShare } = await measure(`of-${replicas}`)
    baseline ??= perSecond
    rows.push({
      replicas,
      'reconciles per second': Number(perSecond.toFixed(1)),
      ratio: Number((perSecond / baseline).toFixed(2)),
      'keys of the busiest replica': largestShare,
    })
  }
  console.table(rows)
} finally {
  await Promise.all(pods.map((pod) => pod.delete('SIGKILL')))
  await cluster.stop()
}

// The peak resident memory and the CPU time of the operator guide's bundle on the real server, for each NODE_OPTIONS.
// Each process reconciles every Website at its start, and again after every image has changed.
//   node --conditions=@freshread/source benchmarks/client/operator-memory.ts [--websites 2000] -- [NODE_OPTIONS...]
// It needs Linux, `pnpm build` and `pnpm oracle build`, and uses seven ports from $ORACLE_PORT.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type KubeObject, findCondition } from '@freshread/client'
import { readOptions } from '../../scripts/options.ts'
import { Cluster } from '../../test/consistency/operator/cluster.ts'
import { GUIDE, bundle } from '../../test/consistency/operator/guide.ts'
import { Pod } from '../../test/consistency/operator/pod.ts'

const TICKS_PER_SECOND = 100

const { values, positionals } = readOptions({
  options: { websites: { type: 'string', default: '2000' } },
  allowPositionals: true,
})
const count = Number(values.websites)
const cluster = new Cluster()
const websites = cluster.admin.resource<KubeObject & { spec: object }>('example.com/v1', 'websites').in('sites')
const program = join(cluster.folder, 'guide.mjs')

async function applyWebsites(): Promise<void> {
  const spec = { image: `web:${Date.now()}`, replicas: 1 }
  for (let index = 0; index < count; index++) {
    await websites.apply({ metadata: { name: `site-${index}` }, spec }, { fieldManager: 'benchmark' })
  }
}

async function isCurrent(): Promise<boolean> {
  const { items } = await websites.list().all()
  return items.every((one) => findCondition(one, 'Ready')?.observedGeneration === one.metadata?.generation)
}

/** Runs the operator until it has reconciled every Website. Then calls `change`, and waits for the operator again. */
async function measure(NODE_OPTIONS: string, change?: () => Promise<void>): Promise<Record<string, number>> {
  const reconciled = new Set<string>()
  let hasExited = false
  const pod = new Pod(cluster, {
    name: 'guide',
    slot: 0,
    bundle: program,
    env: { NODE_OPTIONS },
    onLine: (line) => /site-\d+/.exec(line)?.forEach((name) => reconciled.add(name)),
    onExit: () => (hasExited = true),
  })
  const waitFor = async (isDone: () => boolean | Promise<boolean>): Promise<void> => {
    for (; !(await isDone()); await sleep(5000)) {
      if (hasExited) throw new Error(`The operator exited; its log is in ${cluster.folder}`)
    }
  }
  try {
    await waitFor(() => reconciled.size === count)
    await change?.()
    await waitFor(isCurrent)
    const [, peakKiB] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pod.pid}/status`, 'utf8'))!
    const [user, system] = readFileSync(`/proc/${pod.pid}/stat`, 'utf8').split(' ').slice(13, 15).map(Number)
    return { 'peak MiB': Math.round(Number(peakKiB) / 1024), 'CPU seconds': (user! + system!) / TICKS_PER_SECOND }
  } finally {
    await pod.delete('SIGTERM')
  }
}

try {
  await cluster.start({ withControllers: false })
  bundle(join(GUIDE, 'main.ts'), program)
  await applyWebsites()
  // Creates the children, so that every measured process finds the same objects.
  await measure('')
  for (const options of ['', ...positionals]) console.log(options || 'defaults', await measure(options, applyWebsites))
} finally {
  await cluster.stop()
}

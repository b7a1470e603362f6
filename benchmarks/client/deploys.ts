// Counts the wrong results of two overlapping deploys of examples/backend on a real kube-apiserver, with and without runAction.
//   pnpm bench deploys
import { setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, KubeClient } from '@freshread/client'
import { KubeConfig } from '@kubernetes/client-node'
import { type Apps, type Release, createApps } from '../../examples/backend/apps.ts'
import { createHandlers } from '../../examples/backend/handlers.ts'
import type { RealServer } from '../../test/support/real-server/real-server.ts'
import { withServer } from './alternatives/with-server.ts'
import { SMALL_PRIORITY_LEVEL, occupySeats } from './small-priority-level.ts'
import { targetOf } from './target.ts'

const RUNS = 12
/** Spreads the runs over the four seconds of a stalled list and its Retry-After. */
const RUN_INTERVAL_MS = 330
const SECOND_CLICK_MS = 1500
const FAULT_MS = 8000

/** Calls `onStart` once the fault has begun, and `onEnd` as soon as a request can succeed again. */
type Fault = (server: RealServer, onStart: () => void, onEnd: () => void) => Promise<void>
type Outcome = 'right' | 'wrong, both succeeded' | 'a deploy failed'

const FAULTS: Readonly<Record<string, Fault>> = {
  async stall(server, onStart, onEnd) {
    await server.control('freeze', {})
    // A consistent list waits only if etcd has moved beyond the cache.
    await adminOf(server)
      .resource('v1', 'configmaps')
      .create({ metadata: { name: 'unseen' } })
    onStart()
    await sleep(FAULT_MS)
    await server.control('thaw', {})
    onEnd()
  },
  async throttling(server, onStart, onEnd) {
    await adminOf(server).apply(SMALL_PRIORITY_LEVEL, { fieldManager: 'benchmark' })
    await sleep(2000)
    const release = await occupySeats(targetOf(server, 'jane'))
    onStart()
    await sleep(FAULT_MS)
    release()
    onEnd()
  },
  async restart(server, onStart, onEnd) {
    // The server handles requests well before it is ready.
    const responds = (): Promise<boolean> =>
      fetch(`${server.base}/version`, { method: 'HEAD' }).then(
        ({ status }) => status < 500,
        () => false,
      )
    const onStopped = async (): Promise<void> => {
      onStart()
      while (!(await responds())) await sleep(50)
      onEnd()
    }
    await server.restart({ signal: 'SIGKILL', downMs: FAULT_MS, onStopped: () => void onStopped() })
  },
}

const BACKENDS: Readonly<Record<string, (apps: Apps) => Apps>> = { plain: (apps) => apps, lock: createHandlers }

const rows: Record<string, Record<Outcome | 'retries', number>> = {}
for (const [title, fault] of Object.entries(FAULTS)) {
  await withServer({ ConsistentListFromCacheSkipTimeoutFallback: true }, (server) => measure(server, title, fault))
}
console.table(rows)

function adminOf(server: RealServer): KubeClient {
  return new KubeClient({ baseURL: server.base }).with({ namespace: 'default' })
}

/** Both backends meet the same fault. Each run has its own app and session. */
async function measure(server: RealServer, title: string, fault: Fault): Promise<void> {
  const kubeConfig = new KubeConfig()
  kubeConfig.loadFromString(targetOf(server, 'jane').kubeconfig)
  const [began, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const runs: Promise<void>[] = []
  for (const [label, wrap] of Object.entries(BACKENDS)) {
    const row = (rows[`${title}, ${label}`] = {
      right: 0,
      'wrong, both succeeded': 0,
      'a deploy failed': 0,
      retries: 0,
    })
    for (let run = 0; run < RUNS; run++) {
      const name = `${label}-${run}`
      const session = new FreshReadSession({ timeoutMs: 120_000, warn() {} })
      const backend = wrap(createApps(kubeConfig, session))
      await backend.deploy(name, { image: 'v1', volumes: [] })
      const deployTwice = async (): Promise<void> => {
        await sleep(run * RUN_INTERVAL_MS)
        const secondClick = run % 2 ? ended.promise : sleep(SECOND_CLICK_MS)
        const [older, newer] = run % 4 < 2 ? [[], ['uploads']] : [['uploads'], []]
        const results = await Promise.allSettled([
          backend.deploy(name, { image: 'v2', volumes: older }),
          secondClick.then(() => backend.deploy(name, { image: 'v3', volumes: newer })),
        ])
        await ended.promise
        const failures = results.filter((result) => result.status === 'rejected')
        for (const { reason } of failures) console.log(`${title}, ${name}: ${String(reason)}`)
        const outcome = (await hasRelease(server, name, { image: 'v3', volumes: newer }))
          ? 'right'
          : 'wrong, both succeeded'
        row[failures.length > 0 ? 'a deploy failed' : outcome]++
        row.retries += session.stats().retry
        await session.close()
      }
      runs.push(began.promise.then(deployTwice))
    }
  }
  await fault(server, began.resolve, ended.resolve)
  await Promise.all(runs)
}

async function hasRelease(server: RealServer, name: string, { image, volumes }: Release): Promise<boolean> {
  const admin = adminOf(server)
  const { spec } = await admin.resource('apps/v1', 'deployments').get(name)
  const { items } = await admin.resource('v1', 'persistentvolumeclaims').list().all()
  const hasVolume = items.some(({ metadata }) => metadata?.name === `${name}.uploads` && !metadata.deletionTimestamp)
  return hasVolume === volumes.includes('uploads') && spec?.template.spec?.containers[0]?.image === image
}

// Sends three bursts of creates to five seats of a real kube-apiserver. Arguments select clients by their titles.
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { KubeClient } from '@freshread/client'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { SMALL_PRIORITY_LEVEL } from '../small-priority-level.ts'
import { CALLS, CLIENTS } from './clients.ts'

const BURSTS = 3

const known = Object.keys(CLIENTS)
const titles = process.argv.length > 2 ? process.argv.slice(2) : known
const unknown = titles.find((title) => !known.includes(title))
if (unknown) throw new TypeError(`Unknown client "${unknown}"; expected one of: ${known.join('; ')}`)

const server = new RealServer()
try {
  for (const title of titles) await measure(title)
} finally {
  await server.stop()
}

async function measure(title: string): Promise<void> {
  // The server's Retry-After grows with its recent rejections, so each client gets a new server.
  await server.start()
  const admin = new KubeClient({ baseURL: server.base })
  await admin.apply(SMALL_PRIORITY_LEVEL, { fieldManager: 'benchmark' })
  await sleep(2000)
  const target = { url: server.secureBase, token: 'jane' }
  const sendBurst = CLIENTS[title]!(target)
  const bystander = new Worker(new URL('bystander.ts', import.meta.url), { workerData: target })
  await once(bystander, 'message')

  const bursts = []
  for (let index = 0; index < BURSTS; index++) {
    const startedAt = performance.now()
    const { failures, requests, highestRetryAfter } = await sendBurst()
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10
    bursts.push({ failures, seconds, refusals: requests - (CALLS - failures), highestRetryAfter })
  }

  bystander.postMessage('stop', [])
  const [othersFailedGets] = await once(bystander, 'message')
  const { items } = await admin.resource('v1', 'configmaps', { namespace: 'default' }).list().all()
  const duplicates = items.length - bursts.reduce((sum, { failures }) => sum + CALLS - failures, 0)
  const metrics = await (await fetch(`${server.base}/metrics`)).text()
  const seats = Number(/current_limit_seats\{priority_level="small"\} (\d+)/.exec(metrics)?.[1])
  console.log(title, { seats, othersFailedGets, duplicates })
  console.table(bursts)
}

// Another client of the same priority level. It has its own thread, so that a burst cannot delay its timers.
import { once } from 'node:events'
import { parentPort, workerData } from 'node:worker_threads'
import { FreshReadSession } from '@freshread/client'
import { type Target, connectTo } from '../../../test/consistency/restarts/clients.ts'

const INTERVAL_MS = 200
const TIMEOUT_MS = 1500

const kube = connectTo(workerData as Target, new FreshReadSession({ share: false }))
const namespaces = kube.resource('v1', 'namespaces')
await namespaces.get('default')

const failures: Promise<boolean>[] = []
const timer = setInterval(() => {
  const get = namespaces.get('default', { timeoutMs: TIMEOUT_MS })
  failures.push(get.then(() => false).catch(() => true))
}, INTERVAL_MS)
parentPort!.postMessage('ready', [])

await once(parentPort!, 'message')
clearInterval(timer)
parentPort!.postMessage((await Promise.all(failures)).filter(Boolean).length, [])
await kube.close()

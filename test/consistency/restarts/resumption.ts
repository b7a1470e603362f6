// Changes an object while the server is down, and measures when an informer and `waitFor()` see the change. Times count
// from the first successful plain watch after the restart.
import { dirname } from 'node:path/posix'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, Informer, waitFor } from '@freshread/client'
import { type ConfigMap, type Target, axiosFor, connectTo, pathOf } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { FRESHREAD } from './contenders.ts'
import type { Report } from './traffic.ts'
import { until } from './until.ts'

const NAME = 'watched'
const LIMIT_MS = 3000
const GIVE_UP_MS = 30_000

/** Starts the watches. Call the returned function while the server is down. */
export async function watchResumption(cluster: Cluster, target: Target): Promise<() => Promise<Report>> {
  await cluster.create([{ metadata: { name: NAME } }])
  const { resumptions, close } = await startWatcher(target)
  return async () => {
    try {
      const body = { metadata: { name: NAME }, data: { changed: 'true' } }
      await cluster.admin.request({ method: 'PUT', path: pathOf(NAME), body })
      const http = axiosFor(target)
      await until('a read', () => http.get(pathOf(NAME)).then(Boolean, () => false))
      const readAt = performance.now()
      // The control is the streaming list that an informer needs after a restart. A get reads etcd, whereas such a list
      // waits for the cache, which takes seconds on a busy machine.
      const params = {
        watch: true,
        sendInitialEvents: true,
        resourceVersionMatch: 'NotOlderThan',
        allowWatchBookmarks: true,
      }
      await until('a watch', () =>
        http.get<Readable>(dirname(pathOf(NAME)), { params, responseType: 'stream', validateStatus: null }).then(
          ({ status, data }) => data.destroy() && status === 200,
          () => false,
        ),
      )
      const watchAt = performance.now()
      const givenUp = sleep(GIVE_UP_MS, Infinity, { ref: false })
      const rows: Report['rows'][number][] = [
        { name: 'plain axios', 'watch after reads, s': seconds(watchAt - readAt) },
      ]
      const violations = []
      for (const [kind, resumed] of Object.entries(resumptions)) {
        const ms = (await Promise.race([resumed, givenUp])) - watchAt
        rows.push({ name: FRESHREAD, [`${kind} after a plain watch, s`]: seconds(ms) })
        if (ms > LIMIT_MS) violations.push(`${FRESHREAD}: the ${kind} resumed ${Math.round(ms)} ms after a plain watch`)
      }
      return { rows, violations }
    } finally {
      await close()
    }
  }
}

interface Watcher {
  /** When the informer and `waitFor()` saw the change, or `Infinity` after a failure. */
  readonly resumptions: Readonly<Record<'informer' | 'wait', Promise<number>>>
  readonly close: () => unknown
}

async function startWatcher(target: Target): Promise<Watcher> {
  const kube = connectTo(target, new FreshReadSession())
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const informer = new Informer(maps, { fieldSelector: `metadata.name=${NAME}` })
  const updated = new Promise<number>((resolve) => {
    informer.on('update', (object) => isChanged(object) && resolve(performance.now()))
  })
  await informer.start().whenSynced()
  const wait = waitFor(maps, NAME, isChanged).then(
    () => performance.now(),
    () => Infinity,
  )
  const close = (): unknown => {
    informer.stop()
    return kube.close()
  }
  return { resumptions: { informer: updated, wait }, close }
}

function seconds(ms: number): number {
  return Math.round(ms / 100) / 10
}

function isChanged(object: ConfigMap | undefined): boolean {
  return object?.data?.['changed'] === 'true'
}

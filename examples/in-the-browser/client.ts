// What the client does in a page: pins and waits over axios' xhr adapter, a KubeClient's watch and an Informer over fetch.
import { FreshReadSession, Informer, KubeClient, type KubeObject } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { FakeClock } from '@freshread/core/testing'
import { setupKubeBrowser } from '@freshread/mock-server/browser'
import axios from 'axios'

interface ConfigMap extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
}

/** What happened, for a test to look at. */
export interface ClientOutcome {
  /** A read through the session while the cache was frozen, and what an abort during its wait left behind. */
  readonly fresh: string | undefined
  readonly aborted: string
  readonly timersAfterAbort: number
  /** After a delete that no list has confirmed. */
  readonly deleted: number | undefined
  /** What the informer told, across a 410 and a connection that broke. */
  readonly told: readonly string[]
  /** Types a watch gave until it was left, and how many watches were open then. */
  readonly watched: readonly string[]
  readonly watchesLeft: number
  readonly timersLeft: number
}

const BASE = 'https://cluster.example/k8s/clusters/one'
const MAPS = `${BASE}/api/v1/namespaces/default/configmaps`
const CACHED = { resourceVersion: '0' }

/** Runs it all on a clock that is stepped. */
export async function run(): Promise<ClientOutcome> {
  const clock = new FakeClock()
  const server = await setupKubeBrowser({ baseUrl: BASE, clock })
  const session = new FreshReadSession({ clock })
  const http = axios.create({ adapter: 'xhr' })
  attachFreshRead(http, session)
  const settle = async <T>(promise: Promise<T>): Promise<T> => {
    let settled = false
    const end = (): void => void (settled = true)
    promise.then(end, end)
    while (!settled) await clock.step(1000)
    return promise
  }
  try {
    // Whatever is held back is there, and has its timers.
    server.control.freeze()
    server.control.thaw()
    const idle = clock.pendingTimers
    const { data: made } = await http.post<ConfigMap>(MAPS, { metadata: { name: 'a' }, data: { n: '1' } })
    server.control.freeze()
    await http.put(`${MAPS}/a`, { ...made, data: { n: '2' } })

    const controller = new AbortController()
    const given = http.get(`${MAPS}/a`, { params: CACHED, signal: controller.signal }).catch((error: Error) => error)
    let waiting = false
    session.on('wait', () => (waiting = true))
    while (!waiting) await clock.step(1000)
    const before = clock.pendingTimers
    controller.abort()
    const aborted = ((await given) as Error).name
    const timersAfterAbort = clock.pendingTimers - before

    const fresh = (await settle(http.get<ConfigMap>(`${MAPS}/a`, { params: CACHED }))).data.data?.['n']
    await http.delete(`${MAPS}/a`)
    const gone = http.get(`${MAPS}/a`, { validateStatus: () => true, params: CACHED })
    const deleted = (await settle(gone)).status
    server.control.thaw()

    const kube = new KubeClient({ baseURL: BASE, session })
    const maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
    const informer = new Informer(maps, { labelSelector: 'show=yes' })
    const told: string[] = []
    const tell =
      (event: string) =>
      ({ metadata, data }: ConfigMap): void =>
        void told.push(`${event} ${metadata?.name} ${data?.['n']}`)
    informer.on('add', tell('add')).on('update', tell('update')).on('delete', tell('delete'))
    await settle(informer.start().whenSynced())
    const fresher = async (write: Promise<KubeObject>): Promise<void> => {
      await settle(informer.waitForFresh((await settle(write)).metadata!.resourceVersion!))
    }
    const labels = { show: 'yes' }
    await fresher(maps.create({ metadata: { name: 'b', labels }, data: { n: '1' } }))
    server.control.dropWatches()
    await fresher(maps.patch('b', { data: { n: '2' } }))
    await settle(server.control.restart())
    await fresher(maps.create({ metadata: { name: 'c', labels }, data: { n: '1' } }))
    informer.stop()

    const watched: string[] = []
    const watching = (async () => {
      for await (const { type } of maps.watch({ resourceVersion: '0' })) if (watched.push(type) === 2) break
    })()
    await settle(watching)
    await clock.step(2000)
    const { watches } = await settle(server.control.state())
    return {
      fresh,
      aborted,
      timersAfterAbort,
      deleted,
      told,
      watched,
      watchesLeft: watches,
      timersLeft: clock.pendingTimers - idle,
    }
  } finally {
    await session.close()
    await server.close()
  }
}

void run().then(
  (outcome) => (document.body.textContent = JSON.stringify(outcome)),
  (error: unknown) => (document.body.textContent = JSON.stringify({ error: String(error) })),
)

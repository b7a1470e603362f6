// Behaviour that no single operation shows: pinned reads, shared budgets, and failures of the user's own functions.
import { Controller, Informer, KubeClient, wrapFetch } from '@freshread/client'
import { configMap } from '../fixtures.ts'
import { maps, path, until } from '../operations.ts'
import { BASE, type Operation, type World } from '../run.ts'

const given = [configMap('a')]
const AFTER_WRITE = { kind: 'Read', only: /^GET/ } as const
const CALLS_SERVICE = { given, only: /livez/ }

/** Simulates a call through another library, which throws the failure that the network injects. */
async function callService({ network }: World): Promise<void> {
  const response = await network.fetch(`${BASE}/livez`)
  if (!response.ok) throw Object.assign(new Error('The service failed'), { code: response.status, response })
}

export const PROGRAMS: readonly Operation[] = [
  {
    ...AFTER_WRITE,
    name: 'a list after a write',
    async run(w) {
      await maps(w).create(configMap('new'))
      return maps(w).list().all()
    },
  },
  {
    ...AFTER_WRITE,
    name: 'a fetch at version 0 after a write',
    async run(w) {
      await maps(w).create(configMap('new'))
      return (await wrapFetch(w.network.fetch, w.session)(`${BASE}${path(w)}/new?resourceVersion=0`)).status
    },
  },
  {
    ...CALLS_SERVICE,
    name: 'a reconcile that throws',
    kind: 'Stream',
    run: (w) =>
      until((done) => {
        const reconcile = () => callService(w).then(done)
        return new Controller({ for: w.cache.of(maps(w)), reconcile }).run({ signal: w.signal })
      }),
  },
  {
    ...CALLS_SERVICE,
    name: 'an informer whose headers() throws',
    kind: 'Stream',
    run(w) {
      const { session, network, signal } = w
      const headers = () => callService(w).then(() => ({}))
      const kube = new KubeClient({
        baseURL: BASE,
        namespace: w.kube.namespace!,
        fetch: network.fetch,
        session,
        headers,
      })
      return new Informer(maps({ kube }), { signal }).start().whenSynced()
    },
  },
  {
    name: 'twenty informers for a minute',
    kind: 'Stream',
    given,
    async run(w) {
      let synced = 0
      for (let index = 0; index < 20; index++)
        new Informer(maps(w), { signal: w.signal }).on('add', () => synced++).start()
      await until((done) => w.clock.setTimeout(done, 60_000))
      return synced
    },
  },
]

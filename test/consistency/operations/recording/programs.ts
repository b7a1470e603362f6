// Behaviour that no single operation shows: defaults, pinned reads, shared state, and failures of the user's functions.
import assert from 'node:assert/strict'
import { Controller, Informer, KubeClient, deleteManifests, mayHaveBeenApplied, wrapFetch } from '@freshread/client'
import { APP, CRD, JOB, configMap } from '../fixtures.ts'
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

/** Adds an integer field to the CRD, and applies an object that sets it. */
function applyUpdatedCrd({ kube }: World, size: number): Promise<unknown> {
  const schema = { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer', minimum: 1 } } } }
  const crd = { ...CRD, spec: { ...CRD.spec, versions: [{ ...CRD.spec.versions[0], schema }] } }
  const app = { ...APP, size }
  return kube.apply([crd, app], { fieldManager: 'checker', force: true })
}

/** Creates an object, and fails unless a cached list includes it. */
async function createAndList(w: World, name: string): Promise<void> {
  await maps(w).create(configMap(name))
  const { items } = await maps(w).list({ resourceVersion: '0' }).all()
  assert.ok(items.some(({ metadata }) => metadata?.name === name))
}

export const PROGRAMS: readonly Operation[] = [
  { name: 'an apply with the default options', kind: 'Write', run: (w) => w.kube.apply(given) },
  { name: 'deleteManifests of a Job', kind: 'Write', given: [JOB], run: (w) => deleteManifests(w.kube, [JOB]) },
  { name: 'an apply of an updated CRD', kind: 'Write', given: [CRD], run: (w) => applyUpdatedCrd(w, 1) },
  {
    name: 'an apply of an updated CRD and an invalid object',
    kind: 'Write',
    given: [CRD],
    run: (w) => assert.rejects(applyUpdatedCrd(w, 0), /is invalid/),
  },
  {
    name: 'a create that is repeated while unsent',
    kind: 'Write',
    given,
    only: /^GET/,
    async run(w) {
      // The read lets the client notice an outage before the first write.
      await Promise.allSettled([maps(w).get('a', { timeoutMs: 3000 })])
      for (;;) {
        try {
          return await maps(w).create(configMap('new'), { timeoutMs: 10_000 })
        } catch (error) {
          if (mayHaveBeenApplied(error)) throw error
          await until((done) => w.clock.setTimeout(done, 1000))
        }
      }
    },
  },
  {
    ...AFTER_WRITE,
    name: 'a list after a write',
    async run(w) {
      await maps(w).create(configMap('new'))
      return maps(w).list().all()
    },
  },
  { ...AFTER_WRITE, name: 'a list at version 0 after a write', run: (w) => createAndList(w, 'new') },
  {
    ...AFTER_WRITE,
    name: 'overlapping lists at version 0 after writes',
    async run(w) {
      // Under a lag, some of the lists start before the first 504, and the others after it.
      const users = Array.from({ length: 10 }, async (_, index) => {
        await until((done) => w.clock.setTimeout(done, index * 700))
        await createAndList(w, `user-${index}`)
      })
      await Promise.all(users)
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

import { explore, type RunContext } from '@freshread/mock-server/explore'
import type { KubeServer } from '@freshread/mock-server'
import { expect, it } from 'vitest'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { Controller } from './controller.ts'
import { Informer } from '../cache/informer.ts'
import { KubeClient } from '../api/kube-client.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'

const isMade = ({ metadata }: KubeObject): boolean => !!metadata?.name?.startsWith('made-')

async function countMade(kube: KubeServer): Promise<number> {
  return ((await kube.dump('configmaps')) as readonly KubeObject[]).filter(isMade).length
}

/** Sees to it that there are two objects, of whatever names. `waits`: as controllers do, for what the last run wrote. */
async function makeTwo({ fetch, signal }: RunContext, waits = true): Promise<void> {
  const kube = new KubeClient({ baseURL: 'http://cluster', fetch })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const informer = new Informer(maps).on('error', () => {})
  if (!waits) informer.waitForSession = async () => {}
  const controller = new Controller({
    for: informer,
    async reconcile({ metadata }) {
      if (metadata?.name !== 'owner') return undefined
      const made = informer.store.list().filter(isMade)
      for (let i = made.length; i < 2; i++) await maps.create({ metadata: { generateName: 'made-' } })
      // To look again, as controllers do that are told of something else.
      return made.length < 2 ? { requeueAfterMs: 10 } : undefined
    },
  })
  controller.on('error', () => {})
  await controller.run({ signal })
}

const twoMade: Omit<Parameters<typeof explore>[0], 'run'> = {
  setup: (kube) => kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'owner' } }),
  always: async (kube) => expect(await countMade(kube)).toBeLessThanOrEqual(2),
  eventually: async (kube) => expect(await countMade(kube)).toBe(2),
}

it.each([
  // Caches that hear of nothing more, from before the first write and from between the two.
  '2 stale',
  '3 stale',
  // An answer that gets lost, of a write that is done.
  '2 unanswered, 3 stale',
  // A program that is started again, and first asks a replica which has not heard of its writes.
  '3 watchEnd, 4 crash, 5 replica 2',
  '3 crash, 4 stale',
])('makes what is missing, and nothing twice, under the schedule %j', async (only) => {
  await explore({ ...twoMade, run: makeTwo, schedules: { only } })
})

it('makes what is missing, and nothing twice, whenever its caches stand still and its watches end', async () => {
  const schedules = { upTo: 8, faults: ['stale', 'watchEnd'] } as const
  expect(await explore({ ...twoMade, run: makeTwo, schedules })).toMatchObject({ complete: true })
})

it('would make something twice if it did not wait for its own writes', async () => {
  const run = (context: RunContext): Promise<void> => makeTwo(context, false)
  await expect(explore({ ...twoMade, run, schedules: { faults: ['stale'] } })).rejects.toThrow(/'\d stale'/)
})

/** Creates an object, or finds that somebody has, and reads it from the cache. */
async function readBack(fetch: RunContext['fetch']): Promise<void> {
  const maps = 'http://cluster/api/v1/namespaces/default/configmaps'
  const headers = { 'content-type': 'application/json' }
  const { status } = await fetch(maps, { method: 'POST', headers, body: '{"metadata":{"name":"a"}}' })
  if (status === 201 || status === 409) expect((await fetch(`${maps}/a?resourceVersion=0`)).status).toBe(200)
}

it('shows a session what it wrote, or was refused for, whatever happens to its write and its read', async () => {
  const run = ({ fetch }: RunContext): Promise<void> => readBack(wrapFetch(fetch, new FreshReadSession()))
  const schedules = { upTo: 2, faults: ['stale', 'replica', 'conflict', 'lost'] } as const
  expect(await explore({ run, schedules })).toMatchObject({ unmet: [] })
  const without = explore({ run: ({ fetch }) => readBack(fetch), schedules })
  await expect(without).rejects.toThrow("'1 stale'")
})

/** Spends six requests on discovery and watches, then creates a child and records its name in the owner's status. */
async function createThenRecord({ fetch, signal }: RunContext): Promise<void> {
  for (const path of ['/api', '/apis', '/api/v1']) await fetch(path)
  const kube = new KubeClient({ baseURL: 'http://cluster', fetch })
  const resource = (name: string) => kube.resource('v1', name, { namespace: 'default' })
  const [pods, maps] = [resource('pods'), resource('configmaps')]
  const informer = new Informer(pods)
  const reconcile = async (): Promise<void> => {
    if ((informer.store.list()[0] as { status?: { message?: string } }).status?.message) return
    const child = await maps.create({ metadata: { generateName: 'made-' } })
    await pods.status.patch('owner', { status: { message: child.metadata?.name } })
  }
  const controller = new Controller({ for: informer, reconcile })
    .owns(new Informer(maps))
    .owns(new Informer(resource('secrets')))
  await controller.on('error', () => {}).run({ signal })
}

it('finds, with the default options, a child that is created twice', async () => {
  const spec = { containers: [{ name: 'c', image: 'i' }] }
  const explored = explore({
    setup: (kube) => kube.load({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'owner' }, spec }),
    run: createThenRecord,
    always: async (kube) => expect(await countMade(kube)).toBeLessThanOrEqual(1),
  })
  await expect(explored).rejects.toThrow(/under the schedule '\d+ unanswered'[^]*reconcile default\/owner throws: /)
})

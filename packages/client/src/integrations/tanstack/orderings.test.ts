import { setImmediate as nextTask } from 'node:timers/promises'
import { MutationObserver, QueryClient, QueryObserver } from '@tanstack/query-core'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Cluster, startCluster } from '../../../test/support/clusters/cluster.ts'
import { HeldNetwork } from '../../../test/support/stubs/held-network.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import { KubeCache, type ResourceClient } from '../../index.ts'
import { freshMutation, liveListQuery, liveObjectQuery } from '../../tanstack-query.ts'

type Maps = ResourceClient<ConfigMap>
type Name = 'a' | 'b'
type Step =
  | { type: 'write'; name: Name; change: 'set' | 'delete' | 'unlabel'; isOwn: boolean }
  | { type: 'response' | 'response and event'; index: number }
  | { type: 'event' | 'refetch' | 'cancel' | 'frame' }

/** A list and the object "a", as a page would render them. `undefined` means still loading. */
interface Page {
  readonly observers: readonly { subscribe(listener: () => void): () => void }[]
  list(): readonly ConfigMap[] | undefined
  object(): ConfigMap | null | undefined
  close(): unknown
}

const SELECTION = { labelSelector: 'shown=yes' }

function livePage(queryClient: QueryClient, maps: Maps): Page {
  const cache = new KubeCache()
  const list = new QueryObserver(queryClient, liveListQuery(queryClient, cache.of(maps, SELECTION)))
  const object = new QueryObserver(queryClient, liveObjectQuery(queryClient, cache.of(maps, SELECTION), 'a'))
  return {
    observers: [list, object],
    list: () => list.getCurrentResult().data,
    object: () => object.getCurrentResult().data,
    close: () => cache.close(),
  }
}

/** The values that one object has had, `undefined` while absent, and how far a query has come through them. */
class History {
  readonly values: (string | undefined)[] = [undefined]
  position = 0

  /** Returns false if the value can only be explained by going back. */
  advanceTo(object: ConfigMap | null | undefined): boolean {
    const index = this.values.indexOf(object?.data?.['value'], this.position)
    this.position = Math.max(this.position, index)
    return index >= 0
  }
}

let cluster: Cluster
beforeAll(async () => void (cluster = await startCluster()))
afterAll(() => cluster.close())

/** Plays the steps, then delivers everything. Returns the violations. */
async function play(steps: readonly Step[]): Promise<string[]> {
  const network = new HeldNetwork(cluster.fetch)
  const mapsOver = (fetch: Cluster['fetch']): Maps =>
    clientOf({ ...cluster, fetch }).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const [own, other] = [mapsOver(network.fetch), mapsOver(cluster.fetch)]
  const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false } } })
  const page = livePage(queryClient, own)
  const histories = { a: new History(), b: new History(), object: new History() }
  const existing = new Set<Name>()
  const violations: string[] = []
  const cancels = steps.some(({ type }) => type === 'cancel')
  let writes = 0

  const render = (when: string): void => {
    const [list, object] = [page.list(), page.object()]
    if (object !== undefined && !histories.object.advanceTo(object)) violations.push(`stale object ${when}`)
    if (!list) return
    if (list[1]?.metadata.name === 'a') violations.push(`rows out of order ${when}`)
    for (const name of ['a', 'b'] as const) {
      const row = list.find(({ metadata }) => metadata.name === name)
      if (!histories[name].advanceTo(row)) violations.push(`stale row ${name} ${when}`)
    }
  }
  const write = async (maps: Maps, { name, change }: Step & { type: 'write' }): Promise<unknown> => {
    const isShown = change !== 'unlabel'
    const value = String(++writes)
    const isDelete = change === 'delete' && existing.delete(name)
    histories[name].values.push(isShown && !isDelete ? value : undefined)
    if (name === 'a') histories.object.values.push(histories.a.values.at(-1))
    if (isDelete) return maps.delete(name)
    const object = { metadata: { name, labels: { shown: isShown ? 'yes' : 'no' } }, data: { value } }
    if (existing.has(name)) return maps.update(object)
    existing.add(name)
    return maps.create(object)
  }
  const lastOwnWrite: Partial<Record<Name, Promise<unknown>>> = {}
  const mutate = async (step: Step & { type: 'write' }): Promise<void> => {
    let position = 0
    // The session sends one object's writes in order, so a write enters the history after the previous one's response.
    const writeInTurn = async (previous: Promise<unknown> | undefined): Promise<unknown> => {
      await previous
      position = histories[step.name].values.length
      return write(own, step)
    }
    await new MutationObserver(
      queryClient,
      freshMutation(queryClient, own, () => (lastOwnWrite[step.name] = writeInTurn(lastOwnWrite[step.name]))),
    ).mutate(undefined)
    // A cancelled refetch shows nothing new.
    if (cancels) return
    for (const history of step.name === 'a' ? [histories.a, histories.object] : [histories.b]) {
      history.position = Math.max(history.position, position)
    }
    render('after its mutation')
  }
  const deliverAll = async (): Promise<void> => {
    for (let round = 0; round < 3 || !network.isIdle || queryClient.isMutating() || queryClient.isFetching(); round++) {
      if (round === 300) throw new Error('The page never settled')
      network.deliverResponse(0)
      network.deliverEvent()
      await nextTask()
      await cluster.clock.step(20)
    }
  }

  const onUpdate = (): void => render('on an update')
  // In 5.0, a cancel restores older data. That is repaired after the notification, but before a framework renders.
  const stops = page.observers.map((observer) =>
    observer.subscribe(cancels ? () => queueMicrotask(onUpdate) : onUpdate),
  )
  try {
    for (const step of steps) {
      if ('index' in step) network.deliverResponse(step.index)
      if (step.type.endsWith('event')) network.deliverEvent()
      if (step.type === 'refetch') void queryClient.invalidateQueries()
      if (step.type === 'frame') await cluster.clock.step(20)
      if (step.type === 'cancel') void queryClient.cancelQueries().then(() => queryClient.invalidateQueries())
      if (step.type === 'write' && step.isOwn) void mutate(step)
      if (step.type === 'write' && !step.isOwn) await write(other, step)
      await nextTask()
      await cluster.clock.step(0)
    }
    await deliverAll()
    for (const history of Object.values(histories)) history.position = history.values.length - 1
    if (!page.list() || page.object() === undefined) violations.push('still loading')
    render('at the end')
    return [...violations]
  } finally {
    for (const stop of stops) stop()
    await page.close()
    queryClient.clear()
    for (const name of existing) await other.delete(name)
  }
}

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      type: fc.constant('write'),
      name: fc.constantFrom('a', 'a', 'b'),
      change: fc.constantFrom('set', 'set', 'delete', 'unlabel'),
      isOwn: fc.boolean(),
    }),
  },
  { weight: 14, arbitrary: fc.record({ type: fc.constantFrom('response', 'response and event'), index: fc.nat(3) }) },
  { weight: 20, arbitrary: fc.record({ type: fc.constantFrom('event', 'event', 'event', 'refetch', 'frame') }) },
  { weight: 1, arbitrary: fc.constant({ type: 'cancel' }) },
)

/** Another client changes a new object while the mutation's refetch is in flight. */
const OVERTAKEN_REFETCH: Step[] = [
  { type: 'response and event', index: 0 },
  { type: 'response and event', index: 0 },
  { type: 'write', name: 'b', change: 'set', isOwn: true },
  { type: 'response and event', index: 0 },
  { type: 'write', name: 'b', change: 'set', isOwn: false },
  { type: 'event' },
  { type: 'event' },
]

/** A fetch sees an object that is absent in the frames before and after it. */
const SHORT_LIVED_OBJECT: Step[] = [
  { type: 'response and event', index: 0 },
  { type: 'frame' },
  { type: 'write', name: 'a', change: 'set', isOwn: true },
  { type: 'response and event', index: 0 },
  { type: 'write', name: 'a', change: 'delete', isOwn: false },
]

it('in any order, no live query goes back, rows stay sorted and the page converges [slow]', async () => {
  const holds = fc.property(fc.array(anyStep, { maxLength: 40, size: 'max' }), async (steps) => {
    expect(await play(steps)).toEqual([])
  })
  await fc.assert(holds, { numRuns: 30, examples: [[OVERTAKEN_REFETCH], [SHORT_LIVED_OBJECT]] })
})

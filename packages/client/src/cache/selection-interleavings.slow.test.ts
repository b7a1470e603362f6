// Under lag, reordered responses, concurrent readers and aborts, a view with namespaceSelector or shardSelector is
// never older than its session, converges on the server's state, and keeps no watch that it does not need.
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { FreshReadSession, KubeCache, KubeClient } from '../index.ts'
import { delay } from '../lib/clock.ts'
import { isInShard, parseShardSelector } from '../api/values/shard-selector.ts'
import { WEB, labelled } from '../../test/support/clusters/cache-setup.ts'
import { BASE, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../test/support/kube.ts'

const NAMESPACES = ['a', 'b', 'c']
const LOWER = "shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')"

const namespace = fc.constantFrom(...NAMESPACES)
const writer = fc.constantFrom('own', 'other')
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('label'), namespace, writer }) },
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constantFrom('write', 'write', 'write', 'delete'), namespace, writer }),
  },
  {
    weight: 9,
    arbitrary: fc.record({
      kind: fc.constantFrom('get', 'list', 'snapshot'),
      namespace,
      hasToken: fc.boolean(),
      abortAfterMs: fc.option(fc.nat(400), { freq: 2 }),
    }),
  },
  fc.record({
    kind: fc.constant('lag'),
    resource: fc.constantFrom('namespaces', 'configmaps'),
    ms: fc.constantFrom(0, 300, 1500),
  }),
  fc.record({ kind: fc.constant('pause'), ms: fc.constantFrom(100, 500, 2000) }),
  fc.record({ kind: fc.constant('disconnect') }),
)
const scenario = fc.record({
  sharding: fc.constantFrom('none', 'none', 'server', 'client'),
  isSubscribed: fc.boolean(),
  initialLagMs: fc.constantFrom(300, 1500),
  responseDelays: fc.array(fc.constantFrom(0, 0, 100, 400), { minLength: 1, maxLength: 5 }),
  steps: fc.array(step, { minLength: 30, maxLength: 40 }),
})
type Scenario = typeof scenario extends fc.Arbitrary<infer S> ? S : never

/** The states of one label or object, and the oldest one that each session may still see. */
class Timeline<State> {
  readonly states: State[]
  readonly floors = { own: 0, other: 0 }

  constructor(initial: State) {
    this.states = [initial]
  }

  get current(): State {
    return this.states.at(-1)!
  }

  record(state: State, writer: 'own' | 'other'): void {
    this.floors[writer] = this.states.push(state) - 1
  }

  floor(hasToken: boolean): number {
    return Math.max(this.floors.own, hasToken ? this.floors.other : 0)
  }
}

async function play({ sharding, isSubscribed, initialLagMs, responseDelays, steps }: Scenario): Promise<void> {
  // The server's uids decide the shards, and a seed must reproduce them.
  let state = 1
  const random = vi.spyOn(Math, 'random').mockImplementation(() => (state = (state * 48_271) % 0x7fffffff) / 0x7fffffff)
  const cluster = await startCluster({ featureGates: { ShardedListAndWatch: sharding === 'server' } })
  const { clock } = cluster
  const run = <T>(promise: Promise<T>): Promise<T> => settle(clock, promise)
  const watches = new Map<object, string>()
  let requests = 0
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const { pathname, searchParams } = new URL(url)
    if (searchParams.has('watch') && !init.signal?.aborted) {
      watches.set(init, pathname.split('/')[4] ?? 'namespaces')
      init.signal?.addEventListener('abort', () => watches.delete(init))
    }
    const response = await cluster.fetch(new Request(url, init))
    await delay(clock, responseDelays[requests++ % responseDelays.length]!, init.signal ?? undefined)
    return response
  }
  const session = new FreshReadSession({ clock, random: () => 0.5, warn: () => {} })
  const clients = { own: new KubeClient({ baseURL: BASE, session, fetch }), other: clientOf(cluster) }
  const cache = new KubeCache({ idleMs: Infinity })
  const shardSelector = sharding === 'none' ? '' : LOWER
  const maps = clients.own.resource<ConfigMap>('v1', 'configmaps')
  const view = cache.of(maps, { ...WEB, namespaceSelector: 'managed', shardSelector })
  const versionIfSelected = ({ metadata }: ConfigMap): string | undefined =>
    isInShard(parseShardSelector(shardSelector), metadata) ? metadata.resourceVersion : undefined

  // Each namespace has at most one object, which the model represents by its version.
  const model = new Map(
    NAMESPACES.map((name) => [
      name,
      { isMember: new Timeline(name !== 'c'), version: new Timeline<string | undefined>(undefined), exists: false },
    ]),
  )
  for (const [name, { isMember }] of model) {
    const labels = isMember.current ? { managed: 'yes' } : {}
    await run(clientOf(cluster).resource('v1', 'namespaces').create({ metadata: { name, labels } }))
  }
  const reported = new Map<string, ConfigMap>()
  const violations: unknown[] = []
  if (isSubscribed) {
    view.onChange((object, before) => {
      const key = (object ?? before)!.metadata.namespace!
      if (reported.get(key)?.metadata.uid !== before?.metadata.uid) violations.push({ object, before })
      if (object) reported.set(key, object)
      else reported.delete(key)
    })
  }

  let writing: Promise<unknown> = Promise.resolve()
  const write = async (kind: string, name: string, writer: 'own' | 'other'): Promise<void> => {
    const state = model.get(name)!
    const resource = clients[writer].resource<ConfigMap>('v1', 'configmaps', { namespace: name })
    if (kind === 'label') {
      const labels = { managed: state.isMember.current ? null : 'yes' }
      await clients[writer].resource('v1', 'namespaces').patch(name, { metadata: { labels } })
      state.isMember.record(labels.managed !== null, writer)
    } else if (kind === 'delete' && state.exists) {
      await resource.delete('x')
      state.exists = false
      state.version.record(undefined, writer)
    } else {
      const data = { n: String(state.version.states.length) }
      const written = await (state.exists ? resource.patch('x', { data }) : resource.create(labelled('x')))
      state.exists = true
      state.version.record(versionIfSelected(written), writer)
    }
  }

  const read = async (kind: string, name: string, wantsToken: boolean, signal: AbortSignal): Promise<void> => {
    const hasToken = wantsToken && kind !== 'snapshot'
    const token = hasToken && { session: new FreshReadSession({ clock }).fromToken(clients.other.session.toToken()) }
    const covered = (kind === 'get' ? [name] : NAMESPACES).map((each) => {
      const { isMember, version } = model.get(each)!
      return { each, isMember, version, from: [isMember.floor(hasToken), version.floor(hasToken)] as const }
    })
    let items: readonly (ConfigMap | undefined)[]
    if (kind === 'get') items = [await view.get('x', { namespace: name, signal, ...token })]
    else if (kind === 'list') items = await view.list({ signal, ...token })
    else {
      await view.waitForSession({ signal })
      // Without a subscriber, nothing loads a namespace that joined during the wait.
      if (!isSubscribed && !view.getSnapshot().items) return
      items = view.getSnapshot().items!
    }
    // The read may have seen a write whose response has not arrived.
    await writing
    for (const { each, isMember, version, from } of covered) {
      const seen = items.find((item) => item?.metadata.namespace === each)?.metadata.resourceVersion
      const [member, held] = [isMember.states.indexOf(true, from[0]), version.states.indexOf(seen, from[1])]
      const mayBeOutside = isMember.states.includes(false, from[0])
      if (!(member >= 0 && held >= 0) && !(seen === undefined && mayBeOutside)) {
        violations.push({ kind, each, seen, from, isMember: isMember.states, versions: version.states })
      } else if (seen && !hasToken && kind !== 'snapshot') {
        isMember.floors.own = Math.max(isMember.floors.own, member)
        version.floors.own = Math.max(version.floors.own, held)
      }
    }
  }

  try {
    for (const name of NAMESPACES) await run(write('write', name, 'own'))
    await run(view.waitForServer())
    for (const resource of ['namespaces', 'configmaps']) cluster.kube.control.lag(initialLagMs, { resource })
    const reads: Promise<unknown>[] = []
    for (const action of steps) {
      if ('writer' in action) await run((writing = write(action.kind, action.namespace, action.writer)))
      else if (action.kind === 'lag') cluster.kube.control.lag(action.ms, { resource: action.resource })
      else if (action.kind === 'pause') await run(delay(clock, action.ms))
      else if (action.kind === 'disconnect') cluster.kube.control.dropWatches()
      else {
        const caller = new AbortController()
        if (action.abortAfterMs !== null) clock.setTimeout(() => caller.abort('aborted'), action.abortAfterMs)
        const result = read(action.kind, action.namespace, action.hasToken, caller.signal)
        reads.push(result.catch((error: unknown) => error === 'aborted' || violations.push(error)))
      }
    }
    await run(Promise.all(reads))
    await run(view.waitForServer())
    await run(delay(clock, 3000))
    const members = NAMESPACES.filter((name) => model.get(name)!.isMember.current)
    const expected = members.flatMap((name) => model.get(name)!.version.current ?? [])
    const versionsOf = (objects: readonly ConfigMap[] = []) => objects.map(({ metadata }) => metadata.resourceVersion)
    expect(violations).toEqual([])
    expect(versionsOf(view.getSnapshot().items)).toEqual(expected)
    if (isSubscribed) expect(versionsOf(NAMESPACES.flatMap((name) => reported.get(name) ?? []))).toEqual(expected)
    expect([...watches.values()].sort()).toEqual([...members, 'namespaces'])
    await cache.close()
    expect(watches.size).toBe(0)
  } finally {
    await cache.close()
    await cluster.close()
    random.mockRestore()
  }
}

it('keeps the guarantees while namespaces join and leave', { timeout: 60_000 }, async () => {
  await fc.assert(fc.property(scenario, play), { numRuns: 20 })
})

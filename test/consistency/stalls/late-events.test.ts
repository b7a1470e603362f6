import { Controller, FreshReadSession, KubeCache, KubeClient, type SessionOptions } from '@freshread/client'
import { connect, runOperator } from '@freshread/client/node'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startTcpBalancer } from '../../../packages/client/test/support/tcp-balancer.ts'
import { freePort } from '../../support/net/listen.ts'
import { Balancer } from './balancer.ts'
import { LATE_EVENT_PROGRAMS, type LateEventProgram } from './late-events.ts'
import type { Handler } from './network.ts'
import { runUntilSettled } from './servers.ts'

const BASE = 'http://kube.test'
const STEPS = 5

/** A probe of a silent watch is not a whole list, because it asks for only one object. */
function isWholeList({ method, url }: Request): boolean {
  const { pathname, searchParams } = new URL(url)
  const isNarrow = searchParams.get('limit') === '1' || searchParams.has('fieldSelector')
  return method === 'GET' && pathname.endsWith('/configmaps') && !searchParams.has('watch') && !isNarrow
}

async function startReplicas(count: number, emulatedVersion = '1.37', options: SessionOptions = {}) {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const replicas = Array.from({ length: count }, () => createKubeServer({ clock, storage, emulatedVersion }))
  const cache = new KubeCache()
  onTestFinished(async () => {
    await cache.close()
    for (const replica of replicas) await replica.close()
  })
  for (const replica of replicas) await runUntilSettled(clock, replica.fetch('/api/v1/namespaces/default/configmaps'))
  const sent = { lists: 0, firstWatch: -1 }
  const handlers = replicas.map((replica, index): Handler => (request) => {
    if (isWholeList(request)) sent.lists++
    if (sent.firstWatch < 0 && request.url.includes('watch=')) sent.firstWatch = index
    return replica.fetch(request)
  })
  const session = new FreshReadSession({ ...options, clock, random: () => 0.5, warn() {} })
  const { handle } = new Balancer('request', handlers)
  const client = new KubeClient({ baseURL: BASE, session, fetch: (url, init) => handle(new Request(url, init)) })

  /** Loads a view, disturbs the replica that serves its watch, and runs the program. */
  async function play(
    program: LateEventProgram,
    disturb: (control: (typeof replicas)[number]['control']) => void,
    { kube = client, run = <T>(work: Promise<T>) => runUntilSettled(clock, work) } = {},
  ) {
    const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    const view = cache.of(maps)
    await run(view.list())
    sent.lists = 0
    disturb(replicas[sent.firstWatch]!.control)
    const stale = await run(program({ objects: maps, view }, STEPS))
    return { stale, lists: sent.lists }
  }
  return { clock, replicas, handlers, session, client, sent, play }
}

describe.each(Object.entries(LATE_EVENT_PROGRAMS))('a %s', (_, program) => {
  it.each([
    ['1.29', 8000],
    ['1.37', 8000],
    ['1.37', 20_000],
    ['1.38', 8000],
  ])('sends no list on Kubernetes %s at a lag of %d ms', async (version, lagMs) => {
    const { play } = await startReplicas(1, version)
    expect(await play(program, (control) => control.lag(lagMs))).toEqual({ stale: 0, lists: 0 })
  })

  it.each(['unpin', 'error'] as const)(
    'with fallback: %s sends a list for each step at a lag of 8 s',
    async (fallback) => {
      const { play } = await startReplicas(1, '1.37', { fallback })
      expect(await play(program, (control) => control.lag(8000))).toEqual({ stale: 0, lists: STEPS })
    },
  )

  it('leaves one stalled replica of three without a list, with balancing by request', async () => {
    const { play } = await startReplicas(3)
    expect(await play(program, (control) => control.freeze())).toEqual({ stale: 0, lists: 0 })
  })

  it('leaves one stalled replica of three without a list, with connect() and TCP balancing', async () => {
    const { clock, handlers, session, play } = await startReplicas(3)
    await using balancer = await startTcpBalancer(clock, handlers)
    const kube = connect({ ...balancer.target, session })
    const result = await play(program, (control) => control.freeze(), { kube, run: balancer.run })
    await kube.close()
    expect(result).toEqual({ stale: 0, lists: 0 })
  })
})

describe.each(['1.37', '1.38'])('on Kubernetes %s, an operator', (version) => {
  it.each(['a lag of 8 s', 'a frozen cache'])('keeps its Lease and liveness under %s', async (condition) => {
    const { clock, replicas, client, sent } = await startReplicas(1, version)
    const { control } = replicas[0]!
    const maps = client.resource('v1', 'configmaps', { namespace: 'default' })
    await maps.create({ metadata: { name: 'first' } })
    const stop = new AbortController()
    const port = await freePort()
    const reconciling = Promise.withResolvers<void>()
    let created = 0
    const reconcile = async (): Promise<void> => {
      if (created === 0) {
        sent.lists = 0
        if (condition === 'a frozen cache') control.freeze()
        else control.lag(8000)
      }
      await maps.create({ metadata: { name: `step-${created++}` } })
      reconciling.resolve()
    }
    const running = runOperator({
      name: 'late-events',
      client,
      port,
      host: '127.0.0.1',
      signal: stop.signal,
      controllers: ({ cache }) => [new Controller({ for: cache.of(maps), reconcile })],
    })
    // The operator rejects if it loses its Lease.
    await runUntilSettled(clock, Promise.race([reconciling.promise, running]))
    const statuses = new Set<number>()
    for (let seconds = 0; seconds < 90; seconds++) {
      await Promise.race([clock.step(1000), running])
      const response = await fetch(`http://127.0.0.1:${port}/livez`)
      await response.text()
      statuses.add(response.status)
    }
    const { lists } = sent
    control.thaw()
    control.lag(0)
    stop.abort()
    await runUntilSettled(clock, running)
    expect([...statuses]).toEqual([200])
    expect(created).toBeGreaterThanOrEqual(3)
    expect(lists).toBeLessThanOrEqual(condition === 'a frozen cache' ? created : 0)
  })
})

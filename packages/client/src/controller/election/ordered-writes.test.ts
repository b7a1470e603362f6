// A session sends the writes of one Lease in order, which must cost an election neither time nor a warning.
import { describe, expect, it, onTestFinished } from 'vitest'
import { BASE, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient, LeaderElector } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'

type Hang = (request: Request) => Promise<never>

async function setUp() {
  const cluster = await startCluster()
  const { clock } = cluster
  const stopped = new AbortController()
  onTestFinished(() => {
    stopped.abort()
    return cluster.close()
  })
  const warnings: string[] = []
  /** Each replaces the response to one PUT, which does not reach the server. */
  const hangs: Hang[] = []
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const request = new Request(url, init)
    const hang = request.method === 'PUT' ? hangs.shift() : undefined
    if (hang) return hang(request)
    await delay(clock, 10)
    return cluster.fetch(request)
  }
  const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => warnings.push(message) })
  const kube = new KubeClient({ baseURL: BASE, fetch, session })
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const start = (identity: string) => {
    const elector = new LeaderElector(leases, { name: 'l', identity, releaseOnCancel: true })
    const work = (signal: AbortSignal) => new Promise((resolve) => onAbort(signal, () => resolve(undefined)))
    return { elector, running: elector.run(work, { signal: stopped.signal }) }
  }
  const holder = async () => (await settle(clock, leases.get('l'))).spec!.holderIdentity
  return { clock, warnings, hangs, start, stop: () => stopped.abort(), holder }
}

describe.each<[string, Hang]>([
  ['obeys', ({ signal }) => new Promise((_, reject) => onAbort(signal, () => reject(signal.reason as Error)))],
  ['ignores', () => new Promise(() => {})],
])('a renewal that hangs in a transport that %s its signal', (_, hang) => {
  async function startHanging() {
    const setup = await setUp()
    const leader = setup.start('a')
    await setup.clock.step(100)
    setup.hangs.push(hang)
    await setup.clock.step(2000)
    expect(setup.hangs).toEqual([])
    return { ...setup, ...leader }
  }

  it('does not block the next one', async () => {
    const { clock, elector, warnings } = await startHanging()
    await clock.step(20_000)
    expect(elector.isLeader).toBe(true)
    expect(warnings).toEqual([])
  })

  it('does not delay the release', async () => {
    const { clock, running, stop, holder } = await startHanging()
    const stoppedAt = clock.now()
    stop()
    await settle(clock, running)
    expect(clock.now() - stoppedAt).toBeLessThan(500)
    expect(await holder()).toBe('')
  })
})

it('two candidates that share a session elect one leader without a warning', async () => {
  const { clock, start, warnings } = await setUp()
  const candidates = [start('a'), start('b')]
  await clock.step(10_000)
  expect(candidates.map(({ elector }) => elector.isLeader)).toEqual([true, false])
  expect(warnings).toEqual([])
})

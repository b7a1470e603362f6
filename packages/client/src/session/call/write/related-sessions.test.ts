import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { KubeClient } from '../../../api/kube-client.ts'
import { evictPod } from '../../../workloads/pod-eviction.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import type { SessionOptions } from '../../options.ts'
import { mayHaveBeenApplied } from '../../../failures/write-outcome.ts'

/** A server that needs 100 ms for a request, and throttles the first `throttled` ones for two seconds. */
function start(throttled = 1) {
  const clock = new FakeClock(0)
  const applied: { value: unknown; at: number }[] = []
  async function fetch(_url: string, { body }: RequestInit) {
    const isThrottled = throttled-- > 0
    await new Promise((resolve) => clock.setTimeout(() => resolve(0), 100))
    if (isThrottled)
      return Response.json({ kind: 'Status', code: 429 }, { status: 429, headers: { 'retry-after': '2' } })
    applied.push({ value: JSON.parse(body as string).value, at: clock.now() })
    return Response.json({ kind: 'Pod', metadata: { name: 'a' } })
  }
  const sessionOf = (options?: SessionOptions) => new FreshReadSession({ clock, random: () => 0, ...options })
  const kube = new KubeClient({ baseURL: 'https://kube.test', fetch, session: sessionOf() })
  const podsOf = (client: KubeClient) => client.resource('v1', 'pods', { namespace: 'default' })
  const forRequest = (token = 'ada', options?: SessionOptions) =>
    podsOf(kube.with({ token, session: sessionOf(options) }))
  const save = (pods: ReturnType<typeof podsOf>, value: string, name = 'a') => pods.patch(name, { value } as unknown)
  return { clock, kube, applied, sessionOf, podsOf, forRequest, save, order: () => applied.map(({ value }) => value) }
}

it("a retry does not undo the same user's newer saves", async () => {
  const { clock, forRequest, save, order } = start()
  void save(forRequest(), 'old')
  await clock.step(200)
  void save(forRequest(), 'new')
  void save(forRequest(), 'newest')
  await clock.step(10_000)
  expect(order()).toEqual(['old', 'new', 'newest'])
})

it("orders the original client's writes with those of a derived session", async () => {
  const { clock, kube, podsOf, sessionOf, save, order } = start()
  const derived = podsOf(kube.with({ session: sessionOf() }))
  void save(podsOf(kube), 'old')
  await clock.step(200)
  void save(derived, 'new')
  await clock.step(10_000)
  expect(order()).toEqual(['old', 'new'])
})

it("a client's first derived session waits for a retry that began before it existed", async () => {
  const { clock, kube, podsOf, sessionOf, save, order } = start()
  void save(podsOf(kube), 'old')
  await clock.step(200)
  void save(podsOf(kube.with({ session: sessionOf() })), 'new')
  await clock.step(10_000)
  expect(order()).toEqual(['old', 'new'])
})

it.each([
  ['another user', 'bob', 'a'],
  ['another object', 'ada', 'b'],
])('a retry does not hold %s', async (_, token, name) => {
  const { clock, forRequest, save, order } = start()
  void save(forRequest(), 'old')
  await clock.step(200)
  void save(forRequest(token), 'other', name)
  await clock.step(10_000)
  expect(order()).toEqual(['other', 'old'])
})

it('an impersonated user is the same with other groups', async () => {
  const { clock, kube, podsOf, sessionOf, save, order } = start()
  const inGroups = (...groups: string[]) =>
    podsOf(kube.with({ impersonate: { user: 'ada', groups }, session: sessionOf() }))
  void save(inGroups('a'), 'old')
  await clock.step(200)
  void save(inGroups('b'), 'new')
  await clock.step(10_000)
  expect(order()).toEqual(['old', 'new'])
})

it('an eviction holds nobody', async () => {
  const { clock, forRequest, save, order } = start()
  void evictPod(forRequest(), 'a')
  await clock.step(200)
  void save(forRequest(), 'label')
  await clock.step(10_000)
  expect(order()).toEqual(['label', undefined])
})

it('without a retry, related sessions write at the same time, also after one', async () => {
  const { clock, forRequest, save, applied } = start()
  void save(forRequest(), 'retried')
  await clock.step(10_000)
  for (let request = 0; request < 200; request++) void save(forRequest(), 'value')
  await clock.step(100)
  expect(applied).toHaveLength(201)
})

it('a waiting write fails unsent at its own limit, and holds no later one', async () => {
  const { clock, forRequest, save, order } = start(3)
  void save(forRequest(), 'old')
  await clock.step(200)
  const impatient = save(forRequest('ada', { maxWaitMs: 1000 }), 'impatient').catch((error) => error)
  void save(forRequest(), 'new')
  await clock.step(20_000)
  expect((await impatient).message).toContain('earlier write')
  expect(mayHaveBeenApplied(await impatient)).toBe(false)
  expect(order()).toEqual(['old', 'new'])
})

it('closing the retrying session releases the others', async () => {
  const { clock, forRequest, save, order } = start()
  const first = forRequest()
  const closed = save(first, 'old').catch((error) => error.code)
  await clock.step(200)
  void save(forRequest(), 'new')
  await first.client.session.close()
  await clock.step(200)
  expect(await closed).toBe('ERR_CLIENT_CLOSED')
  expect(order()).toEqual(['new'])
})

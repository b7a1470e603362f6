import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { BASE, settle } from '../../../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient, waitForManifests } from '../../../index.ts'
import { delay } from '../../../lib/clock.ts'

const JOBS = 40

/** Lets a wait time out for Jobs that each have one unschedulable pod. */
async function timeOut({ eventsPerPod = 1, namespaces = 1, podsMs = 100, eventsMs = 100, stopsClock = false }) {
  const clock = new FakeClock()
  const jobs = Array.from({ length: JOBS }, (_, at) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: `j${at}`, uid: `j${at}`, namespace: `n${at % namespaces}` },
    spec: { selector: { matchLabels: { job: `j${at}` } } },
  }))
  const pods = jobs.map(({ metadata }) => ({
    metadata: { ...metadata, uid: `pod-${metadata.uid}`, ownerReferences: [metadata] },
    status: { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] },
  }))
  const events = pods.flatMap(({ metadata }) =>
    Array.from({ length: eventsPerPod }, (_, at) => ({
      involvedObject: metadata,
      type: 'Warning',
      reason: `${metadata.name} ${at + 1}`,
      lastTimestamp: new Date(at * 1000).toISOString(),
    })),
  )
  const lists = { total: 0, open: 0, mostOpen: 0, lastEndMs: 0 }
  const startedAt = clock.now()
  const fetch = async (url: string, { signal }: RequestInit): Promise<Response> => {
    const { pathname, searchParams } = new URL(url)
    const name = pathname.split('/').at(-1)
    if (name === 'v1') return Response.json({ resources: [{ name: 'jobs', kind: 'Job', namespaced: true }] })
    if (name === 'jobs')
      return new Response(new ReadableStream().pipeThrough(new TransformStream(), { signal: signal! }))
    if (pathname.includes('/jobs/')) return Response.json(jobs.find(({ metadata }) => metadata.name === name))
    lists.total++
    lists.mostOpen = Math.max(lists.mostOpen, ++lists.open)
    await delay(clock, name === 'pods' ? podsMs : eventsMs, signal).finally(() => {
      lists.open--
      lists.lastEndMs = clock.now() - startedAt
    })
    const value = searchParams.get('fieldSelector')!.split('=')[1]!
    const items =
      name === 'pods' ? pods : events.filter(({ type, involvedObject }) => [type, involvedObject.uid].includes(value))
    return Response.json({ metadata: {}, items: items.slice(0, Number(searchParams.get('limit'))) })
  }
  const kube = new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock }) })
  const failed = waitForManifests(kube, jobs, { timeoutMs: 1000 }).catch((cause: unknown) => cause)
  const error = await (stopsClock ? clock.step(1000).then(() => failed) : settle(clock, failed))
  expect(clock.pendingTimers).toBe(0)
  return { lines: (error as Error).message.split('\n'), lists }
}

it.each([
  ['three shared lists', 1, 3],
  ['further lists only for the pods whose Events exceed the shared page', 13, 5],
])('finds the cause of every Job with %s [slow]', async (_, eventsPerPod, total) => {
  const { lines, lists } = await timeOut({ eventsPerPod })
  expect(lines.map((line) => line.split('latest warning: ')[1])).toEqual(
    Array.from({ length: JOBS }, (_each, at) => `j${at} ${eventsPerPod}`),
  )
  expect(lists.total).toBe(total)
})

it('describes every pod if the Events do not arrive in time', async () => {
  const { lines, lists } = await timeOut({ eventsMs: 60_000 })
  expect(lines.filter((line) => line.includes('Unschedulable'))).toHaveLength(JOBS)
  expect(lists.total).toBe(2)
})

it('shares the lists of each namespace if the objects are spread over several', async () => {
  expect((await timeOut({ namespaces: 4 })).lists.total).toBe(12)
})

it('starts no further lists after two real seconds if the clock stands still [slow]', async () => {
  expect((await timeOut({ namespaces: JOBS, stopsClock: true })).lists.total).toBe(32)
})

it('explains 16 objects at once, within two seconds for all namespaces', async () => {
  const { lines, lists } = await timeOut({ namespaces: JOBS, podsMs: 1500 })
  expect(lines).toHaveLength(JOBS)
  expect(lists).toMatchObject({ mostOpen: 32, open: 0, lastEndMs: 3000 })
})

it.each([
  [{ namespaces: JOBS, podsMs: 1500 }, '24 of 40'],
  [{ podsMs: 60_000 }, '40 of 40'],
  [{ eventsMs: 60_000 }, undefined],
  [{}, undefined],
])('counts the causes that it has left out with %j', async (options, count) => {
  const { lines } = await timeOut(options)
  expect(/Left out (.*) causes/.exec(lines.at(-1)!)?.[1]).toBe(count)
})

// A request that only explains an error must never replace it, or hold it back for long.
import { describe, expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import type { KubeClient } from '../kube-client.ts'
import { isNotFound } from '../kube-error.ts'
import { evictPod } from '../../workloads/pod-eviction.ts'
import { podLogs } from '../../workloads/logs/pod-logs.ts'

const NO_ROUTE = { reason: 'NotFound', message: 'the server could not find the requested resource', details: {} }
const NO_OBJECT = { reason: 'NotFound', message: '"a" not found', details: { name: 'a' } }
const things = (kube: KubeClient, namespace = 'default') => kube.resource('example.com/v1', 'things', { namespace })
const pods = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace: 'default' })

const FAILURES: Record<string, () => Response | Promise<Response>> = {
  'is forbidden': () => statusResponse(403),
  'is unauthorized': () => statusResponse(401),
  'is unavailable': () => statusResponse(503),
  'gets a sign-in page': () => new Response('<html>', { headers: { 'content-type': 'text/html' } }),
  'gets another document': () => Response.json({ resources: 7 }),
  'gets nothing from a stub': () => undefined as never,
  'is rejected by a stub': () => Promise.reject(new Error('Unexpected request')),
  'never ends': () => new Promise(() => {}),
}

describe.each<[string, object, (kube: KubeClient) => Promise<unknown>]>([
  ['list', NO_ROUTE, (kube) => things(kube).list().all()],
  ['watch', NO_ROUTE, (kube) => things(kube).watch().next()],
  ['get', NO_ROUTE, (kube) => things(kube).get('a')],
  ['delete without a namespace', NO_ROUTE, (kube) => things(kube, '').delete('a')],
  ['create', NO_ROUTE, (kube) => things(kube).create({ kind: 'Thing', metadata: { name: 'a' } })],
  ['status.patch', NO_OBJECT, (kube) => things(kube).status.patch('a', {})],
  ['status.patch of an unknown resource', NO_ROUTE, (kube) => things(kube).status.patch('a', {})],
  ['podLogs behind a gateway', NO_ROUTE, (kube) => podLogs(pods(kube), 'a')],
  ['podLogs', NO_OBJECT, (kube) => podLogs(pods(kube), 'a')],
  ['evictPod', NO_OBJECT, (kube) => evictPod(pods(kube), 'a')],
])('the 404 of %s', (_, status, call) => {
  it.each(Object.entries(FAILURES))('is thrown in time if the next request %s', async (_, fail) => {
    const { kube, clock, requests } = stubClient(() => (requests.length === 1 ? statusResponse(404, status) : fail()))
    const start = clock.now()
    const failure = call(kube).catch((error: unknown) => ({ error, waitedMs: clock.now() - start }))
    const { error, waitedMs } = (await settle(clock, failure)) as { error: unknown; waitedMs: number }
    expect(error).toMatchObject({ code: 404, status })
    expect(waitedMs).toBeLessThanOrEqual(5000)
  })
})

it('a write that needs discovery to find its scope outlasts one failure of discovery', async () => {
  const resources = [{ name: 'things', kind: 'Thing', namespaced: false }]
  const thing = { kind: 'Thing', metadata: { name: 'a', namespace: 'default' } }
  const responses = [
    statusResponse(404, NO_ROUTE),
    statusResponse(503),
    Response.json({ resources }),
    Response.json(thing),
  ]
  const { kube, clock } = stubClient(() => responses.shift()!)
  expect(await settle(clock, things(kube, '').create(thing))).toEqual(thing)
})

it('a write that needs discovery to find its scope waits longer than an explanation', async () => {
  const resources = [{ name: 'things', kind: 'Thing', namespaced: false }]
  const thing = { kind: 'Thing', metadata: { name: 'a', namespace: 'default' } }
  const { kube, clock } = stubClient(({ pathname }) => {
    if (pathname.includes('/namespaces/')) return statusResponse(404, NO_ROUTE)
    if (pathname.endsWith('/things')) return Response.json(thing)
    return new Promise((resolve) => clock.setTimeout(() => resolve(Response.json({ resources })), 20_000))
  })
  expect(await settle(clock, things(kube, '').create(thing))).toEqual(thing)
})

it('a write that needs discovery to find its scope sends one lookup, which is not optional', async () => {
  const resources = [{ name: 'things', kind: 'Thing', namespaced: false }]
  const thing = { kind: 'Thing', metadata: { name: 'a', namespace: 'default' } }
  const { kube, clock, requests } = stubClient(({ pathname }) => {
    if (pathname.includes('/namespaces/')) return statusResponse(404, NO_ROUTE)
    if (pathname.endsWith('/things')) return Response.json(thing)
    return new Promise((resolve) => clock.setTimeout(() => resolve(Response.json({ resources })), 6000))
  })
  await settle(clock, things(kube, '').create(thing))
  expect(requests.map(({ headers }) => headers.get('accept'))).toEqual(Array(3).fill('application/json'))
})

it('warns if slow discovery leaves a 404 unchecked', async () => {
  const respond = () => (requests.length === 1 ? statusResponse(404, NO_ROUTE) : new Promise<never>(() => {}))
  const { kube, clock, requests, warnings } = stubClient(respond)
  const deleting = kube.resource('v1', 'nodes', { namespace: 'default' }).delete('a')
  expect(await settle(clock, deleting.catch(isNotFound))).toBe(true)
  expect(warnings).toEqual([expect.stringContaining('may be about a wrong namespace or plural')])
})

it("apply() reports the write's 404 if discovery fails afterwards", async () => {
  const resources = [{ name: 'things', kind: 'Thing', namespaced: true }]
  const responses = [Response.json({ resources }), statusResponse(404, NO_ROUTE)]
  const { kube } = stubClient(() => responses.shift() ?? statusResponse(403))
  const applying = kube.apply(
    { apiVersion: 'example.com/v1', kind: 'Thing', metadata: { name: 'a' } },
    { fieldManager: 'test' },
  )
  await expect(applying).rejects.toMatchObject({ errors: [{ code: 404 }] })
})

import { expect, it, onTestFinished } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { wrapFetch } from '../../fetch.ts'
import { Controller, KubeCache, type KubeObject } from '../../index.ts'

function setUp(items: KubeObject[]) {
  const server = manualServer(items)
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  return { ...server, cache, view: cache.of(server.maps, { watchList: false }) }
}

it('lists the objects of an aggregated API that omits their namespace', async () => {
  const objects = [{ metadata: { name: 'a', resourceVersion: '5' } }]
  const { view } = setUp(objects)
  expect(await view.list()).toEqual(objects)
})

it('reads from the server if an aggregated API has no numeric versions', async () => {
  const { view, cache, overrides } = setUp([])
  const reasons: string[] = []
  cache.on('fallback', ({ reason }) => reasons.push(reason))
  const list = (items: object[]) => () => Response.json({ metadata: { resourceVersion: 'abc' }, items })
  overrides.set('list', list([]))
  await view.list()
  overrides.set('list', list([item('a', 5)]))
  expect(await view.list()).toEqual([item('a', 5)])
  expect(new Set(reasons)).toEqual(new Set(['unversioned']))
})

it('accepts a write that returns protobuf while a controller watches the resource', async () => {
  const { view, kube, clock } = setUp([])
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void new Controller({ for: view, reconcile: async () => {} }).run({ signal: stop.signal })
  await clock.step(0)
  const headers = { 'content-type': 'application/vnd.kubernetes.protobuf' }
  const fetch = wrapFetch(async () => new Response('k8s\0', { headers }), kube.session)
  const response = await fetch('http://kube.test/api/v1/namespaces/default/configmaps/a', {
    method: 'PUT',
    body: 'k8s\0',
  })
  expect(await response.text()).toBe('k8s\0')
})

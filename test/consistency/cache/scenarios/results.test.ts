import { Controller, type KubeObject, setControllerReference } from '@freshread/client'
import { describe, expect, it } from 'vitest'
import type { Fetch } from '../meter.ts'
import { Lab, namesOf } from './lab.ts'
import { withLaggingWatches, withSlow, withoutBookmarks } from './proxies.ts'

describe('guarantee 2', () => {
  it.each([
    { held: ['x', 'y'], left: ['y'] },
    { held: ['x'], left: [] },
  ])('hides a deletion that only a newly loaded replica has shown, out of $held', async ({ held, left }) => {
    const lab = new Lab()
    const other = lab.maps()
    for (const name of held) await lab.finish(other.create({ metadata: { name } }))
    const lag = { ms: 0 }
    const lagging = lab.cache().of(lab.maps(withLaggingWatches(lab, lag)))
    await lab.finish(lagging.list())
    lag.ms = 300
    await lab.finish(other.delete('x'))
    const user = lab.session()
    await lab.finish(lab.cache().of(lab.maps()).list({ session: user }))

    expect(namesOf(await lab.finish(lagging.list({ session: lab.session(user.toToken()) })))).toEqual(left)
  })
})

describe('guarantee 3', () => {
  it.each(['timeout', 'abort'])('returns an applied create in the handler of its %s', async (interruption) => {
    const lab = new Lab()
    const maps = lab.maps(withSlow('writes', lab, 500))
    const view = lab.cache().of(maps)
    await lab.finish(view.list())
    lab.server.control.lag(300)
    const controller = new AbortController()
    lab.clock.setTimeout(() => controller.abort(), 100)

    const limits = interruption === 'timeout' ? { timeoutMs: 100 } : { signal: controller.signal }
    const read = maps.create({ metadata: { name: 'a' } }, limits).then(
      () => 'not interrupted',
      () => view.get('a'),
    )
    expect(await lab.finish<unknown>(read)).toMatchObject({ metadata: { name: 'a' } })
  })
})

describe('guarantee 4', () => {
  it('does not delay a get for a finished or pending write to another object', async () => {
    const lab = new Lab()
    await lab.createMaps(3)
    const maps = lab.maps(withSlow('writes', lab, 500))
    const view = lab.cache().of(maps)
    await lab.finish(view.list())
    lab.server.control.freeze()
    await lab.finish(maps.patch('map-1', { data: { changed: 'yes' } }))
    const pending = maps.delete('map-2')

    expect(await lab.cost(() => view.get('map-0'))).toEqual({ ms: 0, requests: [] })
    await lab.finish(pending)
  })

  it('does not delay a list for a write that began after it', async () => {
    const lab = new Lab()
    const maps = lab.maps()
    const view = lab.cache().of(maps)
    await lab.finish(view.list())
    lab.server.control.lag(300)
    await lab.finish(maps.create({ metadata: { name: 'before' } }))
    lab.clock.setTimeout(() => void maps.create({ metadata: { name: 'after' } }), 200)

    expect((await lab.cost(() => view.list())).ms).toBeLessThan(400)
  })
})

describe('guarantee 5', () => {
  it('reconciles the owner of a child that was created and deleted during a lag', async () => {
    const lab = new Lab()
    const lag = { ms: 0 }
    const maps = lab.maps(withLaggingWatches(lab, lag))
    const secrets = lab.client(lab.fetch, maps.client.session).resource('v1', 'secrets', { namespace: 'default' })
    const cache = lab.cache()
    const children = cache.of(maps)
    let created = 0
    const controller = new Controller({
      for: cache.of(secrets),
      async reconcile(owner) {
        if (await children.get('child')) return
        await maps.create(setControllerReference(owner, { metadata: { name: 'child', namespace: 'default' } }))
        created++
      },
    })
    void controller.owns(children).run({ signal: lab.signal })
    await lab.finish(children.list())
    lag.ms = 1500
    await lab.finish(secrets.create({ metadata: { name: 'owner' } }))
    await lab.clock.step(10)
    expect(created).toBe(1)

    await lab.finish(lab.maps().delete('child'))
    await lab.finish(children.list())
    await lab.clock.step(10_000)
    expect(created).toBe(2)
  })
})

describe('guarantee 6', () => {
  /**
   * Possible responses to a Namespace's deletion. The last two lack `spec.finalizers`, so they suggest that it is gone.
   */
  const DELETE_RESPONSES: Record<string, (namespace: KubeObject) => object> = {
    'the object': (namespace) => namespace,
    'its metadata': ({ metadata }) => ({ apiVersion: 'meta.k8s.io/v1', kind: 'PartialObjectMetadata', metadata }),
    'a Status': ({ metadata }) => ({
      kind: 'Status',
      status: 'Success',
      details: { name: 'shop', uid: metadata?.uid },
    }),
  }

  it.each(Object.keys(DELETE_RESPONSES))(
    'lists a new, Terminating Namespace whose delete returned %s',
    async (form) => {
      const lab = new Lab()
      const fetch: Fetch = async (url, init) => {
        const response = await lab.fetch(url, init)
        if (init.method !== 'DELETE') return response
        return Response.json(DELETE_RESPONSES[form]!((await response.json()) as KubeObject))
      }
      const namespaces = lab.client(fetch).resource('v1', 'namespaces')
      const view = lab.cache().of(namespaces, { labelSelector: 'team=shop' })
      await lab.finish(view.list())
      lab.server.control.lag(300)
      await lab.finish(
        lab
          .client()
          .resource('v1', 'namespaces')
          .create({ metadata: { name: 'shop', labels: { team: 'shop' } } }),
      )
      await lab.finish(
        lab
          .maps()
          .in('shop')
          .create({ metadata: { name: 'held', finalizers: ['example.com/keep'] } }),
      )
      await lab.finish(namespaces.delete('shop'))
      await lab.finish(view.list())

      await lab.finish(view.waitForServer())
      expect(namesOf(await lab.finish(view.list()))).toContain('shop')
      expect(await lab.finish(view.get('shop'))).toMatchObject({ status: { phase: 'Terminating' } })
    },
  )

  it('stores the defaults of an upgraded CRD when it reloads', async () => {
    const lab = new Lab()
    const kube = lab.client()
    const crds = kube.resource<KubeObject & { spec: object }>('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    const versionsWith = (size: object): object[] => {
      const spec = { type: 'object', properties: { size: { type: 'integer', ...size } } }
      return [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
        },
      ]
    }
    const names = { plural: 'widgets', kind: 'Widget' }
    const spec = { group: 'example.com', scope: 'Cluster', names, versions: versionsWith({}) }
    await lab.finish(crds.create({ metadata: { name: 'widgets.example.com' }, spec }))
    await lab.clock.step(5000)
    const widgets = kube.resource<KubeObject & { spec: object }>('example.com/v1', 'widgets')
    await lab.finish(
      widgets.create({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, spec: {} }),
    )
    const view = lab.cache().of(widgets)
    await lab.finish(view.list())

    await lab.finish(crds.patch('widgets.example.com', { spec: { versions: versionsWith({ default: 3 }) } }))
    await lab.writeElsewhere()
    await lab.finish(lab.server.control.restart())
    await lab.clock.step(10_000)
    expect(await lab.finish(lab.client().resource('example.com/v1', 'widgets').get('a'))).toMatchObject({
      spec: { size: 3 },
    })
    const loads = lab.meter.requests.filter(({ text }) => /widgets\?.*(sendInitialEvents|limit=500)/.test(text))
    expect(loads.length).toBeGreaterThan(1)
    expect(await lab.finish(view.get('a'))).toMatchObject({ spec: { size: 3 } })
  })
})

describe('availability', () => {
  it.each([5, 501])("lists %i objects while the server's cache is stalled", async (count) => {
    const lab = new Lab()
    await lab.createMaps(count)
    const maps = lab.maps()
    const view = lab.cache().of(maps)
    await lab.finish(view.waitForSession())
    lab.server.control.freeze()
    await lab.finish(maps.create({ metadata: { name: 'new' } }))

    expect(await lab.finish(view.list())).toHaveLength(count + 1)
  })

  it('syncs a busy collection within a minute behind a proxy that drops bookmarks', async () => {
    const lab = new Lab()
    await lab.createMaps(1)
    const writer = lab.maps()
    const view = lab.cache().of(lab.maps(withoutBookmarks(lab)))
    view.subscribe(() => {})

    for (let seconds = 0; seconds < 65; seconds += 5) {
      await lab.finish(writer.patch('map-0', { data: { seconds: String(seconds) } }))
      await lab.clock.step(5000)
    }
    expect(view.getSnapshot().items).toMatchObject([{ data: { seconds: '60' } }])
  })
})

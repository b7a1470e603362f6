import type { FreshReadSession, KubeClient, ResourceClient } from '@freshread/client'
import { expect, it } from 'vitest'
import { type ConfigMap, Lab } from './lab.ts'

type Maps = ResourceClient<ConfigMap>

const change = { data: { changed: 'yes' } }

/**
 * The calls that a session makes before it exports its token. Each entry makes or observes all of its changes through
 * that session, so a read with the token must show them all.
 */
const HISTORIES: Record<string, (maps: Maps, other: Maps, kube: KubeClient) => Promise<unknown>> = {
  'a create': (maps) => maps.create({ metadata: { name: 'new' } }),
  'a patch': (maps) => maps.patch('map-0', change),
  'a delete': (maps) => maps.delete('map-0'),
  'a patch and a delete': (maps) => maps.patch('map-1', change).then(() => maps.delete('map-0')),
  'a delete and a patch': (maps) => maps.delete('map-0').then(() => maps.patch('map-1', change)),
  'a collection delete': (maps) => maps.deleteCollection({ labelSelector: 'id=0' }),
  'a conflict': async (maps, other) => {
    await other.patch('map-0', change)
    await expect(maps.create({ metadata: { name: 'map-0' } })).rejects.toMatchObject({ code: 409 })
  },
  'a 404': async (maps, other) => {
    await other.delete('map-0')
    await expect(maps.get('map-0')).rejects.toMatchObject({ code: 404 })
  },
  'a live list': (maps, other) => other.delete('map-0').then(() => maps.list().all()),
  'more writes than a token can name': async (maps) => {
    await maps.delete('map-0')
    for (let count = 0; count < 60; count++) {
      await maps.create({ metadata: { name: `new-${count}` } })
      if (count % 2) await maps.delete(`new-${count}`)
    }
  },
  'an object with more labels than a token can carry': (maps) => {
    const labels = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`label-${index}`, 'yes']))
    return maps.patch('map-0', { metadata: { labels } })
  },
  'a delete before writes to 15 other resources': (maps, _, kube) =>
    maps.delete('map-0').then(() => missResources(kube, 15)),
  'a patch before more resources than a token can name': (maps, _, kube) =>
    maps.patch('map-0', change).then(() => missResources(kube, 60)),
}

/** Makes the session track `count` more resources, by sending a delete that returns 404 to each. */
async function missResources(kube: KubeClient, count: number): Promise<void> {
  for (let index = 0; index < count; index++) {
    await expect(kube.resource('example.com/v1', `things${index}`).delete('a')).rejects.toMatchObject({ code: 404 })
  }
}

it.each(Object.keys(HISTORIES))("a token makes another process's reads reflect %s", async (history) => {
  const lab = new Lab()
  await lab.createMaps(2)
  const view = lab.cache().of(lab.maps())
  await lab.finish(view.list())
  lab.server.control.lag(400)
  const writer = lab.session()
  await lab.finish(HISTORIES[history]!(lab.maps(lab.fetch, writer), lab.maps(), lab.client(lab.fetch, writer)))

  const session = (): FreshReadSession => lab.session().fromToken(writer.toToken())
  const [one, cached, live] = await lab.finish(
    Promise.all([
      view.get('map-0', { session: session() }),
      view.list({ session: session() }),
      lab.maps(lab.fetch, session()).list({ resourceVersion: '0' }).all(),
    ]),
  )
  const expected = (await lab.finish(lab.maps().list().all())).items.map(({ metadata }) => metadata)
  expect(one?.metadata).toEqual(expected.find((metadata) => metadata?.name === 'map-0'))
  expect(cached.map(({ metadata }) => metadata)).toEqual(expected)
  expect(live.items.map(({ metadata }) => metadata)).toEqual(expected)
})

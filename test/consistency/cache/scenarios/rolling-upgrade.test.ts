import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as current from '@freshread/client'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { extractRelease } from '../../../compatibility/project.ts'
import { BASE } from '../../sessions/network.ts'
import { type ConfigMap, Lab } from './lab.ts'

type Client = typeof current
type Maps = current.ResourceClient<ConfigMap>

const RELEASES = ['51fb0dd', 'cf41204'] as const
const clients = { current } as Record<'current' | (typeof RELEASES)[number], Client>
let folder: string

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'freshread-'))
  for (const release of RELEASES) {
    const project = join(folder, release)
    extractRelease(project, release, ['packages/client/package.json', 'packages/client/src'])
    const dependencies = join(import.meta.dirname, '../../../../packages/client/node_modules')
    symlinkSync(dependencies, join(project, 'node_modules'), 'junction')
    clients[release] = (await import(pathToFileURL(join(project, 'packages/client/src/index.ts')).href)) as Client
  }
})

afterAll(() => rmSync(folder, { recursive: true }))

const change = { data: { changed: 'yes' } }

/**
 * The calls that a session makes before it exports its token. Each entry makes or observes all of its changes through
 * that session, so a read with the token must show them all.
 */
const HISTORIES: Record<string, (maps: Maps, other: Maps, kube: current.KubeClient) => Promise<unknown>> = {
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
async function missResources(kube: current.KubeClient, count: number): Promise<void> {
  for (let index = 0; index < count; index++) {
    await expect(kube.resource('example.com/v1', `things${index}`).delete('a')).rejects.toMatchObject({ code: 404 })
  }
}

const PAIRS = RELEASES.flatMap((release) => [['current', release] as const, [release, 'current'] as const])

describe.each(PAIRS)('during an upgrade, a token of the %s code', (writer, reader) => {
  it.each(Object.keys(HISTORIES))(`makes the ${reader} code reflect %s`, async (history) => {
    const lab = new Lab()
    const sessionOf = (client: Client): current.FreshReadSession =>
      new client.FreshReadSession({ clock: lab.clock, warn: () => {} })
    const kubeOf = (client: Client, session = sessionOf(client)): current.KubeClient =>
      new client.KubeClient({ baseURL: BASE, session, fetch: lab.fetch })
    const mapsOf = (client: Client, session?: current.FreshReadSession): Maps =>
      kubeOf(client, session).resource('v1', 'configmaps', { namespace: 'default' })
    await lab.createMaps(2)
    const cache = new clients[reader].KubeCache()
    onTestFinished(() => cache.close())
    const view = cache.of(mapsOf(clients[reader]))
    await lab.finish(view.list())
    lab.server.control.lag(400)
    const maps = mapsOf(clients[writer])
    await lab.finish(HISTORIES[history]!(maps, lab.maps(), kubeOf(clients[writer], maps.client.session)))

    const session = (): current.FreshReadSession => sessionOf(clients[reader]).fromToken(maps.client.session.toToken())
    const [one, cached, live] = await lab.finish(
      Promise.all([
        view.get('map-0', { session: session() }),
        view.list({ session: session() }),
        mapsOf(clients[reader], session()).list({ resourceVersion: '0' }).all(),
      ]),
    )
    const expected = (await lab.finish(lab.maps().list().all())).items.map(({ metadata }) => metadata)
    expect(one?.metadata).toEqual(expected.find((metadata) => metadata?.name === 'map-0'))
    expect(cached.map(({ metadata }) => metadata)).toEqual(expected)
    expect(live.items.map(({ metadata }) => metadata)).toEqual(expected)
  })
})

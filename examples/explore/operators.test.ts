import { explore } from '@freshread/mock-server/explore'
import type { KubeServer } from '@freshread/mock-server'
import { describe, expect, test } from 'vitest'
import {
  cluster,
  reconcileSetting,
  reconcileSize,
  reconcileVolume,
  user,
  type Thing,
  type Variant,
} from './operators.ts'

async function things(server: KubeServer): Promise<readonly Thing[]> {
  return (await server.dump('configmaps')) as readonly Thing[]
}

const thing = (name: string, data: Thing['data']): Thing => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  ...(data && { data }),
})

async function dataOf(server: KubeServer, name: string): Promise<Thing['data']> {
  return (await things(server)).find(({ metadata }) => metadata.name === name)?.data
}

describe('an operator that removes the volumes of deleted clusters', () => {
  const play = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) => server.load(cluster),
      run: (context) => reconcileVolume(context, variant),
      always: async (server) => {
        const all = await things(server)
        const living = all.filter(
          ({ metadata, data }) => metadata.deletionTimestamp === undefined && data?.['provisioned'],
        )
        for (const { metadata } of living) {
          expect(all.map((volume) => volume.metadata.labels?.['owner'])).toContain(metadata.uid)
        }
      },
      others: user,
      schedules: { upTo: 8, faults: ['replica'], limit: 1000 },
    })

  test('removes the volume of a living one when a replica shows it the deletion of the former', async () => {
    const story =
      /the user deletes the cluster[^]*the user makes it again[^]*another replica answers[^]*DELETE configmaps/
    await expect(play({ mended: false })).rejects.toThrow(story)
  })

  test('never does when it looks for the UID', async () => {
    expect(await play({ mended: true })).toMatchObject({ complete: true })
  })
})

describe('an operator that lets volumes grow', () => {
  const play = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) =>
        server.load(
          Object.entries({ db: '15Gi', 'db-set': '10Gi', 'db-volume': '10Gi' }).map(([name, size]) =>
            thing(name, { size }),
          ),
        ),
      run: (context) => reconcileSize(context, variant),
      eventually: async (server) => expect(await dataOf(server, 'db-volume')).toEqual({ size: '15Gi' }),
      schedules: { faults: ['crash'] },
    })

  test('forgets the volume when it is killed in between', async () => {
    await expect(play({ mended: false })).rejects.toThrow("under the schedule '4 crash'")
  })

  test('never does when it looks at the volume itself', async () => {
    expect(await play({ mended: true })).toMatchObject({ complete: true })
  })
})

describe('an operator that restarts a program for a new setting', () => {
  const play = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) =>
        server.load(
          Object.entries({ db: 'new', 'db-file': 'old', 'db-program': 'old' }).map(([name, setting]) =>
            thing(name, { setting }),
          ),
        ),
      run: (context) => reconcileSetting(context, variant),
      eventually: async (server) => expect(await dataOf(server, 'db-program')).toEqual({ setting: 'new' }),
      schedules: { faults: ['crash'], upTo: 8 },
    })

  test('forgets to when it is killed before it has noted that', async () => {
    await expect(play({ mended: false })).rejects.toThrow("under the schedule '4 crash'")
  })

  test('never does when it looks at what the program was started with', async () => {
    expect(await play({ mended: true })).toMatchObject({ complete: true })
  })
})

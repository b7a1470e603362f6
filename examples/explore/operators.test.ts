import { explore } from '@freshread/mock-server/explore'
import type { KubeServer } from '@freshread/mock-server'
import { describe, expect, test } from 'vitest'
import {
  cluster,
  reconcileSetting,
  reconcileSize,
  reconcileVolume,
  userActions,
  type ConfigMap,
  type Variant,
} from './operators.ts'

async function storedConfigMaps(server: KubeServer): Promise<readonly ConfigMap[]> {
  return (await server.dump('configmaps')) as readonly ConfigMap[]
}

const configMap = (name: string, data: ConfigMap['data']): ConfigMap => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  ...(data && { data }),
})

async function dataOf(server: KubeServer, name: string): Promise<ConfigMap['data']> {
  return (await storedConfigMaps(server)).find(({ metadata }) => metadata.name === name)?.data
}

describe('an operator that cleans up the volumes of deleted clusters', () => {
  const exploreOperator = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) => server.load(cluster),
      run: (context) => reconcileVolume(context, variant),
      always: async (server) => {
        const all = await storedConfigMaps(server)
        const activeClusters = all.filter(
          ({ metadata, data }) => metadata.deletionTimestamp === undefined && data?.['provisioned'],
        )
        for (const { metadata } of activeClusters) {
          expect(all.map((volume) => volume.metadata.labels?.['owner'])).toContain(metadata.uid)
        }
      },
      others: userActions,
      schedules: { upTo: 8, faults: ['replica'], limit: 1000 },
    })

  test('deletes the volume of a recreated cluster when a stale replica returns the old, terminating cluster', async () => {
    const expectedTrace =
      /the user deletes the cluster[^]*the user recreates the cluster[^]*another replica answers[^]*DELETE configmaps/
    await expect(exploreOperator({ fixed: false })).rejects.toThrow(expectedTrace)
  })

  test('keeps the new volume when it selects volumes by UID', async () => {
    expect(await exploreOperator({ fixed: true })).toMatchObject({ complete: true })
  })
})

describe('an operator that resizes volumes', () => {
  const exploreOperator = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) =>
        server.load(
          Object.entries({ db: '15Gi', 'db-statefulset': '10Gi', 'db-volume': '10Gi' }).map(([name, size]) =>
            configMap(name, { size }),
          ),
        ),
      run: (context) => reconcileSize(context, variant),
      eventually: async (server) => expect(await dataOf(server, 'db-volume')).toEqual({ size: '15Gi' }),
      schedules: { faults: ['crash'] },
    })

  test('skips the resize when it crashes after deleting the StatefulSet', async () => {
    await expect(exploreOperator({ fixed: false })).rejects.toThrow("under the schedule '4 crash'")
  })

  test('resizes the volume despite a crash when it checks the size of the volume', async () => {
    expect(await exploreOperator({ fixed: true })).toMatchObject({ complete: true })
  })
})

describe('an operator that restarts a pod to apply a new setting', () => {
  const exploreOperator = (variant: Variant): Promise<unknown> =>
    explore({
      setup: (server) =>
        server.load(
          Object.entries({ db: 'new', 'db-file': 'old', 'db-pod': 'old' }).map(([name, setting]) =>
            configMap(name, { setting }),
          ),
        ),
      run: (context) => reconcileSetting(context, variant),
      eventually: async (server) => expect(await dataOf(server, 'db-pod')).toEqual({ setting: 'new' }),
      schedules: { faults: ['crash'], upTo: 8 },
    })

  test('skips the restart when it crashes before setting needsRestart', async () => {
    await expect(exploreOperator({ fixed: false })).rejects.toThrow("under the schedule '4 crash'")
  })

  test('restarts the pod despite a crash when it checks the setting of the running pod', async () => {
    expect(await exploreOperator({ fixed: true })).toMatchObject({ complete: true })
  })
})

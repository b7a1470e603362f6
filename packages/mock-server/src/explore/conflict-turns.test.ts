import { KubeClient, KubeError, retryOnConflict } from '@freshread/client'
import { expect, test } from 'vitest'
import { explore } from './explore.ts'

const KEYS = ['a', 'b', 'c']

test("a crashed run's retries do not delay those of a later run", async () => {
  const { schedules } = await explore({
    schedules: { limit: 80, faults: ['conflict', 'crash'] },
    setup: (server) => server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shared' }, data: {} }),
    async run({ fetch }) {
      const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch })
      const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
      const add = async (key: string) => {
        const stored = await configMaps.get('shared')
        if (!stored.data?.[key]) await configMaps.update({ ...stored, data: { ...stored.data, [key]: '1' } })
      }
      // A first retry takes no turn, so start each call with a conflict of its own.
      const conflict = () =>
        Promise.reject(new KubeError(409, undefined, undefined, { method: 'PUT', url: 'https://cluster.test/' }))
      await Promise.all(
        KEYS.map((key) => retryOnConflict((attempt) => (attempt === 1 ? conflict() : add(key)), { tries: 6 })),
      )
    },
    async eventually(server) {
      const stored = (await server.dump('configmaps')).find(({ metadata }) => metadata.name === 'shared')
      expect(stored?.['data']).toEqual({ a: '1', b: '1', c: '1' })
    },
  })
  expect(schedules).toBeGreaterThan(KEYS.length)
})

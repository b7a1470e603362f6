// Programs whose writes are safe to repeat, so that they also pass under the opt-in faults.
import assert from 'node:assert/strict'
import { isAlreadyExists, retryOnConflict } from '@freshread/client'
import { oneTheme, stored, storedConfigMap, theme } from '../fixtures.ts'
import type { Cluster, Program } from '../program.ts'
import { clientsOf, kubeClient } from './clients.ts'

const faults = [
  'gatewayTimeout',
  'silent',
  'delayedWrite',
  'repeatedWrite',
  'lost',
  'crash',
  'conflict',
  'stale',
] as const

const fixedName: Program = {
  name: 'create-fixed-name',
  // Omit `repeatedWrite`, because a gateway never repeats a POST.
  faults: faults.filter((fault) => fault !== 'repeatedWrite'),
  setup: async () => {},
  async run(context) {
    const { configMaps } = clientsOf(kubeClient(context))
    await configMaps.create(theme('report'), { idempotent: true, signal: context.signal }).catch((error: unknown) => {
      if (!isAlreadyExists(error)) throw error
    })
  },
  eventually: async (cluster) => assert.equal((await stored(cluster, 'configmaps')).length, 1),
}

const countOf = async (cluster: Cluster): Promise<number> =>
  Number((await storedConfigMap(cluster, 'a'))?.data?.['count'] ?? 0)

/** Increments a counter, and records in the same update that it has done so. */
const recordedUpdate: Program = {
  name: 'update-records-completion',
  faults,
  setup: oneTheme,
  async run(context) {
    const { signal } = context
    const { configMaps } = clientsOf(kubeClient(context))
    await retryOnConflict(async () => {
      const { data = {}, ...old } = await configMaps.get('a', { signal })
      if (data['order-1'] === 'counted') return
      const count = String(Number(data['count'] ?? 0) + 1)
      await configMaps.update({ ...old, data: { ...data, count, 'order-1': 'counted' } }, { signal })
    })
  },
  always: async (cluster) => assert.ok((await countOf(cluster)) <= 1, 'The order was counted twice'),
  eventually: async (cluster) => assert.equal(await countOf(cluster), 1),
}

export const unknownResults: readonly Program[] = [fixedName, recordedUpdate]

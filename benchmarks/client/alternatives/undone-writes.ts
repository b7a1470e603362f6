import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { SMALL_PRIORITY_LEVEL, occupySeats } from '../small-priority-level.ts'
import { type Target, targetOf } from '../target.ts'
import { type Client, namespace } from './client.ts'

const ROUNDS = 6
const OBJECTS_PER_ROUND = 5
const PATCHES = 10
const PATCH_INTERVAL_MS = 300
const THROTTLED_MS = 2000

/** Counts the objects that do not end with the value of their last successful patch. */
export async function measureUndoneWrites(
  server: RealServer,
  createClient: (target: Target) => Promise<Client>,
): Promise<object> {
  const admin = new KubeClient({ baseURL: server.base })
  const configMaps = admin.resource('v1', 'configmaps', { namespace })
  await admin.apply(SMALL_PRIORITY_LEVEL, { fieldManager: 'benchmark' })
  await sleep(2000)
  const target = targetOf(server, 'jane')
  const client = await createClient(target)
  await client.get()
  let [wrong, failed] = [0, 0]

  const edit = async (name: string, index: number): Promise<void> => {
    await sleep((index * PATCH_INTERVAL_MS) / OBJECTS_PER_ROUND)
    const patches = Array.from({ length: PATCHES }, (_, value) =>
      sleep(value * PATCH_INTERVAL_MS).then(() => client.patch(name, { data: { value: String(value) } })),
    )
    const results = await Promise.allSettled(patches)
    const { data } = await configMaps.get(name, { consistent: true })
    failed += results.filter(({ status }) => status === 'rejected').length
    if (Number(data?.['value'] ?? -1) !== results.findLastIndex(({ status }) => status === 'fulfilled')) wrong++
  }
  for (let round = 0; round < ROUNDS; round++) {
    const names = Array.from({ length: OBJECTS_PER_ROUND }, (_, index) => `edited-${round}-${index}`)
    for (const name of names) await configMaps.create({ metadata: { name } })
    const release = await occupySeats(target)
    await Promise.all([...names.map(edit), sleep(THROTTLED_MS).then(release)])
  }
  const objects = ROUNDS * OBJECTS_PER_ROUND
  return { [`wrong final states, of ${objects}`]: wrong, [`failed patches, of ${objects * PATCHES}`]: failed }
}

import { delay } from '@freshread/core'
import type { V1Scale } from '@kubernetes/client-node'
import { type Stage, createClients } from './scene.ts'

const SCALE = '/apis/apps/v1/namespaces/shop/deployments/checkout/scale'
const headers = { 'Content-Type': 'application/merge-patch+json' }

/** Saves two values in quick succession. The session keeps their order, or the first's retry would undo the second. */
export async function showTwoSaves(stage: Stage): Promise<void> {
  const { control, clock, timeline } = stage
  timeline.heading('A user saves twice, and the first save gets a 429', 'Two saves, one 429')
  for (const [client, http] of createClients(stage).clients) {
    const save = (replicas: number): Promise<unknown> => http.patch(SCALE, { spec: { replicas } }, { headers })
    const saveTwice = async (): Promise<string> => {
      const saves = await Promise.allSettled([save(4), delay(clock, 300).then(() => save(5))])
      const succeeded = saves.filter(({ status }) => status === 'fulfilled').length
      const { data } = await http.get<V1Scale>(SCALE)
      return `${succeeded} of 2 saved, replicas: ${data.spec?.replicas}`
    }
    control.failNext({ status: 429 })
    await timeline.ask(client, 'PATCH replicas: 4, then replicas: 5', saveTwice, String)
  }
}

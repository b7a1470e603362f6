import { delay } from '@freshread/core'
import type { V1ConfigMap } from '@kubernetes/client-node'
import { type Stage, createClients } from './scene.ts'

/** Creates an object with and without a session, while the server is down. */
export async function showRestart(stage: Stage): Promise<void> {
  const { control, clock, timeline } = stage
  timeline.heading('The API server restarts', 'A restart')
  const report = { metadata: { generateName: 'report-' } }

  const endOutage = control.outage()
  timeline.event('control', 'outage: connections are refused')
  const creates = createClients(stage).clients.map(([name, http]) =>
    timeline.ask(
      name,
      'POST configmap report-',
      () => http.post<V1ConfigMap>('/api/v1/namespaces/shop/configmaps', report),
      ({ data }) => `created ${data.metadata?.name}`,
    ),
  )
  await delay(clock, 3000)
  timeline.event('control', 'the server is back')
  await Promise.all([endOutage(), ...creates])
}

import { delay } from '@freshread/core'
import type { V1PodList } from '@kubernetes/client-node'
import axios from 'axios'
import { type Stage, createClients, printRetries, throwSummary } from './scene.ts'

/** Lists on a lagging server that returns 429 instead of reading etcd, while another client keeps writing. */
export async function showSteadyLag(stage: Stage): Promise<void> {
  const { control, baseURL, clock, timeline } = stage
  timeline.heading(
    'A cluster that returns 429 instead of reading etcd: ConsistentListFromCacheSkipTimeoutFallback',
    'A list under lag',
  )
  const { clients, session } = createClients(stage)
  printRetries(session, timeline)
  const write = (): Promise<unknown> =>
    axios.post(`${baseURL}/api/v1/namespaces/shop/secrets`, { metadata: { generateName: 'token-' } })

  control.lag(4000)
  timeline.event('control', 'lag: the caches stay 4 s behind, and another client writes twice a second')
  await write()
  const lists = Promise.all(
    clients.map(([name, http]) =>
      timeline.ask(
        name,
        'LIST pods',
        () => http.get<V1PodList>('/api/v1/namespaces/shop/pods').catch(throwSummary),
        ({ data }) => `${data.items.length} pods`,
      ),
    ),
  )
  while (!(await Promise.race([lists, delay(clock, 500)]))) await write()
}

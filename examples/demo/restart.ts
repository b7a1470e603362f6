import { FreshReadSession, KubeClient } from '@freshread/client'
import { type Clock, delay } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import axios from 'axios'
import type { Timeline } from './timeline.ts'

/** Creates an object with and without `resilient`, while the server is down. */
export async function showRestart(
  { control }: Pick<KubeServer, 'control'>,
  baseURL: string,
  clock: Clock,
  timeline: Timeline,
): Promise<void> {
  timeline.heading('The API server restarts')
  const kube = new KubeClient({ baseURL, session: new FreshReadSession({ clock }), resilient: true })
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'shop' })
  const report = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'report-' } } as const

  const endOutage = control.outage()
  timeline.event('control', 'outage: connections are refused')
  await timeline.ask(
    'axios',
    'POST configmap report-',
    () => axios.post(`${baseURL}/api/v1/namespaces/shop/configmaps`, report),
    () => 'created',
  )
  await Promise.all([
    timeline.ask(
      'FreshRead',
      'POST configmap report- (resilient)',
      () => configMaps.create(report),
      ({ metadata }) => `created ${metadata?.name}`,
    ),
    delay(clock, 3000).then(() => {
      timeline.event('control', 'the server is back')
      return endOutage()
    }),
  ])
  await timeline.ask(
    'FreshRead',
    'LIST configmaps',
    () => configMaps.list().all(),
    ({ items }) => `${items.length} report`,
  )
}

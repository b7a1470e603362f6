import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import type { Clock } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import axios, { type AxiosInstance } from 'axios'
import type { Timeline } from './timeline.ts'

const BURST = 20
const SEATS = 5

/** Sends a burst of creates to a throttled server, with and without a session. */
export async function showBurst(
  { control }: Pick<KubeServer, 'control'>,
  baseURL: string,
  clock: Clock,
  timeline: Timeline,
): Promise<void> {
  timeline.heading('The API server throttles a burst')
  const fresh = axios.create({ baseURL })
  attachFreshRead(fresh, new FreshReadSession({ clock, resilient: true }))

  const endThrottle = control.throttle({ concurrency: SEATS, serviceMs: 200 })
  timeline.event('control', `throttle: ${SEATS} requests at once, and 429 for the others`)
  for (const [client, http] of Object.entries({ axios: axios.create({ baseURL }), FreshRead: fresh })) {
    await timeline.ask(
      client,
      `POST ${BURST} secrets at once`,
      () => createSecrets(http),
      () => `all ${BURST} created`,
    )
  }
  endThrottle()
}

async function createSecrets(http: AxiosInstance): Promise<void> {
  const secret = { metadata: { generateName: 'key-' } }
  const creates = Array.from({ length: BURST }, () => http.post('/api/v1/namespaces/shop/secrets', secret))
  const failures = (await Promise.allSettled(creates)).filter((result) => result.status === 'rejected')
  if (failures.length > 0) throw new Error(`${failures.length} of ${BURST} lost: ${failures[0]!.reason.message}`)
}

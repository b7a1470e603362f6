import type { AxiosInstance } from 'axios'
import { type Stage, createClients } from './scene.ts'

const BURST = 20
const SEATS = 5

/** Sends a burst of creates to a throttled server, with and without a session. */
export async function showBurst(stage: Stage): Promise<void> {
  const { control, timeline } = stage
  timeline.heading('The API server throttles a burst', 'A throttled burst')
  const endThrottle = control.throttle({ concurrency: SEATS, serviceMs: 200 })
  timeline.event('control', `throttle: ${SEATS} requests at once, and 429 for the others`)
  for (const [client, http] of createClients(stage).clients) {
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

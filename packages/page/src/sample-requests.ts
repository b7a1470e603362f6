import { delay, systemClock } from '@freshread/core'
import type { Cluster } from './cluster.ts'

/** Faults are meant for the user's client, so the `sample` route skips them. The playground has no other client. */
export const SAMPLES_SKIP_FAULTS: boolean = import.meta.env.MODE !== 'site'
const ROUTE = SAMPLES_SKIP_FAULTS ? '/_freshread/dashboard/sample' : ''
const MAPS = `${ROUTE}/api/v1/namespaces/default/configmaps`
const NAME = 'freshread-sample'

/**
 * Generates sample traffic from three clients. One writes an object and reads it back, one sends consistent lists, and
 * one lists at `resourceVersion=0`.
 *
 * @returns a function that stops the traffic
 */
export function sendSamples({ fetch }: Cluster): () => void {
  let count = 0
  const write = async (): Promise<void> => {
    const body = JSON.stringify({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: NAME },
      data: { count: String(++count) },
    })
    const headers = { 'content-type': 'application/apply-patch+yaml' }
    const path = `${MAPS}/${NAME}?fieldManager=sample&force=true`
    const written = await fetch(path, { method: 'PATCH', headers, body })
    const { metadata } = (await written.json()) as { metadata?: { resourceVersion?: string } }
    if (metadata?.resourceVersion !== undefined) {
      await fetch(`${MAPS}/${NAME}?resourceVersion=${metadata.resourceVersion}`)
    }
  }
  const clients: readonly (readonly [ms: number, request: () => Promise<unknown>])[] = [
    [700, write],
    [450, () => fetch(MAPS)],
    [300, () => fetch(`${MAPS}?resourceVersion=0`)],
  ]
  let isOver = false
  for (const [ms, request] of clients) void repeat(ms, request)
  return () => void (isOver = true)

  /** Sends requests one at a time, so that blocked reads do not use up the browser's few connections. */
  async function repeat(ms: number, request: () => Promise<unknown>): Promise<void> {
    while (!isOver) {
      // The page's header reports a lost connection.
      await request().catch(() => undefined)
      await delay(systemClock, ms)
    }
  }
}

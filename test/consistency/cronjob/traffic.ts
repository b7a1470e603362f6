import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'

const CLIENTS = 4
/** How long traffic runs before and after the action. This opens connections first, and catches late failures. */
const MARGIN_MS = 2000

export function cronJob(version: 'v1' | 'v2', name: string, minute = '*') {
  const jobTemplate = { spec: { template: { spec: { containers: [{ name: 'main', image: 'busybox' }] } } } }
  const schedule = version === 'v1' ? `${minute} * * * *` : { minute }
  return {
    apiVersion: `batch.example.com/${version}`,
    kind: 'CronJob',
    metadata: { name },
    spec: { schedule, jobTemplate },
  }
}

/** Uses plain fetch, because a client's retries would hide a failure. */
export function send(base: string, version: 'v1' | 'v2', suffix: string, body?: object): Promise<Response> {
  const init = body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  return fetch(`${base}/apis/batch.example.com/${version}/namespaces/default/cronjobs${suffix}`, init)
}

/**
 * Runs `action` during requests that need all three webhooks. Returns the number of requests, or throws if any failed.
 */
export async function underTraffic(base: string, action: () => Promise<void>): Promise<number> {
  const requests = [
    [201, () => send(base, 'v2', '?dryRun=All', cronJob('v2', 'valid'))],
    [422, () => send(base, 'v1', '?dryRun=All', cronJob('v1', 'invalid', '61'))],
    [200, () => send(base, 'v2', '/written-as-v1')],
  ] as const
  const failures: string[] = []
  const finished = new AbortController()
  let count = 0
  const clients = Array.from({ length: CLIENTS }, async () => {
    while (!finished.signal.aborted) {
      const [expected, request] = requests[count++ % requests.length]!
      const response = await request()
      const text = await response.text()
      if (response.status !== expected) failures.push(`${response.status} ${text}`)
    }
  })
  const acting = sleep(MARGIN_MS)
    .then(action)
    .then(() => sleep(MARGIN_MS))
  await Promise.all([...clients, acting.finally(() => finished.abort())])
  assert.equal(failures.length, 0, `${failures.length} of ${count} requests failed, the first with ${failures[0]}`)
  return count
}

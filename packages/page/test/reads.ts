// A dashboard that has seen each kind of read, for the tests of the chart and the journal.
import type { ServedKubeServer } from '@freshread/mock-server/http'
import { expect } from 'vitest'
import { type Dashboard, openDashboard, POLL, startServer, TIMEOUT_MS } from './dashboard.ts'
import { post, SECRETS } from './servers.ts'

/** Creates two Secrets and sends five reads. The last three are stale, from storage, and delayed by a frozen cache. */
export async function openWithReads(): Promise<Dashboard & Pick<ServedKubeServer, 'server'>> {
  // The delayed read must not time out before the click that thaws its cache.
  const { url, server } = await startServer({ journalBodies: true, tuning: { blockTimeout: TIMEOUT_MS } })
  const dashboard = await openDashboard(url)
  await post(server, SECRETS, { metadata: { name: 'a' } })
  await server.fetch(SECRETS)
  await server.fetch(`${SECRETS}/missing`)
  server.control.freeze({ resource: 'secrets' })
  const written = (await (await post(server, SECRETS, { metadata: { name: 'b' } })).json()) as {
    metadata: { resourceVersion: string }
  }
  const delayed = server.fetch(`${SECRETS}/b?resourceVersion=${written.metadata.resourceVersion}`)
  await server.fetch(`${SECRETS}?resourceVersion=0`)
  await server.fetch(`${SECRETS}/b`)
  const countPoints = (): Promise<string | null> => dashboard.page.getByRole('slider').getAttribute('aria-valuemax')
  // The chart orders reads by when the page learns of their responses.
  await expect.poll(countPoints, POLL).toBe('4')
  await dashboard.button('Thaw secrets').click()
  await delayed
  await expect.poll(countPoints, POLL).toBe('5')
  return { ...dashboard, server }
}

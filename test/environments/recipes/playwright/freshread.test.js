import { expect, test as base } from '@playwright/test'
import { Informer, KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { check } from './checks.js'

// Playwright runs a fixture's teardown even if the test fails or times out.
const test = base.extend({
  cluster: async ({ page }, use) => {
    // The page runs in another process, so the server must listen on a port.
    const { url, server, close } = await serve({ port: 0 })
    const client = new KubeClient({ baseURL: url })
    await use({ url, server, client })
    await page.close() // the clients first, so that no retry outlives the server
    await client.session.close()
    await close()
  },
})

test('requests of the test', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))

test('requests of the page', async ({ page, cluster }) => {
  const { url, server, client } = cluster
  const maps = client.resource('v1', 'configmaps', { namespace: 'default' })
  await maps.create({ metadata: { name: 'from-the-test' } })
  await page.goto(`/?cluster=${url}`)
  await expect(page.getByText('from-the-test')).toBeVisible()

  // The page reads its own write, although the watch cache lags.
  server.control.lag(500)
  await page.getByRole('button', { name: 'Add' }).click()
  await expect(page.getByText('from-the-page')).toBeVisible()
})

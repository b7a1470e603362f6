// Every tab at the widths of a desktop and a phone, in Chromium.
import type { ServedKubeServer } from '@freshread/mock-server/http'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { clippedContent } from './clipped-content.ts'
import { openDashboard, POLL, setUpBrowser } from './dashboard.ts'
import { crashingDeployment, DEMO_WORKLOADS, demoWorkloads } from './demo-workloads.ts'
import { DEPLOYMENTS, fetchAsAdmin, LONG_NAME, startKind, startWithStaleDeployments } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser).each([1280, 390])('at a width of %i px', (width) => {
  const viewport = { width, height: 844 }

  /** Has long names, stale objects, a delayed cache and a failed request, which all need room. */
  async function startCrowded(workloads: readonly object[]): Promise<ServedKubeServer> {
    const served = await startWithStaleDeployments(workloads)
    const { server } = served
    server.control.lag(50, { resource: 'secrets' })
    server.control.failNext({ status: 429, match: { verb: 'list', resource: 'deployments' } })
    await fetchAsAdmin(server, `${DEPLOYMENTS}?labelSelector=app%3D${LONG_NAME}&resourceVersion=0`)
    await fetchAsAdmin(server, `${DEPLOYMENTS}/${LONG_NAME}?resourceVersion=0`)
    return served
  }

  const expectNothingClipped = (page: Page): Promise<void> =>
    expect.poll(() => page.evaluate(clippedContent), POLL).toEqual([])

  const everyState = [...DEMO_WORKLOADS, crashingDeployment('containers'), crashingDeployment('initContainers')]

  it.each([
    ['Workloads', 'ImagePull'],
    ['Caches', 'validatingadmissionpolicybindings'],
    ['Journal', '429 rejected'],
    ['Objects', LONG_NAME],
    ['Lab', 'console.log'],
    ['Faults', 'Clear faults'],
  ])('clips nothing in the tab %s', async (tab, text) => {
    const { url } = await startCrowded(tab === 'Workloads' ? everyState : demoWorkloads('checkout'))
    const { page, openTab, violations } = await openDashboard(url, { viewport })
    await openTab(tab)
    if (tab === 'Caches') await page.getByLabel('show empty').check()
    if (tab === 'Objects') await page.getByLabel('Resource').selectOption('deployments.apps')
    await page.getByRole('tabpanel').getByText(text).first().waitFor()
    await expectNothingClipped(page)
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme })
      expect(await violations()).toEqual([])
    }
  })

  it.each([
    ['Workloads', 'has been deleted'],
    ['Journal', 'apiVersion'],
  ])('clips nothing in the details of a row in %s', async (tab, text) => {
    const { url } = await startCrowded(demoWorkloads('checkout'))
    const { page, openTab } = await openDashboard(url, { viewport })
    await openTab(tab)
    await page.getByRole('row').filter({ hasText: LONG_NAME }).last().click()
    await page.getByRole('article').getByText(text).first().waitFor()
    await expectNothingClipped(page)
  })

  it('heads the workloads with column names only where the rows have columns', async () => {
    const { url } = await startKind()
    const { page, row } = await openDashboard(url, { viewport })
    await row('coredns').waitFor()
    expect(await page.getByRole('columnheader', { name: 'Kind' }).isVisible()).toBe(width > 390)
  })

  it('keeps the newest request in view', async () => {
    const { url, server } = await startKind()
    await fetchAsAdmin(server, DEPLOYMENTS)
    const { page } = await openDashboard(url, { hash: 'journal', viewport })
    await page.getByRole('grid').getByText('deployments').waitFor()
    for (let i = 1; i <= 60; i++) {
      await fetchAsAdmin(server, `${DEPLOYMENTS}/request-${i}`)
      if (i % 20 === 0) await page.getByText(`request-${i}`).waitFor()
    }
    const distanceToEnd = (grid: Element): number => grid.scrollHeight - grid.clientHeight - grid.scrollTop
    await expect.poll(() => page.getByRole('grid').evaluate(distanceToEnd), POLL).toBeLessThan(2)
  })
})

describe.skipIf(!hasBrowser)('at 720 by 800 px', () => {
  it.each(['caches', 'journal', 'objects', 'faults'])('the tab %s starts in the upper half', async (hash) => {
    const { url, server } = await startKind()
    await fetchAsAdmin(server, DEPLOYMENTS)
    const { page } = await openDashboard(url, { hash, viewport: { width: 720, height: 800 } })
    await page.getByRole('heading', { name: 'Reads by outcome' }).waitFor()

    expect((await page.getByRole('tabpanel').boundingBox())!.y).toBeLessThan(400)
    expect(await page.evaluate(clippedContent)).toEqual([])
  })
})

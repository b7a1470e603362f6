// The chart and the metrics, in Chromium.
import { FakeClock } from '@freshread/core/testing'
import type { ServedKubeServer } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { openWithReads } from './reads.ts'
import { DEPLOYMENTS, fetchAsAdmin, SECRETS, startKind, startWithPods } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('before its first read', () => {
  async function startWithObjects(): Promise<ServedKubeServer> {
    const served = await startServer()
    await served.server.load([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } }, workload('Job', 'a')])
    return served
  }

  it('shows the first steps, and sends sample requests', async () => {
    const { url, server } = await startServer()
    const { page, button, violations } = await openDashboard(url)
    await page.getByText('Get started').waitFor()
    expect(await violations()).toEqual([])
    await button('Send sample requests').click()
    await expect.poll(() => server.journal.reads().length, POLL).toBeGreaterThan(0)
    await button('Sample requests').click()
  })

  it('keeps the first steps in place of a chart after discovery and writes', async () => {
    const { url, server } = await startWithObjects()
    const { page, openTab } = await openDashboard(url)
    await server.fetch('/version')
    await server.fetch(`${SECRETS}/a`, { method: 'DELETE' })
    await openTab('Journal')
    await page.getByRole('row').getByText('/version').waitFor()
    expect(await page.getByRole('slider').count()).toBe(0)
    expect(await page.getByRole('heading', { name: 'Get started' }).isVisible()).toBe(true)
  })

  it('shows the chart of the sample requests on a phone', async () => {
    const { url } = await startWithObjects()
    const { page, button } = await openDashboard(url, { viewport: { width: 390, height: 600 } })
    await button('Send sample requests').click()
    await expect.poll(async () => (await page.locator('.timeline').boundingBox())?.y, POLL).toBeLessThan(600)
  })

  it('then lists only the outcomes that occurred, each with its meaning', async () => {
    const { url, server } = await startWithObjects()
    const { page, button } = await openDashboard(url)
    await server.fetch(`${SECRETS}/a`)
    await button('storage (1)').waitFor()
    expect(await page.locator('.legend li').allInnerTexts()).toEqual([
      expect.stringMatching(/^storage\s+\(1\)\s+served from storage$/),
    ])
  })

  it('lists system resources last', async () => {
    const { url } = await startWithObjects()
    const { page, openTab } = await openDashboard(url)
    await page.locator('.caches').getByText('System resources').waitFor()
    const names = await page.locator('.caches tbody th').allTextContents()
    expect(names.slice(0, names.indexOf('System resources'))).toEqual([
      'configmaps',
      'namespaces',
      'secrets',
      'services',
      'jobs.batch',
    ])
    await openTab('Objects')
    await page.getByLabel('Resource').selectOption('secrets')
    const system = await page.locator('optgroup[label="System resources"]:last-child option').allTextContents()
    expect(system).toContainEqual(expect.stringContaining('flowschemas'))
  })
})

describe.skipIf(!hasBrowser)('reads', () => {
  it('has a point for each read of the journal, and says how it was served', async () => {
    const { server, page, violations } = await openWithReads()
    const reads = server.journal.reads()
    const chart = page.getByRole('slider')
    expect(await chart.getAttribute('aria-valuemax')).toBe(String(reads.length))
    const labels: (string | null)[] = []
    for (const _ of reads) {
      await chart.press('ArrowLeft')
      labels.unshift(await chart.getAttribute('aria-valuetext'))
    }
    for (const { verb, url, status } of reads) {
      expect(labels).toContainEqual(expect.stringContaining(`${verb} ${url}: ${status}, `))
    }
    expect(labels.slice(-3)).toEqual([
      `list ${SECRETS}?resourceVersion=0: 200, stale`,
      `get ${SECRETS}/b: 200, storage`,
      expect.stringMatching(/b\?resourceVersion=\d+: 200, waited, waited [\d.]+ m?s$/),
    ])
    expect(await violations()).toEqual([])
  })

  it('says that the chart is empty if all reads are older than its time range', async () => {
    const clock = new FakeClock()
    const { url, server } = await startServer({ clock })
    await server.fetch(`${SECRETS}/a`)
    await clock.step(60_000)
    const { page } = await openDashboard(url)
    await page.getByText('No reads in this time range').waitFor()
    await page.getByLabel('Time range').selectOption('2 min')
    await page.getByText('No reads in this time range').waitFor({ state: 'detached' })
  })

  it('counts logs and exec as successful, and the same reads in the legend and the histogram', async () => {
    const { url } = await startWithPods()
    const { page, button } = await openDashboard(url, { hash: 'objects' })
    await button('direct (2)').waitFor()
    await button('failed (1)').waitFor()
    const total = async (selector: string): Promise<number> =>
      (await page.locator(selector).allTextContents()).reduce((sum, text) => sum + Number(/\d+/.exec(text)), 0)
    await expect.poll(() => total('.legend b'), POLL).toBe(4)
    await expect.poll(() => total('.bars span'), POLL).toBe(4)
    await expect.poll(() => total('.counters dd'), POLL).toBe(1)
  })
})

describe.skipIf(!hasBrowser)('chart', () => {
  it('draws no chart before the first request', async () => {
    const { url } = await startKind()
    const { page, openTab } = await openDashboard(url)
    await openTab('Caches')
    await page.getByText('Get started').waitFor()
    expect(await page.getByRole('slider').count()).toBe(0)
  })

  it.each([
    ['Workloads', false],
    ['Caches', true],
    ['Journal', true],
    ['Objects', false],
    ['Lab', false],
    ['Faults', false],
  ])('starts the tab %s with the chart shown: %s', async (tab, isShown) => {
    const { url, server } = await startKind()
    await fetchAsAdmin(server, DEPLOYMENTS)
    const { page, openTab } = await openDashboard(url)
    await openTab(tab)
    const chart = page.getByRole('slider', { includeHidden: true })
    await chart.waitFor({ state: 'attached' })
    expect(await chart.isVisible()).toBe(isShown)
  })

  it('shows and hides the chart on request', async () => {
    const { url, server } = await startKind()
    await fetchAsAdmin(server, DEPLOYMENTS)
    const { page, button } = await openDashboard(url, { hash: 'faults' })
    await button('Show chart').click()
    expect(await page.getByRole('slider').isVisible()).toBe(true)
    await button('Hide chart').click()
    expect(await page.getByRole('slider').isVisible()).toBe(false)
  })
})

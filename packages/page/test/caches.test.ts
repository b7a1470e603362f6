// The Caches tab and the totals in the header, in Chromium.
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { demoWorkloads } from './demo-workloads.ts'
import { LONG_NAME, post, SECRETS, startKind, startWithConfigMaps, startWithStaleDeployments } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('caches', () => {
  it('offers only to thaw outside the Caches tab, and only while a cache is frozen', async () => {
    const { url, server } = await startServer()
    await server.fetch(SECRETS)
    const { page, button, openTab } = await openDashboard(url)
    await openTab('Faults')
    await button('Clear faults').waitFor()
    expect(await page.getByRole('button', { name: /^(Freeze|Thaw|Compact|Restart)/ }).count()).toBe(0)
    server.control.freeze({ resource: 'secrets' })
    await button('Thaw all').click()
    await page.getByText('caches fresh').waitFor()
  })

  it("shows the caches' totals in the header, without the simulated cluster's watches", async () => {
    const { url, server } = await startServer({ cluster: true })
    await server.cluster.settled()
    server.control.freeze()
    // Both a cache and a controller of the API server follow each of these in the storage.
    await post(server, '/api/v1/namespaces', { metadata: { name: 'shop' } })
    await post(server, '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
      metadata: { name: 'a' },
    })
    const { page } = await openDashboard(url)
    await page.getByText('all caches frozen').waitFor()
    const total = (name: string): Promise<string | null> =>
      page.locator(`header dt:text-is("${name}") + dd`).textContent()
    expect(server.control.caches().some(({ watchers }) => watchers > 0)).toBe(true)
    expect(await server.control.state()).toMatchObject({ pending: 2 })
    expect(await total('client watches')).toBe('0')
    await server.fetch(`${SECRETS}?watch=true&resourceVersion=0`)
    await expect.poll(() => total('client watches'), POLL).toBe('1')
    await expect.poll(() => total('changes held'), POLL).toBe('2')
  })

  it('shows a cache as behind for as long as the server holds changes for it', async () => {
    const { url, server } = await startServer()
    server.control.lag(600_000, { resource: 'secrets' })
    const { row } = await openDashboard(url)
    const state = (): Promise<string | null> => row('secrets').locator('.state').textContent()
    expect(await state()).toBe('delayed 600000 ms')
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await expect.poll(state, POLL).toBe('behind')
    expect(await server.control.state()).toMatchObject({ pending: 1 })
    server.control.lag(0, { resource: 'secrets' })
    await expect.poll(state, POLL).toBe('fresh')
    expect(await server.control.state()).toMatchObject({ pending: 0 })
  })

  it('names the caches in the header whose state differs from the others', async () => {
    const { url, server } = await startServer()
    const { control } = server
    const { page } = await openDashboard(url)
    const labels = (): Promise<string[]> => page.locator('header .state').allTextContents()
    control.lag(900, { resource: 'secrets' })
    await expect.poll(labels, POLL).toEqual(['secrets delayed 900 ms'])
    control.lag(10)
    await expect.poll(labels, POLL).toEqual(['all caches delayed 10 ms'])
    control.lag(900, { resource: 'secrets' })
    control.freeze({ resource: 'pods' })
    control.freeze({ resource: 'services' })
    const others = `${control.caches().length - 3} caches delayed 10 ms`
    await expect.poll(labels, POLL).toEqual(['secrets delayed 900 ms', 'pods, services frozen', others])
  })

  it.each(['ConfigMaps', ' configmaps ', 'MAPS config'])('finds a cache with the filter %j', async (text) => {
    const { page } = await openDashboard((await startServer()).url)
    await page.getByLabel('Filter caches').fill(text)
    await expect.poll(() => page.locator('.caches tbody th').allTextContents(), POLL).toEqual(['configmaps'])
  })

  it('explains "changes held" and "waiting reads" in a tooltip each', async () => {
    const { url } = await startServer()
    const { page } = await openDashboard(url)
    const tooltip = (name: string): Promise<string | null> =>
      page.locator(`header div:has(> dt:text-is("${name}"))`).getAttribute('title')
    expect(await tooltip('changes held')).toContain('a freeze or lag is holding back')
    expect(await tooltip('waiting reads')).toContain('waiting for a watch cache to catch up')
  })

  it("labels a frozen cache in the chart with the table's count of changes", async () => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url)
    await page.evaluate(() => {
      const { fillText } = CanvasRenderingContext2D.prototype
      CanvasRenderingContext2D.prototype.fillText = function (...args) {
        document.body.dataset['lastLabel'] = args[0]
        fillText.apply(this, args)
      }
    })
    server.control.freeze({ resource: 'secrets' })
    await page.getByText('secrets frozen').waitFor()
    await server.fetch(SECRETS)
    // The ConfigMaps advance the storage's version, but the frozen cache does not lack them.
    await server.load(
      ['Secret', 'ConfigMap', 'ConfigMap'].map((kind, i) => ({
        apiVersion: 'v1',
        kind,
        metadata: { name: `o${i}` },
      })),
    )
    await expect.poll(() => page.locator('tr.is-frozen [data-label="Held back"]').textContent(), POLL).toBe('1')
    await expect.poll(() => page.locator('body').getAttribute('data-last-label'), POLL).toBe('1 held back')
  })

  it('fits a phone, with the button that freezes a cache in view', async () => {
    // The count of objects and the chart both need width.
    const { url, server } = await startWithConfigMaps(10_000)
    await server.fetch(SECRETS)
    const { page, button, violations } = await openDashboard(url, { viewport: { width: 390, height: 844 } })
    const { x, width } = (await button('Freeze configmaps').boundingBox())!
    expect(x + width).toBeLessThan(390)
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
    expect(await violations()).toEqual([])
  })

  it("reports an invalid lag, and shows the server's lag again", async () => {
    const { page } = await openDashboard((await startServer()).url)
    const lag = page.getByLabel('Lag of all caches, milliseconds')
    await lag.fill('-5')
    await lag.press('Enter')
    await expect.poll(() => lag.inputValue(), POLL).toBe('0')
    expect(await page.getByRole('alert').textContent()).toContain('whole number of milliseconds, 0 or more')
  })

  it('freezes, thaws, delays, compacts and restarts caches: all of them, and one', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url)
    const { control } = server
    const state = (): Promise<unknown> => control.state()
    await button('Freeze all').click()
    await expect.poll(state, POLL).toMatchObject({ frozen: true })
    await button('Thaw all').click()
    await expect.poll(state, POLL).toMatchObject({ frozen: false })
    await button('Freeze namespaces').click()
    await expect.poll(state, POLL).toMatchObject({ resources: { namespaces: { frozen: true } } })
    await button('Thaw namespaces').click()
    await page.getByText('caches fresh').waitFor()
    const lag = page.getByLabel('Lag of all caches, milliseconds')
    await lag.fill('250')
    await lag.press('Enter')
    await page.getByText('all caches delayed 250 ms').waitFor()
    expect(await state()).toMatchObject({ lagMs: 250 })
    await lag.fill('0')
    await lag.press('Enter')
    await page.getByText('caches fresh').waitFor()
    await page.getByLabel('Lag of services, milliseconds').fill('40')
    await page.keyboard.press('Enter')
    await page.getByText('services delayed 40 ms').waitFor()

    const watched = async (): Promise<Response> => server.fetch('/api/v1/services?watch=true&resourceVersion=0')
    const one = await watched()
    await button('Restart cache services').click()
    await one.text()
    const { revision } = await control.state()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await button('Compact history').click()
    const exact = `${SECRETS}?resourceVersion=${revision}&resourceVersionMatch=Exact`
    await expect.poll(async () => (await server.fetch(exact)).status, POLL).toBe(410)
    const other = await watched()
    await button('Restart caches').click()
    await other.text()
  })
})

describe.skipIf(!hasBrowser)('frozen caches', () => {
  it('opens with the frozen caches first, and then the delayed ones', async () => {
    const { url, server } = await startKind()
    server.control.lag(50, { resource: 'secrets' })
    server.control.freeze({ resource: 'deployments.apps' })
    const { page } = await openDashboard(url, { hash: 'caches' })
    const names = async (): Promise<string[]> => (await page.locator('.caches tbody th').allTextContents()).slice(0, 2)
    await expect.poll(names, POLL).toEqual(['deployments.apps', 'secrets'])
  })

  it.each([1280, 390])('keeps a button under the pointer through a freeze and a thaw, at %i px', async (width) => {
    const { url, server } = await startServer()
    await server.fetch(SECRETS)
    server.control.freeze({ resource: 'secrets' })
    const { page, button } = await openDashboard(url, { hash: 'caches', viewport: { width, height: 900 } })
    const place = (): Promise<unknown> => page.getByRole('button', { name: /^(Freeze|Thaw) services$/ }).boundingBox()
    const before = await place()
    // This cache is empty, so only its freeze has put it in the table.
    await button('Thaw secrets').click()
    await page.getByText('caches fresh').waitFor()
    expect(await place()).toEqual(before)
    await button('Freeze services').click()
    await button('Thaw services').waitFor()
    // The legend above the table grows.
    for (const status of [429, 500]) server.control.failNext({ status })
    for (let i = 0; i < 3; i++) await server.fetch(`${SECRETS}/a`)
    await button('storage (1)').waitFor()
    expect(await place()).toEqual(before)
    expect(await page.locator(':focus').getAttribute('aria-label')).toBe('Thaw services')
  })

  it.each(['Workloads', 'Objects'])('marks the objects that a cache shows in an older state, in %s', async (tab) => {
    const { url } = await startWithStaleDeployments(demoWorkloads('checkout'))
    const { page, row, openTab } = await openDashboard(url)
    await openTab(tab)
    if (tab === 'Objects') await page.getByLabel('Resource').selectOption('deployments.apps')
    await row('checkout').getByText('stale', { exact: true }).waitFor()
    await row(LONG_NAME).getByText('stale: deleted').waitFor()
    expect(await row('coredns').textContent()).not.toContain('stale')
    expect(await page.locator('.notice').textContent()).toContain('1 deleted')
  })

  it('removes the marks when the cache catches up', async () => {
    const { url } = await startWithStaleDeployments(demoWorkloads('checkout'))
    const { page, button, row } = await openDashboard(url)
    await row('checkout').getByText('stale', { exact: true }).waitFor()
    await page.locator('.notice').waitFor()
    await button('Thaw all').click()
    await row('checkout').getByText('1/1').waitFor()
    await expect.poll(() => row('checkout').textContent(), POLL).not.toContain('stale')
  })
})

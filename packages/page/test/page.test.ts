// The dashboard in Chromium. Each test starts its own server and opens its own page.
import { FakeClock } from '@freshread/core/testing'
import type { ServedKubeServer } from '@freshread/mock-server/http'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { findBrowser } from '../../../test/support/browser/index.ts'
import { buildIfChanged } from '../build.ts'
import { clippedContent } from './clipped-content.ts'
import { type Dashboard, newPage, openDashboard, POLL, startBrowser, startServer, TIMEOUT_MS } from './dashboard.ts'
import { crashingDeployment, DEMO_WORKLOADS, demoWorkloads, workload } from './demo-workloads.ts'
import {
  DEPLOYMENTS,
  fetchAsAdmin,
  LONG_NAME,
  post,
  SECRETS,
  startKind,
  startWithConfigMaps,
  startWithPods,
  startWithStaleDeployments,
} from './servers.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS, hookTimeout: TIMEOUT_MS })

const launchOptions = await findBrowser()

beforeAll(async () => {
  if (!launchOptions) return undefined
  await buildIfChanged()
  return startBrowser(launchOptions)
})

/** Returns the URL fragment of a lab scenario with changed settings. */
const labLink = (scenario: string, changes: object): string =>
  `lab/${scenario}/${encodeURIComponent(JSON.stringify(changes))}`

/** Returns the lines that one side of the lab has logged. */
const loggedLines = (page: Page, side: string): Promise<string[]> =>
  page.getByRole('region', { name: side }).locator('.said > :last-child').allTextContents()

/** Returns the status of each request on one side of the lab, followed by its stale mark if it has one. */
async function labResponses(page: Page, side: string): Promise<string[]> {
  const texts = await page.getByRole('region', { name: side }).locator('.answer').allTextContents()
  return texts.map((text) => text.match(/^\w+|stale/g)!.join(' '))
}

describe.skipIf(!launchOptions)('the page of a server', () => {
  describe('before its first read', () => {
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

  describe('caches', () => {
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

  describe('chart and journal', () => {
    /** Creates two Secrets and sends five reads. The last three are stale, from storage, and delayed by a frozen cache. */
    async function openWithReads(): Promise<Dashboard & Pick<ServedKubeServer, 'server'>> {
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

    it('does not mark a list as waited for 0 ms', async () => {
      const clock = new FakeClock()
      const { url, server } = await startServer({ clock })
      await server.fetch(SECRETS)
      expect(server.journal.reads()).toMatchObject([{ waitedMs: 0 }])
      const { row } = await openDashboard(url, { hash: 'journal' })
      expect(await row('cache').textContent()).not.toContain('waited')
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

    it("shows a request's details, from the timeline and in the journal", async () => {
      const { server, page, button, violations } = await openWithReads()
      await page.getByRole('slider').press('End')
      await page.getByRole('slider').press('Enter')
      const request = page.getByRole('article')
      await request.getByText('served from the watch cache after it caught up').waitFor()
      await request
        .getByRole('paragraph')
        .getByText(/^cache, wait;dur=/)
        .waitFor()
      await request.getByLabel('Body of the response').getByText('"kind": "Secret"').waitFor()
      await page.getByLabel('Filter requests').fill('post secrets')
      const requests = page.getByRole('grid', { name: 'Requests' })
      await expect.poll(() => requests.getAttribute('aria-rowcount'), POLL).toBe('3')
      await requests.press('Home')
      await request.getByLabel('Body of the request').getByText('"name": "a"').waitFor()
      expect(await violations('#panel')).toEqual([])
      await button('Close the request').click()
      await button('Clear').click()
      await expect.poll(() => server.journal.entries(), POLL).toEqual([])
    })

    it('shows no status for a request whose connection was broken', async () => {
      const { url, server } = await startServer()
      const { page } = await openDashboard(url, { hash: 'journal' })
      server.control.schedule('1 lost')
      await expect(server.fetch(SECRETS, { method: 'POST', body: '{}' })).rejects.toThrow('breaks')
      const row = page.getByRole('grid', { name: 'Requests' }).getByRole('row').last()
      await expect.poll(() => row.textContent(), POLL).toContain('lost')
    })
  })

  describe('objects', () => {
    it('shows ten thousand objects, and renders only the visible rows', async () => {
      const { url } = await startWithConfigMaps(10_000)
      const { page, openTab } = await openDashboard(url)
      await openTab('Objects')
      await page.getByLabel('Resource').selectOption('configmaps')
      const objects = page.getByRole('grid')
      await objects.getByText('map-0000').waitFor()
      await objects.press('End')
      await objects.getByText('map-9999').waitFor()
      expect(await objects.getByRole('row').count()).toBeLessThan(60)
      await page.getByLabel('Filter objects').fill('map-4711')
      await expect.poll(() => objects.getAttribute('aria-rowcount'), POLL).toBe('2')
    })

    it('edits, creates and deletes objects, and highlights changed rows', async () => {
      const { url, server } = await startWithConfigMaps(3)
      const { page, button, violations } = await openDashboard(url, { hash: 'objects' })
      await page.getByLabel('Resource').selectOption('configmaps')
      const objects = page.getByRole('grid')
      await objects.getByText('map-0001').click()
      const text = page.getByRole('textbox', { name: 'map-0001 as YAML' })
      await text.getByText('apiVersion').waitFor()
      expect(await violations('#panel')).toEqual([])
      await text.press('Control+Home')
      await page.keyboard.insertText('data: {level: debug}\n')
      await button('Apply').click()
      await page.getByText(/^Stored as version/).waitFor()
      await page.locator('.is-lit').getByText('map-0001').waitFor()
      const stored = await server.fetch('/api/v1/namespaces/default/configmaps/map-0001')
      expect(await stored.json()).toMatchObject({ data: { level: 'debug' } })
      await button('Delete').click()
      await objects.getByText('map-0001').waitFor({ state: 'detached' })
      await page.getByLabel('Filter objects').fill('example')
      await button('New').click()
      await button('Create').click()
      await objects.getByText('example').waitFor()
    })
  })

  describe('faults', () => {
    it('fails requests, adds latency and drops watches', async () => {
      const { url, server } = await startServer()
      const { page, button, openTab, violations } = await openDashboard(url)
      await openTab('Faults')
      const fail = page.getByRole('form', { name: 'Fail requests' })
      await fail.getByLabel('Status').selectOption('503')
      await fail.getByLabel('Verb').selectOption('list')
      await fail.getByRole('button').click()
      await page.getByText('The next matching request will return 503.').waitFor()
      expect((await server.fetch('/api/v1/namespaces/default')).status).toBe(200)
      expect((await server.fetch(SECRETS)).status).toBe(503)
      const slow = page.getByRole('form', { name: 'Add latency' })
      await slow.getByLabel('By').fill('60')
      await slow.getByRole('button').click()
      await page.getByText('take 60 ms longer').waitFor()
      await server.fetch(SECRETS)
      expect(server.journal.reads().at(-1)!.durationMs).toBeGreaterThanOrEqual(59)
      const broken = server.fetch(`${SECRETS}?watch=true&resourceVersion=0`).then((watch) => watch.text())
      await Promise.all([
        expect(broken).rejects.toThrow(),
        (async () => {
          await expect.poll(async () => (await server.control.state()).watches, POLL).toBe(1)
          await page.getByRole('form', { name: 'Drop watches' }).getByRole('button').click()
        })(),
      ])
      await button('Clear faults').click()
      await page.getByText('Faults cleared').waitFor()
      expect(await violations('#panel')).toEqual([])
    })

    it('adds, shows and removes a throttle', async () => {
      const { url, server } = await startServer()
      const { page, violations } = await openDashboard(url, { hash: 'faults' })
      const form = page.getByRole('form', { name: 'Throttle requests' })
      await form.getByLabel('Seats').fill('0')
      await form.getByRole('button').click()
      await page.locator('header').getByText('throttled').waitFor()
      expect((await server.fetch(SECRETS)).status).toBe(429)
      expect(await violations('#panel')).toEqual([])
      await page.getByRole('button', { name: 'Remove: A throttle with 0 seats' }).click()
      await page.getByText('Fault removed.').waitFor()
      expect((await server.fetch(SECRETS)).status).toBe(200)
    })

    it('expires watches', async () => {
      const { url, server } = await startServer()
      const { page } = await openDashboard(url, { hash: 'faults' })
      const watch = await server.fetch(`${SECRETS}?watch=true`)
      const form = page.getByRole('form', { name: 'Drop watches' })
      await form.getByLabel('Like').selectOption('expired')
      await form.getByRole('button').click()
      expect(await watch.json()).toMatchObject({ type: 'ERROR', object: { code: 410 } })
    })

    it('shows pending faults and latency in the header until they end', async () => {
      const { url, server } = await startServer()
      const { page, violations } = await openDashboard(url, { viewport: { width: 375, height: 800 } })
      const status = (): Promise<string[]> => page.locator('header .state').allTextContents()
      server.control.latency(20)
      server.control.failNext({ status: 503 })
      await expect.poll(status, POLL).toEqual(['caches fresh', '1 fault pending', 'latency 20 ms'])
      expect(await page.evaluate(clippedContent)).toEqual([])
      expect(await violations('header')).toEqual([])
      await server.fetch(SECRETS)
      await expect.poll(status, POLL).toEqual(['caches fresh', 'latency 20 ms'])
      server.control.latency(0)
      await expect.poll(status, POLL).toEqual(['caches fresh'])
    })

    it('lists the active faults and latency, and removes each alone', async () => {
      const { url, server } = await startServer()
      const { page, button, openTab, violations } = await openDashboard(url, { viewport: { width: 375, height: 800 } })
      await openTab('Faults')
      const active = page.getByRole('region', { name: 'Active faults' })
      await active.getByText('None').waitFor()
      server.control.latency(300, { name: LONG_NAME })
      server.control.failNext({ status: 503, times: 2 })
      await active.getByText('Status 503 for the next 2 requests').waitFor()
      expect(await page.evaluate(clippedContent)).toEqual([])
      expect(await violations('#panel')).toEqual([])
      await button(`Remove: Latency of 300 ms for every request with name "${LONG_NAME}"`).click()
      await active.getByText('Latency').waitFor({ state: 'detached' })
      expect((await server.fetch(SECRETS)).status).toBe(503)
      await button('Remove: Status 503 for the next request').click()
      await active.getByText('None').waitFor()
      expect((await server.fetch(SECRETS)).status).toBe(200)
    })
  })

  it('offers Apply only above the YAML', async () => {
    const { button, row, openTab } = await openDashboard((await startWithPods()).url)
    await openTab('Workloads')
    await row('web').click()
    await button('YAML').click()
    await button('Apply').waitFor()
    await button('Logs').click()
    await button('Apply').waitFor({ state: 'detached' })
  })

  it("shows a phone's journal without a header, and follows its end", async () => {
    const { url, server } = await startServer()
    const { page, openTab } = await openDashboard(url, { viewport: { width: 375, height: 800 } })
    await openTab('Journal')
    for (let index = 1; index <= 60; index++) await server.fetch(`${SECRETS}/name-${index}`)
    await page.getByRole('grid').getByText('name-60').waitFor()
    expect(await page.getByRole('grid').getByRole('columnheader').count()).toBe(0)
  })

  describe('lab', () => {
    it('opens with a scenario that shows a stale list, and a 504 that is retried', async () => {
      const { url } = await startServer()
      const { page, button } = await openDashboard(url, { hash: 'lab' })
      // Hold the thaw until the 504, because its timer could fire too early on a busy machine.
      const timedOut = page.waitForResponse((response) => response.status() === 504)
      await page.route(/\/thaw/, (route) => timedOut.then(() => route.continue()))
      await button('Run').click()
      await page.getByRole('region', { name: 'With a session' }).getByText('found ["settings"]').waitFor()
      await button('Run').waitFor()
      expect(await page.getByRole('combobox', { name: 'Scenario' }).inputValue()).toBe('timeout-then-retry')
      expect(await labResponses(page, 'Without a session')).toEqual(['201', '200 stale'])
      expect(await labResponses(page, 'With a session')).toEqual(['201', '504', '200'])
    })

    it('runs the same code side by side, with and without a session', async () => {
      const { url, server } = await startServer({ tuning: { blockTimeout: TIMEOUT_MS } })
      const { page, button, followLink, violations } = await openDashboard(url)
      // The test thaws the cache, because a timer could fire before the side without a session has read.
      await followLink(labLink('write-then-list/axios', { meanwhile: '0 freeze?resource=configmaps' }))
      await page.getByText('This code came from a link').waitFor()
      await button('Run').click()
      await page.getByRole('region', { name: 'Without a session' }).getByText('found []').waitFor()
      server.control.thaw({ resource: 'configmaps' })
      await page.getByRole('region', { name: 'With a session' }).getByText('found ["settings"]').waitFor()
      await button('Run').waitFor()
      expect(await violations('#panel')).toEqual([])
    })

    it('runs client-node against two API servers in turn', async () => {
      const { url, server } = await startServer({ tuning: { blockTimeout: TIMEOUT_MS } })
      const { page, button, followLink } = await openDashboard(url, { hash: 'lab' })
      await page.getByRole('textbox', { name: 'Timed controls' }).waitFor()
      // The test thaws the replica, because a timer could fire before the side without a session has read.
      await followLink(labLink('replicas/client-node', { meanwhile: '0 replica freeze?resource=configmaps' }))
      await page.getByText('This code came from a link').waitFor()
      await button('Run').click()
      await page.getByRole('region', { name: 'Without a session' }).getByText('read 4').waitFor()
      expect(await loggedLines(page, 'Without a session')).toEqual([
        'read 1 []',
        'read 2 ["settings"]',
        'read 3 []',
        'read 4 ["settings"]',
      ])
      await server.fetch('/_freshread/replica/_freshread/thaw?resource=configmaps', { method: 'POST' })
      await page.getByRole('region', { name: 'With a session' }).getByText('read 4').waitFor()
      expect(await loggedLines(page, 'With a session')).toEqual([1, 2, 3, 4].map((read) => `read ${read} ["settings"]`))
      await button('Run').waitFor()
      expect(await labResponses(page, 'Without a session')).toEqual(['201', '200 stale', '200', '200 stale', '200'])
    })

    it('plays the schedule of a link on each side, and leaves the caches as they were', async () => {
      const { url, server } = await startServer()
      const { page, button, followLink } = await openDashboard(url, { hash: 'lab' })
      await page.getByRole('textbox', { name: 'Timed controls' }).waitFor()
      await followLink(labLink('controller/fetch', { schedule: '2 stale, 3 unavailable', meanwhile: '' }))
      const schedule = page.getByRole('textbox', { name: 'Schedule' })
      await page.waitForFunction(() =>
        [...document.querySelectorAll<HTMLInputElement>('input, textarea')].some(
          ({ value }) => value === '2 stale, 3 unavailable',
        ),
      )
      await schedule.fill('2 stale')
      // Only the session pins a list. Thawing then, instead of on a timer, keeps the other side stale at any speed.
      const pinnedList = page.waitForRequest(/lab-session\/pods\?.*resourceVersion=[1-9]/)
      await button('Run').click()
      await pinnedList
      server.control.thaw()
      await page.getByRole('region', { name: 'With a session' }).getByText('pod exists').waitFor()
      expect(await loggedLines(page, 'With a session')).toEqual(['schedule: 2 stale', 'created a pod', 'pod exists'])
      expect(await loggedLines(page, 'Without a session')).toEqual([
        'schedule: 2 stale',
        'created a pod',
        'created a pod',
      ])
      await button('Run').waitFor()
      expect(await labResponses(page, 'Without a session')).toEqual(['200', '201', '200 stale', '201'])
      // The crash restarts the code.
      await schedule.fill('2 crash')
      await button('Run').click()
      await page.getByRole('region', { name: 'Without a session' }).getByText('pod exists').waitFor()
      expect(await loggedLines(page, 'Without a session')).toEqual(['schedule: 2 crash', 'created a pod', 'pod exists'])
      await button('Run').waitFor()
      expect(await server.control.state()).toMatchObject({ frozen: false })
    })
  })
})

describe.skipIf(!launchOptions)('the page of a server with a cluster', () => {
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

  it("shows an object's Events and each container's log, without adding to the journal", async () => {
    const { url, server } = await startWithPods()
    const { page, button, openTab, violations } = await openDashboard(url)
    const requests = server.journal.entries().length
    // The tab opens on the resource that was written last.
    await openTab('Objects')
    await page.getByRole('grid').getByText('web', { exact: true }).click()
    await button('Events').click()
    const scheduled = page.getByRole('list', { name: 'Events' }).getByText('Successfully assigned')
    expect(await scheduled.textContent()).toContain('default/web')
    await button('Logs').click()
    await page.getByRole('log').getByText('<b>first</b>').waitFor()
    await page.getByLabel('Container').selectOption('second')
    await page.getByRole('log').getByText('<b>second</b>').waitFor()
    expect(await violations('.manifest')).toEqual([])
    await page.getByLabel('Previous').check()
    await page.getByText('previous terminated container').waitFor()
    expect(server.journal.entries()).toHaveLength(requests)
  })
})

describe.skipIf(!launchOptions)('the page of the kind preset, where the browser is anonymous', () => {
  describe('workloads', () => {
    it('opens on the workloads, and says how to create one', async () => {
      const { url } = await startKind()
      const { page, violations } = await openDashboard(url)
      await page.getByText('kubectl --kubeconfig FILE create deployment').waitFor()
      expect(await page.getByRole('tab', { selected: true }).textContent()).toBe('Workloads')
      expect(await violations()).toEqual([])
    })

    it("follows the workloads' health without adding to the journal", async () => {
      const { url, server } = await startKind()
      const { page, row } = await openDashboard(url)
      await page.getByText('no workloads yet').waitFor()
      await server.load([...DEMO_WORKLOADS, workload('Deployment', LONG_NAME)])
      await server.cluster.settled()
      await row('checkout').getByText('3/3').waitFor()
      await row('payments')
        .getByText(/ImagePull/)
        .waitFor()
      expect(await page.getByRole('row').last().textContent()).toContain('kube-system')
      expect(await page.getByText('no workloads yet').count()).toBe(0)
      expect(server.journal.entries()).toEqual([])
    })

    it("shows the log of a failed Job's pod", async () => {
      const { url } = await startKind(demoWorkloads('migrate'))
      const { page, button, row, violations } = await openDashboard(url)
      await row('migrate').click()
      await page.getByRole('log').getByText('no such table').waitFor()
      expect(await violations()).toEqual([])
      await button('Close the object').click()
    })

    it.each(['containers', 'initContainers'] as const)(
      'opens a workload on the log of the crashing one of its %s',
      async (field) => {
        const { url, server } = await startKind()
        const { page, button, row } = await openDashboard(url)
        const deployment = crashingDeployment(field)
        await server.load(deployment)
        await row(deployment.metadata.name).getByText('failing').click()
        await page.getByRole('log').getByText('no database').waitFor()
        await expect.poll(() => page.getByRole('article').textContent(), POLL).toContain('last exited with code 7')
        await button('Close the object').click()
      },
    )

    it("offers the log of each of a healthy workload's pods", async () => {
      const { url } = await startKind(demoWorkloads('postgres'))
      const { page, button, row } = await openDashboard(url)
      await row('postgres').click()
      expect(await button('YAML').getAttribute('aria-pressed')).toBe('true')
      await button('Logs').click()
      const requested = page.waitForRequest(/postgres-1\/log/)
      await page.getByRole('combobox', { name: 'Pod' }).selectOption('postgres-1')
      await requested
      await button('Close the object').click()
    })

    it('deletes an object as the admin', async () => {
      const { url, server } = await startKind(demoWorkloads('seed'))
      const { button, row } = await openDashboard(url)
      await row('seed').click()
      await button('Delete').click()
      await expect.poll(() => server.journal.entries(), POLL).toMatchObject([{ verb: 'delete', status: 200 }])
    })
  })

  it('runs the lab as the admin, on both replicas', async () => {
    const { url } = await startKind()
    const { page, button, followLink } = await openDashboard(url)
    await followLink(labLink('replicas/fetch', { meanwhile: '0 replica lag?ms=0' }))
    await button('Run').click()
    await page.getByRole('region', { name: 'With a session' }).getByText('read 4').waitFor()
    expect(await loggedLines(page, 'With a session')).toEqual([1, 2, 3, 4].map((read) => `read ${read} ["settings"]`))
    await button('Run').waitFor()
  })

  describe('chart', () => {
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

  describe('frozen caches', () => {
    it('lists frozen caches first, then delayed ones, and keeps the focus on a row that moves', async () => {
      const { url, server } = await startKind()
      const { page, button, openTab } = await openDashboard(url)
      await openTab('Caches')
      server.control.lag(50, { resource: 'secrets' })
      await button('Freeze deployments.apps').press('Enter')
      await page.getByText('deployments.apps frozen').waitFor()
      const names = async (): Promise<string[]> =>
        (await page.locator('.caches tbody th').allTextContents()).slice(0, 2)
      await expect.poll(names, POLL).toEqual(['deployments.apps', 'secrets'])
      expect(await page.locator(':focus').getAttribute('aria-label')).toBe('Thaw deployments.apps')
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

  describe.each([1280, 390])('at a width of %i px', (width) => {
    const viewport = { width, height: 844 }

    /** Has long names, stale objects, a delayed cache and a failed request, which all need room. */
    async function startCrowded(workloads: readonly object[]): Promise<ServedKubeServer> {
      const served = await startWithStaleDeployments(workloads)
      const { server } = served
      server.control.lag(50, { resource: 'secrets' })
      server.control.failNext({ status: 504, match: { verb: 'list', resource: 'deployments' } })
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
      ['Journal', '504 timeout'],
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
      ['Workloads', `deployments.apps "${LONG_NAME}" not found`],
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
})

describe.skipIf(!launchOptions)('the page of a server with a path prefix and no anonymous access', () => {
  it('prompts until it has an admin token, and keeps its requests under the prefix', async () => {
    const tokens = { janes: { username: 'jane', groups: [] } }
    const { url, server } = await startServer({
      pathPrefix: '/my/k8s',
      tokens,
      anonymousAuth: false,
      authorize: 'rbac',
    })
    const page = await newPage()
    const entered = ['wrong', 'abc…', 'janes', ` ${server.adminToken} `]
    page.on('dialog', (dialog) => void dialog.accept(entered.shift()))
    const requested: string[] = []
    page.on('request', (request) => requested.push(request.url()))
    const events = page.waitForResponse((response) => response.url().endsWith('/happenings') && response.ok())

    await page.goto(`${url}/_freshread#lab/controller/fetch`)
    await events
    expect(entered).toEqual([])
    await page.getByRole('textbox', { name: 'Schedule' }).fill('')
    await page.getByRole('button', { name: 'Run', exact: true }).click()
    await page.getByRole('region', { name: 'With a session' }).getByText('pod exists').waitFor()
    expect(requested.filter((one) => !one.startsWith(`${url}/`))).toEqual([])
  })
})

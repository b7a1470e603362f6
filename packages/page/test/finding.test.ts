// Filters, Events, logs and the first workload, in Chromium.
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { demoWorkloads, workload } from './demo-workloads.ts'
import { configMap, openObjects, openWorkloads } from './editing.ts'
import { SECRETS, startWithConfigMaps } from './servers.ts'

const hasBrowser = await setUpBrowser()

const shell = (script: string): object => ({ image: 'busybox', command: ['sh', '-c', script] })

describe.skipIf(!hasBrowser)('a filter', () => {
  it('scrolls to its first match', async () => {
    const { page, row } = await openDashboard((await startWithConfigMaps(400)).url, { hash: 'objects' })
    await page.getByLabel('Resource').selectOption('configmaps')
    await row('map-0000').waitFor()
    await page.getByRole('grid').evaluate((grid) => grid.scrollTo(0, grid.scrollHeight))
    await row('map-0399').waitFor()
    await page.getByLabel('Filter objects').fill('map-01')
    await page.getByText(/^100 of/).waitFor()
    await expect.poll(() => page.getByRole('grid').evaluate(({ scrollTop }) => scrollTop), POLL).toBe(0)
  })

  it('survives a change of tab', async () => {
    const { page, openTab } = await openWorkloads([])
    const tabs = ['Workloads', 'Caches', 'Journal', 'Objects']
    const field = (tab: string) => page.getByLabel(`Filter ${tab === 'Journal' ? 'requests' : tab}`)
    for (const tab of tabs) {
      await openTab(tab)
      await field(tab).fill(`in ${tab}`)
    }
    for (const tab of tabs) {
      await openTab(tab)
      expect(await field(tab).inputValue()).toBe(`in ${tab}`)
    }
  })

  it('accepts a label selector in Objects', async () => {
    const labels = { one: { app: 'web', tier: 'A' }, two: { app: 'web-2' }, three: { app: 'web' } }
    const maps = Object.entries(labels).map(([name, labels]) => configMap(name, {}, { labels }))
    const { page } = await openObjects(maps, 'configmaps')
    const names = page.locator('[data-column=Name] > :first-child')
    for (const [selector, expected] of Object.entries({
      'app=web': ['one', 'three'],
      'app in (web, web-2), !tier': ['three', 'two'],
      'tier = A': ['one'],
      'app=web, ! tier': ['three'],
      'app,app!=web': ['two'],
      'thr app=web': ['three'],
      'app in (web, web-2) tw': ['two'],
      'e app notin (web-2), tier = A': ['one'],
      'app in (': [],
    })) {
      await page.getByLabel('Filter objects').fill(selector)
      await expect.poll(() => names.allTextContents(), POLL).toEqual(expected)
    }
  })

  it("accepts the label selector of a workload's pods", async () => {
    const { page } = await openWorkloads([workload('Deployment', 'web'), workload('Deployment', 'web-2')])
    await page.getByLabel('Filter workloads').fill('app=web')
    await expect.poll(() => page.locator('[data-column=Name] b').allTextContents(), POLL).toEqual(['web'])
  })
})

describe.skipIf(!hasBrowser)('Events', () => {
  const events = Object.entries({ a: 2, b: 3, c: 1 }).map(([name, day]) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name },
    involvedObject: { kind: 'ConfigMap', namespace: 'default', name: 'settings' },
    type: 'Warning',
    reason: 'FailedToRetrieveImagePullSecret',
    message: `day ${day}`,
    lastTimestamp: `2100-01-0${day}T00:00:00Z`,
  }))
  const LATEST_FIRST = ['day 3', 'day 2', 'day 1']

  it.each(['events', 'events.events.k8s.io'])('are in time order in %s, with a wide message', async (resource) => {
    const { page } = await openObjects(events, resource)
    const messages = page.locator('[data-column=Message]')
    await expect.poll(() => messages.allTextContents(), POLL).toEqual(LATEST_FIRST)
    const { width } = (await page.getByRole('grid').boundingBox())!
    expect((await messages.first().boundingBox())!.width).toBeGreaterThan(width / 2)
  })

  it("are in time order in an object's pane", async () => {
    const { page, button, openObject } = await openObjects([configMap('settings'), ...events], 'configmaps')
    await openObject('settings')
    await button('Events').click()
    await expect.poll(() => page.locator('.events p').allTextContents(), POLL).toEqual(LATEST_FIRST)
  })
})

describe.skipIf(!hasBrowser)("a workload's log", () => {
  it('has no colour codes', async () => {
    const text = '\u001B[1;31mred\u001B[0m \u001B]8;;http://a\u0007link\u001B]8;;\u001B\\ [0m\u001B(B\u001B[K'
    const { page, row } = await openWorkloads([
      workload('Job', 'loud', { backoffLimit: 0 }, shell(`echo '${text}'; exit 1`)),
    ])
    await row('loud').getByText('failing').click()
    expect(await page.getByRole('log').textContent()).toBe('red link [0m\n')
  })

  it('follows the pod that the row names, until the user chooses one', async () => {
    const shop = (container: object) => workload('Deployment', 'shop', {}, container)
    const { page, server, button, row, openObject } = await openWorkloads([])
    // After one restart, the row names the old pod, which keeps running during the rollout.
    let runs = 0
    await server.cluster.registerImage('shop:1.8', ({ untilStopped }) => (runs++ === 0 ? 1 : untilStopped()))
    await server.load(shop({}))
    await row('shop').getByText('unstable').waitFor()
    await openObject('shop')
    await button('Logs').click()
    const pods = page.getByRole('combobox', { name: 'Pod' })
    const old = await pods.inputValue()
    const readinessProbe = { exec: { command: ['false'] } }
    await server.load(shop({ ...shell('echo no database; exit 7'), readinessProbe }))
    await page.getByRole('log').getByText('no database').waitFor()
    expect(await row('shop').textContent()).toContain(await pods.inputValue())
    await pods.selectOption(old)
    await server.load(shop({ image: 'payments:2.0' }))
    await row('shop').getByText('ImagePull').waitFor()
    expect(await pods.inputValue()).toBe(old)
  })
})

describe.skipIf(!hasBrowser)('the first workload', () => {
  it('comes from New, beside a note about unregistered images', async () => {
    const { page, button, row } = await openWorkloads([])
    await button('New').click()
    await button('Create').click()
    await row('example').getByText('healthy').waitFor()
    expect(await row('example').getAttribute('aria-selected')).toBe('true')
    expect(await page.getByText('An unregistered image runs as healthy').isVisible()).toBe(true)
  })
})

describe.skipIf(!hasBrowser)('what a filter finds', () => {
  it("includes the labels of a CronJob's pods", async () => {
    const { page } = await openWorkloads(demoWorkloads('backup', 'checkout'))
    await page.getByLabel('Filter workloads').fill('app=backup')

    await expect.poll(() => page.locator('[data-column=Name] b').allTextContents(), POLL).toEqual(['backup'])
  })

  it('includes the Deployment of the template in Objects', async () => {
    const { page, button, row } = await openObjects([], 'deployments.apps')
    await page.getByLabel('Filter objects').fill('app=example')
    await button('New').click()
    await button('Create').click()
    await row('example').waitFor()

    expect(await page.getByLabel('Filter objects').inputValue()).toBe('app=example')
  })

  it.each(['objects', 'workloads'])('never omits an object just created in %s', async (tab) => {
    const { page, button, row, openTab } = await (tab === 'objects' ? openObjects([], 'secrets') : openWorkloads([]))
    const filter = page.getByLabel(`Filter ${tab}`)
    await filter.fill('old')
    await button('New').click()
    await button('Create').click()
    await row('example').waitFor()

    await filter.fill('typed later')
    await openTab('Faults')
    await openTab(tab)
    await page.getByText(/^0 of [1-9]/).waitFor()
    expect(await filter.inputValue()).toBe('typed later')
  })

  it('never omits a request opened from the timeline', async () => {
    const { url, server } = await startServer()
    await server.fetch(SECRETS)
    const { page, row } = await openDashboard(url, { hash: 'journal' })
    for (const filter of ['old', 'again']) {
      await page.getByLabel('Filter requests').fill(filter)
      await page.getByText('0 of 1 requests').waitFor()
      await page.getByRole('slider').press('End')
      await page.getByRole('slider').press('Enter')

      expect(await row('list').getAttribute('aria-selected')).toBe('true')
    }
  })

  it('takes a number such as 500 as a status in the journal', async () => {
    const { url, server } = await startServer()
    server.control.failNext({ status: 500 })
    for (const query of ['failed', 'limit=500', 'limit=4100', 'watch=true']) await server.fetch(`${SECRETS}?${query}`)
    server.control.dropWatches({ expired: true })
    const { page } = await openDashboard(url, { hash: 'journal' })
    const queries = async () =>
      (await page.locator('.grid .url').allTextContents()).map((each) => /\?(\S+)/.exec(each)![1])
    for (const [filter, expected] of [
      ['500', ['failed']],
      ['limit=500', ['limit=500']],
      ['secrets 500', ['failed']],
      ['410', ['watch=true']],
      ['4100', ['limit=4100']],
    ] as const) {
      await page.getByLabel('Filter requests').fill(filter)

      await expect.poll(queries, POLL).toEqual(expected)
    }
  })
})

describe.skipIf(!hasBrowser)('a growing log', () => {
  it('stands still while the user has scrolled up', async () => {
    const { page, server, button, openObject } = await openWorkloads([])
    let write = (_from: number): void => {}
    await server.cluster.registerImage('chatty:1.8', ({ stdout, untilStopped }) => {
      write = (from) => void stdout.write(Array.from({ length: 1100 }, (_, index) => `line ${from + index}\n`).join(''))
      write(0)
      return untilStopped()
    })
    await server.load(workload('Deployment', 'chatty'))
    await openObject('chatty')
    await button('Logs').click()
    const log = page.getByRole('log')
    await log.getByText('line 1099').waitFor()
    const before = await log.textContent()
    await log.evaluate((each) => each.scrollTo(0, -2000))
    await page.getByText('Paused.').waitFor()
    write(2000)
    await page.waitForTimeout(2500)
    expect(await log.textContent()).toBe(before)

    await log.evaluate((each) => each.scrollTo(0, 0))
    await log.getByText('line 3099').waitFor()
  })
})

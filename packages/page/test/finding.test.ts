// Filters, Events, logs and the first workload, in Chromium.
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { configMap, openObjects, openWorkloads } from './editing.ts'
import { startWithConfigMaps } from './servers.ts'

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
      'app,app!=web': ['two'],
      'thr app=web': ['three'],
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

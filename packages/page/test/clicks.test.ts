// Clicks and keys in the lists and their panes, in Chromium.
import type { Locator, Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { configMap, type Editing, openObjects, openWorkloads } from './editing.ts'

const hasBrowser = await setUpBrowser()

const NAMES = Array.from({ length: 9 }, (_, index) => `item-${index}`)

async function pointAt(page: Page, target: Locator): Promise<void> {
  const { x, y, height } = (await target.boundingBox())!
  await page.mouse.move(x + 20, y + height / 2)
}

const hasFocus = (locator: Locator): Promise<boolean> => locator.evaluate((each) => each === document.activeElement)

describe.skipIf(!hasBrowser)('a double click', () => {
  const event = (name: string): object => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name },
    involvedObject: { kind: 'ConfigMap', namespace: 'default', name },
    message: 'A message that is long enough to wrap beside the pane',
  })

  it.each<[string, () => Promise<Editing>]>([
    ['Workloads', () => openWorkloads(NAMES.map((name) => workload('Deployment', name, { replicas: 0 })))],
    ['Events', () => openObjects(NAMES.map(event), 'events')],
  ])('in %s opens the row of its first click', async (_, open) => {
    const { page } = await open()
    await page.setViewportSize({ width: 1000, height: 900 })
    const row = page.getByRole('row').filter({ hasText: 'item-6' })
    const top = async (): Promise<number> => (await row.boundingBox())!.y
    await row.hover()
    const before = await top()
    await pointAt(page, row)
    await page.mouse.down()
    await page.mouse.up()
    await expect.poll(top, POLL).toBeGreaterThan(before + 26)
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    expect(await page.getByRole('article').getAttribute('aria-label')).toBe('item-6')
  })

  it('submits a form once', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url, { hash: 'faults' })
    await button('Fail').dblclick()
    await page.getByText(/will return 500/).waitFor()
    expect(await (await server.fetch('/_freshread/dashboard/faults')).json()).toHaveLength(1)
  })
})

describe.skipIf(!hasBrowser)('a click', () => {
  it.each([
    ['changes', configMap('m', { a: '', b: '', c: '' })],
    ['moves', configMap('a', { a: '', b: '', c: '' })],
  ])('opens a row that %s while the button is down', async (_, change) => {
    const { page, server, row } = await openObjects([configMap('m')], 'configmaps')
    await row('m').hover()
    await page.mouse.down()
    await server.load(change)
    await row('3').waitFor()
    await page.mouse.up()
    await page.getByRole('article', { name: 'm', exact: true }).waitFor()
  })
})

describe.skipIf(!hasBrowser)('a row', () => {
  it('is highlighted again at each change', async () => {
    const { page, server, row } = await openObjects([configMap('m')], 'configmaps')
    await row('m').waitFor()
    await page.evaluate("highlights = 0; addEventListener('animationstart', () => highlights++)")
    for (const count of [1, 2, 3]) {
      await server.load(configMap('m', { count: String(count) }))
      await expect.poll(() => page.evaluate('highlights'), POLL).toBe(count)
    }
  })
})

describe.skipIf(!hasBrowser).each([1280, 390])('Escape at a width of %i px', (width) => {
  it.each(['Workloads', 'Objects', 'Journal'])('closes the pane in %s, and focuses the list', async (tab) => {
    const { page, server, openTab, select } = await openWorkloads([workload('Deployment', 'shop')])
    await server.fetch('/apis/apps/v1/namespaces/default/deployments/shop')
    await page.setViewportSize({ width, height: 844 })
    await openTab(tab)
    if (tab === 'Objects') await select('deployments.apps')
    await page.getByRole('row').filter({ hasText: 'shop' }).click()
    await page.getByRole('button', { name: /^Close the/ }).press('Escape')
    await page.getByRole('article').waitFor({ state: 'detached' })
    expect(await hasFocus(page.getByRole('grid'))).toBe(true)
  })

  it('in the editor keeps the text, and focuses the button that opened it', async () => {
    const { page, button, paste, editor } = await openObjects([], 'configmaps')
    await page.setViewportSize({ width, height: 844 })
    await button('New').click()
    await paste('# unsaved')
    await editor.press('Escape')
    await editor.waitFor({ state: 'detached' })
    expect(await hasFocus(button('New'))).toBe(true)
    await button('New ConfigMap').click()
    expect(await editor.innerText()).toBe('# unsaved')
  })
})

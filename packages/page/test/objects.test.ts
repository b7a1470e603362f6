// The Objects tab, in Chromium.
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser } from './dashboard.ts'
import { startWithConfigMaps, startWithPods } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('objects', () => {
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

  it('offers Apply only above the YAML', async () => {
    const { button, row, openTab } = await openDashboard((await startWithPods()).url)
    await openTab('Workloads')
    await row('web').click()
    await button('YAML').click()
    await button('Apply').waitFor()
    await button('Logs').click()
    await button('Apply').waitFor({ state: 'detached' })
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

// The Objects tab, in Chromium.
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { configMap, openObjects, WIDGETS } from './editing.ts'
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
    const maps = ['map-0000', 'map-0001'].map((name) => configMap(name))
    const { page, server, button, violations } = await openObjects(maps, 'configmaps')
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
    page.once('dialog', (dialog) => void dialog.accept())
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

  it('offers a new CRD, and follows a reset of the server', async () => {
    const { page, server, kube, row, select } = await openObjects([configMap('old')], 'configmaps')
    await row('old').waitFor()
    await kube.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions').create(WIDGETS)
    await select('widgets.example.com')
    await server.load({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'gear' } })
    await row('gear').waitFor()
    await server.reset()
    await page.getByRole('option', { name: 'widgets.example.com' }).waitFor({ state: 'detached' })
    await row('kube-system').waitFor()
    expect(await row('gear').count()).toBe(0)
  })

  it('replaces the objects after a reset', async () => {
    const { server, row } = await openObjects([configMap('old')], 'configmaps')
    await row('old').waitFor()
    await server.reset()
    await server.load(configMap('new'))
    await row('new').waitFor()
    expect(await row('old').count()).toBe(0)
  })

  it('advances ages while nothing changes', async () => {
    const clock = new FakeClock()
    const { url, server } = await startServer({ clock })
    await server.load(configMap('a'))
    const { page, row } = await openDashboard(url, { hash: 'objects' })
    await page.getByLabel('Resource').selectOption('configmaps')
    await row('a').getByText('0s').waitFor()
    await clock.step(90_000)
    await row('a').getByText('90s').waitFor()
  })

  it('opens no watch, and leaves the journal and the faults to other clients', async () => {
    const { page, server, button, row, editor } = await openObjects([configMap('a')], 'namespaces')
    const watches: string[] = []
    page.on('request', (request) => request.url().includes('watch=') && watches.push(request.url()))
    server.journal.clear()
    server.control.failNext({ status: 500, times: 1 })
    await page.getByLabel('Resource').selectOption('configmaps')
    await row('a').click()
    await editor.getByText('apiVersion').waitFor()
    await button('Events').click()
    await page.getByText('No Events.').waitFor()
    expect(watches).toEqual([])
    expect(server.journal.entries()).toEqual([])
    expect((await server.fetch('/api/v1/configmaps')).status).toBe(500)
  })

  it('shows an Event without a uid, unless it is older than the object', async () => {
    const event = (name: string, lastTimestamp: string) => ({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name },
      involvedObject: { kind: 'ConfigMap', namespace: 'default', name: 'a' },
      message: name,
      lastTimestamp,
    })
    const events = [event('earlier', '2001-01-01T00:00:00Z'), event('later', '2101-01-01T00:00:00Z')]
    const { page, button, openObject } = await openObjects([configMap('a'), ...events], 'configmaps')
    await openObject('a')
    await button('Events').click()
    await expect.poll(() => page.locator('.events p').allTextContents(), POLL).toEqual(['later'])
  })
})

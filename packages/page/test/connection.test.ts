// The dashboard's connection to its server, in Chromium: many tabs, outages, and the traces that it leaves.
import { setTimeout } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import { describe, expect, it } from 'vitest'
import { type Dashboard, openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { configMap, openObjects } from './editing.ts'
import { spawnServer } from './server-process.ts'
import { post, SECRETS } from './servers.ts'

const hasBrowser = await setUpBrowser()

/** The server refuses to upgrade this path, as a proxy without WebSocket support would refuse any. */
const WITHOUT_WEBSOCKETS = `WebSocket = class extends WebSocket { constructor(url) { super(new URL('/version', url)) } }`

/** Opens the table of Secrets. */
async function openSecrets(url: string): Promise<Dashboard> {
  const dashboard = await openDashboard(url, { hash: 'objects' })
  await dashboard.page.getByLabel('Resource').selectOption('secrets')
  return dashboard
}

describe.skipIf(!hasBrowser)('the connection', () => {
  it("keeps ten visible tabs up to date, and counts only a client's watch", async () => {
    const { url, server } = await startServer()
    const tabs: Dashboard[] = []
    while (tabs.length < 10) tabs.push(await openSecrets(url))
    await post(server, SECRETS, { metadata: { name: 'everywhere' } })
    for (const { page, row } of tabs) {
      expect(await page.evaluate('document.visibilityState')).toBe('visible')
      await row('everywhere').waitFor()
    }
    expect(await server.control.state()).toMatchObject({ watches: 0 })
    await server.fetch(`${SECRETS}?watch=true`)
    for (const { page } of tabs) await page.locator('header dt:text-is("client watches") + dd:text-is("1")').waitFor()
  })

  it('streams over HTTP if a WebSocket cannot connect', async () => {
    const { url, server } = await startServer()
    const { page, row } = await openSecrets(url)
    await page.addInitScript(WITHOUT_WEBSOCKETS)
    await page.reload()
    await page.getByLabel('Resource').selectOption('secrets')
    await page.getByText('caches fresh').waitFor()
    await post(server, SECRETS, { metadata: { name: 'later' } })
    await row('later').waitFor()
  })

  it.each([
    ['Objects', 'Resource'],
    ['Lab', 'Scenario'],
  ])('loads the tab %s after an outage during which it was first opened', async (tab, label) => {
    const { url, server } = await startServer()
    const { page, openTab } = await openDashboard(url)
    const end = server.control.outage()
    await openTab(tab)
    await page.getByText('This tab will load when the server is back.').waitFor()
    await end()
    await page.getByRole('combobox', { name: label }).waitFor()
    expect(await page.getByRole('alert').count()).toBe(0)
  })

  it('loads an object that was opened during an outage, and dims its buttons until then', async () => {
    const { page, server, button, row, editor, outcome } = await openObjects([configMap('a')], 'configmaps')
    const opacities = (): Promise<number[]> =>
      Promise.all(
        ['Apply', 'Delete'].map((name) => button(name).evaluate((each) => Number(getComputedStyle(each).opacity))),
      )
    await row('a').waitFor()
    const end = server.control.outage()
    await page.getByText('no connection to the server').waitFor()
    await row('a').click()
    await outcome.getByText('Could not load').waitFor()
    expect(Math.max(...(await opacities()))).toBeLessThan(0.5)
    await editor.pressSequentially('lost')
    expect(await editor.textContent()).toBe('')
    await end()
    await editor.getByText('apiVersion').waitFor()
    await expect.poll(opacities, POLL).toEqual([1, 1])
    expect(await page.getByText('Could not load').count()).toBe(0)
  })

  it('drops the error of the first read if the object is gone after the outage', async () => {
    const { page, server, row, outcome } = await openObjects([configMap('a')], 'configmaps')
    await row('a').waitFor()
    server.control.outage()
    await page.getByText('no connection to the server').waitFor()
    await row('a').click()
    await outcome.getByText('Could not load').waitFor()
    await server.reset()
    await page.getByText('This object has been deleted').waitFor()
    await expect.poll(() => page.getByText('Could not load').count(), POLL).toBe(0)
  })

  it("dims the editor during a save, and names a fault's status", async () => {
    const { server, row, button, editor, outcome, page } = await openObjects([configMap('a')], 'configmaps')
    await row('a').click()
    await editor.getByText('apiVersion').waitFor()
    await editor.fill('{ apiVersion: v1, kind: ConfigMap, metadata: { name: a }, data: { new: x } }')
    server.control.failNext({ status: 429, match: { verb: 'update' } })
    const release = Promise.withResolvers<void>()
    await page.route('**/configmaps/a*', (route) => release.promise.then(() => route.continue()))
    await button('Apply').click()
    const opacity = () => page.locator('.editor').evaluate((each) => Number(getComputedStyle(each).opacity))
    await expect.poll(opacity, POLL).toBeLessThan(1)
    release.resolve()
    await outcome.getByText('injected fault (status 429).').waitFor()
  })

  it.skipIf(process.platform === 'win32')(
    'shows progress and then a lost connection if the server is suspended',
    async () => {
      const { url, child } = await spawnServer()
      const secrets = new KubeClient({ baseURL: url }).resource('v1', 'secrets', { namespace: 'default' })
      await secrets.create({ metadata: { name: 'a' } })
      const { page, button, row } = await openSecrets(url)
      const streams: string[] = []
      page.on('request', (request) => request.url().endsWith('/happenings') && streams.push(request.url()))
      await row('a').click()
      const editor = page.getByRole('textbox', { name: 'a as YAML' })
      await editor.getByText('apiVersion').waitFor()
      await editor.press('Control+Home')
      await page.keyboard.insertText('immutable: true\n')
      // Records the progress in the page, because a slow test could miss it.
      await page.evaluate(`new MutationObserver(() => (window.progress ??= document.querySelector('[role=progressbar]')?.textContent))
      .observe(document.body, { childList: true, subtree: true })`)
      child.kill('SIGSTOP')
      await button('Apply').click()
      await page.getByText('no connection to the server').waitFor()
      await page.getByText('Could not save: The server did not respond').waitFor()
      expect(await page.evaluate('window.progress')).toBe('Saving…')
      child.kill('SIGCONT')
      await page.getByText('caches fresh').waitFor()
      await button('Apply').click()
      await page.getByText('Stored as version').waitFor()
      expect(await secrets.get('a')).toMatchObject({ immutable: true })
      expect(streams).toEqual([])
    },
  )

  it('waits for a slow write while the server still responds', async () => {
    const { page, server, button, outcome, openObject, paste } = await openObjects([configMap('a')], 'configmaps')
    await openObject('a')
    await paste(JSON.stringify(configMap('a', { color: 'red' })))
    server.control.latency(10_000, { verb: 'update' })
    await button('Apply').click()
    await outcome.getByText(/^Stored as version|^Could not/).waitFor()
    expect(await outcome.textContent()).toMatch(/^Stored as version/)
    expect(await page.getByRole('progressbar').count()).toBe(0)
  })

  it('runs the lab after a first attempt during an outage', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url, { hash: 'lab' })
    await page.getByRole('textbox', { name: 'Timed controls' }).fill('')
    const end = server.control.outage()
    await button('Run').click()
    await page.getByText('The lab could not download its code').waitFor()
    await end()
    await button('Run').click()
    await page.getByRole('region', { name: 'With a session' }).getByText('found ["settings"]').waitFor()
  })

  it("offers a reload if a tab's file is gone, as after an upgrade", async () => {
    const { page, button, openTab } = await openDashboard((await startServer()).url)
    await page.route(/assets\/lab-/, (route) => route.fulfill({ status: 404 }), { times: 1 })
    await openTab('Lab')
    await button('Reload the page').click()
    await button('Run').waitFor()
  })

  it('removes the error of an action when the server is back', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url)
    const end = server.control.outage()
    await page.getByText('no connection to the server').waitFor()
    await button('Freeze all').click()
    await page.getByRole('alert').getByText('The server did not respond.').waitFor()
    await end()
    await page.getByText('caches fresh').waitFor()
    expect(await page.getByRole('alert').count()).toBe(0)
  })

  it("leaves faults to the user's client while it sends sample requests", async () => {
    const { url, server } = await startServer()
    const { button } = await openDashboard(url)
    server.control.failNext({ status: 503 })
    await button('Send sample requests').click()
    await expect.poll(() => server.journal.reads().length, POLL).toBeGreaterThan(3)
    expect(server.journal.entries().filter(({ status }) => status >= 400)).toEqual([])
    expect((await server.fetch(SECRETS)).status).toBe(503)
  })

  it('goes back and forward through the tabs', async () => {
    const { page, openTab } = await openDashboard((await startServer()).url)
    const selected = (name: string): Promise<void> => page.getByRole('tab', { name, selected: true }).waitFor()
    for (const tab of ['Lab', 'Journal', 'Journal']) await openTab(tab)
    await page.goBack()
    await selected('Lab')
    await page.goBack()
    await selected('Caches')
    await page.goForward()
    await selected('Lab')
  })
})

describe.skipIf(!hasBrowser)('a page that has fallen behind', () => {
  it.each([
    ['a WebSocket', 3],
    ['HTTP', 10],
  ])('skips to the newest state over %s', async (transport, mostStates) => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url)
    let messages = 0
    page.on('websocket', (socket) =>
      socket.on('framereceived', ({ payload }) => payload.includes('secrets"') && messages++),
    )
    if (transport === 'HTTP') await page.addInitScript(WITHOUT_WEBSOCKETS)
    await page.reload()
    await page.getByText('caches fresh').waitFor()
    await page.evaluate(`window.shown = new Set()
      const version = document.querySelector('header dd')
      new MutationObserver(() => shown.add(version.textContent)).observe(version, { characterData: true, subtree: true })`)
    // An open dialog stops the page, whatever the machine's speed.
    const opened = page.waitForEvent('dialog')
    const blocked = page.evaluate('alert()')
    const dialog = await opened
    for (let index = 0; index < 20; index++) {
      await post(server, SECRETS, { metadata: { name: `secret-${index}` } })
      await setTimeout(120)
    }
    await dialog.accept()
    await blocked
    const newest = (await server.control.state()).revision.toLocaleString('en')
    await page.locator('header dd').getByText(newest, { exact: true }).waitFor()

    expect(await page.evaluate('shown.size')).toBeLessThanOrEqual(mostStates)
    expect(messages).toBeLessThan(10)
  })
})

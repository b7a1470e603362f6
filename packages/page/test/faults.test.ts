// The Faults tab, in Chromium.
import { describe, expect, it } from 'vitest'
import { clippedContent } from './clipped-content.ts'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { WIDGETS } from './editing.ts'
import { LONG_NAME, SECRETS } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('faults', () => {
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

  it('counts down the injected failures in its status line', async () => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url, { hash: 'faults' })
    const line = (): Promise<string | null> => page.locator('.said').getByRole('status').textContent()
    const form = page.getByRole('form', { name: 'Fail requests' })
    await form.getByLabel('Status').selectOption('429')
    await form.getByLabel('Times').fill('2')
    await form.getByRole('button').click()
    await expect.poll(line, POLL).toBe('The next 2 matching requests will return 429.')
    expect((await server.fetch(SECRETS)).status).toBe(429)
    await expect.poll(line, POLL).toBe('The next matching request will return 429.')
    expect((await server.fetch(SECRETS)).status).toBe(429)
    await expect.poll(line, POLL).toBe('The injected 429s are used up or removed.')
    expect((await server.fetch(SECRETS)).status).toBe(200)
  })

  it.each(['', 'deployments.apps'])('replaces and removes the delay for the resource %j', async (resource) => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url, { hash: 'faults' })
    const form = page.getByRole('form', { name: 'Add latency' })
    await form.getByLabel('Resource').selectOption(resource || { label: 'any' })
    const match = resource === '' ? {} : { resource: 'deployments', group: 'apps' }
    for (const [ms, line, faults] of [
      ['500', 'Matching requests take 500 ms longer.', [{ effect: { latencyMs: 500 }, match }]],
      ['1000', 'Matching requests take 1000 ms longer.', [{ effect: { latencyMs: 1000 }, match }]],
      ['0', 'Matching requests are not delayed.', []],
    ] as const) {
      await form.getByLabel('By').fill(ms)
      await form.getByRole('button').click()
      await page.getByText(line).waitFor()
      expect(await (await server.fetch('/_freshread/dashboard/faults')).json()).toMatchObject(faults)
    }
  })

  it("shows the server's error for a fault that it refuses, and promises nothing", async () => {
    const { page, button } = await openDashboard((await startServer()).url, { hash: 'faults' })
    await button('Fail').click()
    await page.getByText('will return 500').waitFor()
    await page.getByRole('form', { name: 'Add latency' }).getByLabel('By').fill('9999999999')
    await button('Delay').click()
    await page.getByRole('alert').getByText('ms must be a number of milliseconds').waitFor()
    expect(await page.locator('.said').getByRole('status').textContent()).toBe('')
  })

  it('says when another latency rule adds to a delay', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url, { hash: 'faults' })
    server.control.latency(20, { resource: 'pods' })
    await button('Delay').click()
    await page.getByText('500 ms longer, plus the delay of the other latency rule').waitFor()
    server.control.clearFaults()
    await page.getByText('Matching requests are not delayed.').waitFor()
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

  it('replaces the throttle that has the same match, and names any other', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url, { hash: 'faults' })
    server.control.throttle({ concurrency: 3, match: { resource: 'pods' } })
    const seats = (): Promise<string[]> => page.locator('.active li span').allTextContents()
    for (const count of ['1', '10']) {
      await page.getByRole('spinbutton', { name: 'Seats' }).fill(count)
      await button('Throttle').click()
      await expect
        .poll(seats, POLL)
        .toEqual([expect.stringContaining('with 3 seats'), expect.stringContaining(`with ${count} seat`)])
    }
    await page.getByText('here or in another throttle').waitFor()
  })

  it('says that the sample requests do not use up a fault', async () => {
    const { url, server } = await startServer()
    const { page, button, openTab } = await openDashboard(url)
    await button('Send sample requests').click()
    await openTab('Faults')
    await page.getByLabel('Status').selectOption('429')
    await page.getByLabel('Times').fill('2')
    await button('Fail').click()
    await page.getByText('The next 2 matching requests will return 429.').waitFor()
    await page.getByRole('tabpanel').getByText('Sample requests are exempt').waitFor()
    server.journal.clear()
    await expect.poll(() => server.journal.reads({ status: 200 }).length, POLL).toBeGreaterThan(2)
    expect((await server.fetch(SECRETS)).status).toBe(429)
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

describe.skipIf(!hasBrowser)('what the forms offer', () => {
  it('shows the Retry-After that a 429 gets, and can omit it', async () => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url, { hash: 'faults' })
    const form = page.getByRole('form', { name: 'Fail requests' })
    const inject = async (): Promise<string | null> => {
      await form.getByRole('button').click()
      await page.getByText('Status 429 for the next request').waitFor()
      const { headers } = await server.fetch(SECRETS)
      await page.getByText('The injected 429s are used up').waitFor()
      return headers.get('retry-after')
    }
    expect(await form.getByLabel('Retry-After').getAttribute('placeholder')).toBe('none')
    await form.getByLabel('Status').selectOption('429')
    expect(await form.getByLabel('Retry-After').getAttribute('placeholder')).toBe('1')
    expect(await inject()).toBe('1')
    await form.getByLabel('Retry-After').fill('0')
    expect(await inject()).toBeNull()
  })

  it('lists every served resource before its first request, without starting its cache', async () => {
    const { url, server } = await startServer()
    const { page, row, button, openTab } = await openDashboard(url, { hash: 'faults' })
    await server.load(WIDGETS)
    const options = page.getByRole('form', { name: 'Fail requests' }).getByLabel('Resource').locator('option')
    await expect
      .poll(() => options.allTextContents(), POLL)
      .toEqual(expect.arrayContaining(['widgets.example.com', 'events', 'tokenreviews.authentication.k8s.io']))
    await openTab('Caches')
    expect(await row('events').locator('.state').textContent()).toBe('no cache')
    await page.getByRole('row', { name: 'widgets' }).getByText('not started').waitFor()
    server.control.freeze({ resource: 'widgets' })
    await page.locator('header').getByText('widgets.example.com frozen').waitFor()
    await button('Thaw widgets.example.com').click()
    await button('Freeze events').click()
    await expect.poll(() => page.locator('header .state').allTextContents(), POLL).toEqual(['events frozen'])
    expect((await server.control.state()).caches).not.toHaveProperty(['widgets.example.com'])
  })
})

describe.skipIf(!hasBrowser)('what a form reports', () => {
  it.each([
    ['Fail requests', {}],
    ['Add latency', { By: '600000' }],
    ['Throttle requests', { Seats: '0' }],
  ])('spares the pods of metrics.k8s.io if %s names the core ones', async (name, fields) => {
    const { url, server } = await startServer({ cluster: true })
    const { page } = await openDashboard(url, { hash: 'faults' })
    const form = page.getByRole('form', { name })
    await form.getByLabel('Resource').selectOption('pods')
    for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).fill(value)
    await form.getByRole('button').click()
    await page.getByText('with resource "pods", the core group').waitFor()

    expect((await server.fetch('/apis/metrics.k8s.io/v1beta1/pods')).status).toBe(200)
    if (name !== 'Add latency') expect((await server.fetch('/api/v1/pods')).ok).toBe(false)
  })

  it.each([
    ['pods', '', 'No open watch matched.'],
    ['events', '', 'No open watch matched. That covers both API groups of Events, which share their storage.'],
    ['configmaps', 'clean', '1 watch dropped.'],
    ['', '', '3 watches dropped.'],
    ['secrets', 'expired', '2 watches dropped. A new watch from an earlier version gets 410.'],
  ])('counts the watches of %j that it drops like %j', async (resource, ending, line) => {
    const { url, server } = await startServer()
    const { page } = await openDashboard(url, { hash: 'faults' })
    for (const path of [SECRETS, SECRETS, '/api/v1/configmaps']) await server.fetch(`${path}?watch=true`)
    const form = page.getByRole('form', { name: 'Drop watches' })
    await form.getByLabel('Resource').selectOption(resource || { label: 'any' })
    await form.getByLabel('Like').selectOption(ending || { label: 'a lost connection' })
    await form.getByRole('button').click()

    await expect.poll(() => page.locator('.said').getByRole('status').textContent(), POLL).toBe(line)
  })

  it('outlives a look at the journal', async () => {
    const { url, server } = await startServer()
    const { page, button, openTab } = await openDashboard(url, { hash: 'faults' })
    await button('Fail').click()
    await page.getByText('will return 500').waitFor()
    await openTab('Journal')
    await server.fetch(SECRETS)
    await openTab('Faults')

    await expect.poll(() => page.locator('.said').getByRole('status').textContent(), POLL).toContain('used up')
  })
})

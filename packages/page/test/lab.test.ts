// The Lab tab, in Chromium.
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openDashboard, setUpBrowser, startServer, TIMEOUT_MS } from './dashboard.ts'
import { startKind } from './servers.ts'

const hasBrowser = await setUpBrowser()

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

describe.skipIf(!hasBrowser)('lab', () => {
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

  it('runs the lab as the admin, on both replicas', async () => {
    const { url } = await startKind()
    const { page, button, followLink } = await openDashboard(url)
    await followLink(labLink('replicas/fetch', { meanwhile: '0 replica lag?ms=0' }))
    await button('Run').click()
    await page.getByRole('region', { name: 'With a session' }).getByText('read 4').waitFor()
    expect(await loggedLines(page, 'With a session')).toEqual([1, 2, 3, 4].map((read) => `read ${read} ["settings"]`))
    await button('Run').waitFor()
  })
})

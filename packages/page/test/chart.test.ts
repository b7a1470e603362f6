// The places of the chart's marks and axes, in Chromium.
import { MemoryKV } from '@freshread/core'
import { LaggedKV } from '@freshread/core/testing'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { post, SECRETS } from './servers.ts'

const hasBrowser = await setUpBrowser()

/** Selects each read in turn, and returns the version at which it is drawn. */
async function drawnVersions(page: Page, count: number): Promise<number[]> {
  const chart = page.getByRole('slider')
  await expect.poll(() => chart.getAttribute('aria-valuemax'), POLL).toBe(String(count))
  const versions: number[] = []
  for (let index = 1; index <= count; index++) {
    await chart.press(index === 1 ? 'Home' : 'ArrowRight')
    await expect.poll(() => chart.getAttribute('aria-valuenow'), POLL).toBe(String(index))
    versions.push(Number(await page.locator('.described').getAttribute('data-version')))
  }
  return versions
}

const picture = (page: Page): Promise<string> =>
  page.locator('.chart canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())

describe.skipIf(!hasBrowser)('the chart', () => {
  it('draws each read at the version that served it, before and after a reload and a restore', async () => {
    const { url, server } = await startServer()
    const { control } = server
    await post(server, SECRETS, { metadata: { name: 'a' } })
    const snapshot = control.snapshot()
    const { page } = await openDashboard(url)
    await page.getByText('Get started').waitFor()
    await server.fetch(SECRETS)
    const cached = snapshot.revision
    control.freeze({ resource: 'secrets' })
    for (const name of ['b', 'c', 'd']) await post(server, SECRETS, { metadata: { name } })
    await server.fetch(`${SECRETS}?resourceVersion=0`)
    await server.fetch(`${SECRETS}/d?resourceVersion=0`)
    await server.fetch(`${SECRETS}/d`)
    control.thaw()
    await server.fetch(SECRETS)
    expect(server.journal.reads({ stale: true })).toHaveLength(2)
    const expected = [cached, cached, cached, cached + 3, cached + 3]
    await page.getByLabel('Time range').selectOption('10 min')
    expect(await drawnVersions(page, 5)).toEqual(expected)
    await control.restore(snapshot)
    await server.fetch(SECRETS)
    expect(await drawnVersions(page, 6)).toEqual([...expected, cached])
    await page.reload()
    await page.getByLabel('Time range').selectOption('10 min')
    expect(await drawnVersions(page, 6)).toEqual([...expected, cached])
  })

  it('draws the earlier reads of an external storage at their versions', async () => {
    // The server cannot look into this storage, as with etcd.
    const { url, server } = await startServer({ storage: new LaggedKV(new MemoryKV()) })
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await server.fetch(SECRETS)
    const { revision } = await server.control.state()
    server.control.freeze()
    await post(server, SECRETS, { metadata: { name: 'b' } })
    await server.fetch(`${SECRETS}?resourceVersion=0`)
    await server.fetch(`${SECRETS}/b`)
    const { page } = await openDashboard(url)
    await page.getByLabel('Time range').selectOption('10 min')
    expect(await drawnVersions(page, 3)).toEqual([revision, revision, revision + 1])
  })

  it('holds its axes and lines while it is paused', async () => {
    const { url, server } = await startServer()
    await server.fetch(SECRETS)
    const { page, button } = await openDashboard(url)
    /** Hiding and showing the marks draws the chart twice. */
    const redrawn = async (): Promise<string> => {
      for (const isPressed of ['false', 'true']) {
        await page.locator('.legend button').first().click()
        await page.locator(`.legend li:first-child [aria-pressed=${isPressed}]`).waitFor()
      }
      await page.evaluate(() => new Promise(requestAnimationFrame))
      return picture(page)
    }
    await button('Pause').click()
    const paused = await redrawn()
    server.control.freeze({ resource: 'secrets' })
    for (let i = 0; i < 30; i++) await post(server, SECRETS, { metadata: { generateName: 'a' } })
    await page.locator('header dt:text-is("changes held") + dd:text-is("30")').waitFor()
    await expect.poll(redrawn, POLL).toBe(paused)
    await button('Pause').click()
    await expect.poll(() => picture(page), POLL).not.toBe(paused)
  })
})

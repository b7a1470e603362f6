// The Journal tab, in Chromium.
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { openWithReads } from './reads.ts'
import { SECRETS } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('journal', () => {
  it('does not mark a list as waited for 0 ms', async () => {
    const clock = new FakeClock()
    const { url, server } = await startServer({ clock })
    await server.fetch(SECRETS)
    expect(server.journal.reads()).toMatchObject([{ waitedMs: 0 }])
    const { row } = await openDashboard(url, { hash: 'journal' })
    expect(await row('cache').textContent()).not.toContain('waited')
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

  it("shows a phone's journal without a header, and follows its end", async () => {
    const { url, server } = await startServer()
    const { page, openTab } = await openDashboard(url, { viewport: { width: 375, height: 800 } })
    await openTab('Journal')
    for (let index = 1; index <= 60; index++) await server.fetch(`${SECRETS}/name-${index}`)
    await page.getByRole('grid').getByText('name-60').waitFor()
    expect(await page.getByRole('grid').getByRole('columnheader').count()).toBe(0)
  })
})

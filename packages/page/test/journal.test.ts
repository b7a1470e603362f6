// The Journal tab, in Chromium.
import { FakeClock } from '@freshread/core/testing'
import type { ServeOptions } from '@freshread/mock-server/http'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer, TIMEOUT_MS } from './dashboard.ts'
import { answerQuestions } from './editing.ts'
import { openWithReads } from './reads.ts'
import { DEPLOYMENTS, post, SECRETS } from './servers.ts'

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
    answerQuestions(page, true)
    await button('Clear journal').click()
    await expect.poll(() => server.journal.entries(), POLL).toEqual([])
  })

  it("asks before it clears the server's journal", async () => {
    const { url, server } = await startServer()
    await server.fetch(SECRETS)
    const { page, button } = await openDashboard(url, { hash: 'journal' })
    const questions = answerQuestions(page, false)
    await page.getByRole('button', { name: /^Clear/ }).click()
    // A later action shows that the page has had time to send a request.
    await button('Sample requests').click()
    await expect.poll(() => server.journal.entries().length, POLL).toBeGreaterThan(1)
    expect(server.journal.entries()[0]).toMatchObject({ url: SECRETS })
    expect(questions).toEqual([expect.stringContaining("Delete every request from the server's journal?")])
  })

  it('opens at its newest request, also after a filter', async () => {
    const { url, server } = await startServer()
    for (let index = 1; index <= 200; index++) await server.fetch(`${SECRETS}/name-${index}`)
    const { page } = await openDashboard(url, { hash: 'journal' })
    const grid = page.getByRole('grid')
    const distanceToEnd = (): Promise<number> =>
      grid.evaluate(({ scrollHeight, clientHeight, scrollTop }) => scrollHeight - clientHeight - scrollTop)
    await grid.getByText('name-200').waitFor()
    await expect.poll(distanceToEnd, POLL).toBeLessThan(2)
    await grid.press('Home')
    await page.getByRole('button', { name: 'Close the request' }).click()
    await page.getByLabel('Filter requests').fill('name-1')
    await grid.getByText('name-199').waitFor()
    await expect.poll(distanceToEnd, POLL).toBeLessThan(2)
  })

  it('shows its newest request on a phone, after the details that it opened with', async () => {
    const { url, server } = await startServer()
    for (let index = 1; index <= 200; index++) await server.fetch(`${SECRETS}/name-${index}`)
    const { page, button } = await openDashboard(url, { viewport: { width: 390, height: 800 } })
    await page.getByRole('slider').press('End')
    await page.getByRole('slider').press('Enter')
    await button('Close the request').click()
    await page.getByRole('grid').getByText('name-200').waitFor()
  })

  /** Has one failed request of each kind, with the kind in its query. */
  async function startWithFailures(): Promise<string> {
    const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
    const { url, server } = await startServer({ featureGates, tuning: { blockTimeout: 20 } })
    const { control } = server
    control.failNext({ status: 429, retryAfterSeconds: 0 })
    await server.fetch(`${SECRETS}?kind=bare`)
    control.failNext({ status: 429, retryAfterSeconds: 7 })
    await server.fetch(`${SECRETS}?kind=advised`)
    control.failNext({ status: 504 })
    await server.fetch(`${SECRETS}?kind=gateway`)
    control.failNext({ status: 500 })
    await post(server, `${SECRETS}?kind=write`, {})
    const removeThrottle = control.throttle({ concurrency: 0 })
    await server.fetch(`${SECRETS}?kind=full`)
    removeThrottle()
    await server.fetch(`${SECRETS}?kind=future&resourceVersion=999999999`)
    const streaming = 'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true'
    await (await server.fetch(`${SECRETS}?kind=stream&resourceVersion=999999999&${streaming}`)).text()
    control.freeze()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await server.fetch(`${SECRETS}?kind=consistent`)
    return url
  }

  it('gives the true reason for each failure', async () => {
    const { page } = await openDashboard(await startWithFailures(), { hash: 'journal' })
    const tooLate = 'the cache did not reach the requested resourceVersion in time'
    for (const [kind, reason] of Object.entries({
      bare: 'an injected fault returned 429, without Retry-After',
      advised: 'an injected fault returned 429, with Retry-After: 7',
      gateway: 'an injected fault returned 504',
      write: 'an injected fault returned 500',
      full: 'rejected by a throttle that had no free seat, with Retry-After: 1',
      future: `${tooLate}, with Retry-After: 1`,
      stream: tooLate,
      consistent: 'rejected because the cache did not catch up in time, with Retry-After: 1',
    })) {
      await page.getByRole('grid').getByText(`kind=${kind}`).click()
      await expect.poll(() => page.locator('.about dt:text-is("outcome") + dd').textContent(), POLL).toBe(reason)
    }
  })

  it('filters by the labels that it shows', async () => {
    const { page } = await openDashboard(await startWithFailures(), { hash: 'journal' })
    const kinds = async (): Promise<string[]> =>
      (await page.getByRole('grid').locator('.url').allTextContents()).map((url) => /kind=(\w+)/.exec(url)?.[1] ?? '')
    for (const [label, expected] of Object.entries({
      '504 timeout': ['future', 'stream'],
      '429 rejected': ['bare', 'advised', 'full', 'consistent'],
      failed: ['gateway'],
      injected: ['bare', 'advised', 'gateway', 'write'],
    })) {
      await page.getByLabel('Filter requests').fill(label)
      await expect.poll(kinds, POLL).toEqual(expected)
    }
  })

  it('lists as attempts only the requests that obeyed a Retry-After', async () => {
    const clock = new FakeClock()
    const { url, server } = await startServer({ clock })
    server.control.failNext({ status: 429, times: 4, retryAfterSeconds: 1 })
    // The first three are one call. The fourth comes too late, and the fifth too early.
    for (const ms of [1000, 1400, 60_000, 0, 0]) {
      await server.fetch(SECRETS)
      await clock.step(ms)
    }
    const { page } = await openDashboard(url, { hash: 'journal' })
    for (const [index, attempts] of [3, 3, 3, 0, 0].entries()) {
      await page.locator(`[role=row][data-index="${index}"]`).click()
      await page.getByRole('article', { name: `Request ${index + 1}` }).waitFor()
      expect(await page.locator('.tries li').count()).toBe(attempts)
    }
  })

  it('says that a long body is cut', async () => {
    const { url, server } = await startServer({ journalBodies: true })
    const maps = '/api/v1/namespaces/default/configmaps'
    await post(server, `${maps}?size=long`, { metadata: { name: 'a' }, data: { text: 'x'.repeat(150_000) } })
    await post(server, `${maps}?size=short`, { metadata: { name: 'b' } })
    const { page } = await openDashboard(url, { hash: 'journal' })
    const notices = (): Promise<string[]> => page.getByRole('article').locator('.notice').allTextContents()
    const { request, response } = server.journal.exchange(1)!
    await page.getByRole('grid').getByText('size=long').click()
    await expect
      .poll(notices, POLL)
      .toEqual(
        [request, response].map(
          ({ body }) =>
            `This body is cut. The journal keeps only the first 65,536 of its ${body!.size.toLocaleString('en')} bytes.`,
        ),
      )
    await page.getByRole('grid').getByText('size=short').click()
    await page.getByLabel('Body of the request').getByText('"name": "b"').waitFor()
    expect(await notices()).toEqual([])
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

describe.skipIf(!hasBrowser)('what the server got and did', () => {
  const outcomeOf = (page: Page): Promise<string | null> =>
    page.locator('.about dt:text-is("outcome") + dd').textContent()

  async function openJournal(options?: ServeOptions) {
    const served = await startServer({ journalBodies: true, ...options })
    const dashboard = await openDashboard(served.url, { hash: 'journal' })
    const select = (text: string): Promise<void> => dashboard.page.getByRole('grid').getByText(text).click()
    return { ...served, ...dashboard, select }
  }

  it('shows a body as it was sent, only indented', async () => {
    const { server, page, select } = await openJournal()
    const body = String.raw`{"spec":{"replicas":2.0,"a":[],"a":[9223372036854775807,{ }],"1":"\u0041\",:{"}}`
    await server.fetch(DEPLOYMENTS, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
    await select('deployments')
    expect(await page.getByLabel('Body of the request').textContent()).toBe(String.raw`{
  "spec": {
    "replicas": 2.0,
    "a": [],
    "a": [
      9223372036854775807,
      {}
    ],
    "1": "\u0041\",:{"
  }
}`)
  })

  it('shows a watch from an expired version as failed, with its 410', async () => {
    const { url, server, page, row, select } = await openJournal({ journalBodies: false })
    await server.control.restart()
    await (await fetch(`${url}${SECRETS}?watch=true&resourceVersion=1`)).text()
    await select('watch=true')
    await expect.poll(() => outcomeOf(page), POLL).toMatch(/^failed with an ERROR event: 410 Expired, too old/)
    expect(await row('failed').textContent()).toContain('ERROR 410')
  })

  it('counts a watch once, as failed, if it expires later', async () => {
    const { server, page, row } = await openJournal()
    const watch = await server.fetch(`${SECRETS}?watch=true`)
    await expect.poll(() => page.getByRole('slider').getAttribute('aria-valuemax'), POLL).toBe('1')
    server.control.dropWatches({ expired: true })
    await watch.text()
    await row('failed').waitFor()
    await server.fetch(SECRETS)
    const slider = page.getByRole('slider')
    const lastRead = async (): Promise<string | null> => {
      await slider.press('End')
      return slider.getAttribute('aria-valuetext')
    }
    await expect.poll(lastRead, POLL).toContain('list')
    expect(await slider.getAttribute('aria-valuemax')).toBe('2')
  })

  it.each(['HTTP', 'server.fetch'])('says that a client gave up on a list over %s', async (host) => {
    const { url, server, page, select } = await openJournal({ tuning: { blockTimeout: TIMEOUT_MS } })
    server.control.freeze()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    const giveUp = new AbortController()
    const path = `${SECRETS}?kind=slow`
    const { signal } = giveUp
    const list = host === 'HTTP' ? fetch(url + path, { signal }) : server.fetch(path, { signal })
    await select('kind=slow')
    giveUp.abort()
    await expect(list).rejects.toThrow('aborted')
    // The server has noticed the closed connection by the time it responds on a new one.
    await fetch(`${url}/_freshread/thaw`, { method: 'POST' })
    await expect.poll(() => outcomeOf(page), POLL).toContain('the client gave up before the response')
    expect(await page.getByRole('article').getByRole('heading', { level: 2 }).textContent()).toBe('GET lost')
  })

  it.each([
    ['watch', ''],
    ['compressed streaming list', '&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true'],
  ])('follows an open %s until it ends', async (_, query) => {
    const { url, server, page, select } = await openJournal({ featureGates: { WatchListCompression: true } })
    const maps = '/api/v1/namespaces/default/configmaps'
    const watch = await fetch(`${url}${maps}?watch=true${query}`)
    await select('watch=true')
    const stream = page.locator('.about dt:text-is("stream") + dd')
    await stream.getByText('open').waitFor()
    for (const name of ['first', 'second']) {
      await post(server, maps, { metadata: { name } })
      await page.getByLabel('Body of the response').getByText(`"name": "${name}"`).waitFor()
    }
    await watch.body!.cancel()
    await expect.poll(() => stream.textContent(), POLL).toBe('ended')
  })

  it("closes a request's pane when another server has a request with its id", async () => {
    const { url, server, close, page, select } = await openJournal()
    await server.fetch(`${SECRETS}/before`)
    await select('before')
    await page.getByRole('article').waitFor()
    await close()
    const next = await startServer({ port: Number(new URL(url).port) })
    await next.server.fetch(`${SECRETS}/after`)
    await page.getByRole('grid').getByText('after').waitFor()
    expect(await page.getByRole('article').count()).toBe(0)
  })

  it('finds a fallback by its descriptions, and a request by its label selector', async () => {
    const { server, page } = await openJournal({ tuning: { blockTimeout: 20 } })
    server.control.freeze()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await server.fetch(`${SECRETS}?labelSelector=app%3Dweb`)
    await page.getByText('2 of 2 requests').waitFor()
    for (const words of ['fallback', 'fell back to storage', 'after the cache timed out', 'app=web']) {
      await page.getByLabel('Filter requests').fill(words)
      await expect.poll(() => page.locator('.grid .served').allTextContents(), POLL).toEqual(['fallback'])
    }
  })
})

describe.skipIf(!hasBrowser)('the source of a watch', () => {
  it('is storage for Events, which have no cache', async () => {
    const { url, server } = await startServer()
    for (const path of ['/api/v1/events', '/apis/events.k8s.io/v1/events', SECRETS])
      await server.fetch(`${path}?watch=true&resourceVersion=0`)
    const { page } = await openDashboard(url, { hash: 'journal' })

    await expect
      .poll(() => page.locator('.grid .served').allTextContents(), POLL)
      .toEqual(['storage', 'storage', 'cache'])
  })
})

describe.skipIf(!hasBrowser)('a dropped watch', () => {
  it('is tagged only if its connection broke', async () => {
    const { url, server } = await startServer()
    for (const path of [SECRETS, '/api/v1/pods']) await server.fetch(`${path}?watch=true`)
    server.control.dropWatches({ resource: 'pods', clean: true })
    server.control.dropWatches({ resource: 'secrets' })
    const { page } = await openDashboard(url, { hash: 'journal' })
    await page.getByLabel('Filter requests').fill('lost')

    await expect
      .poll(() => page.locator('.grid .url').allTextContents(), POLL)
      .toEqual([`${SECRETS}?watch=true connection lost`])
  })
})

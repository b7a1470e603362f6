// The legend and the metrics against the server's journal, in Chromium.
import { FakeClock } from '@freshread/core/testing'
import type { JournalEntry } from '@freshread/mock-server'
import type { ServedKubeServer } from '@freshread/mock-server/http'
import * as fc from 'fast-check'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { sample } from '../../../test/support/sample.ts'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { answerQuestions } from './editing.ts'
import { post, SECRETS } from './servers.ts'

const hasBrowser = await setUpBrowser()

type Server = ServedKubeServer['server']

const EVENTS = '/api/v1/namespaces/default/events'
const NO_FALLBACK = { ConsistentListFromCacheSkipTimeoutFallback: true }

/** Reads the figures in one step, so that they belong to one update. */
function figuresOn(page: Page): Promise<object> {
  return page.evaluate(() => {
    const texts = (selector: string): string[] =>
      [...document.querySelectorAll(selector)].map((each) => each.textContent)
    const count = (text = '0'): number => Number(/\(?([\d,]+)\)?$/.exec(text)![1]!.replaceAll(',', ''))
    const sum = (selector: string): number => texts(selector).reduce((total, text) => total + count(text), 0)
    const named = (selector: string, name: string): number =>
      count(texts(selector).find((text) => text.startsWith(name)))
    const lists = (name: string): number =>
      count(
        texts('.counters > div')
          .find((text) => text.startsWith(name))
          ?.slice(name.length),
      )
    return {
      requests: count(/of ([\d,]+)/.exec(texts('.journal .count')[0] ?? '')?.[1]),
      marks: Number(document.querySelector('[role=slider]')?.getAttribute('aria-valuemax') ?? 0),
      legend: sum('.legend b'),
      histogram: sum('.bars span'),
      stale: named('.legend button', 'stale'),
      rejected: named('.legend button', '429'),
      errors: named('.legend button', '504') + named('.legend button', 'failed'),
      lists: {
        cache: lists('from the cache'),
        fallback: lists('fell back to storage'),
        uncached: lists('bypassed the cache'),
        rejected: lists('rejected with 429'),
        failed: lists('failed'),
      },
    }
  })
}

function figuresOf({ journal }: Server): object {
  const reads = journal.reads()
  const lists = journal.reads({ verb: 'list', resourceVersion: undefined })
  const count = (entries: readonly JournalEntry[], test: (entry: JournalEntry) => unknown): number =>
    entries.filter(test).length
  return {
    requests: journal.entries().length,
    marks: reads.length,
    legend: reads.length,
    histogram: reads.length,
    stale: count(reads, ({ stale }) => stale),
    rejected: count(reads, ({ status }) => status === 429),
    errors: count(reads, ({ status }) => status >= 500),
    lists: {
      cache: count(lists, ({ status, source }) => status === 200 && source === 'cache'),
      fallback: count(lists, ({ fallback }) => fallback === 'true'),
      uncached: count(lists, ({ status, resource }) => status === 200 && resource === 'events'),
      rejected: count(lists, ({ status }) => status === 429),
      failed: count(lists, ({ status }) => status >= 500),
    },
  }
}

describe.skipIf(!hasBrowser)('the metrics', () => {
  it('count a fallback apart from a list of Events, which have no cache', async () => {
    const { url, server } = await startServer({ tuning: { blockTimeout: 20 } })
    await server.fetch(EVENTS)
    await server.fetch(EVENTS)
    server.control.freeze()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    await server.fetch(SECRETS)
    const { page } = await openDashboard(url, { hash: 'journal' })
    await expect.poll(() => figuresOn(page), POLL).toMatchObject({ lists: { fallback: 1, uncached: 2 } })
  })

  it('say that they omit the requests that a full journal has dropped', async () => {
    const { url, server } = await startServer({ tuning: { blockTimeout: 20 }, journalLimit: 1000 })
    await server.ready()
    server.control.freeze({ resource: 'secrets' })
    await post(server, SECRETS, { metadata: { name: 'a' } })
    for (let i = 0; i < 3; i++) await server.fetch(SECRETS)
    const { page, openTab } = await openDashboard(url, { hash: 'journal' })
    const note = page.getByText(/^Counts cover/).filter({ visible: true })
    await expect.poll(() => figuresOn(page), POLL).toMatchObject({ lists: { fallback: 3 } })
    expect(await note.count()).toBe(0)
    for (let i = 0; i < 1200; i++) await server.fetch(`${SECRETS}?resourceVersion=0`)
    await page.getByText('1,000 of 1,000 requests, 204 older dropped').waitFor()
    for (const tab of ['Caches', 'Faults']) {
      await openTab(tab)
      expect(await note.textContent()).toBe(
        'Counts cover the last 1,000 requests, and omit 204 that the journal dropped.',
      )
    }
    server.journal.clear()
    await server.fetch(`${SECRETS}?resourceVersion=0`)
    await expect.poll(() => figuresOn(page), POLL).toMatchObject({ legend: 1 })
    expect(await note.count()).toBe(0)
  })

  it('count the wait of a read that reaches its own timeout', async () => {
    const clock = new FakeClock()
    const { url, server } = await startServer({ clock })
    await server.ready()
    server.control.freeze()
    await post(server, SECRETS, { metadata: { name: 'a' } })
    const read = server.fetch(`${SECRETS}?timeout=2s`)
    await clock.step(2000)
    expect((await read).status).toBe(504)
    const { page, row } = await openDashboard(url, { hash: 'journal' })
    await row('504 timeout').getByText('2.00 s').first().waitFor()
    expect(await page.locator('.bars tbody tr:not(:has(.none))').allTextContents()).toEqual(['≤ 3.00 s1'])
  })

  it.each([
    ['falls back to storage', {}],
    ['has no fallback and a short journal', { featureGates: NO_FALLBACK, journalLimit: 12 }],
  ])('agree with the journal after random operations, on a server that %s', async (_, options) => {
    const { url, server } = await startServer({ ...options, tuning: { blockTimeout: 20 } })
    const { control, journal } = server
    await server.ready()
    const snapshot = control.snapshot()
    const { page, button } = await openDashboard(url, { hash: 'journal' })
    const reads = [
      SECRETS,
      `${SECRETS}?resourceVersion=0`,
      `${SECRETS}?resourceVersion=999999999`,
      `${SECRETS}/a`,
      EVENTS,
    ]
    const requests = {
      ...Object.fromEntries(reads.map((path) => [`read ${path}`, () => server.fetch(path)])),
      write: () => post(server, SECRETS, { metadata: { generateName: 'a' } }),
    }
    const controls = {
      ...Object.fromEntries([429, 500, 504].map((status) => [`inject ${status}`, () => control.failNext({ status })])),
      freeze: () => control.freeze(),
      thaw: () => control.thaw(),
      restore: () => control.restore(snapshot),
      restart: () => control.restart({ resource: 'secrets' }),
      reload: () => page.reload(),
    }
    const clears = { clear: () => journal.clear(), 'click Clear': () => clickClear() }
    const clickClear = async (): Promise<void> => {
      answerQuestions(page, true)
      const cleared = page.waitForResponse(/clearJournal/)
      await button('Clear journal').click()
      await cleared
    }
    const operations: Readonly<Record<string, () => unknown>> = { ...requests, ...controls, ...clears }
    const name = fc.oneof(
      { weight: 20, arbitrary: fc.constantFrom(...Object.keys(requests)) },
      { weight: 9, arbitrary: fc.constantFrom(...Object.keys(controls)) },
      { weight: 1, arbitrary: fc.constantFrom(...Object.keys(clears)) },
    )
    const done: string[] = []
    for (const batch of sample(fc.array(name, { minLength: 6, maxLength: 12 }), { numRuns: 20, unbiased: true })) {
      for (const each of batch) await operations[each]!()
      done.push(...batch)
      await expect.poll(() => figuresOn(page), { ...POLL, message: done.join(', ') }).toEqual(figuresOf(server))
    }
  })
})

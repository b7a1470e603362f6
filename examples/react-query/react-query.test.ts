import { fileURLToPath } from 'node:url'
import { createKubeServer } from '@freshread/mock-server'
import { build } from 'esbuild'
import { type Page, chromium as playwright } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { findBrowser } from '../../scripts/browser/index.ts'

const server = createKubeServer()
const launchOptions = await findBrowser()
let browser: Awaited<ReturnType<typeof playwright.launch>>

/** A browser context that serves the page at `/`, and the API everywhere else. */
async function servePage(entry: string) {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL(entry, import.meta.url))],
    bundle: true,
    write: false,
    format: 'esm',
    jsx: 'automatic',
    conditions: ['@freshread/source', 'browser'],
    define: { 'process.env.NODE_ENV': '"production"' },
  })
  const context = await browser.newContext()
  await context.route('**/*', async (route) => {
    const request = route.request()
    const { pathname } = new URL(request.url())
    if (pathname === '/') {
      const script = `<script type="module">${outputFiles[0]!.text.replaceAll('</script', '<\\/script')}</script>`
      return route.fulfill({ contentType: 'text/html', body: `<!doctype html><meta charset="utf-8"><body>${script}` })
    }
    const answer = await server.fetch(
      new Request(request.url(), {
        method: request.method(),
        headers: request.headers(),
        body: request.postData(),
      }),
    )
    await route.fulfill({
      status: answer.status,
      headers: Object.fromEntries(answer.headers),
      body: await answer.text(),
    })
  })
  return context
}

beforeAll(async () => {
  if (launchOptions) browser = await playwright.launch(launchOptions)
}, 60_000)

afterAll(async () => {
  await browser?.close()
  await server.close()
})

it.skipIf(!launchOptions)(
  'shows a note in the list at once, and in the other tab, though the cache lags',
  { timeout: 60_000 },
  async () => {
    const context = await servePage('page.tsx')
    const [one, other] = [await context.newPage(), await context.newPage()]
    for (const tab of [one, other]) await tab.goto('http://notes.example/')
    const notes = (tab: Page): Promise<string[]> => tab.locator('li').allTextContents()
    await one.locator('main').waitFor()
    await other.locator('main').waitFor()
    expect([await notes(one), await notes(other)]).toEqual([[], []])

    server.control.freeze()
    await one.getByLabel('Text').fill('first')
    await one.getByRole('button').click()
    // The button stays disabled until the list has the note.
    await one.locator('button[disabled]').waitFor()
    await expect.poll(() => server.control.caches().some(({ waiting }) => waiting > 0), { timeout: 30_000 }).toBe(true)
    server.control.thaw()
    await one.locator('button:not([disabled])').waitFor()
    expect(await notes(one)).toEqual(['first'])
    await other.getByText('first').waitFor()

    const lists = server.journal.reads({ verb: 'list', resource: 'configmaps' })
    expect(new Set(lists.map(({ source }) => source))).toEqual(new Set(['cache']))
  },
)

it.skipIf(!launchOptions)('shows pods starting on a cluster in the page', { timeout: 60_000 }, async () => {
  const tab = await (await servePage('pods-page.tsx')).newPage()
  await tab.clock.install({ time: '2026-01-01' })
  await tab.clock.pauseAt('2026-01-02')
  await tab.goto('http://pods.example/')
  const states = async (): Promise<string> => {
    // TanStack Query notifies components from a timer.
    await tab.clock.runFor(1)
    return (await tab.locator('li').allTextContents()).map((text) => text.split(': ')[1]).join(' ')
  }

  await tab.getByRole('button').click()
  await expect.poll(states, { timeout: 20_000 }).toBe('Initializing Initializing Initializing')
  await tab.clock.runFor(2000)
  await expect.poll(states, { timeout: 20_000 }).toBe('Running Running Running')
})

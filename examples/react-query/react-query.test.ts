import { fileURLToPath } from 'node:url'
import { createKubeServer } from '@freshread/mock-server'
import { build } from 'esbuild'
import { type Page, chromium as playwright } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { findBrowser } from '../../scripts/browser/index.ts'

const server = createKubeServer()
const launchOptions = await findBrowser()
let browser: Awaited<ReturnType<typeof playwright.launch>>
let tabs: Page[]

beforeAll(async () => {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('page.tsx', import.meta.url))],
    bundle: true,
    write: false,
    format: 'esm',
    jsx: 'automatic',
    conditions: ['@freshread/source', 'browser'],
    define: { 'process.env.NODE_ENV': '"production"' },
  })
  browser = await playwright.launch(launchOptions)
  const context = await browser.newContext()
  await context.route('**/*', async (route) => {
    const request = route.request()
    const { pathname } = new URL(request.url())
    if (pathname === '/') {
      const script = `<script type="module">${outputFiles[0]!.text.replaceAll('</script', '<\\/script')}</script>`
      return route.fulfill({ contentType: 'text/html', body: `<!doctype html><body>${script}` })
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
  tabs = [await context.newPage(), await context.newPage()]
  for (const tab of tabs) await tab.goto('http://notes.example/')
}, 60_000)

afterAll(async () => {
  await browser?.close()
  await server.close()
})

it.skipIf(!launchOptions)(
  'shows a note in the list at once, and in the other tab, though the cache lags',
  { timeout: 60_000 },
  async () => {
    const [one, other] = tabs as [Page, Page]
    const notes = (tab: Page): Promise<string[]> => tab.locator('li').allTextContents()
    await one.locator('main').waitFor()
    await other.locator('main').waitFor()
    expect([await notes(one), await notes(other)]).toEqual([[], []])

    server.control.lag(500)
    await one.getByLabel('Text').fill('first')
    await one.getByRole('button').click()
    // The button rests until the list has the note.
    await one.locator('button:not([disabled])').waitFor()
    expect(await notes(one)).toEqual(['first'])
    await other.getByText('first').waitFor()

    const lists = server.journal.reads({ verb: 'list', resource: 'configmaps' })
    expect(new Set(lists.map(({ source }) => source))).toEqual(new Set(['cache']))
    expect(lists.some(({ waitedMs }) => waitedMs)).toBe(true)
  },
)

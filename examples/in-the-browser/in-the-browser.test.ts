import { fileURLToPath } from 'node:url'
import { serve } from '@freshread/mock-server/http'
import { build } from 'esbuild'
import { chromium as playwright } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { findBrowser } from '../../scripts/browser/index.ts'
import type { ClientOutcome } from './client.ts'
import type { InformerOutcome } from './informer.ts'
import type { Outcome } from './page.ts'

const launchOptions = await findBrowser()
let browser: Awaited<ReturnType<typeof playwright.launch>>
let page: Awaited<ReturnType<typeof browser.newPage>>

beforeAll(async () => {
  browser = await playwright.launch(launchOptions)
  // One page for all: this Chromium ends with its page.
  page = await browser.newPage()
  // The page's own origin; no request for the cluster may get this far.
  await page.route('**/*', (route) =>
    route.request().url() === 'http://page.example/'
      ? route.fulfill({ contentType: 'text/html', body: '<!doctype html><body>…</body>' })
      : route.abort(),
  )
}, 60_000)

afterAll(() => browser?.close())

it.skipIf(!launchOptions)(
  'reads its own write in a page once the frozen cache thaws, and a watch delivers it',
  { timeout: 60_000 },
  async () => {
    const outcome = (await outcomeOf('page.ts')) as Outcome
    expect(outcome).toMatchObject({ stale: 'info', fresh: 'debug', waits: 1, watched: ['MODIFIED settings debug'] })
    expect(outcome.waitedMs).toBeGreaterThanOrEqual(4000)
  },
)

it.skipIf(!launchOptions)(
  'pins, waits, watches and informs in a page, over xhr and fetch, and leaves nothing open',
  { timeout: 60_000 },
  async () => {
    expect(await outcomeOf('client.ts')).toEqual({
      fresh: '2',
      aborted: 'CanceledError',
      timersAfterAbort: -1,
      deleted: 404,
      told: ['add b 1', 'update b 2', 'add c 1'],
      watched: ['ADDED', 'ADDED'],
      watchesLeft: 0,
      timersLeft: 0,
    } satisfies ClientOutcome)
  },
)

it.skipIf(!launchOptions)('hears of each change on a cluster that has a port', { timeout: 60_000 }, async () => {
  const { url, close } = await serve({ port: 0 })
  const home = `${url}/`
  await page.route(`${url}/**`, (route) =>
    route.request().url() === home ? route.fulfill({ contentType: 'text/html', body: '…' }) : route.continue(),
  )
  expect(await outcomeOf('informer.ts', home)).toEqual({ told: ['a', 'b'] } satisfies InformerOutcome)
  await close()
})

it.skipIf(!launchOptions)('reaches a pod of a cluster in the page', { timeout: 60_000 }, async () => {
  expect(await outcomeOf('cluster-page.ts')).toEqual({ log: 'listening\n', stdout: 'input', proxied: 'hello' })
})

/** Runs a program in a page; answers what it shows in the end. */
async function outcomeOf(file: string, home = 'http://page.example/'): Promise<unknown> {
  const errors: string[] = []
  const onError = (error: Error): void => void errors.push(error.message)
  page.on('pageerror', onError)
  await page.goto(home)
  await page.addScriptTag({ content: await bundle(file) })
  await page.waitForFunction(() => document.body.textContent?.startsWith('{'), undefined, { timeout: 30_000 })
  const outcome = JSON.parse((await page.textContent('body')) ?? '') as unknown
  page.off('pageerror', onError)
  expect(errors).toEqual([])
  return outcome
}

/** Bundled as an application's own bundler would do it; fails when anything of Node's is imported. */
async function bundle(file: string): Promise<string> {
  const result = await build({
    entryPoints: [fileURLToPath(new URL(file, import.meta.url))],
    bundle: true,
    write: false,
    format: 'iife',
    platform: 'browser',
    conditions: ['@freshread/source', 'browser'],
    define: { 'process.env.NODE_ENV': '"production"' },
  })
  return result.outputFiles[0]!.text
}

// Gives each browser test its own server and page. Both close when the test ends.
import { serve, type ServedKubeServer, type ServeOptions } from '@freshread/mock-server/http'
import axe from 'axe-core'
import { type BrowserContext, chromium, type Locator, type Page, type ViewportSize } from 'playwright-core'
import { beforeAll, expect, onTestFinished, vi } from 'vitest'
import { findBrowser, type LaunchOptions } from '../../../test/support/browser/index.ts'
import { buildIfChanged } from '../build.ts'

/** The limit for a test or a hook, which leaves room for a busy machine. */
export const TIMEOUT_MS = 120_000
/** Gives `expect.poll` as long as Playwright's own waits, instead of one second. */
export const POLL: { readonly timeout: number } = { timeout: 30_000 }

/** A page that shows the dashboard, and shortcuts to its parts. */
export interface Dashboard {
  readonly page: Page
  readonly button: (name: string) => Locator
  /** The row that has a cell with exactly this text. */
  readonly row: (text: string) => Locator
  readonly openTab: (name: string) => Promise<void>
  /** Changes the URL's fragment without a reload. */
  readonly followLink: (hash: string) => Promise<void>
  /** Returns the accessibility violations that axe finds in the page, or in a part of it. */
  readonly violations: (selector?: string) => Promise<readonly string[]>
}

interface DashboardOptions {
  /** The URL's fragment, such as the id of a tab. */
  readonly hash?: string
  readonly viewport?: ViewportSize
}

let context: BrowserContext

/** Builds the page and starts Chromium before the tests of a file. Returns false if there is no Chromium. */
export async function setUpBrowser(): Promise<boolean> {
  vi.setConfig({ testTimeout: TIMEOUT_MS, hookTimeout: TIMEOUT_MS })
  const launchOptions = await findBrowser()
  if (!launchOptions) return false
  beforeAll(async () => {
    await buildIfChanged()
    return startBrowser(launchOptions)
  })
  return true
}

/**
 * Starts the browser for {@link newPage}, and returns a function that stops it.
 *
 * The Chromium from npm exits when a context or its last page closes, so the tests share a context with a spare page.
 * The viewport, color scheme and listeners belong to a page, and web storage belongs to a server's origin.
 */
async function startBrowser(options: LaunchOptions): Promise<() => Promise<void>> {
  const browser = await chromium.launch(options)
  context = await browser.newContext({
    viewport: { width: 1280, height: 900 },
    locale: 'en-US',
    reducedMotion: 'reduce',
    // The test servers generate their own certificates.
    ignoreHTTPSErrors: true,
  })
  // Chromium reports this language on a system without a locale, and Intl rejects it.
  await context.addInitScript("Object.defineProperty(Navigator.prototype, 'language', { get: () => 'en-US@posix' })")
  await context.newPage()
  return () => browser.close()
}

/** Starts a server for the current test. */
export async function startServer(options?: ServeOptions): Promise<ServedKubeServer> {
  const served = await serve(options)
  onTestFinished(() => served.close(), TIMEOUT_MS)
  return served
}

/** Opens a blank page for the current test. An uncaught error in the page fails the test. */
export async function newPage(): Promise<Page> {
  const page = await context.newPage()
  const uncaughtErrors: string[] = []
  page.on('pageerror', ({ message }) => uncaughtErrors.push(message))
  onTestFinished(async () => {
    await page.close()
    expect(uncaughtErrors).toEqual([])
  }, TIMEOUT_MS)
  return page
}

/** Opens a server's dashboard in a new page, and waits until it has received the server's state and journal. */
export async function openDashboard(url: string, { hash = '', viewport }: DashboardOptions = {}): Promise<Dashboard> {
  const page = await newPage()
  if (viewport) await page.setViewportSize(viewport)
  await page.goto(`${url}/_freshread/#${hash}`)
  await page.locator('header dt:text-is("resourceVersion")').waitFor({ state: 'attached' })
  return {
    page,
    button: (name) => page.getByRole('button', { name, exact: true }),
    row: (text) => page.getByRole('row').filter({ has: page.getByText(text, { exact: true }) }),
    openTab: (name) => page.getByRole('tab', { name }).click(),
    followLink: (link) => page.evaluate((link) => void (location.hash = link), link),
    violations: (selector = 'html') => findViolations(page, selector),
  }
}

async function findViolations(page: Page, selector: string): Promise<readonly string[]> {
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source)
  const found = await page.evaluate((part) => (window as unknown as { axe: typeof axe }).axe.run(part), selector)
  return found.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))
}

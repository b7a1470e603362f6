// The static playground, whose server runs in the page, in Chromium.
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, it } from 'vitest'
import { buildSite } from '../build.ts'
import { newPage, POLL, setUpBrowser } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { answerQuestions } from './editing.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)("the playground's Deployment", () => {
  let site: string
  beforeAll(async () => {
    site = await mkdtemp(join(tmpdir(), 'freshread-site-'))
    await buildSite(site)
    return () => rm(site, { recursive: true })
  })

  const openTab = (page: Page, name: string): Promise<void> => page.getByRole('tab', { name }).click()
  const button = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

  /** Opens Pods, which creates `web`, and then opens `web` in the editor. The browser gets every file from disk. */
  async function openWeb(): Promise<Page> {
    const page = await newPage()
    await page.route('**', (route) => route.fulfill({ path: join(site, new URL(route.request().url()).pathname) }))
    await page.goto('http://127.0.0.1/index.html#pods')
    await page.getByRole('grid').getByText(/^web-/).nth(2).waitFor()
    await openTab(page, 'Workloads')
    await page.getByRole('grid').getByText('web', { exact: true }).click()
    await page.getByRole('textbox').getByText('apiVersion').first().waitFor()
    return page
  }

  it('keeps an edit when Pods opens, and a control changes only its field', async () => {
    const page = await openWeb()
    await page.getByRole('textbox').press('Control+a')
    const edited = workload('Deployment', 'web', { replicas: 2 }, { name: 'web', image: 'web:7' })
    await page.keyboard.insertText(JSON.stringify(edited))
    await button(page, 'Apply')
    await page.getByText('Stored as version').waitFor()
    await openTab(page, 'Pods')
    const values = (): Promise<string[]> => page.locator('#panel option:checked').allTextContents()
    await expect.poll(values, POLL).toEqual(['image: web:7', 'replicas: 2'])
    await page.getByLabel('Replicas').selectOption('1')
    await page.getByRole('option', { name: 'replicas: 2' }).waitFor({ state: 'detached' })
    expect(await values()).toEqual(['image: web:7', 'replicas: 1'])
  })

  it('stays deleted when Pods opens, until the user creates it', async () => {
    const page = await openWeb()
    answerQuestions(page, true)
    await button(page, 'Delete')
    await page.getByText('no workloads yet').waitFor()
    await openTab(page, 'Pods')
    await expect.poll(() => page.getByRole('grid').getAttribute('aria-rowcount'), POLL).toBe('1')
    await button(page, 'Create the Deployment web')
    await page.getByRole('grid').getByText(/^web-/).nth(2).waitFor()
  })
})

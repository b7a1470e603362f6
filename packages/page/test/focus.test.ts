// The keyboard's focus when its control disappears, in Chromium.
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { answerQuestions, configMap, openObjects, openWorkloads } from './editing.ts'

const hasBrowser = await setUpBrowser()

const focusOf = (page: Page): Promise<string> =>
  page.evaluate(() => `${document.activeElement!.localName} ${document.activeElement!.ariaLabel ?? ''}`.trim())

describe.skipIf(!hasBrowser)('the focus', () => {
  it("stays in a workload's list of objects", async () => {
    const { page, openObject } = await openWorkloads([workload('Deployment', 'web')])
    await openObject('web')
    await page.getByRole('combobox', { name: 'Object' }).focus()
    for (const name of [/^web-\w+$/, /^web-\w+-\w+$/]) {
      await page.keyboard.press('ArrowDown')
      await page.getByRole('heading', { name }).waitFor()

      expect(await focusOf(page)).toBe('select Object')
    }
  })

  it('stays in the editor after Ctrl+Enter', async () => {
    const { page, button, paste, outcome } = await openObjects([], 'configmaps')
    await button('New').click()
    for (const [data, result] of [
      [{}, 'Created'],
      [{ a: 'b' }, 'Stored'],
    ] as const) {
      await paste(JSON.stringify(configMap('a', data)))
      await page.keyboard.press('Control+Enter')
      await outcome.getByText(result).waitFor()

      expect(await focusOf(page)).toBe('div a as YAML')
    }
  })

  it('stays in the pane after Overwrite, and after a Delete that has to wait', async () => {
    const held = configMap('a', { color: 'red' }, { finalizers: ['example.com/backup'] })
    const { page, kube, button, paste, outcome, openObject } = await openObjects([held], 'configmaps')
    await openObject('a')
    await paste(JSON.stringify(configMap('a', { color: 'blue' })))
    await kube.resource('v1', 'configmaps', { namespace: 'default' }).patch('a', { data: { color: 'green' } })
    await button('Apply').click()
    await button('Overwrite these changes').press('Enter')
    await outcome.getByText('Stored').waitFor()
    expect(await focusOf(page)).toBe('article a')

    answerQuestions(page, true)
    await button('Delete').press('Enter')
    await page.getByRole('article').getByText('Terminating').waitFor()
    expect(await focusOf(page)).toBe('article a')
  })

  it('stays in the list of faults after Remove', async () => {
    const { url, server } = await startServer()
    server.control.failNext({ status: 503 })
    const { page } = await openDashboard(url, { hash: 'faults' })
    await page.getByRole('button', { name: 'Remove' }).press('Enter')
    await page.getByText('None').waitFor()

    await expect.poll(() => page.evaluate(() => document.activeElement!.closest('.active') !== null), POLL).toBe(true)
  })
})

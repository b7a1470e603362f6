// After Back, a loading page gets stored responses, although the API server has marked them `no-cache`.
import { describe, expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import type { Client, Page } from './session-page.ts'
import { startSite } from './site.ts'

declare const page: Page

const script = await bundle(new URL('session-page.ts', import.meta.url))

const CLIENTS: Client[] = [
  'fetch',
  'axios with fetch',
  'axios with xhr',
  'KubeClient',
  'kube.fetch',
  'axios through a client',
  'KubeClient through axios with fetch',
  'KubeClient through axios with xhr',
]

await describeBrowsers(['chromium', 'firefox'], (tab) => {
  async function leaveAndGoBack(): Promise<void> {
    await tab().click('//a')
    await tab().click('//button')
    await tab().waitFor('//a')
  }

  /** The list that the page in the frame shows. It rejects until there is one. */
  const framedList = () => tab().evaluate(() => frames[0]!.document.querySelector('output')!.textContent)

  describe.each(CLIENTS)('%s', (client) => {
    it.each([
      ['at version 0', ''],
      ['without a version', 'plain'],
      ['in a load listener', 'plain&onload'],
    ])("shows the page's writes after Back, in a list %s", async (_, query) => {
      const site = await startSite(script)
      expect((await site.server.fetch('/api/v1/configmaps')).headers.get('cache-control')).toBe('no-cache, private')
      await tab().open(`${site.url}/?client=${client}&${query}`)
      expect(await tab().waitFor('//output')).toBe('')
      await tab().evaluate(() => page.create('new').then(() => page.list()))

      await leaveAndGoBack()

      expect(await tab().waitFor('//output')).toBe('new')
      const navigation = () => (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming).type
      expect(await tab().evaluate(navigation)).toBe('back_forward')
    })

    it("shows a frame's writes after Back", async () => {
      const site = await startSite(script)
      await tab().open(`${site.url}/framed?client=${client}&plain`)
      await expect.poll(framedList, { timeout: 100_000 }).toBe('')
      await tab().evaluate(async () => {
        const framed = (frames[0] as unknown as { page: Page }).page
        await framed.list()
        await framed.create('new')
        await framed.list()
      })

      await leaveAndGoBack()

      await expect.poll(framedList, { timeout: 100_000 }).toBeTypeOf('string')
      expect(await framedList()).toBe('new')
    })

    it("revalidates a gateway's ETag in an ordinary load", async () => {
      const site = await startSite(script)
      const headers = { etag: '"1"', 'cache-control': 'no-cache' }
      site.respond = async () => Response.json({ items: [] }, { headers })
      for (const visit of [1, 2]) {
        await tab().open(`${site.url}/?client=${client}&plain&visit=${visit}`)
        await tab().waitFor('//output')
      }
      expect(site.requests.map((request) => request.headers.get('if-none-match'))).toEqual([null, '"1"'])
    })
  })
})

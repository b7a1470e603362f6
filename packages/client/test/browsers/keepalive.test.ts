import { expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import type { Client, Page } from './session-page.ts'
import { startSite } from './site.ts'

declare const page: Page

const script = await bundle(new URL('session-page.ts', import.meta.url))

await describeBrowsers(['chromium'], (tab) => {
  it.each<Client>(['fetch', 'axios with fetch'])('%s saves in pagehide after a brief outage', async (client) => {
    const site = await startSite(script)
    await tab().open(`${site.url}/?keepalive&client=${client}`)
    await tab().waitFor('//output')
    site.respond = async () => new Response('{}', { status: 502 })
    await tab().evaluate(() => page.create('failed').catch(() => {}))
    site.respond = site.server.fetch
    site.requests.length = 0

    await tab().evaluate(() => addEventListener('pagehide', () => void page.create('draft')))
    await tab().click('//a')
    await tab().waitFor('//button')

    await expect.poll(() => site.server.fetch('/api/v1/namespaces/default/configmaps/draft')).toHaveProperty('ok', true)
    expect(site.requests.map(({ method }) => method)).toEqual(['POST'])
  })
})

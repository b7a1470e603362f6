import { serve } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import type { Client, Page } from './session-page.ts'
import { type Site, startSite } from './site.ts'

declare const page: Page

const script = await bundle(new URL('session-page.ts', import.meta.url))

const XHR_CLIENTS: Client[] = ['axios with xhr', 'KubeClient through axios with xhr']
const CLIENTS: Client[] = [
  'fetch',
  'axios with fetch',
  'KubeClient',
  'kube.fetch',
  'axios through a client',
  'KubeClient through axios with fetch',
  ...XHR_CLIENTS,
]
const LIST = '/api/v1/namespaces/default/configmaps?resourceVersion=0'
/** Chromium's limit for one origin over HTTP/1.1. */
const CONNECTIONS = 6

/** A browser also sends this header for `cache: 'no-store'`. */
const skippedCache = ({ headers }: Request) => !!headers.get('cache-control')?.startsWith('no-cache')

/** Serves one ConfigMap on another origin, with the real server's CORS rules. */
async function startOtherOrigin(site: Site): Promise<string> {
  const { url, server, close } = await serve({ corsAllowedOrigins: [`^${site.url}$`] })
  onTestFinished(() => close())
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'remote' } })
  return url
}

await describeBrowsers(['chromium'], (tab) => {
  /** Returns the list that the page shows. */
  async function open(site: Site, query: { client: Client; server?: string }): Promise<string> {
    await tab().open(`${site.url}/?${new URLSearchParams(query)}`)
    return tab().waitFor('//output')
  }

  /** Lists eight times. The server responds only once these lists fill all connections. */
  async function listTogether(site: Site): Promise<string[]> {
    const full = Promise.withResolvers<void>()
    site.requests.length = 0
    site.respond = async (request) => {
      if (site.requests.length === CONNECTIONS) full.resolve()
      await full.promise
      return site.server.fetch(request)
    }
    return tab().evaluate(() => Promise.all(Array.from({ length: 8 }, () => page.list())))
  }

  describe.each(CLIENTS)('%s', (client) => {
    it('sends the lists after a delete together during a stall', async () => {
      const site = await startSite(script)
      await open(site, { client })
      await tab().evaluate(() => Promise.all([page.create('kept'), page.create('deleted')]))
      site.server.control.freeze()
      await tab().evaluate(() => page.delete('deleted'))

      expect(await listTogether(site)).toEqual(Array(8).fill('kept'))
      expect(site.requests.filter(skippedCache)).toHaveLength(8)
    })

    it('sends identical pinned lists together, and only one through the HTTP cache', async () => {
      const site = await startSite(script)
      await open(site, { client })
      await tab().evaluate(() => page.create('new'))

      expect(await listTogether(site)).toEqual(Array(8).fill('new'))
      expect(site.requests.filter(skippedCache)).toHaveLength(7)
    })

    it('lists across origins at the first attempt', async () => {
      const site = await startSite(script)
      expect(await open(site, { client, server: await startOtherOrigin(site) })).toBe('remote')
      expect(await tab().evaluate(() => page.session.stats().retry)).toBe(0)
    })
  })

  it.each(XHR_CLIENTS)('%s omits the header after a redirect to another origin has failed', async (client) => {
    const site = await startSite(script)
    const other = await startOtherOrigin(site)
    site.respond = async () => Response.redirect(other + LIST, 307)

    expect(await open(site, { client })).toBe('remote')
    expect(site.requests.map(skippedCache)).toEqual([true, false])
  })

  it.each<[RequestInit, unknown]>([
    [{ referrer: '/from' }, expect.stringMatching(/\/from$/)],
    [{ referrerPolicy: 'no-referrer' }, null],
  ])("keeps a Request's %o", async (options, referer) => {
    const site = await startSite(script)
    await open(site, { client: 'fetch' })

    await tab().evaluate(async (init) => {
      await page.session.fetch(new Request('/api/v1/pods?resourceVersion=0', init))
    }, options)

    expect(site.requests.at(-1)).toSatisfy(skippedCache)
    expect(site.requests.at(-1)!.headers.get('referer')).toEqual(referer)
  })
})

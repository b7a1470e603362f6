// The page of react-query/ in Firefox and WebKit. `pnpm check pages` runs its own Playwright tests in Chromium.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { beforeEach, expect, it } from 'vitest'
import { bundle } from '../test/support/browser/bundle.ts'
import { describeBrowsers } from '../test/support/browser/describe-browsers.ts'
import { deploymentOf } from './react-query/src/manifest.ts'

const script = await bundle(new URL('react-query/src/main.tsx', import.meta.url))

await describeBrowsers(['firefox', 'webkit'], (tab) => {
  let server: ServedKubeServer['server']

  beforeEach(async () => {
    const cluster = await serve({ port: 0, cluster: true })
    server = cluster.server
    const html = `<!doctype html><main id="root"></main>
      <script>sessionStorage.setItem('cluster', ${JSON.stringify(cluster.url)})</script>
      <script>confirm = () => true // the drivers cannot accept a dialog</script>
      <script src="/main.js"></script>`
    const site = createServer(({ url }, response) => {
      if (url === '/main.js') response.setHeader('content-type', 'text/javascript').end(script)
      else response.setHeader('content-type', 'text/html; charset=utf-8').end(html)
    })
    await once(site.listen(0, '127.0.0.1'), 'listening')
    await tab().open(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`)
    await tab().waitFor('//*[@role="status"][.="Connection: live"]')
    return async () => {
      site.close().closeAllConnections()
      await cluster.close()
    }
  }, 120_000)

  it('shows its own writes although the cache lags', async () => {
    server.control.lag(300)
    await tab().type('//input', 'web')
    await tab().click('//button[.="Create"]')
    await tab().waitFor('//fieldset[not(@disabled)]//tr[th="web"][td="1/1 ready"]')
    await tab().click('//button[.="Delete"]')
    await tab().waitFor('//tbody[not(tr)]')
    expect(await server.dump('deployments')).toEqual([])
  })

  it('stays usable with eight open logs', async () => {
    await server.load(deploymentOf('web', 8))
    await tab().waitFor('(//*[@role="log"][.="started"])[8]')
    await tab().click('//button[.="Scale up"]')
    expect(await tab().waitFor('//td[starts-with(., "9/")]')).toBe('9/9 ready')
  })

  it('resumes after a server restart, and repeats no log line', async () => {
    await server.load(deploymentOf('web'))
    await tab().waitFor('//*[@role="log"][.="started"]')
    await server.control.restart()
    await server.load(deploymentOf('api'))
    await tab().waitFor('(//article[contains(., "log live")][contains(., "started")])[2]')
    expect(await tab().texts('//*[@role="log"]')).toEqual(['started', 'started'])
  })
})

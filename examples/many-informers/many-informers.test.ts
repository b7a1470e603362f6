import { fileURLToPath } from 'node:url'
import { KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { build } from 'esbuild'
import { chromium } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { findBrowser } from '../../test/support/browser/index.ts'

const launchOptions = await findBrowser()

it.skipIf(!launchOptions)(
  'runs 20 informers and a GET over HTTP/1.1, and warns about fetch',
  { timeout: 60_000 },
  async () => {
    const { outputFiles } = await build({
      entryPoints: [fileURLToPath(new URL('page.ts', import.meta.url))],
      bundle: true,
      write: false,
      conditions: ['@freshread/source', 'browser'],
    })
    const server = await serve()
    onTestFinished(() => server.close())
    const browser = await chromium.launch(launchOptions)
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    const warnings: string[] = []
    page.on('console', (message) => message.text().startsWith('FreshRead') && warnings.push(message.text()))
    const open = async (transport: string) => {
      // Any document on the server's origin will do.
      await page.goto(`${server.url}/livez?${new URLSearchParams({ server: server.url, transport })}`)
      await page.evaluate(outputFiles[0]!.text)
    }

    await open('websocket')
    await page.getByText('has 0').nth(19).waitFor()
    const kube = new KubeClient({ baseURL: server.url })
    onTestFinished(() => kube.session.close())
    const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    for (let team = 0; team < 20; team++)
      await configMaps.create({ metadata: { name: `m${team}`, labels: { team: String(team) } } })
    await page.getByText('has 1').nth(19).waitFor()
    await page.getByRole('button').dispatchEvent('click')
    await page.getByText('Namespace default').waitFor()
    expect(warnings).toEqual([])

    await Promise.all([
      page.waitForEvent('console', (message) => message.text().startsWith('FreshRead')),
      open('fetch'),
    ])
    expect(warnings).toEqual([expect.stringContaining("watchTransport: 'websocket'")])
  },
)

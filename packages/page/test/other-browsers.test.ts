// The dashboard's main functions in Firefox and WebKit. The other files test all of it in Chromium.
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { describeBrowsers } from '../../../test/support/browser/describe-browsers.ts'
import { Tab } from '../../../test/support/browser/tab.ts'
import { buildIfChanged } from '../build.ts'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const POLL = { timeout: 60_000 }

// No observer resizes its own element. But Preact renders in a microtask, so it can mount and observe a grid's rows while
// the browser is still delivering sizes. The browser then reports this message, and delivers the rest in the next frame.
const POSTPONED_RESIZE = /^ResizeObserver loop completed with undelivered notifications\.?$/
const { uncaughtErrors } = Tab.prototype
vi.spyOn(Tab.prototype, 'uncaughtErrors').mockImplementation(async function (this: Tab) {
  return (await uncaughtErrors.call(this)).filter((message) => !POSTPONED_RESIZE.test(message))
})

await describeBrowsers(['firefox', 'webkit'], (tab) => {
  let served: ServedKubeServer

  beforeAll(async () => {
    await buildIfChanged()
    served = await serve({ port: 0, cluster: true, journalBodies: true })
    const containers = [{ name: 'main', image: 'busybox', command: ['sh', '-c', 'echo first-line; sleep 3600'] }]
    await served.server.load({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers } })
    await served.server.cluster.settled()
    await tab().open(`${served.url}/_freshread/`)
  }, 120_000)
  afterAll(() => served?.close())

  const openPanel = (name: string): Promise<void> => tab().click(`//*[@role="tab"][contains(., "${name}")]`)
  const clickRow = (text: string): Promise<void> => tab().click(`//*[@role="grid"]//*[text()[contains(., "${text}")]]`)

  it("shows a pod's manifest and log, and removes its row when it is deleted", async () => {
    await openPanel('Objects')
    await tab().select('//select[@aria-label="Resource"]', 'pods')
    await clickRow('web')
    await tab().waitFor('//*[@role="textbox"][contains(., "apiVersion")]')
    await tab().click('//button[.="Logs"]')
    expect(await tab().waitFor('//*[@role="log"][contains(., "first")]')).toContain('first-line')

    await served.server.fetch('/api/v1/namespaces/default/pods/web?gracePeriodSeconds=0', { method: 'DELETE' })
    await expect.poll(() => tab().texts('//*[@role="grid"]//*[text()="web"]'), POLL).toEqual([])
  })

  it('freezes a cache', async () => {
    await openPanel('Caches')
    await tab().click('//button[@aria-label="Freeze namespaces"]')
    await expect
      .poll(() => served.server.control.state(), POLL)
      .toMatchObject({ resources: { namespaces: { frozen: true } } })
    served.server.control.thaw()
  })

  it('shows a compressed response in the journal', async () => {
    // The server compresses only large responses.
    const data = { text: `unpacked${'x'.repeat(200_000)}` }
    await served.server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'large' }, data })
    const response = await fetch(`${served.url}${CONFIG_MAPS}/large`)
    expect(response.headers.get('content-encoding')).toBe('gzip')
    await response.arrayBuffer()
    await openPanel('Journal')
    await clickRow('large')
    expect(await tab().waitFor('//article[contains(., "unpacked")]')).toContain('ConfigMap')
  })

  it('runs a lab program, whose session finds its own write', async () => {
    const meanwhile = '0 freeze?resource=configmaps\n1 thaw?resource=configmaps'
    await tab().open('about:blank')
    await tab().open(
      `${served.url}/_freshread/#lab/write-then-list/axios/${encodeURIComponent(JSON.stringify({ meanwhile }))}`,
    )
    await tab().click('//button[.="Run"]')
    expect(await tab().waitFor(`//*[text()='found ["settings"]']`)).toBe('found ["settings"]')
  })
})

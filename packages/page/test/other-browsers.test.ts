// The dashboard's main functions in Firefox and WebKit. The other files test all of it in Chromium.
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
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

  it('signs in with a token below a path prefix, and creates an object', async () => {
    const open = await serve({ port: 0, pathPrefix: '/my/k8s' })
    onTestFinished(() => open.close())
    await tab().open(`${open.url}/_freshread/#objects`)
    await tab().select('//select[@aria-label="Resource"]', 'configmaps')
    // The drivers cannot answer a dialog, so the page loads before its server requires a token.
    await tab().evaluate(() => void (window.prompt = () => 'janes'))
    await open.close()
    await tab().waitFor('//header[contains(., "no connection")]')
    const tokens = { janes: { username: 'jane', groups: ['system:masters'] } }
    const port = Number(new URL(open.url).port)
    const { server, close } = await serve({
      port,
      pathPrefix: '/my/k8s',
      tokens,
      authorize: 'rbac',
      anonymousAuth: false,
    })
    onTestFinished(close)
    await tab().waitFor('//header[contains(., "caches fresh")]')
    await tab().click('//button[.="New"]')
    await tab().click('//button[.="Create"]')
    await tab().waitFor('//*[@role="status"][contains(., "Created ConfigMap")]')
    expect(server.journal.writes()).toMatchObject([{ verb: 'create', status: 201 }])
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

  /** Loads the lab with this code in a new document. */
  async function openCode(code: string, meanwhile = ''): Promise<void> {
    await tab().open('about:blank')
    const edits = encodeURIComponent(JSON.stringify({ code, meanwhile }))
    await tab().open(`${served.url}/_freshread/#lab/v1/write-then-list/fetch/${edits}`)
  }
  const LINES = '//li[contains(@class, "said")]/*[last()]'

  it("gives each side of the lab its own server, and keeps the worker from the user's", async () => {
    const code = `const pods = await fetch(maps)
const request = new XMLHttpRequest()
request.open('GET', '${served.url}${CONFIG_MAPS}/from-the-lab')
await new Promise((resolve) => { request.onloadend = resolve; try { request.send() } catch { resolve() } })
console.log(pods.status, request.status)`
    await openCode(code, '0 failNext?status=403')
    await tab().click('//button[.="Run"]')
    await expect.poll(() => tab().texts(LINES), POLL).toEqual(['403 0', '403 0'])
    expect(served.server.journal.entries({ name: 'from-the-lab' })).toEqual([])
  })

  it("stops the lab's worker in an endless loop", async () => {
    await openCode("console.log('begun'); while (true);")
    await tab().click('//button[.="Run"]')
    await tab().waitFor(`${LINES}[.="begun"]`)
    await tab().click('//button[.="Stop"]')
    expect(await tab().waitFor('//*[@role="alert"]')).toBe('Stopped.')
  })

  it("keeps the newest edit in the lab's link, also after Back, and opens that link", async () => {
    const SCHEDULE = '//label[contains(., "Schedule")]/input'
    const href = (): Promise<string> => tab().evaluate(() => location.href)
    await openCode(`console.log('50% / ü # "a"')`)
    await tab().type(SCHEDULE, '8 stale')
    await openPanel('Journal')
    await openPanel('Lab')
    await tab().type(SCHEDULE, ', 9 lost')
    await expect.poll(href, POLL).toContain('lost')
    const link = await href()
    for (const shown of ['//*[@role="grid"]', SCHEDULE]) {
      await tab().evaluate(() => history.back())
      await tab().waitFor(shown)
    }
    await expect.poll(href, POLL).toBe(link)

    await tab().open('about:blank')
    await tab().open(link)
    await tab().click('//button[.="Run"]')
    await expect.poll(() => tab().texts(LINES), POLL).toEqual(Array(2).fill('50% / ü # "a"'))
    expect(await tab().evaluate(() => document.querySelector<HTMLInputElement>('.lab input')!.value)).toBe(
      '8 stale, 9 lost',
    )
  })
})

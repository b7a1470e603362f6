import { execInPod, KubeClient, podLogs } from '@freshread/client'
import { MemoryKV, StoredValue } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { serve, type ServedKubeServer } from '@freshread/mock-server/http'
import axe from 'axe-core'
import { type Browser, type Locator, type Page, chromium as playwright } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { findBrowser } from '../../../scripts/browser/index.ts'
import { allowWarning } from '../../../test/setup/warnings.ts'
import { buildIfChanged } from '../build.ts'
import { clippedContent } from './clipped-content.ts'
import { DEMO_CLUSTER, DEMO_WORKLOADS, workload } from './demo-workloads.ts'

const SECRETS = '/api/v1/namespaces/default/secrets'
/** Of ConfigMaps, from the start: everything has to work with them there. */
const OBJECTS = 10_000

let served: ServedKubeServer
const launchOptions = await findBrowser()
let browser: Browser
let page: Page
const errors: string[] = []

beforeAll(async () => {
  const storage = new MemoryKV()
  for (let i = 0; i < OBJECTS; i++) {
    const name = `map-${String(i).padStart(4, '0')}`
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' } }
    const put = StoredValue.fromText(JSON.stringify(object))
    await storage.txn({ key: `/registry/configmaps/default/${name}`, expectedRevision: 0, put })
  }
  const [server] = await Promise.all([serve({ storage, journalBodies: true }), buildIfChanged()])
  served = server
  browser = await playwright.launch(launchOptions)
  // One page for all: this Chromium ends with its page.
  page = await browser.newPage({
    viewport: { width: 1280, height: 900 },
    locale: 'en-US',
    reducedMotion: 'reduce',
    // The test servers generate their own certificates.
    ignoreHTTPSErrors: true,
  })
  // What Chromium says where the system has no language, and Intl does not take.
  await page.addInitScript("Object.defineProperty(Navigator.prototype, 'language', { get: () => 'en-US@posix' })")
  page.on('pageerror', ({ message }) => errors.push(message))
  await page.goto(`${served.url}/_freshread/`)
}, 60_000)

afterAll(async () => {
  await browser?.close()
  await served?.close()
}, 60_000)

afterEach(() => {
  if (errors.length > 0) throw new Error(errors.splice(0).join('\n'))
})

const button = (name: string): Locator => page.getByRole('button', { name, exact: true })
const open = (panel: string): Promise<void> => page.getByRole('tab', { name: panel }).click()
const send = (method: string, path: string, body?: object): Promise<Response> =>
  served.server.fetch(path, {
    method,
    ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  })

/** What axe finds wrong with the page as it is, or with a part of it. */
async function violations(part = 'html'): Promise<readonly string[]> {
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source)
  const found = await page.evaluate((part) => (window as unknown as { axe: typeof axe }).axe.run(part), part)
  return found.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))
}

describe.skipIf(!launchOptions)('the page of a server', { timeout: 60_000 }, () => {
  it('says how to begin, and begins', async () => {
    await page.getByText('Get started').waitFor()
    expect(await violations()).toEqual([])
    await button('Send sample requests').click()
    await expect.poll(() => served.server.journal.reads().length).toBeGreaterThan(0)
    await button('Sample requests').click()
  })

  describe('before its first read', () => {
    async function openNewServer(): Promise<ServedKubeServer['server']> {
      const other = await serve()
      onTestFinished(async () => {
        await page.goto(`${served.url}/_freshread/`)
        await other.close()
      })
      await other.server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } })
      await other.server.load(workload('Job', 'a'))
      await page.goto(`${other.url}/_freshread/`)
      await page.getByText('caches fresh').waitFor()
      return other.server
    }

    it('keeps the first steps in place of a chart after discovery and writes', async () => {
      const server = await openNewServer()
      await server.fetch('/version')
      await server.fetch(`${SECRETS}/a`, { method: 'DELETE' })
      await open('Journal')
      await page.getByRole('row').getByText('/version').waitFor()
      expect(await page.getByRole('slider').count()).toBe(0)
      expect(await page.getByRole('heading', { name: 'Get started' }).isVisible()).toBe(true)
    })

    it('shows the chart of the sample requests on a phone', async () => {
      const size = page.viewportSize()!
      await page.setViewportSize({ width: 390, height: 600 })
      onTestFinished(() => page.setViewportSize(size))
      await openNewServer()
      await button('Send sample requests').click()
      await expect.poll(async () => (await page.locator('.timeline').boundingBox())?.y).toBeLessThan(600)
    })

    it('then lists only the outcomes that occurred, each with its meaning', async () => {
      const server = await openNewServer()
      await server.fetch(`${SECRETS}/a`)
      await button('storage (1)').waitFor()
      expect(await page.locator('.legend li').allInnerTexts()).toEqual([
        expect.stringMatching(/^storage\s+\(1\)\s+served from storage$/),
      ])
    })

    it('lists system resources last', async () => {
      await openNewServer()
      const names = await page.locator('.caches tbody th').allTextContents()
      expect(names.slice(0, names.indexOf('System resources'))).toEqual([
        'configmaps',
        'namespaces',
        'secrets',
        'services',
        'jobs.batch',
      ])
      await open('Objects')
      await page.getByLabel('Resource').selectOption('secrets')
      const system = await page.locator('optgroup[label="System resources"]:last-child option').allTextContents()
      expect(system).toContainEqual(expect.stringContaining('flowschemas'))
    })
  })

  it('says that the chart is empty if all reads are older than its time range', async () => {
    const clock = new FakeClock()
    const other = await serve({ clock })
    onTestFinished(async () => {
      await page.goto(`${served.url}/_freshread/`)
      await other.close()
    })
    await other.server.fetch(`${SECRETS}/a`)
    await clock.step(60_000)
    await page.goto(`${other.url}/_freshread/`)
    await page.getByText('No reads in this time range').waitFor()
    await page.getByLabel('Time range').selectOption('2 min')
    await page.getByText('No reads in this time range').waitFor({ state: 'detached' })
  })

  it('offers only to thaw outside the Caches tab, and only while a cache is frozen', async () => {
    await open('Faults')
    expect(await page.getByRole('button', { name: /^(Freeze|Thaw|Compact|Restart)/ }).count()).toBe(0)
    served.server.control.freeze({ resource: 'secrets' })
    await button('Thaw all').click()
    await page.getByText('caches fresh').waitFor()
    await open('Caches')
  })

  it("shows the caches' totals in the header, including the simulated cluster's watches", async () => {
    const cluster = await serve({ cluster: true })
    onTestFinished(async () => {
      await page.goto(`${served.url}/_freshread/`)
      await cluster.close()
    })
    const { server } = cluster
    await server.cluster.settled()
    server.control.freeze()
    // Both a cache and a controller of the API server follow each of these in the storage.
    const post = (path: string, body: object): Promise<Response> =>
      server.fetch(path, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      })
    await post('/api/v1/namespaces', { metadata: { name: 'shop' } })
    await post('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', { metadata: { name: 'a' } })
    await page.goto(`${cluster.url}/_freshread/`)
    await page.getByText('all caches frozen').waitFor()
    const total = (name: string): Promise<string | null> =>
      page.locator(`header dt:text-is("${name}") + dd`).textContent()
    const watches = server.control.caches().reduce((sum, { watchers }) => sum + watchers, 0)
    expect(watches).toBeGreaterThan(0)
    expect(await server.control.state()).toMatchObject({ pending: 2 })
    expect([await total('watches'), await total('changes held')]).toEqual([String(watches), '2'])
  })

  it("labels a frozen cache in the chart with the table's count of changes", async () => {
    const other = await serve()
    onTestFinished(async () => {
      await page.goto(`${served.url}/_freshread/`)
      await other.close()
    })
    const { server } = other
    await page.goto(`${other.url}/_freshread/`)
    await page.getByText('caches fresh').waitFor()
    await page.evaluate(() => {
      const { fillText } = CanvasRenderingContext2D.prototype
      CanvasRenderingContext2D.prototype.fillText = function (...args) {
        document.body.dataset['lastLabel'] = args[0]
        fillText.apply(this, args)
      }
    })
    server.control.freeze({ resource: 'secrets' })
    await page.getByText('secrets frozen').waitFor()
    await server.fetch(SECRETS)
    // The ConfigMaps advance the storage's version, but the frozen cache does not lack them.
    await server.load(
      ['Secret', 'ConfigMap', 'ConfigMap'].map((kind, i) => ({ apiVersion: 'v1', kind, metadata: { name: `o${i}` } })),
    )
    await expect.poll(() => page.locator('tr.is-frozen [data-label="Held back"]').textContent()).toBe('1')
    await expect.poll(() => page.locator('body').getAttribute('data-last-label'), { timeout: 5000 }).toBe('1 held back')
  })

  it('fits a phone, with the button that freezes a cache in sight', async () => {
    await page.setViewportSize({ width: 390, height: 844 })
    const { x, width } = (await button('Freeze configmaps').boundingBox())!
    expect(x + width).toBeLessThan(390)
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
    expect(await violations()).toEqual([])
    await page.setViewportSize({ width: 1280, height: 900 })
  })

  it('freezes, thaws, delays, compacts and restarts caches: all of them, and one', async () => {
    const { control } = served.server
    const state = (): Promise<unknown> => control.state()
    await button('Freeze all').click()
    await expect.poll(state).toMatchObject({ frozen: true })
    await button('Thaw all').click()
    await expect.poll(state).toMatchObject({ frozen: false })
    await button('Freeze namespaces').click()
    await expect.poll(state).toMatchObject({ resources: { namespaces: { frozen: true } } })
    await button('Thaw namespaces').click()
    await page.getByText('caches fresh').waitFor()
    const lag = page.getByLabel('Lag of all caches, milliseconds')
    await lag.fill('250')
    await lag.press('Enter')
    await page.getByText('all caches delayed 250 ms').waitFor()
    expect(await state()).toMatchObject({ lagMs: 250 })
    await lag.fill('0')
    await lag.press('Enter')
    await page.getByText('caches fresh').waitFor()
    await page.getByLabel('Lag of services, milliseconds').fill('40')
    await page.keyboard.press('Enter')
    await page.getByText('services delayed 40 ms').waitFor()

    const watched = async (): Promise<Response> => send('GET', '/api/v1/services?watch=true&resourceVersion=0')
    const one = await watched()
    await button('Restart cache services').click()
    await one.text()
    const { revision } = await control.state()
    await send('POST', SECRETS, { metadata: { name: 'a' } })
    await button('Compact history').click()
    const exact = `${SECRETS}?resourceVersion=${revision}&resourceVersionMatch=Exact`
    await expect.poll(async () => (await send('GET', exact)).status).toBe(410)
    const other = await watched()
    await button('Restart API server').click()
    await other.text()
  })

  it('has a point for each read of the journal, and says how it was served', async () => {
    const { control, journal } = served.server
    control.freeze({ resource: 'secrets' })
    const written = (await (await send('POST', SECRETS, { metadata: { name: 'b' } })).json()) as {
      metadata: { resourceVersion: string }
    }
    const late = send('GET', `${SECRETS}/b?resourceVersion=${written.metadata.resourceVersion}`)
    await send('GET', `${SECRETS}?resourceVersion=0`)
    await send('GET', `${SECRETS}/b`)
    await button('Thaw secrets').click()
    await late
    const reads = journal.reads()
    const chart = page.getByRole('slider')
    await expect.poll(() => chart.getAttribute('aria-valuemax')).toBe(String(reads.length))
    const told: (string | null)[] = []
    for (const _ of reads) {
      await chart.press('ArrowLeft')
      told.unshift(await chart.getAttribute('aria-valuetext'))
    }
    for (const { verb, url, status } of reads) {
      expect(told).toContainEqual(expect.stringContaining(`${verb} ${url}: ${status}, `))
    }
    expect(told.slice(-3)).toEqual([
      `list ${SECRETS}?resourceVersion=0: 200, stale`,
      `get ${SECRETS}/b: 200, storage`,
      expect.stringMatching(/b\?resourceVersion=\d+: 200, waited, waited \d+ ms$/),
    ])
    expect(await violations()).toEqual([])
  })

  it('shows a request whole, from the timeline and in the journal', async () => {
    await page.getByRole('slider').press('End')
    await page.getByRole('slider').press('Enter')
    const request = page.getByRole('article')
    await request.getByText('served from the watch cache after it caught up').waitFor()
    await request
      .getByRole('paragraph')
      .getByText(/^cache, wait;dur=/)
      .waitFor()
    await request.getByLabel('Body of the response').getByText('"kind": "Secret"').waitFor()
    await page.getByLabel('Filter requests').fill('post secrets')
    const requests = page.getByRole('grid', { name: 'Requests' })
    await expect.poll(() => requests.getAttribute('aria-rowcount')).toBe('3')
    await requests.press('Home')
    await request.getByLabel('Body of the request').getByText('"name": "a"').waitFor()
    expect(await violations('#panel')).toEqual([])
    await button('Close the request').click()
    await button('Clear').click()
    await expect.poll(() => served.server.journal.entries()).toEqual([])
  })

  it('shows no status for a request whose connection was broken', async () => {
    served.server.control.schedule('1 lost')
    await expect(served.server.fetch(SECRETS, { method: 'POST', body: '{}' })).rejects.toThrow('breaks')
    const row = page.getByRole('grid', { name: 'Requests' }).getByRole('row').last()
    await expect.poll(() => row.textContent()).toContain('lost')
    await button('Clear').click()
  })

  it('shows ten thousand objects, of which only those in sight are drawn', async () => {
    await open('Objects')
    await page.getByLabel('Resource').selectOption('configmaps')
    const objects = page.getByRole('grid')
    await objects.getByText('map-0000').waitFor()
    await objects.press('End')
    await objects.getByText('map-9999').waitFor()
    expect(await objects.getByRole('row').count()).toBeLessThan(60)
    await page.getByLabel('Filter objects').fill('map-4711')
    await expect.poll(() => objects.getAttribute('aria-rowcount')).toBe('2')
  })

  it('edits, creates and deletes objects, and lights up what changes', async () => {
    const objects = page.getByRole('grid')
    await objects.getByText('map-4711').click()
    const text = page.getByRole('textbox', { name: 'map-4711 as YAML' })
    await text.getByText('apiVersion').waitFor()
    expect(await violations('#panel')).toEqual([])
    await text.press('Control+Home')
    await page.keyboard.insertText('data: {level: debug}\n')
    await button('Apply').click()
    await page.getByText(/^Stored as version/).waitFor()
    await page.locator('.is-lit').getByText('map-4711').waitFor()
    const stored = await send('GET', '/api/v1/namespaces/default/configmaps/map-4711')
    expect(await stored.json()).toMatchObject({ data: { level: 'debug' } })
    await button('Delete').click()
    await objects.getByText('map-4711').waitFor({ state: 'detached' })
    await page.getByLabel('Filter objects').fill('example')
    await button('New').click()
    await button('Create').click()
    await objects.getByText('example').waitFor()
  })

  it('lets answers fail, be slow, and watches break', async () => {
    await open('Faults')
    const fail = page.getByRole('form', { name: 'Fail requests' })
    await fail.getByLabel('Status').selectOption('503')
    await fail.getByLabel('Verb').selectOption('list')
    await fail.getByRole('button').click()
    await page.getByText('The next matching request will return 503.').waitFor()
    expect((await send('GET', '/api/v1/namespaces/default')).status).toBe(200)
    expect((await send('GET', SECRETS)).status).toBe(503)
    const slow = page.getByRole('form', { name: 'Add latency' })
    await slow.getByLabel('By').fill('60')
    await slow.getByRole('button').click()
    await page.getByText('take 60 ms longer').waitFor()
    await send('GET', SECRETS)
    expect(served.server.journal.reads().at(-1)!.durationMs).toBeGreaterThanOrEqual(59)
    const broken = send('GET', `${SECRETS}?watch=true&resourceVersion=0`).then((watch) => watch.text())
    await Promise.all([
      expect(broken).rejects.toThrow(),
      (async () => {
        await expect.poll(async () => (await served.server.control.state()).watches).toBe(1)
        await page.getByRole('form', { name: 'Drop watches' }).getByRole('button').click()
      })(),
    ])
    await button('Clear faults').click()
    await page.getByText('Faults cleared').waitFor()
    expect(await violations('#panel')).toEqual([])
  })

  it('runs the same lines side by side, plain and through a session', async () => {
    const meanwhile = '0 freeze?resource=configmaps\n1 thaw?resource=configmaps'
    const link = `lab/write-then-list/axios/${encodeURIComponent(JSON.stringify({ meanwhile }))}`
    await page.evaluate((hash) => void (location.hash = hash), link)
    await page.getByText('This code came from a link').waitFor()
    await button('Run').click()
    await page.getByRole('region', { name: 'Plain' }).getByText('found []').waitFor()
    await page.getByRole('region', { name: 'session' }).getByText('found ["settings"]').waitFor()
    await button('Run').waitFor()
    expect(await violations('#panel')).toEqual([])
  })

  it('has client-node, and a second API server that answers in turn', async () => {
    const meanwhile = '0 replica lag?ms=1000\n9 replica lag?ms=0'
    const link = `lab/replicas/client-node/${encodeURIComponent(JSON.stringify({ meanwhile }))}`
    await page.evaluate((hash) => void (location.hash = hash), link)
    await page.getByText('This code came from a link').waitFor()
    await button('Run').click()
    const said = async (side: string): Promise<string[]> => {
      const account = page.getByRole('region', { name: side })
      await account.getByText('read 4').waitFor()
      return account.locator('.said > :last-child').allTextContents()
    }
    expect(await said('Plain')).toEqual(['read 1 []', 'read 2 ["settings"]', 'read 3 []', 'read 4 ["settings"]'])
    expect(await said('session')).toEqual([1, 2, 3, 4].map((read) => `read ${read} ["settings"]`))
    await button('Run').waitFor()
  })

  it('plays the schedule of a link on each side, and leaves the caches as they were', async () => {
    const changed = encodeURIComponent(JSON.stringify({ schedule: '2 stale, 3 unavailable', meanwhile: '' }))
    await page.evaluate((hash) => void (location.hash = hash), `lab/controller/fetch/${changed}`)
    const schedule = page.getByRole('textbox', { name: 'Schedule' })
    await page.waitForFunction(() =>
      [...document.querySelectorAll<HTMLInputElement>('input, textarea')].some(
        ({ value }) => value === '2 stale, 3 unavailable',
      ),
    )
    await schedule.fill('2 stale')
    // Only the session pins a list. Thawing then, instead of on a timer, keeps the plain side stale at any speed.
    const pinnedList = page.waitForRequest(/lab-session\/pods\?.*resourceVersion=[1-9]/)
    await button('Run').click()
    await pinnedList
    served.server.control.thaw()
    const said = (side: string): Promise<string[]> =>
      page.getByRole('region', { name: side }).locator('.said > :last-child').allTextContents()
    await page.getByRole('region', { name: 'session' }).getByText('pod exists').waitFor()
    expect(await said('session')).toEqual(['schedule: 2 stale', 'created a pod', 'pod exists'])
    expect(await said('Plain')).toEqual(['schedule: 2 stale', 'created a pod', 'created a pod'])
    await button('Run').waitFor()
    // The lines are killed, and begin anew.
    await schedule.fill('2 crash')
    await button('Run').click()
    await page.getByRole('region', { name: 'Plain' }).getByText('pod exists').waitFor()
    expect(await said('Plain')).toEqual(['schedule: 2 crash', 'created a pod', 'pod exists'])
    await button('Run').waitFor()
    expect(await served.server.control.state()).toMatchObject({ frozen: false })
  })
})

describe.skipIf(!launchOptions)('the page of a server with a cluster', { timeout: 60_000 }, () => {
  let cluster: ServedKubeServer
  beforeAll(async () => {
    cluster = await serve({ cluster: true })
    const pods = new KubeClient({ baseURL: cluster.url }).resource('v1', 'pods', { namespace: 'default' })
    const containers = ['first', 'second'].map((name) => ({
      name,
      image: 'busybox',
      command: ['sh', '-c', `echo "<b>${name}</b>"; sleep 3600`],
    }))
    for (const name of ['web', 'other']) await pods.create({ metadata: { name }, spec: { containers } })
    await cluster.server.cluster.settled()
    await podLogs(pods, 'web', { container: 'first' })
    await execInPod(pods, 'web', ['true'], { container: 'first' })
    await cluster.server.fetch('/api/v1/pods')
    await cluster.server.fetch('/api/v1/namespaces/default/pods/web/log?container=missing')
    await page.goto(`${cluster.url}/_freshread/#objects`)
  }, 60_000)
  afterAll(() => cluster.close())

  it('counts logs and exec as successful, and the same reads in the legend and the histogram', async () => {
    await button('direct (2)').waitFor()
    await button('failed (1)').waitFor()
    const total = async (selector: string): Promise<number> =>
      (await page.locator(selector).allTextContents()).reduce((sum, text) => sum + Number(/\d+/.exec(text)), 0)
    expect([await total('.legend b'), await total('.bars span'), await total('.counters dd')]).toEqual([4, 4, 1])
  })

  it("shows an object's Events and each container's log, without adding to the journal", async () => {
    const requests = cluster.server.journal.entries().length
    await page.getByRole('grid').getByText('web', { exact: true }).click()
    await button('Events').click()
    const scheduled = page.getByRole('list', { name: 'Events' }).getByText('Successfully assigned')
    expect(await scheduled.textContent()).toContain('default/web')
    await button('Logs').click()
    await page.getByRole('log').getByText('<b>first</b>').waitFor()
    await page.getByLabel('Container').selectOption('second')
    await page.getByRole('log').getByText('<b>second</b>').waitFor()
    expect(await violations('.manifest')).toEqual([])
    await page.getByLabel('Previous').check()
    await page.getByText('previous terminated container').waitFor()
    expect(cluster.server.journal.entries()).toHaveLength(requests)
  })
})

describe.skipIf(!launchOptions)(
  'the page of the kind preset, where the browser is anonymous',
  { timeout: 60_000 },
  () => {
    const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
    const LONG_NAME = `long-${'name'.repeat(14)}`
    let cluster: ServedKubeServer
    const asAdmin = (path: string, init?: RequestInit): Promise<Response> =>
      cluster.server.fetch(path, {
        ...init,
        headers: {
          authorization: `Bearer ${cluster.server.adminToken}`,
          'content-type': 'application/merge-patch+json',
        },
      })
    const row = (name: string): Locator => page.getByRole('row').filter({ has: page.getByText(name, { exact: true }) })

    beforeAll(async () => {
      cluster = await serve({ preset: 'kind', cluster: DEMO_CLUSTER, journalBodies: true })
      await page.goto(`${cluster.url}/_freshread/`)
    }, 60_000)
    beforeEach(() => void allowWarning(/is stuck/))
    afterAll(() => cluster.close())

    it('opens on the workloads, and says how to create one', async () => {
      await page.getByText('kubectl --kubeconfig FILE create deployment').waitFor()
      expect(await page.getByRole('tab', { selected: true }).textContent()).toBe('Workloads')
      expect(await violations()).toEqual([])
    })

    it('draws no chart before the first request', async () => {
      await open('Caches')
      await page.getByText('Get started').waitFor()
      expect(await page.getByRole('slider').count()).toBe(0)
    })

    it("follows the workloads' health without adding to the journal", async () => {
      await open('Workloads')
      await cluster.server.load([...DEMO_WORKLOADS, workload('Deployment', LONG_NAME)])
      await cluster.server.cluster.settled()
      await row('checkout').getByText('3/3').waitFor()
      await row('payments')
        .getByText(/ImagePull/)
        .waitFor()
      expect(await page.getByRole('row').last().textContent()).toContain('kube-system')
      expect(await page.getByText('no workloads yet').count()).toBe(0)
      expect(cluster.server.journal.entries()).toEqual([])
    })

    it("shows the log of a failed Job's pod", async () => {
      await row('migrate').click()
      await page.getByRole('log').getByText('no such table').waitFor()
      expect(await violations()).toEqual([])
      await button('Close the object').click()
    })

    it.each(['containers', 'initContainers'])(
      'opens a workload on the log of the crashing one of its %s',
      async (field) => {
        const name = `crashing-${field.toLowerCase()}`
        const crashing = { name: 'main', image: 'busybox', command: ['sh', '-c', 'echo no database; exit 7'] }
        const proxy = { name: 'proxy', image: 'proxy' }
        const spec =
          field === 'containers' ? { containers: [proxy, crashing] } : { containers: [proxy], [field]: [crashing] }
        await cluster.server.load(
          workload('Deployment', name, { template: { metadata: { labels: { app: name } }, spec } }),
        )
        await row(name).getByText('failing').click()
        await page.getByRole('log').getByText('no database').waitFor()
        expect(await page.getByRole('article').textContent()).toContain('last exited with code 7')
        await button('Close the object').click()
      },
    )

    it("offers the log of each of a healthy workload's pods", async () => {
      await row('postgres').click()
      expect(await button('YAML').getAttribute('aria-pressed')).toBe('true')
      await button('Logs').click()
      const requested = page.waitForRequest(/postgres-1\/log/)
      await page.getByRole('combobox', { name: 'Pod' }).selectOption('postgres-1')
      await requested
      await button('Close the object').click()
    })

    it('deletes an object as the admin', async () => {
      await row('seed').click()
      await button('Delete').click()
      await expect.poll(() => cluster.server.journal.entries()).toMatchObject([{ verb: 'delete', status: 200 }])
    })

    it('runs the lab as the admin, on both replicas', async () => {
      const meanwhile = '0 replica lag?ms=0'
      const link = `lab/replicas/fetch/${encodeURIComponent(JSON.stringify({ meanwhile }))}`
      await page.evaluate((hash) => void (location.hash = hash), link)
      await button('Run').click()
      const session = page.getByRole('region', { name: 'session' })
      await session.getByText('read 4').waitFor()
      expect(await session.locator('.said > :last-child').allTextContents()).toEqual(
        [1, 2, 3, 4].map((read) => `read ${read} ["settings"]`),
      )
      await button('Run').waitFor()
    })

    it.each([
      ['Workloads', false],
      ['Caches', true],
      ['Journal', true],
      ['Objects', false],
      ['Lab', false],
      ['Faults', false],
    ])('starts the tab %s with the chart shown: %s', async (tab, isShown) => {
      await open(tab)
      expect(await page.getByRole('slider').isVisible()).toBe(isShown)
    })

    it('shows and hides the chart on request', async () => {
      await button('Show chart').click()
      expect(await page.getByRole('slider').isVisible()).toBe(true)
      await button('Hide chart').click()
      expect(await page.getByRole('slider').isVisible()).toBe(false)
    })

    it('lists frozen caches first, then delayed ones, and keeps the focus on a row that moves', async () => {
      await open('Caches')
      cluster.server.control.lag(50, { resource: 'secrets' })
      await button('Freeze deployments.apps').press('Enter')
      await page.getByText('deployments.apps frozen').waitFor()
      const names = async (): Promise<string[]> =>
        (await page.locator('.caches tbody th').allTextContents()).slice(0, 2)
      await expect.poll(names).toEqual(['deployments.apps', 'secrets'])
      expect(await page.locator(':focus').getAttribute('aria-label')).toBe('Thaw deployments.apps')
    })

    it.each(['Workloads', 'Objects'])('marks the objects that a cache shows in an older state, in %s', async (tab) => {
      await asAdmin(`${DEPLOYMENTS}/checkout`, { method: 'PATCH', body: '{"spec":{"replicas":1}}' })
      await asAdmin(`${DEPLOYMENTS}/${LONG_NAME}`, { method: 'DELETE' })
      await open(tab)
      if (tab === 'Objects') await page.getByLabel('Resource').selectOption('deployments.apps')
      await row('checkout').getByText('stale', { exact: true }).waitFor()
      await row(LONG_NAME).getByText('stale: deleted').waitFor()
      expect(await row('coredns').textContent()).not.toContain('stale')
      expect(await page.locator('.notice').textContent()).toContain('1 deleted')
    })

    describe.each([1280, 390])('at a width of %i px', (width) => {
      beforeAll(async () => {
        await page.setViewportSize({ width, height: 844 })
        cluster.server.journal.clear()
        cluster.server.control.failNext({ status: 504, match: { verb: 'list', resource: 'deployments' } })
        await asAdmin(`${DEPLOYMENTS}?labelSelector=app%3D${LONG_NAME}&resourceVersion=0`)
        await asAdmin(`${DEPLOYMENTS}/${LONG_NAME}?resourceVersion=0`)
        await page.reload()
      })
      afterAll(() => page.setViewportSize({ width: 1280, height: 900 }))

      const expectNothingClipped = (): Promise<void> => expect.poll(() => page.evaluate(clippedContent)).toEqual([])

      it.each([
        ['Workloads', 'ImagePull'],
        ['Caches', 'validatingadmissionpolicybindings'],
        ['Journal', '504 timeout'],
        ['Objects', LONG_NAME],
        ['Lab', 'console.log'],
        ['Faults', 'Clear faults'],
      ])('clips nothing in the tab %s', async (tab, text) => {
        await open(tab)
        if (tab === 'Caches') await page.getByLabel('show empty').check()
        if (tab === 'Objects') await page.getByLabel('Resource').selectOption('deployments.apps')
        await page.getByRole('tabpanel').getByText(text).first().waitFor()
        await expectNothingClipped()
        for (const colorScheme of ['dark', 'light'] as const) {
          await page.emulateMedia({ colorScheme })
          expect(await violations()).toEqual([])
        }
      })

      it.each([
        ['Workloads', `deployments.apps "${LONG_NAME}" not found`],
        ['Journal', 'apiVersion'],
      ])('clips nothing in the details of a row in %s', async (tab, text) => {
        await open(tab)
        await page.getByRole('row').filter({ hasText: LONG_NAME }).last().click()
        await page.getByRole('article').getByText(text).first().waitFor()
        await expectNothingClipped()
      })

      it('heads the workloads with column names only where the rows have columns', async () => {
        await open('Workloads')
        await row('checkout').waitFor()
        expect(await page.getByRole('columnheader', { name: 'Kind' }).isVisible()).toBe(width > 390)
        await open('Journal')
      })

      it('keeps the newest request in view', async () => {
        await button('Close the request').click()
        for (let i = 1; i <= 60; i++) {
          await asAdmin(`${DEPLOYMENTS}/request-${i}`)
          if (i % 20 === 0) await page.getByText(`request-${i}`).waitFor()
        }
        const distanceToEnd = (grid: Element): number => grid.scrollHeight - grid.clientHeight - grid.scrollTop
        await expect.poll(() => page.getByRole('grid').evaluate(distanceToEnd)).toBeLessThan(2)
      })
    })

    it('removes the marks when the cache catches up', async () => {
      await open('Workloads')
      await page.locator('.notice').waitFor()
      await button('Thaw all').click()
      await row('checkout').getByText('1/1').waitFor()
      await expect.poll(() => row('checkout').textContent()).not.toContain('stale')
    })
  },
)

describe.skipIf(!launchOptions)('the page of a server with a path prefix and no anonymous access', () => {
  it('prompts until it has an admin token, and keeps its requests under the prefix', { timeout: 60_000 }, async () => {
    const tokens = { janes: { username: 'jane', groups: [] } }
    const { url, server, close } = await serve({
      pathPrefix: '/my/k8s',
      tokens,
      anonymousAuth: false,
      authorize: 'rbac',
    })
    onTestFinished(close)
    await page.goto('about:blank')
    const entered = ['wrong', 'abc…', 'janes', ` ${server.adminToken} `]
    page.on('dialog', (dialog) => void dialog.accept(entered.shift()))
    const requested: string[] = []
    page.on('request', (request) => requested.push(request.url()))
    const events = page.waitForResponse((response) => response.url().endsWith('/happenings') && response.ok())

    await page.goto(`${url}/_freshread#lab/controller/fetch`)
    await events
    expect(entered).toEqual([])
    await page.getByRole('textbox', { name: 'Schedule' }).fill('')
    await button('Run').click()
    await page.getByRole('region', { name: 'session' }).getByText('pod exists').waitFor()
    expect(requested.filter((one) => !one.startsWith(`${url}/`))).toEqual([])
  })
})

// Takes the manual's screenshots in both themes: docs/page-*.png (the timeline) and docs/workloads-*.png.
import { setTimeout as pause } from 'node:timers/promises'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { type Page, chromium as playwright } from 'playwright-core'
import { requireBrowser } from '../../test/support/browser/index.ts'
import { buildIfChanged } from './build.ts'
import { DEMO_CLUSTER, DEMO_WORKLOADS } from './test/demo-workloads.ts'

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'

await buildIfChanged()
const server = createKubeServer({ journalBodies: true })
await server.load(
  ['checkout', 'orders', 'payments', 'search'].map((name) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default' },
    spec: {
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: `${name}:1.8.0` }] } },
    },
  })),
)
const served = await serve({ server })
const browser = await playwright.launch(await requireBrowser())
const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: 'en-US', reducedMotion: 'reduce' })
await page.goto(`${served.url}/_freshread/`)

let replicas = 0
/** Scales a Deployment, and reads what was written. */
async function scale(): Promise<void> {
  const written = await server.fetch(`${DEPLOYMENTS}/checkout`, {
    method: 'PATCH',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: JSON.stringify({ spec: { replicas: ++replicas } }),
  })
  const { metadata } = (await written.json()) as { metadata: { resourceVersion: string } }
  await server.fetch(`${DEPLOYMENTS}/checkout?resourceVersion=${metadata.resourceVersion}`)
}
/** A picture in the colours of the day, and one in those of the night. */
async function take(name: string, part: Page): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await pause(1200)
    await part.screenshot({ path: new URL(`../../docs/${name}-${colorScheme}.png`, import.meta.url).pathname })
  }
}
const writer = setInterval(() => void scale(), 600)
const clients = [
  setInterval(() => void server.fetch(`${DEPLOYMENTS}?resourceVersion=0`), 350),
  setInterval(() => void server.fetch(DEPLOYMENTS), 900),
  setInterval(() => void server.fetch(`${DEPLOYMENTS}/checkout`), 1100),
]
await pause(9000)
server.control.freeze({ resource: 'deployments.apps' })
await pause(6500)
server.control.thaw()
await pause(5000)
server.control.freeze({ resource: 'deployments.apps' })
await pause(3000)
// With reduced motion the chart is drawn once a second, so further writes would put it behind the table.
clearInterval(writer)
await take('page', page)
for (const client of clients) clearInterval(client)

await page.setViewportSize({ width: 1280, height: 480 })
const cluster = await serve({ preset: 'kind', tls: false, cluster: DEMO_CLUSTER })
await cluster.server.load(DEMO_WORKLOADS)
await cluster.server.cluster.settled()
await page.goto(`${cluster.url}/_freshread/`)
await page.getByText('2 failing').waitFor()
await take('workloads', page)

await browser.close()
await cluster.close()
await served.close()
await server.close()

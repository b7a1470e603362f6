// Prints how long the page takes to show what a click or a key does, in milliseconds: with an empty server, and with
// 10 000 objects and 100 requests a second.
import { MemoryKV, StoredValue } from '@freshread/core'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { type Page, chromium as playwright } from 'playwright-core'
import { requireBrowser } from '../../test/support/browser/index.ts'
import { buildIfChanged } from './build.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const ROUNDS = 9

/** What is done, by the element that it is done to. */
const INTERACTIONS: readonly (readonly [name: string, panel: string, selector: string, text?: string])[] = [
  ['choose a request', 'Journal', '.grid .rows [role=row]'],
  ['filter requests', 'Journal', 'input[type=search]', 'list'],
  ['choose an object', 'Objects', '.grid .rows [role=row]'],
  ['filter objects', 'Objects', 'input[type=search]', 'map-1'],
  ['freeze a cache', 'Caches', '.actions button'],
]

await buildIfChanged()
const browser = await playwright.launch(await requireBrowser())
const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, locale: 'en-US' })
const quiet = await measure(0, 2)
const busy = await measure(10_000, 100)
for (const [name, ms] of quiet) {
  const other = busy.get(name)!
  console.log(
    `${name.padEnd(18)} ${ms.toFixed(1).padStart(6)} ${other.toFixed(1).padStart(6)}  ×${(other / ms).toFixed(1)}`,
  )
}
await browser.close()

async function measure(objects: number, requestsPerSecond: number): Promise<ReadonlyMap<string, number>> {
  const storage = new MemoryKV()
  for (let i = 0; i <= objects; i++) {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `map-${i}`, namespace: 'default' } }
    const put = StoredValue.fromText(JSON.stringify(object))
    await storage.txn({ key: `/registry/configmaps/default/map-${i}`, expectedRevision: 0, put })
  }
  const server = createKubeServer({ storage, journalBodies: true })
  const served = await serve({ server })
  await page.goto(`${served.url}/_freshread/`)
  const clients = setInterval(() => void server.fetch(`${MAPS}/map-0?resourceVersion=0`), 1000 / requestsPerSecond)
  await new Promise((resolve) => setTimeout(resolve, 2000))
  const medians = new Map<string, number>()
  for (const [name, panel, selector, text] of INTERACTIONS) {
    await page.getByRole('tab', { name: panel }).click()
    if (panel === 'Objects') await page.getByLabel('Resource').selectOption('configmaps')
    await page.locator(selector).first().waitFor()
    const times: number[] = []
    for (let round = 0; round < ROUNDS; round++) times.push(await untilShown(page, selector, text))
    medians.set(name, times.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)]!)
  }
  clearInterval(clients)
  await served.close()
  await server.close()
  return medians
}

/** From a click, or from another text in a field, until the picture after it. */
function untilShown(page: Page, selector: string, text?: string): Promise<number> {
  return page.evaluate(
    async ({ selector, text }) => {
      const element = document.querySelector<HTMLInputElement>(selector)!
      const began = performance.now()
      if (text === undefined) element.click()
      else {
        element.value = element.value === '' ? text : ''
        element.dispatchEvent(new Event('input', { bubbles: true }))
      }
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
      return performance.now() - began
    },
    { selector, text },
  )
}

// Renders and CPU time of a React table of pods in Chromium, at 100 watch events a second.
//   node benchmarks/client/live-table/main.ts [--pods 5000] [--events 300] [--against DIRECTORY]
// --against also measures the followInformer of another installed checkout.
import { resolve } from 'node:path'
import { type Plugin, build } from 'esbuild'
import { chromium } from 'playwright-core'
import { requireBrowser } from '../../../scripts/browser/index.ts'
import { readOptions } from '../../../scripts/options.ts'

const { values } = readOptions({
  options: {
    pods: { type: 'string', default: '5000' },
    events: { type: 'string', default: '300' },
    against: { type: 'string' },
  },
})

function followedFrom(checkout: string): Plugin {
  const resolveDir = resolve(checkout, 'benchmarks')
  return {
    name: 'other checkout',
    setup: (bundler) =>
      bundler.onResolve({ filter: /^@freshread/ }, ({ path, importer, kind }) =>
        importer.endsWith('followed.ts') ? bundler.resolve(path, { kind, resolveDir }) : undefined,
      ),
  }
}

async function measure(source: string, checkout?: string): Promise<object> {
  const { outputFiles } = await build({
    entryPoints: [resolve(import.meta.dirname, 'page.tsx')],
    bundle: true,
    write: false,
    conditions: ['@freshread/source'],
    define: { 'process.env.NODE_ENV': '"production"' },
    plugins: checkout ? [followedFrom(checkout)] : [],
  })
  const browser = await chromium.launch(await requireBrowser())
  try {
    const page = await browser.newPage()
    page.on('pageerror', console.error)
    const body = '<!doctype html><table style="table-layout: fixed; width: 100%"><tbody>'
    await page.route('**', (route) => route.fulfill({ contentType: 'text/html', body }))
    await page.goto(`http://localhost/?${new URLSearchParams({ source, pods: values.pods })}`)
    await page.addScriptTag({ content: outputFiles[0]!.text })
    await page.waitForFunction('document.querySelector("tr")', undefined, { timeout: 120_000 })
    // Waits for the watch and the first layout.
    await page.evaluate('measure(0)')
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Performance.enable', { timeDomain: 'threadTicks' })
    const counts = await page.evaluate<object>(`measure(${Number(values.events)})`)
    const { metrics } = await devTools.send('Performance.getMetrics')
    const seconds = metrics.find(({ name }) => name === 'TaskDuration')!.value
    return { ...counts, 'main thread CPU, ms': Math.round(seconds * 1000) }
  } finally {
    await browser.close()
  }
}

const results: Record<string, object> = {}
for (const source of ['useLiveList', 'liveListQuery', 'followInformer']) results[source] = await measure(source)
if (values.against) results['followInformer, other checkout'] = await measure('followInformer', values.against)
console.table(results)

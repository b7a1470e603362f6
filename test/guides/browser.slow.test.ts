// Runs the samples of docs/client/browser.md in a page, whose backend serves `createKubeProxy()`.
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { AxiosInstance } from 'axios'
import { expect, it, onTestFinished } from 'vitest'
import { type FreshReadSession, KubeClient, createKubeProxy } from '../../packages/client/src/index.ts'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { bundle } from '../support/browser/bundle.ts'
import { describeBrowsers } from '../support/browser/describe-browsers.ts'
import { ENGINES } from '../support/browser/engines.ts'
import { listenOnLoopback } from '../support/net/listen.ts'
import { sampleFolder } from './sample-folder.ts'

declare const http: AxiosInstance
declare const session: FreshReadSession

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
// Remove the timeout, which a busy machine could exceed.
const SAMPLE = samplesOf('docs/client/browser.md')[0]!.code.replace('10_000', '0')

/** Serves a page that runs `code`, in front of a cache that is frozen until the page requests `/thaw`. */
async function startBackend(code: string): Promise<string> {
  const file = join(sampleFolder(), 'page.ts')
  writeFileSync(file, `${code}\nObject.assign(globalThis, { http, session })`)
  const script = await bundle(pathToFileURL(file))
  const { url, server, close } = await serve({ tuning: { blockTimeout: 20 } })
  onTestFinished(() => close())
  server.control.freeze()
  const client = () => new KubeClient({ baseURL: url })
  const proxy = createKubeProxy({ pathPrefix: '/kube', resources: ['configmaps'], client })
  const backend = createServer((request, response) => {
    if (request.url === '/thaw') server.control.thaw()
    if (request.url!.startsWith('/kube/')) void proxy(request, response)
    else if (request.url === '/page.js') response.setHeader('content-type', 'text/javascript').end(script)
    else response.setHeader('content-type', 'text/html').end('<!doctype html><script src="/page.js"></script>')
  })
  onTestFinished(() => void backend.close().closeAllConnections())
  return `http://127.0.0.1:${await listenOnLoopback(backend)}/`
}

await describeBrowsers(ENGINES, (tab) => {
  it.each([
    ['lists a write after a reload and a 504', SAMPLE, 1],
    ['misses that write without the token', SAMPLE.replaceAll(/^.*sessionStorage.*$/gm, ''), 0],
  ])('%s', async (_, code, count) => {
    const url = await startBackend(code)
    await tab().open(url)
    await tab().evaluate(async (path) => void (await http.post(path, { metadata: { name: 'theme' } })), CONFIG_MAPS)

    await tab().open(url)
    const items = await tab().evaluate(async (path) => {
      session.on('wait', () => void fetch('/thaw'))
      return (await http.get<{ items: object[] }>(`${path}?resourceVersion=0`)).data.items
    }, CONFIG_MAPS)

    expect(items).toHaveLength(count)
  })
})

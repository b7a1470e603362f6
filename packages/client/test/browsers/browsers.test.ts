import { createServer, type RequestListener, type Server } from 'node:http'
import { serve } from '@freshread/mock-server/http'
import { beforeAll, describe, expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import { ENGINES } from '../../../../test/support/browser/engines.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

const OBJECT = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', resourceVersion: '1' } }
const THROTTLED = 'Too many requests, please try again later.\n'
const LIST = { apiVersion: 'v1', kind: 'ConfigMapList', metadata: { resourceVersion: '1' }, items: [OBJECT] }

/** The headers that `--cors-allowed-origins` adds for a page. */
async function corsHeadersFor(origin: string): Promise<Map<string, string>> {
  const { url, close } = await serve({ corsAllowedOrigins: [`^${origin}$`] })
  const { headers } = await fetch(url, { method: 'OPTIONS', headers: { origin } }).finally(close)
  return new Map([...headers].filter(([name]) => name.startsWith('access-control-')))
}

async function listen(server: Server): Promise<string> {
  return `http://127.0.0.1:${await listenOnLoopback(server)}`
}

/** An API server whose fault depends on the namespace. Browsers behave differently only on real connections. */
function faultyServer(corsHeaders = new Map<string, string>()): RequestListener {
  const seen = new Set<string>()
  return (request, response) => {
    response.setHeaders(corsHeaders)
    if (request.method === 'OPTIONS') return void response.writeHead(204).end()
    const { pathname, searchParams } = new URL(request.url!, 'http://localhost')
    const [, namespace, name] = /^\/api\/v1\/namespaces\/([^/]+)\/configmaps(\/.+)?$/.exec(pathname) ?? []
    if (namespace === undefined) return void response.setHeader('content-type', 'text/html').end('<body>')
    const isFirst = !seen.has(namespace)
    seen.add(namespace)
    const body = JSON.stringify(name ? OBJECT : LIST)
    response.setHeader('content-type', 'application/json').setHeader('cache-control', 'no-cache, private')

    if (namespace === 'no-headers') return
    if (namespace === 'endless-body') response.write('{')
    else if (namespace === 'throttled' && isFirst) response.writeHead(429, { 'retry-after': '0' }).end(THROTTLED)
    else if (namespace === 'long')
      response.end(JSON.stringify({ ...LIST, items: Array.from({ length: 30_000 }, () => OBJECT) }))
    else if (namespace === 'redirected') response.writeHead(302, { location: '/login' }).end()
    else if (namespace === 'throttled' || namespace === 'echo') request.pipe(response.writeHead(201))
    else if (searchParams.has('watch')) response.flushHeaders()
    else if (namespace.startsWith('cut-') && isFirst) {
      response.setHeader('content-length', body.length).write(body.slice(0, 20), () => request.socket.end())
    } else response.end(body)
  }
}

await describeBrowsers(ENGINES, (tab) => {
  describe.each(['the same origin', 'another origin'])('with a server on %s', (where) => {
    let results: Record<string, unknown>

    beforeAll(async () => {
      const site = createServer(faultyServer())
      const origin = await listen(site)
      const other = createServer(faultyServer(await corsHeadersFor(origin)))
      try {
        const url = where === 'another origin' ? `${origin}/?server=${await listen(other)}` : origin
        results = (await tab().run(await bundle(new URL('page.ts', import.meta.url)), url)) as typeof results
      } finally {
        for (const server of [site, other]) server.close().closeAllConnections()
      }
    }, 120_000)

    it.each([
      ['retries a get whose body is cut', 'getAfterCutBody', 'a'],
      ['retries a list whose body is cut', 'listAfterCutBody', 1],
      ['retries a wrapped fetch whose body is cut', 'fetchAfterCutBody', 200],
      ["sends a Request's body again after a 429", 'requestRepeated', { metadata: { name: 'sent' } }],
      ['shares a list of several chunks', 'sharedLongList', [30_000, 30_000, 30_000]],
      ['lists through kube.fetch', 'clientsLongList', 30_000],
      ["sends a Request's body through kube.fetch", 'clientsRequest', { sent: true }],
      ['rejects a redirect of kube.fetch', 'clientsRedirect', 'TypeError'],
      ['sends through axios with a client', 'axiosWithClient', { sent: true }],
      ['rejects a redirect of axios with a client', 'axiosRedirect', expect.stringContaining('redirect')],
      ["keeps the code of axios's timeout with a client", 'axiosTimeout', 'ECONNABORTED'],
      ['does not buffer an upload to another service', 'uploadCopies', 0],
      ['reports a timeout before the headers', 'timeoutBeforeHeaders', 'TimeoutError'],
      ['reports a timeout in the body', 'timeoutInBody', 'TimeoutError'],
      ["rejects a list with its signal's reason", 'timeoutOfSignal', 'TimeoutError'],
      ["rejects a watch with its signal's reason", 'timeoutOfWatch', 'TimeoutError'],
      ["logs the stack of an index function's error", 'warningWithStack', expect.stringContaining('faultyIndex')],
    ])('%s', (_, check, expected) => {
      expect(results[check]).toEqual(expected)
    })
  })
})

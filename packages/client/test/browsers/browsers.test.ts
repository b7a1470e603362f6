import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { beforeAll, expect, it } from 'vitest'
import { bundle } from '../../../../scripts/browser/bundle.ts'
import { describeBrowsers } from '../../../../scripts/browser/describe-browsers.ts'
import { ENGINES } from '../../../../scripts/browser/engines.ts'

const OBJECT = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', resourceVersion: '1' } }
const LIST = { apiVersion: 'v1', kind: 'ConfigMapList', metadata: { resourceVersion: '1' }, items: [OBJECT] }

/** An API server whose fault depends on the namespace. Browsers behave differently only on real connections. */
function faultyServer(): RequestListener {
  const seen = new Set<string>()
  return (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, 'http://localhost')
    const [, namespace, name] = /^\/api\/v1\/namespaces\/([^/]+)\/configmaps(\/.+)?$/.exec(pathname) ?? []
    if (namespace === undefined) return void response.setHeader('content-type', 'text/html').end('<body>')
    const isFirst = !seen.has(namespace)
    seen.add(namespace)
    const body = JSON.stringify(name ? OBJECT : LIST)
    response.setHeader('content-type', 'application/json').setHeader('cache-control', 'no-cache, private')

    if (namespace === 'no-headers') return
    if (namespace === 'endless-body') response.write('{')
    else if (namespace === 'throttled' && isFirst) response.writeHead(429, { 'retry-after': '0' }).end('{}')
    else if (namespace === 'throttled') request.pipe(response.writeHead(201))
    else if (searchParams.has('watch')) response.flushHeaders()
    else if (namespace.startsWith('cut-') && isFirst) {
      response.setHeader('content-length', body.length).write(body.slice(0, 20), () => request.socket.end())
    } else response.end(body)
  }
}

await describeBrowsers(ENGINES, (tab) => {
  let results: Record<string, unknown>

  beforeAll(async () => {
    const server = createServer(faultyServer())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    try {
      const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
      results = (await tab().run(await bundle(new URL('page.ts', import.meta.url)), origin)) as typeof results
    } finally {
      server.close().closeAllConnections()
    }
  }, 120_000)

  it.each([
    ['retries a get whose body is cut', 'getAfterCutBody', 'a'],
    ['retries a list whose body is cut', 'listAfterCutBody', 1],
    ['retries a wrapped fetch whose body is cut', 'fetchAfterCutBody', 200],
    ["sends a Request's body again after a 429", 'requestRepeated', { metadata: { name: 'sent' } }],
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

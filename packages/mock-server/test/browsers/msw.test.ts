import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { beforeAll, describe, expect, it } from 'vitest'
import { bundle } from '../../../../scripts/browser/bundle.ts'
import { describeBrowsers } from '../../../../scripts/browser/describe-browsers.ts'

await describeBrowsers(['chromium', 'firefox'], (tab, engine) => {
  describe.each([
    ['msw', 'page'],
    ['msw', 'worker'],
    ['msw', 'setupWorker'],
    ['msw-v2', 'setupWorker'],
  ])('with %s, via %s', (msw, via) => {
    // Chromium reports any failed stream from a service worker as an abort.
    const dropped = engine === 'chromium' && via !== 'page' ? 'ECONNABORTED' : 'ERR_NETWORK'
    const received: string[] = []
    let results: Record<string, unknown>

    beforeAll(async () => {
      const worker = await readFile(new URL(`../../node_modules/${msw}/lib/mockServiceWorker.js`, import.meta.url))
      const site = createServer(({ url }, response) => {
        received.push(url!)
        if (url === '/mockServiceWorker.js') response.setHeader('content-type', 'text/javascript').end(worker)
        else response.setHeader('content-type', 'text/html').end('<!doctype html><body>')
      })
      await once(site.listen(0, '127.0.0.1'), 'listening')
      const script = await bundle(new URL('msw-page.ts', import.meta.url), { msw })
      const url = `http://127.0.0.1:${(site.address() as AddressInfo).port}/?via=${via}`
      results = (await tab().run(script, url)) as typeof results
      return () => site.close().closeAllConnections()
    }, 120_000)

    it.each([
      ['starts after blockRealClusters()', 'start', true],
      ['lets a request reach the mock server', 'mocked', expect.stringContaining('ConfigMapList')],
      ["lets a request reach the application's handler", 'application', 'mine'],
      ['blocks a fetch from another cluster', 'otherAddress', expect.stringContaining('Blocked DELETE')],
      ['blocks an XMLHttpRequest to another cluster', 'otherAddressByXhr', 'ERR_NETWORK'],
      ['starts a watch with its first event', 'firstChunk', expect.stringContaining('ADDED')],
      ['streams to axios until the watch is dropped', 'dropped', [1, 2, dropped]],
      ['streams to axios until the watch ends', 'ended', [1, 2, 200]],
      ['streams to axios until it aborts', 'aborted', [1, 2, 'ERR_CANCELED']],
      ['leaves a WebSocket to an earlier handler', 'link', 'ping'],
      ['blocks a request once the mock server is gone', 'afterwards', expect.stringContaining('Blocked DELETE')],
    ])('%s', (_, check, expected) => {
      expect(results[check]).toEqual(expected)
    })

    it('sends nothing to the real cluster', () => {
      expect(received.filter((url) => url.includes('/api/'))).toEqual([])
    })
  })
})

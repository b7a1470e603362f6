import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { beforeAll, describe, expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import { ENGINES } from '../../../../test/support/browser/engines.ts'
import type { Tab } from '../../../../test/support/browser/tab.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

interface Visit {
  readonly results: Record<string, unknown>
  /** The requests and handshakes that have reached the page's server. */
  readonly received: readonly string[]
}

async function visit(tab: Tab, page: string, msw: string, query: string): Promise<Visit> {
  const received: string[] = []
  const scripts: Record<string, string | Buffer> = {
    '/mockServiceWorker.js': await readFile(
      new URL(`../../node_modules/${msw}/lib/mockServiceWorker.js`, import.meta.url),
    ),
    '/lazy.js': "export default 'loaded'",
    '/apis/client.js': "export default 'loaded'",
    '/src/apis/apps/v1/deployment.js': "export default 'loaded'",
  }
  const site = createServer(({ url = '' }, response) => {
    received.push(url)
    if (url in scripts) response.setHeader('content-type', 'text/javascript').end(scripts[url])
    else response.setHeader('content-type', 'text/html').end('<!doctype html><body>')
  })
  const port = await listenOnLoopback(site)
  try {
    const script = await bundle(new URL(page, import.meta.url), { msw })
    const results = await tab.run(script, `http://127.0.0.1:${port}/?${query}`)
    return { results: results as Visit['results'], received }
  } finally {
    site.close().closeAllConnections()
  }
}

await describeBrowsers(ENGINES, (tab, engine) => {
  describe.each([
    ['msw', 'page', 'first'],
    ['msw', 'page', 'last'],
    ['msw', 'worker', 'first'],
    ['msw', 'setupWorker', 'first'],
    ['msw', 'setupWorker', 'last'],
    ['msw-v2', 'setupWorker', 'first'],
  ])('with %s, via %s, and the guard %s', (msw, via, guard) => {
    // Chromium reports any failed stream from a service worker as an abort.
    const dropped = engine === 'chromium' && via !== 'page' ? 'ECONNABORTED' : 'ERR_NETWORK'
    const buffers = engine === 'webkit' && via !== 'page'
    let results: Visit['results']
    let received: Visit['received']

    beforeAll(async () => {
      const query = `via=${via}&guard=${guard}${buffers ? '&buffers' : ''}`
      ;({ results, received } = await visit(tab(), 'msw-page.ts', msw, query))
    }, 120_000)

    it.each([
      ['starts beside blockRealClusters()', 'start', true],
      ['lets a request reach the mock server', 'mocked', expect.stringContaining('ConfigMapList')],
      ["lets a request reach the application's handler", 'application', 'mine'],
      ['blocks a fetch from another cluster', 'otherAddress', expect.stringContaining('Blocked DELETE')],
      ['blocks an XMLHttpRequest to another cluster', 'otherAddressByXhr', 'ERR_NETWORK'],
      ['blocks a WebSocket to another cluster', 'otherAddressBySocket', [expect.stringContaining('Blocked')]],
      ['reports why an exec was blocked', 'otherAddressByExec', expect.stringContaining('Blocked')],
      ['streams a watch over a WebSocket', 'socketWatch', 'ADDED'],
      ['leaves a WebSocket to an earlier handler', 'link', 'ping'],
      ['blocks a request once the mock server is gone', 'afterwards', expect.stringContaining('Blocked DELETE')],
    ])('%s', (_, check, expected) => {
      expect(results[check]).toEqual(expected)
    })

    it.skipIf(buffers).each([
      ['starts a watch with its first event', 'firstChunk', expect.stringContaining('ADDED')],
      ['streams to axios until the watch is dropped', 'dropped', [1, 2, dropped]],
      ['streams to axios until the watch ends', 'ended', [1, 2, 200]],
      ['streams to axios until it aborts', 'aborted', [1, 2, 'ERR_CANCELED']],
    ])('%s', (_, check, expected) => {
      expect(results[check]).toEqual(expected)
    })

    it('warns once if the service worker buffers a watch, and does not warn otherwise', () => {
      const remedies = expect.stringMatching(/watchTransport: 'websocket'.*via: 'page'/)
      expect(results['warnings']).toEqual({ before: [], after: buffers ? [remedies] : [] })
    })

    it("lets the application's own sockets pass", () => {
      expect(received).toEqual(expect.arrayContaining(['/hmr', '/api/v1/events']))
    })

    it('sends nothing to the real cluster', () => {
      expect(received.filter((url) => url.includes('/api/') && url !== '/api/v1/events')).toEqual([])
    })
  })

  describe.each([
    ['msw', 'setupWorker'],
    ['msw-v2', 'setupWorker'],
    ['msw', 'worker'],
    ['msw', 'page'],
  ])('after %s has stopped, via %s', (msw, via) => {
    let results: Visit['results']
    let received: Visit['received']

    beforeAll(async () => {
      ;({ results, received } = await visit(tab(), 'stopped-page.ts', msw, `via=${via}`))
    }, 120_000)

    it.each(['fetch', 'xhr', 'session', 'socket', 'stoppedAgain'])('the check %s fails with Blocked', (check) => {
      expect(JSON.stringify(results[check])).toMatch(/Blocked \w+ \S+mock\S+: MSW has stopped/)
    })

    it.each(['running', 'restarted'])('the mock server responds while it is %s', (check) => {
      expect(results[check]).toBe(404)
    })

    it('sends only the requests that are not for the stopped mock server', () => {
      const names = received.filter((url) => url.includes('/api/')).map((url) => url.split('/').at(-1))
      expect(names).toEqual(['before-start', 'other-address', 'orders', 'bypassed'])
    })
  })

  describe.each(['page', 'worker'])('an unhandled request, via %s', (via) => {
    let results: Visit['results']
    let received: Visit['received']

    beforeAll(async () => {
      ;({ results, received } = await visit(tab(), 'unhandled-page.ts', 'msw', `via=${via}`))
    }, 120_000)

    it.each([
      ['lazyImport', 'loaded'],
      ['importLikeGroup', 'loaded'],
      ['importLikeResource', 'loaded'],
      ['file', 'sent'],
      ['wasm', 'sent'],
      ['readCustomObject', 'failed'],
      ['deleteFile', 'failed'],
      ['otherRequest', 'failed'],
      ['readObject', 'failed'],
      ['deleteObject', 'failed'],
    ])("under 'error', %s is %s", (check, expected) => {
      expect(results['error']).toHaveProperty(check, expected)
    })

    it('fails a blocked XMLHttpRequest with Blocked, which a session does not retry', () => {
      expect(results['xhr']).toEqual({ error: expect.stringContaining('Blocked GET'), sent: 1 })
    })

    it("passes under 'error' if it is the application's socket", () => {
      expect(received).toContain('/hmr')
    })

    it("reaches the real cluster only if the policy returns 'bypass'", () => {
      const paths = new Set(received.filter((url) => url.includes('/api/')))
      expect(paths).toEqual(new Set(['/api/v1/namespaces/default/pods/bypassed/exec']))
    })
  })

  describe("the guard of a page's sockets", () => {
    async function run(scenario: string): Promise<object> {
      const query = String(new URLSearchParams({ scenario }))
      const { results, received } = await visit(tab(), 'socket-guard-page.ts', 'msw', query)
      return { ...results, reachesCluster: received.some((url) => url.startsWith('/api/')) }
    }

    it.each([
      'watches under the guard',
      'watches under the policy',
      'a link that connects, with the guard last',
      'a link that connects, in an earlier worker',
      'a subclass of the native class',
    ])('blocks %s', async (scenario) => {
      expect(await run(scenario)).toEqual({ result: true, warnings: [], reachesCluster: false })
    })

    it.each(["the page's own proxy", 'an earlier worker', 'the policy of a second set-up'])(
      'warns of a socket that it cannot block: %s',
      async (scenario) => {
        expect(await run(scenario)).toMatchObject({ warnings: [expect.stringContaining('/exec is not guarded')] })
      },
    )

    it('allows a blocked socket after the fix that the error message suggests', async () => {
      expect(await run('the remedy that the error names')).toMatchObject({ warnings: [], reachesCluster: true })
    })

    it.each([
      'a fake class before the guard',
      'a fake class after the guard',
      'a guard that is undone before the worker stops',
    ])("does not replace the page's own WebSocket class: %s", async (scenario) => {
      expect(await run(scenario)).toEqual({ result: true, warnings: [], reachesCluster: false })
    })
  })
})

import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { beforeAll, expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'
import { ENGINES } from '../../../../test/support/browser/engines.ts'

const THROTTLED = {
  status: 429,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'retry-after': '1' },
  body: new TextEncoder().encode('Too many requests, please try again later.\n'),
}

/** Rejects the first attempt of each POST as a real server's throttling does. `failNext` would send a Status. */
function throttling(server: KubeServer): KubeServer {
  const seen = new Set<string>()
  return {
    ...server,
    async handle(request) {
      const body = String(request.body)
      if (request.method !== 'POST' || seen.has(body)) return server.handle(request)
      seen.add(body)
      return THROTTLED
    },
  }
}

await describeBrowsers(ENGINES, (tab) => {
  let results: Record<string, unknown>

  beforeAll(async () => {
    const site = await serve()
    const server = createKubeServer()
    const api = await serve({ server: throttling(server), corsAllowedOrigins: [`^${site.url}$`] })
    try {
      const script = await bundle(new URL('cross-origin-page.ts', import.meta.url))
      // Any document on another port will do.
      results = (await tab().run(script, `${site.url}/livez?server=${api.url}`)) as typeof results
    } finally {
      await Promise.all([site.close(), api.close(), server.close()])
    }
  }, 120_000)

  it.each([
    ['cannot see Retry-After', 'plainFetch', { status: 429, retryAfter: null }],
    ['retries a throttled create', 'create', 'client'],
    ['retries a throttled create through fetch', 'createByFetch', 201],
    ['retries a throttled create through axios', 'createByAxios', 201],
    ['discovers resources', 'discover', expect.arrayContaining(['pods', 'deployments'])],
    ['prunes in a second apply', 'prune', ['kept']],
    ['watches through fetch', 'watchByFetch', 'fetch'],
    ['watches through a WebSocket', 'watchByWebSocket', 'websocket'],
    [
      'cannot impersonate',
      'impersonate',
      { error: expect.stringMatching(/^TypeError: (Failed to fetch|NetworkError|Load failed)/) },
    ],
  ])('with --cors-allowed-origins, a page %s', (_, check, expected) => {
    expect(results[check]).toEqual(expected)
  })
})

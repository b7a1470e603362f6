import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { listen } from '../support/http-front.ts'

export interface Site {
  readonly url: string
  readonly server: KubeServer
  /** The API requests that have arrived. */
  readonly requests: Request[]
  /** Responds to API requests. Replace it to inject a failure. */
  respond: (request: Request) => Promise<Response>
}

const html = (body: string) =>
  new Response(`<!doctype html><body>${body}`, { headers: { 'content-type': 'text/html' } })

/**
 * Serves a page that runs `script`, and a mock server's API, until the test ends. `/framed` has that page in a frame,
 * and `/away` is a second page. It uses a port, because MSW's worker and Playwright's `route()` bypass the HTTP cache.
 */
export async function startSite(script: string): Promise<Site> {
  const server = createKubeServer({ tuning: { blockTimeout: 20 } })
  const { url, close } = await listen(async (request) => {
    const { pathname, search } = new URL(request.url)
    if (pathname === '/') return html('<a href="/away">Leave</a><script src="/page.js"></script>')
    if (pathname === '/framed') return html(`<a href="/away">Leave</a><iframe src="/${search}"></iframe>`)
    if (pathname === '/page.js') return new Response(script, { headers: { 'content-type': 'text/javascript' } })
    if (pathname === '/away') return html('<button onclick="history.back()">Back</button>')
    if (pathname === '/pending') return new Promise<never>(() => {})
    if (!pathname.startsWith('/api/')) return new Response(null, { status: 404 })
    site.requests.push(request)
    return site.respond(request)
  })
  onTestFinished(async () => void (await Promise.all([close(), server.close()])))
  const site: Site = { url, server, requests: [], respond: server.fetch }
  return site
}

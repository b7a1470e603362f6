import { setTimeout as sleep } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import type { KubeServer } from '@freshread/mock-server'

const { KUBE_API: api, KUBE_CONTROL: lagProxy } = process.env

/** Set by `pnpm suite real-client`, which runs the behaviour suite against a kube-apiserver that it has started. */
export const usesRealServer: boolean = process.env['FRESHREAD_REAL_BEHAVIOURS'] === '1'

/** The version of that server, such as `1.38`. */
export const realVersion: string | undefined = process.env['KUBE_VERSION']

/** A real server's time cannot be stepped, so `step` only yields while real timers run. */
export class RealTimeClock extends FakeClock {
  override now(): number {
    return Date.now()
  }

  override setTimeout(callback: () => void, ms: number): number {
    return Number(setTimeout(callback, ms))
  }

  override clearTimeout(handle: unknown): void {
    clearTimeout(handle as number)
  }

  override step(): Promise<void> {
    return sleep(20)
  }
}

/** Wraps the real kube-apiserver as a partial `KubeServer` for the behaviour suite. Closing it empties `collection`. */
export function connectRealServer(collection: string): KubeServer {
  // Tests do not await control commands, which are synchronous in the mock. Each request therefore waits for them.
  let commands = Promise.resolve()
  const command = (path: string): void => void (commands = commands.then(() => send('POST', `${lagProxy}/${path}`)))
  const control = {
    freeze: () => command('freeze'),
    thaw: () => command('thaw'),
    lag: (ms: number) => command(`lag?ms=${ms}`),
  }
  const server = {
    control,
    async fetch(request: Request) {
      await commands
      const { pathname, search } = new URL(request.url)
      const { method, signal } = request
      const headers = {
        accept: request.headers.get('accept') ?? 'application/json',
        'accept-encoding': 'identity',
        'content-type': method === 'PATCH' ? request.headers.get('content-type')! : 'application/json',
      }
      const body = (await request.text()) || null
      const response = await fetch(api + pathname + search, { method, signal, headers, body })
      // A test may forward this response over HTTP/2, which forbids the headers of an HTTP/1 connection.
      const forwarded = new Response(response.body, response)
      for (const name of ['connection', 'keep-alive', 'transfer-encoding']) forwarded.headers.delete(name)
      return forwarded
    },
    async close() {
      control.lag(0)
      control.thaw()
      await commands
      // Empty the collection, and wait until the watch cache has caught up. Wait for the version of a new marker
      // object, because an idle cache may never reach a list's version.
      await send('DELETE', api + collection)
      const markers = `${api}/api/v1/namespaces/kube-public/configmaps`
      const body = JSON.stringify({ metadata: { generateName: 'marker-' } })
      const created = await fetch(markers, { method: 'POST', body, headers: { 'content-type': 'application/json' } })
      const { metadata } = (await created.json()) as { metadata: { name: string; resourceVersion: string } }
      await send('GET', `${markers}/${metadata.name}?resourceVersion=${metadata.resourceVersion}`)
    },
  }
  return server as unknown as KubeServer
}

async function send(method: string, url: string): Promise<void> {
  const response = await fetch(url, { method })
  const text = await response.text()
  if (!response.ok) throw new Error(`${method} ${url} returned ${response.status}: ${text}`)
}

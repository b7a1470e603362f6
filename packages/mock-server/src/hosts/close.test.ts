import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

/** A program that closes its servers while requests are in flight. It must then exit by itself. */
const PROGRAM = `
  import { serve } from './http.ts'
  import { setupKubeServer } from './msw.ts'
  const json = { 'content-type': 'application/json' }
  async function use(base) {
    const maps = base + '/api/v1/namespaces/default/configmaps'
    await fetch(maps, { method: 'POST', headers: json, body: '{"metadata":{"name":"a"}}' })
    const watching = await fetch(maps + '?watch=true&resourceVersion=1')
    const pinned = fetch(maps + '?resourceVersion=100000').catch(() => undefined)
    return { watching: watching.text().catch(() => undefined), pinned }
  }
  const served = await serve()
  served.server.control.lag(500)
  await use(served.url)
  await served.close()
  const kube = await setupKubeServer({ controllers: ['namespace'] })
  kube.control.freeze()
  await use('https://any.cluster')
  const socket = new WebSocket('wss://any.cluster/api/v1/pods?watch=true')
  await new Promise((resolve) => (socket.onopen = resolve))
  const closed = new Promise((resolve) => (socket.onclose = resolve))
  kube.control.latency(40_000)
  const delayed = fetch('https://any.cluster/api/v1/secrets')
  while (kube.journal.entries({ resource: 'secrets' }).length === 0) await new Promise(setImmediate)
  // This fires only if something else keeps the process alive.
  setTimeout(() => console.log('still running'), 20_000).unref()
  await kube.close()
  await closed
  await (await delayed).text()
  console.log('closed')
`

it(
  'leaves no timer, socket or server behind after close, so that the process ends by itself',
  { timeout: 60_000 },
  async () => {
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [
        '--conditions=@freshread/source',
        '--input-type=module',
        '--eval',
        PROGRAM.replaceAll("'./", `'${new URL('.', import.meta.url).href}`),
      ],
      { timeout: 50_000 },
    )
    expect(stdout).toBe('closed\n')
  },
)

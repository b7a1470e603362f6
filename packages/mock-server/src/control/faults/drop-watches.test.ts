import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { BodyStream } from '../../apiserver/wire/message.ts'
import { createKubeServer } from '../../server/kube-server.ts'

const EXPIRED = { type: 'ERROR', object: { kind: 'Status', status: 'Failure', reason: 'Expired', code: 410 } }

function start() {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  return server
}

it.each(['method', 'route'])(
  'the dropWatches %s with expired: true sends a 410 event only to watches of the given resource',
  async (form) => {
    const server = start()
    const pods = await server.fetch('/api/v1/pods?watch=true')
    const secrets = await server.fetch('/api/v1/secrets?watch=true')
    if (form === 'method') server.control.dropWatches({ resource: 'pods', expired: true })
    else await server.fetch('/_freshread/dropWatches?resource=pods&expired=true', { method: 'POST' })
    expect(await pods.json()).toMatchObject(EXPIRED)
    expect((await server.control.state()).watches).toBe(1)
    await secrets.body!.cancel()
  },
)

it('a compressed watch that has not started sends one 410 event', async () => {
  const server = start()
  const { body } = await server.handle({
    method: 'GET',
    path: '/api/v1/pods',
    query: 'watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan',
    headers: { 'accept-encoding': 'gzip' },
    signal: new AbortController().signal,
  })
  server.control.dropWatches({ expired: true })
  server.control.dropWatches({ expired: true })
  const chunks: Uint8Array[] = []
  await new Promise<void>((end, fail) =>
    (body as BodyStream).start({ write: (chunk) => chunks.push(chunk) > 0, end, fail }),
  )
  expect(JSON.parse(String(gunzipSync(Buffer.concat(chunks))))).toMatchObject(EXPIRED)
})

it('a timeout of 30 days does not overflow the timer of a watch', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const server = start()
  const text = (await server.fetch('/api/v1/pods?watch=true&timeoutSeconds=2592000')).text()
  await vi.advanceTimersByTimeAsync(1000)
  expect((await server.control.state()).watches).toBe(1)
  await server.close()
  await text
})

it('refuses a value of expired that is not a boolean', () => {
  expect(() => start().control.dropWatches({ expired: 'yes' as never })).toThrow('expired must be true or false')
})

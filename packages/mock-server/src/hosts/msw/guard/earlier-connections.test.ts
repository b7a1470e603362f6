import { once } from 'node:events'
import http from 'node:http'
import type { Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { Client } from 'undici'
import { expect, it, onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../../../../test/support/net/listen.ts'
import { setupKubeServer } from '../../msw.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

it('keeps a watch on an earlier connection open when the original server hangs up', async () => {
  const real = http.createServer((_request, response) => response.end('real'))
  onTestFinished(() => real.close().closeAllConnections())
  const url = `http://127.0.0.1:${await listenOnLoopback(real)}`
  const connected = once(real, 'connection')
  const client = new Client(url)
  onTestFinished(() => client.destroy())
  await (await client.request({ method: 'GET', path: '/' })).body.text()
  const [original] = (await connected) as [Socket]

  const kube = await setupKubeServer()
  onTestFinished(() => kube.close())
  const watch = await client.request({ method: 'GET', path: `${MAPS}?watch=1&fieldSelector=metadata.name=a` })
  const event = once(watch.body, 'data')
  await once(original.destroy(), 'close')
  // A round trip lets the client's socket notice.
  await text((await once(http.get(url, { agent: false }), 'response'))[0])
  await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default' } })
  expect(String(await event)).toContain('"ADDED"')
})

// The server of overhead.ts: returns a 2 kB ConfigMap, or a list of 100 of them.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

const object = {
  kind: 'ConfigMap',
  apiVersion: 'v1',
  metadata: { name: 'settings', namespace: 'default', uid: crypto.randomUUID(), resourceVersion: '1234' },
  data: Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`key-${i}`, crypto.randomUUID()])),
}
const list = {
  kind: 'ConfigMapList',
  apiVersion: 'v1',
  metadata: { resourceVersion: '1234' },
  items: Array.from({ length: 100 }, () => object),
}
const [objectBody, listBody] = [object, list].map((body) => Buffer.from(JSON.stringify(body)))
const server = createServer(({ url = '' }, response) =>
  response.setHeader('content-type', 'application/json').end(url.includes('/settings') ? objectBody : listBody),
)
server.listen(0, '127.0.0.1', () => process.send!((server.address() as AddressInfo).port))
process.on('disconnect', () => process.exit())

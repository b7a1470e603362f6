// The server of overhead.ts: returns the same 2 kB ConfigMap for every request.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

const body = JSON.stringify({
  kind: 'ConfigMap',
  apiVersion: 'v1',
  metadata: { name: 'settings', namespace: 'default', uid: crypto.randomUUID(), resourceVersion: '1234' },
  data: Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`key-${i}`, crypto.randomUUID()])),
})
const server = createServer((_, response) => response.setHeader('content-type', 'application/json').end(body))
server.listen(0, '127.0.0.1', () => process.send!((server.address() as AddressInfo).port))
process.on('disconnect', () => process.exit())

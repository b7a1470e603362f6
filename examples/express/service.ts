// An Express service that stores orders in Kubernetes, and can run as several processes.
// FRESHREAD_URL is the API server's URL.
import type { AddressInfo } from 'node:net'
import { KubeClient, freshReadToken, type KubeObject } from '@freshread/client'
import express, { type Request } from 'express'

interface Order extends KubeObject {
  data?: { item: string }
}

const ordersOf = ({ freshRead: session }: Request): ReturnType<typeof KubeClient.prototype.resource<Order>> =>
  new KubeClient({ baseURL: process.env['FRESHREAD_URL']!, session }).resource('v1', 'configmaps', {
    namespace: 'default',
  })

const app = express()
app.use(express.json(), freshReadToken({ defaults: '2027-01' }))
app.post('/orders', async (request, response) => {
  const { name, item } = request.body as { name: string; item: string }
  await ordersOf(request).create({ metadata: { name, labels: { app: 'orders' } }, data: { item } })
  response.status(201).json({ name })
})
app.get('/orders/:name', async (request, response) => {
  // The order comes from an API server's watch cache, but includes the writes in this browser's cookie.
  const order = await ordersOf(request)
    .get(request.params.name, { resourceVersion: '0' })
    .catch(() => undefined)
  response.status(order === undefined ? 404 : 200).json(order?.data ?? {})
})
const server = app.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port))

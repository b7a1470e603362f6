// An Express service that stores orders in Kubernetes, and can run as several processes.
// FRESHREAD_URL is the API server's URL.
import type { AddressInfo } from 'node:net'
import { KubeClient, freshReadToken, isAlreadyExists, isNotFound, type KubeObject } from '@freshread/client'
import express, { type ErrorRequestHandler, type Request } from 'express'

const NAME = /^(?=.{1,253}$)[a-z0-9]+((-+|\.)[a-z0-9]+)*$/

interface Order extends KubeObject {
  data?: { item: string }
}

const ordersOf = ({ freshRead: session }: Request): ReturnType<typeof KubeClient.prototype.resource<Order>> =>
  new KubeClient({ baseURL: process.env['FRESHREAD_URL']!, session }).resource('v1', 'configmaps', {
    namespace: 'default',
  })

// Express's default handler would send a stack trace. A 401 or 403 from Kubernetes is this service's fault.
const reportError: ErrorRequestHandler = (error, _request, response, _next) => {
  if (response.destroyed) return
  if (isAlreadyExists(error)) return void response.sendStatus(409)
  // Express could not parse the URL or the body.
  if (error.status >= 400 && error.status < 500) return void response.sendStatus(error.status)
  console.error(error)
  response.sendStatus(500)
}

const app = express()
app.use(express.json(), freshReadToken())
app.post('/orders', async (request, response) => {
  const { name, item } = (request.body ?? {}) as Record<string, unknown>
  if (typeof name !== 'string' || !NAME.test(name) || typeof item !== 'string') {
    return void response.status(400).json({ message: 'Send JSON with an item, and a name of a-z, 0-9, "-" and "."' })
  }
  const order = { metadata: { name, labels: { app: 'orders' } }, data: { item } }
  // The signal aborts when the caller leaves, so that an abandoned order is not placed after an outage.
  await ordersOf(request).create(order, { signal: request.signal })
  response.status(201).json({ name })
})
app.get('/orders/:name', async (request, response) => {
  if (!NAME.test(request.params.name)) return void response.status(404).json({})
  // The order comes from an API server's watch cache, but includes the writes in this browser's cookie.
  const order = await ordersOf(request)
    .get(request.params.name, { resourceVersion: '0', signal: request.signal })
    .catch((error: unknown) => {
      if (!isNotFound(error)) throw error
    })
  // The caller chooses the name, and the namespace has other ConfigMaps too.
  if (order?.metadata.labels?.['app'] === 'orders') response.json(order.data ?? {})
  else response.status(404).json({})
})
app.use(reportError)
const server = app.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port))

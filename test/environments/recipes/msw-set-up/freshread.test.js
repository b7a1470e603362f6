import assert from 'node:assert'
import { once } from 'node:events'
import { createServer } from 'node:http'
import test, { after, before } from 'node:test'
import { Informer, KubeClient } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'
import { http, HttpResponse } from 'msw'
import { setupServer } from 'msw/node'
import { check } from './checks.js'

// The application's existing handlers come first, followed by the cluster's handlers.
const kube = createKubeServer()
const network = setupServer(
  http.get('https://prices.example/apple', () => HttpResponse.json({ price: 1 })),
  ...kubeHandlers(kube),
)
// msw 3 ignores this option's earlier name, onUnhandledRequest.
before(() => network.listen({ onUnhandledFrame: 'error' }))
after(() => network.close())

test('your own handlers still respond', async () => {
  assert.deepEqual(await (await fetch('https://prices.example/apple')).json(), { price: 1 })
})

test('an unhandled request does not reach the network', async (t) => {
  t.mock.method(console, 'error', () => {})
  const outside = createServer((_request, response) => response.end())
  await once(outside.listen(0, '127.0.0.1'), 'listening')
  t.after(() => outside.close())
  await assert.rejects(fetch(`http://127.0.0.1:${outside.address().port}/orders`))
})

test('FreshRead', () => check({ setup: () => kube, KubeClient, Informer }))

import assert from 'node:assert'
import test, { after, before } from 'node:test'
import { Informer, KubeClient } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'
import { http, HttpResponse } from 'msw'
import { setupServer } from 'msw/node'
import { check } from './checks.js'

// What was there before, and a cluster behind it.
const kube = createKubeServer()
const network = setupServer(
  http.get('https://prices.example/apple', () => HttpResponse.json({ price: 1 })),
  ...kubeHandlers(kube),
)
before(() => network.listen({ onUnhandledRequest: 'error' }))
after(() => network.close())

test('your own handlers still respond', async () => {
  assert.deepEqual(await (await fetch('https://prices.example/apple')).json(), { price: 1 })
})

test('FreshRead', () => check({ setup: () => kube, KubeClient, Informer }))

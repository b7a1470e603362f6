// With msw 2, setupKubeServer reports the version and kubeHandlers works.
import assert from 'node:assert/strict'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers, setupKubeServer } from '@freshread/mock-server/msw'
import { setupServer } from 'msw/node'

await assert.rejects(setupKubeServer(), /needs msw 3/)

const server = createKubeServer()
const network = setupServer(...kubeHandlers(server))
network.listen({ onUnhandledRequest: 'error' })
const response = await fetch('http://localhost/api/v1/namespaces/default')
assert.equal((await response.json()).kind, 'Namespace')
await server.close()
network.close()

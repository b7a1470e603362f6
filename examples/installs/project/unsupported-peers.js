// With msw 1 and vitest 0.31, each entry point reports what it needs.
import assert from 'node:assert/strict'
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers, setupKubeServer } from '@freshread/mock-server/msw'

const server = createKubeServer()
assert.throws(() => kubeHandlers(server), /needs msw 2 or later/)
await assert.rejects(setupKubeServer(), /needs msw 3/)
await assert.rejects(import('@freshread/mock-server/vitest'), /npm install --save-dev vitest/)
await server.close()

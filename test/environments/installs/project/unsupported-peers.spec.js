// Runs in vitest 4.0, beside msw 2.14.
import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers, setupKubeServer } from '@freshread/mock-server/msw'
import { expect, test } from 'vitest'

test('the msw entry point names the version it needs', async () => {
  const server = createKubeServer()
  expect(() => kubeHandlers(server)).toThrow('needs msw 2.15 or later')
  await expect(setupKubeServer()).rejects.toThrow('needs msw 3')
  await server.close()
})

test('the fixture asks for a newer vitest', async () => {
  await expect(import('@freshread/mock-server/vitest')).rejects.toThrow('npm install --save-dev vitest')
})

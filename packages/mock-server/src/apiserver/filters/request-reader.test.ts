import { expect, it, onTestFinished } from 'vitest'
import { createKubeServer } from '../../index.ts'

it('rejects a path with an invalid escape', async () => {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  const response = await server.fetch('/api/v1/namespaces/%zz')
  expect(response.status).toBe(400)
  expect(await response.text()).toBe('400 Bad Request')
})

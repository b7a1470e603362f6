import { expect, it, onTestFinished } from 'vitest'
import { createKubeServer } from '../../../index.ts'

it('ignores an empty Impersonate-User header', async () => {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  const response = await server.fetch('/api/v1/namespaces', { headers: { 'impersonate-user': '' } })
  expect(response.status).toBe(200)
})

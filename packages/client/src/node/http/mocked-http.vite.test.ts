import type Http from 'node:http'
import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished, vi } from 'vitest'
import { connect } from '../../node.ts'

vi.mock('node:http', async (importOriginal) => {
  const http = await importOriginal<typeof Http>()
  const request = () => {
    throw new Error('intercepted')
  }
  return { ...http, default: { ...http, request } }
})

it("vi.mock('node:http') intercepts connect()", async () => {
  const server = await serve({ port: 0 })
  const kube = connect({ server: server.url })
  onTestFinished(() => kube.close().then(() => server.close()))
  await expect(kube.version()).rejects.toThrow('intercepted')
})

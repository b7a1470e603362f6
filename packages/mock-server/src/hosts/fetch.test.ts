import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { createKubeServer } from '../server/kube-server.ts'

it('ends a watch on abort, even after its Request is garbage-collected', async () => {
  const server = createKubeServer()
  const abort = new AbortController()
  const { body } = await server.fetch('http://h/api/v1/configmaps?watch=1', { signal: abort.signal })
  for (let i = 0; i < 5; i++) {
    globalThis.gc!()
    await setImmediate()
  }
  expect((await server.control.state()).watches).toBe(1)
  abort.abort()
  expect((await server.control.state()).watches).toBe(0)
  await expect(new Response(body).text()).rejects.toThrow('aborted')
  await server.close()
})

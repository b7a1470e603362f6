import { afterAll, expect, it } from 'vitest'
import { createKubeServer } from '../index.ts'

const server = createKubeServer()
afterAll(() => server.close())

it.each([new Request('https://cluster.test/version'), '/version'])('handle(%s) says to use fetch', async (request) => {
  await expect(server.handle(request as never)).rejects.toThrow('use server.fetch()')
})

it.each([
  [{ verb: 'post' }, "Did you mean verb: 'create'?"],
  [{ verb: 'put', namespace: 'shop' }, "Did you mean verb: 'update'?"],
  [{ verb: 'post', resource: 'pods' }, "Did you mean verb: 'create'?"],
  [{ resource: 'pods', subresource: 'logs' }, "Did you mean subresource: 'log'?"],
])('a fault with the match %j throws', (match, hint) => {
  expect(() => server.control.failNext({ status: 503, match })).toThrow(hint)
  expect(() => server.control.throttle({ concurrency: 1, match })).toThrow(hint)
})

import { afterAll, expect, it } from 'vitest'
import { kubeMatchers } from '../hosts/matchers.ts'
import { createKubeServer } from '../index.ts'

const server = createKubeServer()
afterAll(() => server.close())

it.each([new Request('https://cluster.test/version'), '/version'])('handle(%s) says to use fetch', async (request) => {
  await expect(server.handle(request as never)).rejects.toThrow('use server.fetch()')
})

it.each([
  [{ verb: 'post' }, "Did you mean verb: 'create'?"],
  [{ verb: 'post', name: 'a' }, "To match only other paths, add resource: ''"],
  [{ verb: 'put', namespace: 'shop' }, "Did you mean verb: 'update'?"],
  [{ verb: 'post', resource: 'pods' }, "Did you mean verb: 'create'?"],
  [{ resource: 'pods', subresource: 'logs' }, "Did you mean subresource: 'log'?"],
])('the filter %j throws in a fault, the journal and a matcher', (match, hint) => {
  expect(() => server.control.failNext({ status: 503, match })).toThrow(hint)
  expect(() => server.control.throttle({ concurrency: 1, match })).toThrow(hint)
  expect(() => server.journal.entries(match)).toThrow(hint)
  expect(() => kubeMatchers.toHaveReceivedRequest(server, match)).toThrow(hint)
})

import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { createKubeServer } from '../index.ts'

const server = createKubeServer()
afterAll(() => server.close())

it.each([new Request('https://cluster.test/version'), '/version'])('handle(%s) says to use fetch', async (request) => {
  await expect(server.handle(request as never)).rejects.toThrow('use server.fetch()')
})

it.each([
  [{ verb: 'post' }, ["Did you mean verb: 'create'?"]],
  [{ verb: 'put', namespace: 'shop' }, ["Did you mean verb: 'update'?"]],
  [{ verb: 'post', resource: 'pods' }, ["Did you mean verb: 'create'?"]],
  [{ verb: 'post', resource: '' }, []],
])('the match %j logs the warnings %j', (match, warnings) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  server.control.failNext({ status: 503, match })
  expect(warn.mock.calls.flat()).toEqual(warnings.map((text) => expect.stringContaining(text)))
})

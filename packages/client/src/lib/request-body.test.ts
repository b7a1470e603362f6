import { expect, it } from 'vitest'
import { requestBody } from './request-body.ts'

const post = () => new Request('https://cluster.test/', { method: 'POST', body: 'text' })

it("returns a Request's own stream", () => {
  const request = post()
  expect(requestBody(request)).toBe(request.body)
})

it('reads the body of a Request that has no `body`, as in Firefox', async () => {
  const request = post()
  const withoutBody = { arrayBuffer: () => request.arrayBuffer() } as Request
  expect(await new Response(requestBody(withoutBody)).text()).toBe('text')
})

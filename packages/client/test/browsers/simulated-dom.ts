import { expect, it, vi } from 'vitest'
import { FreshReadSession, wrapFetch } from '../../src/fetch.ts'

it('sets no cache mode in a simulated DOM', async () => {
  const send = vi.fn<typeof fetch>(async () => Response.json({}))
  await wrapFetch(send, new FreshReadSession())(`${location.origin}/api/v1/pods?resourceVersion=0`)
  expect(send.mock.calls[0]![1]).not.toHaveProperty('cache')
})

import { expect, it, vi } from 'vitest'
import { reviewRequest } from '../../../test/support/reviews.ts'
import { CONSOLE } from '../../lib/warnings.ts'
import { type ReviewContext, reviewHandler } from './review.ts'

const TYPE = { apiVersion: 'example.com/v1', kind: 'Review' }
const REVIEW = { ...TYPE, request: { uid: 'uid' } }

async function contextOf(request: Request, host?: object): Promise<ReviewContext> {
  const respond = vi.fn((_review: object, _context: ReviewContext) => Promise.resolve({}))
  const limits = { maxMebibytes: 1, timeoutSeconds: 10 }
  await reviewHandler({ ...TYPE, ...limits, problemOf: () => undefined, respond, fail: () => ({}) })(request, host)
  return respond.mock.calls[0]![1]
}

it.each([[null], [{ user: 'ada' }]])("ignores the session %j in a framework's context", async (session) => {
  expect((await contextOf(reviewRequest(REVIEW), { session })).session).toBe(CONSOLE)
})

it("keeps following the request's signal after the response", async () => {
  const abort = new AbortController()
  const request = reviewRequest(REVIEW, { signal: abort.signal })
  const { signal } = await contextOf(request)
  abort.abort()
  expect(signal.reason).toBe(request.signal.reason)
})

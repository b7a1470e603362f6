// Custom adapters and decorators written for either release. Checked by `pnpm check types`, and never run.
import { type AnswerView, type Exchange, FreshReadSession } from '@freshread/client'
import { expectTypeOf, test } from 'vitest'

const request = { method: 'GET', url: '/api/v1/pods', replayable: true }

test('implements and calls read, heard and isBroken', async () => {
  const exchange: Exchange<{ response: Response }> = {
    ...request,
    send: async (url) => ({ response: await fetch(url) }),
    read: ({ response }) => response.clone().text(),
    heard: (result) => result,
    isBroken: (error) => String(error).includes('fetch failed'),
  }
  const result = await new FreshReadSession().request({
    ...exchange,
    read: (reply) => exchange.read(reply),
    heard: (reply, listener) => exchange.heard(reply, listener),
    isBroken: (error) => exchange.isBroken(error),
  })
  expectTypeOf(await new FreshReadSession().request(exchange)).toEqualTypeOf<{ response: Response }>()
  const view: AnswerView = result.response
  view.headers.get('retry-after')
  // @ts-expect-error Implementations are still checked.
  const _invalid: typeof exchange = { ...exchange, isBroken: () => 'yes' }
})

test('implements and calls view and share', async () => {
  const exchange: Exchange<Response> = {
    ...request,
    send: (url) => fetch(url),
    view: (reply) => ({ status: reply.status, header: (name) => reply.headers.get(name), json: () => reply.json() }),
    share: (reply, count) => Array.from({ length: count }, () => reply.clone()),
  }
  const response = await new FreshReadSession().request(exchange)
  expectTypeOf(response).toEqualTypeOf<Response>()
  const view: AnswerView = exchange.view(response)
  await Promise.all([view.header('retry-after'), view.json(), exchange.share(response, 2)])
})

test('overrides request', () => {
  class LoggingSession extends FreshReadSession {
    override request<A extends { response: AnswerView }>(exchange: Exchange<A>): Promise<A> {
      return super.request<A>({ ...exchange, read: (reply) => exchange.read(reply) })
    }
  }
  expectTypeOf<LoggingSession>().toExtend<FreshReadSession>()
})

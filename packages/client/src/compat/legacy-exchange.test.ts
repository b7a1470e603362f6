import { FakeClock } from '@freshread/core/testing'
import { expect, it, vi } from 'vitest'
import { type Scripted, configMap, configMapList, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, after } from '../../test/support/stubs/scripted-session.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import type { CompatibleExchange } from './legacy-exchange.ts'

function setUp(script: Scripted[]) {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, random: () => 0 })
  const { fetch, sent } = scriptedFetch(clock, script)
  const json = vi.fn((response: Response) => response.clone().json())
  const read = (url: string, more: Partial<CompatibleExchange<Response>> = {}) =>
    session.request<Response>({
      method: 'GET',
      url,
      replayable: true,
      send: (target) => fetch(target),
      view: (response) => ({
        status: response.status,
        header: (name) => response.headers.get(name),
        json: () => json(response),
      }),
      ...more,
    })
  return { clock, sent, json, read }
}

const share = (response: Response) => [response, response.clone()]

it.each([
  ['equal identities', { share, identity: 'a' }, { share, identity: 'a' }, 1],
  ['different identities', { share, identity: 'a' }, { share, identity: 'b' }, 2],
  ['no identity', { share }, { share }, 2],
  ['no share()', { identity: 'a' }, { identity: 'a' }, 2],
])('shares the reads of an adapter with view() only if it may: %s', async (_, first, second, requests) => {
  const { read, sent } = setUp([configMap('a', '7')])
  await Promise.all([read(OBJECT, first), read(OBJECT, second)])
  expect(sent).toHaveLength(requests)
})

it('reads Retry-After through view(), and parses each body once, but never a watch', async () => {
  const { read, sent, json, clock } = setUp([
    { status: 429, body: {}, headers: { 'retry-after': '3' } },
    configMapList('7'),
  ])
  await after(clock, 3000, read(LIST))
  await read(`${LIST}?watch=true`)
  expect([sent.map(({ at }) => at), json.mock.calls.length]).toEqual([[0, 3000, 3000], 2])
})

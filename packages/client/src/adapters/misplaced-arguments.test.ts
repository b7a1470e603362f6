import axios from 'axios'
import { describe, expect, it } from 'vitest'
import { connect } from '../node/connect.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { attachFreshRead } from './axios/axios.ts'
import { wrapFetch } from './fetch/fetch.ts'

const GETS = {
  fetch: (session: FreshReadSession) => wrapFetch(async () => Response.json({}), session),
  axios(session: FreshReadSession) {
    const http = axios.create({
      adapter: async (config) => ({ config, status: 200, statusText: '', headers: {}, data: '{}' }),
    })
    attachFreshRead(http, session)
    return http.get
  },
}

describe.each(Object.entries(GETS))('%s', (_, create) => {
  it.each([
    ['pods', { consistent: true }, 'consistent'],
    ['pods', { maxWaitMs: 0, freshRead: { pin: false } }, 'maxWaitMs'],
    ['pods', { freshread: { consistent: true } }, 'consistent'],
    ['pods', { consistent: true, freshRead: { consistent: true } }, undefined],
    ['pods', { background: true, fallback: [] }, undefined],
    ['users', { consistent: true }, undefined],
  ])('for %s with %j warns once of the option %s', async (path, options, name) => {
    const warnings: string[] = []
    const get: Function = create(new FreshReadSession({ warn: (message) => void warnings.push(message) }))
    for (const object of ['a', 'b']) await get(`https://cluster.test/api/v1/${path}/${object}`, options)
    expect(warnings).toEqual(name ? [expect.stringContaining(`{ freshRead: { ${name}:`)] : [])
  })
})

it('says where a swapped session belongs', () => {
  const session = new FreshReadSession() as never
  expect(() => attachFreshRead(session, axios.create() as never)).toThrow('pass the session as the second argument')
  expect(() => wrapFetch(session, fetch as never)).toThrow('wrapFetch(fetch, session)')
})

it.each(['maxWaitMs', 'pinWindowMs', 'warn'])('connect() says that %s belongs to the session', (name) => {
  expect(() => connect({ server: 'https://cluster.test', [name]: 1 })).toThrow('pass it to new FreshReadSession()')
})

import axios from 'axios'
import { expect, it } from 'vitest'
import { attachFreshRead } from './axios.ts'
import { freshReadHttpLibrary } from './client-node.ts'
import { wrapFetch } from './fetch.ts'

it.each([
  ['attachFreshRead', (session: never) => attachFreshRead(axios.create(), session)],
  ['wrapFetch', (session: never) => wrapFetch(fetch, session)],
  ['freshReadHttpLibrary', (session: never) => freshReadHttpLibrary(session)],
])('%s refuses anything else than a session, before the first request', (_, use) => {
  for (const wrong of [undefined, null, 'session', {}]) {
    expect(() => use(wrong as never)).toThrow('not a session')
  }
})

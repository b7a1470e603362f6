import axios from 'axios'
import { expect, it } from 'vitest'
import { attachFreshRead } from './axios/axios.ts'
import { freshReadHttpLibrary } from './client-node/http-library.ts'
import { wrapFetch } from './fetch/fetch.ts'

it.each([
  ['attachFreshRead', (session: never) => attachFreshRead(axios.create(), session)],
  ['wrapFetch', (session: never) => wrapFetch(fetch, session)],
  ['freshReadHttpLibrary', (session: never) => freshReadHttpLibrary(session)],
])('%s rejects an invalid session before the first request', (_, use) => {
  for (const wrong of [undefined, null, 'session', {}]) {
    expect(() => use(wrong as never)).toThrow('is not a session; pass a FreshReadSession')
  }
})

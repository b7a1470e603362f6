import { BatchInterceptor } from '@mswjs/interceptors'
import { FetchInterceptor } from '@mswjs/interceptors/fetch'
import { setupServer } from 'msw-v2/node'
import { expect, it, onTestFinished } from 'vitest'
import { hasMswListened, observeMsw2 } from './msw-listening.ts'

it('tells msw 2 from nock, which applies the same interceptors', () => {
  const nock = new BatchInterceptor({ name: 'nock-interceptor', interceptors: [new FetchInterceptor()] })
  nock.apply()
  onTestFinished(() => nock.dispose())
  observeMsw2()
  expect(hasMswListened()).toBe(false)
  const network = setupServer()
  network.listen()
  network.close()
  expect(hasMswListened()).toBe(true)
})

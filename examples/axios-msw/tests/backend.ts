import { http as route, HttpResponse } from 'msw'
import { createHttp } from '../src/http.ts'
import { addSetting } from '../src/settings.ts'
import { baseURL } from './server.ts'

export const backendURL = 'https://backend.test'

const { http, session } = createHttp(baseURL)

/** The console's backend. It adds a setting, and returns a token that contains the version of that write. */
export const backendHandler = route.post<{ name: string }>(`${backendURL}/settings/:name`, async ({ params }) => {
  await addSetting(http, params.name)
  const headers = { 'freshread-token': session.toToken(), 'access-control-expose-headers': 'freshread-token' }
  return new HttpResponse(null, { status: 201, headers })
})

import { expect, it, onTestFinished } from 'vitest'
import { serve, type ServeOptions } from '../http.ts'

const APP = 'https://app.example'

async function request(origin: string, method = 'GET', path = '/api', options?: ServeOptions): Promise<Response> {
  const { url, close } = await serve({ corsAllowedOrigins: ['//localhost:1$', '(?i)//APP\\.example(:|$)'], ...options })
  onTestFinished(close)
  return fetch(url + path, { method, headers: { origin } })
}

const corsOf = ({ headers }: Response): object =>
  Object.fromEntries([...headers].filter(([name]) => name.startsWith('access-control-')))

it.each([
  [APP, 'GET', '/api', 200],
  [`${APP}:8443`, 'GET', '/api/v1/namespaces/missing', 404],
  ['http://localhost:1', 'OPTIONS', '/api', 204],
  [APP, 'POST', '/_freshread/reset', 403],
])("sends kube-apiserver's headers to %s for %s %s", async (origin, method, path, status) => {
  const response = await request(origin, method, path)
  expect(response.status).toBe(status)
  expect(corsOf(response)).toEqual({
    'access-control-allow-origin': origin,
    'access-control-allow-credentials': 'true',
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE, PATCH',
    'access-control-allow-headers':
      'Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token, Authorization, X-Requested-With, If-Modified-Since',
    'access-control-expose-headers': 'Date',
  })
})

it('rejects a remote origin that does not match', async () => {
  const status: unknown = await (await request(`${APP}.org`)).json()
  expect(status).toMatchObject({ code: 403, message: expect.stringContaining('--cors-allowed-origins') })
})

it('sends no CORS headers to a local origin that does not match', async () => {
  expect(corsOf(await request('http://localhost:2'))).toEqual({})
})

it.each<[string, ServeOptions, RegExp]>([
  [APP, { cors: [APP] }, /^Date$/],
  ['https://other.example', { cors: ['https://other.example'] }, /Retry-After/],
  ['http://localhost:2', { corsAllowedOrigins: [] }, /Retry-After/],
])('for %s with %j, exposes %s', async (origin, options, exposed) => {
  const { headers } = await request(origin, 'GET', '/api', options)
  expect(headers.get('access-control-expose-headers')).toMatch(exposed)
})

it.each(['', '.*', '//app', 'app$', '^(app$', '^(?=app)$'])('rejects the pattern %j', async (pattern) => {
  await expect(serve({ corsAllowedOrigins: [pattern] })).rejects.toThrow('option corsAllowedOrigins must be')
})

it.each([
  ['timeout=soon', 400, null],
  ['timeout=1ms&resourceVersion=99999', 504, null],
  ['timeout=60s&limit=x', 400, 'http://localhost:1'],
])('a list with %s gets a %i that allows the origin %s', async (query, status, allowed) => {
  const { url, close } = await serve({ corsAllowedOrigins: ['//localhost:1$'], cors: ['http://localhost:2'] })
  onTestFinished(close)
  const from = (origin: string) => fetch(`${url}/api/v1/configmaps?${query}`, { headers: { origin } })
  const response = await from('http://localhost:1')
  expect(response.status).toBe(status)
  expect(response.headers.get('access-control-allow-origin')).toBe(allowed)
  expect(corsOf(await from('http://localhost:2'))).not.toEqual({})
})

it('refuses a preflight with an invalid timeout', async () => {
  const { url, close } = await serve({ corsAllowedOrigins: ['//localhost:1$'] })
  onTestFinished(close)
  const response = await fetch(`${url}/api/v1/pods?timeout=x`, {
    method: 'OPTIONS',
    headers: { origin: 'http://localhost:1' },
  })
  expect(response.status).toBe(400)
  expect(corsOf(response)).toEqual({})
})

it.each(['pods/a/log', 'services/a/proxy'])('ignores the timeout of a preflight for %s', async (path) => {
  const { url, close } = await serve({ corsAllowedOrigins: ['//localhost:1$'], pathPrefix: '/k8s' })
  onTestFinished(close)
  const response = await fetch(`${url}/api/v1/namespaces/default/${path}?timeout=x`, {
    method: 'OPTIONS',
    headers: { origin: 'http://localhost:1' },
  })
  expect(response.status).toBe(204)
  expect(response.headers.get('access-control-allow-origin')).toBe('http://localhost:1')
})

import { createRequire } from 'node:module'
import { FakeClock } from '@freshread/core/testing'
import type { AxiosStatic } from 'axios'
import { expect, it } from 'vitest'
import { attachFreshRead } from './axios.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { listen } from '../../../test/support/http-front.ts'

// The instance's own copy of axios is what sends, whichever it is.

const load = async (name: string): Promise<AxiosStatic> => ((await import(name)) as { default: AxiosStatic }).default
const require = createRequire(import.meta.url)

it.each([
  ['axios', () => load('axios')],
  ['axios of CommonJS', async () => require('axios') as AxiosStatic],
  ['axios 1.7', () => load('axios-1.7')],
])('%s sends by itself, with all headers and its own errors', async (_, loadAxios) => {
  const axios = await loadAxios()
  const { AxiosError, AxiosHeaders, CanceledError, VERSION, create } = axios
  const agents: (string | null)[] = []
  const { url, close } = await listen(async (request) => {
    agents.push(request.headers.get('user-agent'))
    const headers = { 'x-one': '1', 'audit-id': '2' }
    return Response.json({ kind: 'Status' }, { status: agents.length > 1 ? 404 : 200, headers })
  })
  try {
    const instance = create({ baseURL: url })
    attachFreshRead(instance, new FreshReadSession({ clock: new FakeClock() }))
    const { headers } = await instance.get('/api/v1/pods')
    expect(headers).toMatchObject({ 'x-one': '1', 'audit-id': '2', 'content-type': 'application/json' })
    expect(headers).toBeInstanceOf(AxiosHeaders)
    await expect(instance.get('/api/v1/pods')).rejects.toBeInstanceOf(AxiosError)
    const aborted = instance.get('/api/v1/pods', { signal: AbortSignal.abort() })
    await expect(aborted).rejects.toBeInstanceOf(CanceledError)
    expect(agents).toEqual(Array(2).fill(`axios/${VERSION}`))
  } finally {
    await close()
  }
})

it('an instance without the methods of axios 1 is refused by name', () => {
  const old = { interceptors: { request: { use: () => 0, eject() {} } } }
  expect(() => attachFreshRead(old, new FreshReadSession())).toThrow('not an axios 1 instance')
})

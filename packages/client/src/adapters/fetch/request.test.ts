import { expect, it } from 'vitest'
import { FetchRequest } from './request.ts'

const PODS = 'http://kube.test/api/v1/pods'

it.each<Record<string, string>>([
  { accept: 'application/json', authorization: 'Bearer a' },
  { authorization: 'Bearer a', accept: 'application/json' },
  { Authorization: 'Bearer a', accept: 'application/json' },
  { authorization: ' Bearer a', accept: 'application/json' },
  { authorization: 'Bearer a\t', accept: 'application/json' },
])('reads %j as fetch does, so that equal reads are shared', (headers) => {
  expect([...new FetchRequest(PODS, { headers }).headers]).toEqual([
    ['accept', 'application/json'],
    ['authorization', 'Bearer a'],
  ])
})

it('rejects a header that fetch would reject', () => {
  expect(() => new FetchRequest(PODS, { headers: { accept: 'a\nb' } })).toThrow(TypeError)
})

it('keeps the options that an object inherits', () => {
  const options = {
    body: '{}',
    cache: 'no-store',
    credentials: 'include',
    dispatcher: {},
    duplex: 'half',
    headers: { accept: '*/*' },
    integrity: 'sha256-a',
    keepalive: true,
    method: 'POST',
    mode: 'cors',
    priority: 'low',
    redirect: 'manual',
    referrer: 'about:client',
    referrerPolicy: 'origin',
    signal: new AbortController().signal,
  }
  expect(new FetchRequest(PODS, Object.create(options) as RequestInit).init).toEqual({ ...options, freshRead: false })
})

it('lets a null signal detach a Request from its own', () => {
  expect(new FetchRequest(new Request(PODS, { signal: AbortSignal.abort() }), { signal: null }).signal).toBeNull()
})

it.each([
  [PODS, true],
  ['http://uploads.test/files', false],
])("can replay a Request's body to %s: %s", (url, replayable) => {
  expect(new FetchRequest(new Request(url, { method: 'POST', body: '{}' }), undefined).replayable).toBe(replayable)
})

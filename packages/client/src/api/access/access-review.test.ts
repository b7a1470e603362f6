import { AsyncLocalStorage } from 'node:async_hooks'
import { expect, it } from 'vitest'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { REVIEW_TIMEOUT_MS, type ReadAttributes, authorize } from './access-review.ts'
import { ALLOW_TTL_MS, DENY_TTL_MS, MAX_SIZE } from './decision-cache.ts'
import type { KubeClientOptions } from '../kube-client.ts'

const READ: ReadAttributes = { verb: 'list', group: 'apps', version: 'v1', resource: 'deployments', namespace: 'team' }
const FORBIDDEN = { name: 'KubeError', code: 403, reason: 'Forbidden' }
const decision = (allowed: unknown): Response => Response.json({ status: { allowed } }, { status: 201 })

function setup(options?: KubeClientOptions) {
  const server: { respond(request: Request): Response | Promise<Response> } = { respond: () => decision(true) }
  const stub = stubClient((_, request) => server.respond(request), options)
  const check = (token = 't', read = READ, signal?: AbortSignal) =>
    authorize(stub.kube.with({ token }), stub.kube, read, signal)
  return { ...stub, server, check }
}

it("sends one review as the user, with the read's selectors, and leaves the session alone", async () => {
  const { kube, check, requests } = setup()
  const before = kube.session.stats()
  const read = { ...READ, labelSelector: 'a=b', fieldSelector: 'metadata.name=web' }
  await Promise.all([check('t', read), check('t', read)])
  await check('t', read)
  expect(requests.map(({ headers }) => headers.get('authorization'))).toEqual(['Bearer t'])
  expect(await requests[0]!.json()).toHaveProperty('spec.resourceAttributes', {
    ...READ,
    name: 'web',
    labelSelector: { rawSelector: 'a=b' },
    fieldSelector: { rawSelector: 'metadata.name=web' },
  })
  expect(kube.session.stats()).toEqual(before)
})

it('reviews each attribute of a read separately', async () => {
  const { check, requests } = setup()
  const names = ['verb', 'group', 'version', 'resource', 'namespace', 'name', 'labelSelector', 'fieldSelector']
  for (const read of [READ, ...names.map((name) => ({ ...READ, [name]: 'get' }))]) await check('t', read)
  expect(requests).toHaveLength(names.length + 1)
})

it('applies a revocation within five seconds of the last review, however slow its response was', async () => {
  const { check, server, clock } = setup()
  const response = Promise.withResolvers<Response>()
  server.respond = () => response.promise
  const first = check()
  await clock.step(ALLOW_TTL_MS - 1)
  server.respond = () => decision(false)
  response.resolve(decision(true))
  await first
  await check()
  await clock.step(1)
  await expect(check()).rejects.toMatchObject({
    ...FORBIDDEN,
    message: expect.stringContaining('cannot list resource "deployments"'),
  })
  server.respond = () => decision(true)
  await expect(check()).rejects.toMatchObject(FORBIDDEN)
  await clock.step(DENY_TTL_MS)
  await check()
})

it('does not let a late approval replace a newer denial', async () => {
  const { check, server, clock } = setup()
  const response = Promise.withResolvers<Response>()
  server.respond = () => response.promise
  const first = check()
  await clock.step(ALLOW_TTL_MS)
  server.respond = () => decision(false)
  await expect(check()).rejects.toMatchObject(FORBIDDEN)
  response.resolve(decision(true))
  await first
  await expect(check()).rejects.toMatchObject(FORBIDDEN)
})

it.each<[string, () => Response | Promise<Response>]>([
  ['a 401', () => statusResponse(401)],
  ['a 500', () => statusResponse(500)],
  ['a network error', () => Promise.reject(new TypeError('fetch failed'))],
  ['an HTML page', () => new Response('<html>')],
  ['a string for a decision', () => decision('false')],
  ['no response', () => new Promise(() => {})],
])('denies after %s, and reviews again', async (_, respond) => {
  const { check, server, clock } = setup()
  server.respond = respond
  const failure = check().catch((error: unknown) => error)
  await clock.step(0)
  if (clock.pendingTimers > 0) await clock.step(REVIEW_TIMEOUT_MS + 60_000)
  expect(await failure).toMatchObject({
    ...FORBIDDEN,
    cause: expect.anything(),
    message: expect.not.stringContaining('kube.test'),
  })
  server.respond = () => decision(true)
  await check()
})

it('retries a throttled review', async () => {
  const { check, server, clock, requests } = setup()
  server.respond = () =>
    requests.length > 1 ? decision(true) : new Response('', { status: 429, headers: { 'retry-after': '1' } })
  await Promise.all([check(), clock.step(3000)])
  expect(requests).toHaveLength(2)
})

it('lets a shared review continue when the caller that started it aborts', async () => {
  const { check, server, clock, requests } = setup()
  const response = Promise.withResolvers<Response>()
  server.respond = () => response.promise
  const controller = new AbortController()
  const [first, second] = [check('t', READ, controller.signal), check()]
  await clock.step(0)
  controller.abort(new Error('left'))
  await expect(first).rejects.toThrow('left')
  response.resolve(decision(true))
  await second
  expect(requests.map(({ signal }) => signal.aborted)).toEqual([false])
})

it.each(['headers', 'fetch'])('keeps apart the users that a %s function selects', async (option) => {
  const current = new AsyncLocalStorage<string>()
  const { kube, server } = setup(
    option === 'headers' ? { headers: () => ({ authorization: current.getStore()! }) } : {},
  )
  server.respond = ({ headers }) => decision((headers.get('authorization') ?? current.getStore()) === 'alice')
  const results = ['alice', 'bob'].map((user) => current.run(user, () => authorize(kube, kube, READ)))
  expect(await Promise.allSettled(results)).toMatchObject([{ status: 'fulfilled' }, { reason: FORBIDDEN }])
})

it.each([{ authorization: 'Bearer service' }, { 'impersonate-user': 'service' }])(
  'keeps apart the users that a fetch function selects in addition to %o',
  async (headers) => {
    const current = new AsyncLocalStorage<string>()
    const { kube, server } = setup({ headers })
    server.respond = () => decision(current.getStore() === 'alice')
    await current.run('alice', () => authorize(kube, kube, READ))
    await expect(current.run('bob', () => authorize(kube, kube, READ))).rejects.toMatchObject(FORBIDDEN)
  },
)

it('forgets the oldest decisions when the cache is full', async () => {
  const { check, requests } = setup()
  const tokens = [...'abcde'].map((letter) => letter.repeat(MAX_SIZE / 5))
  for (const token of [...tokens, tokens[1]]) await check(token)
  expect(requests).toHaveLength(5)
  await check(tokens[0])
  expect(requests).toHaveLength(6)
})

it('refuses a client of another cluster, and anything but a client', async () => {
  const { kube } = setup()
  for (const options of [{ baseURL: 'http://other.test' }, { headers: () => ({ 'x-kubernetes-cluster': 'other' }) }]) {
    const other = setup(options)
    await expect(authorize(other.kube.with({ token: 't' }), kube, READ)).rejects.toThrow(/is a client of .*other/)
    expect(other.requests).toEqual([])
  }
  await expect(authorize(undefined as never, kube, READ)).rejects.toThrow('Expected a KubeClient')
  await authorize(kube.with({ session: new FreshReadSession({ servers: { prod: 'http://kube.test' } }) }), kube, READ)
})

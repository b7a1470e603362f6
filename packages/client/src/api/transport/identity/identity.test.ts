import { Agent } from 'node:https'
import axios, { type AxiosAdapter, AxiosError } from 'axios'
import { describe, expect, it, vi } from 'vitest'
import { statusResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import { KubeClient } from '../../kube-client.ts'

const GET = { method: 'GET', path: '/api/v1/namespaces/team/pods/a' }
const ok = (): Response => Response.json({})
const headersOf = ({ headers }: Request) => Object.fromEntries([...headers].filter(([name]) => name !== 'accept'))

describe('with()', () => {
  it('inherits the options that it is not given, and leaves the parent unchanged', () => {
    const { kube } = stubClient(ok, { namespace: 'a' })
    const session = new FreshReadSession({ servers: { prod: 'http://kube.test' } })
    const child = kube.with({ session }).with({ namespace: 'b', session: undefined })
    expect([child.session === session, child.namespace, child.server]).toEqual([true, 'b', 'prod'])
    const user = kube.with({ token: 't' })
    expect([user.session === kube.session, user.namespace, kube.server]).toEqual([true, 'a', 'http://kube.test'])
  })

  it.each([
    [undefined, 'expected options'],
    [Promise.resolve({ token: 't' }), 'expected options'],
    [{ token: undefined }, '"token" must be a bearer token'],
    [{ token: null }, '"token" must be a bearer token'],
    [{ token: ' ' }, '"token" must be a bearer token'],
    [{ token: 'Bearer secret' }, /got a string with spaces/],
    [{ tokn: 't' }, 'did you mean "token"?'],
    [{ impersonate: undefined }, 'must name a user'],
    [{ impersonate: 'jane' }, 'must name a user'],
    [{ impersonate: { groups: ['a'] } }, 'must name a user'],
    [{ impersonate: { user: '' } }, '"user" must be'],
    [{ impersonate: { user: 'jane ' } }, '"user" must be'],
    [{ impersonate: { user: 'jane\ud800' } }, '"user" must be'],
    [{ impersonate: { user: 'jane', group: ['a'] } }, 'did you mean "groups"?'],
    [{ impersonate: { user: 'jane', groups: 'a' } }, '"groups" must be'],
    [{ impersonate: { user: 'jane', groups: ['a\x1fsystem:masters'] } }, '"groups" must be'],
    [{ impersonate: { user: 'jane', extra: new Map([['a', ['b']]]) } }, '"extra" must be'],
    [{ impersonate: { user: 'jane', groups: ['a', 'b'] } }, 'fetch cannot send several "impersonate-group"'],
    [{ impersonate: { user: 'jane', extra: { a: ['b'], A: ['c'] } } }, 'several "impersonate-extra-a"'],
  ])('refuses %j', (options, message) => {
    expect(() => stubClient(ok).kube.with(options as never)).toThrow(message)
  })

  it.each([{ accessToken: undefined }, { namespace: 'a', user: undefined }, Object.create({ bearer: undefined })])(
    'refuses an unknown option even if it is undefined (%#)',
    (options) => {
      expect(() => stubClient(ok).kube.with(options)).toThrow('unknown option')
    },
  )

  it("replaces the parent's credential headers, and keeps the others", async () => {
    const kept = { 'backstage-kubernetes-cluster': 'prod', 'proxy-authorization': 'p' }
    const credentials = {
      authorization: 'a',
      cookie: 'b',
      'x-remote-user': 'c',
      'backstage-kubernetes-authorization': 'd',
      'backstage-kubernetes-authorization-google': 'g',
      'backstage-kubernetes-authorization-oidc-okta': 'o',
    }
    const headers = { ...kept, ...credentials, 'Impersonate-User': 'e', 'Impersonate-Group': 'f' }
    const { kube, requests } = stubClient(ok, { headers })
    await kube.with({ token: 't\n' }).request(GET)
    await kube.with({ impersonate: { user: 'jane' } }).request(GET)
    expect(requests.map(headersOf)).toEqual([
      { ...kept, authorization: 'Bearer t' },
      { ...kept, ...credentials, 'impersonate-user': 'jane' },
    ])
    expect(kube.with({ token: 't' }).cluster).toBe('prod')
  })

  it("refreshes the parent's credentials after a 401 only if the request used them", async () => {
    const headers = vi.fn(({ refresh }) => ({ authorization: refresh ? 'new' : 'old' }))
    const { kube, requests } = stubClient(() => statusResponse(401), { headers })
    await expect(kube.with({ token: 't' }).request(GET)).rejects.toMatchObject({ code: 401 })
    await expect(kube.with({ impersonate: { user: 'jane' } }).request(GET)).rejects.toMatchObject({ code: 401 })
    expect(requests.map(headersOf)).toEqual([
      { authorization: 'Bearer t' },
      { authorization: 'old', 'impersonate-user': 'jane' },
      { authorization: 'new', 'impersonate-user': 'jane' },
    ])
  })

  it('shares the results of discovery, which each client requests as itself', async () => {
    const { kube, requests } = stubClient(() => Response.json({ resources: [{ name: 'pods', kind: 'Pod' }] }))
    await kube.with({ token: 'a' }).kind('v1', 'Pod')
    await kube.with({ token: 'b' }).kind('v1', 'Pod')
    await kube.kind('v1', 'Pod')
    expect(requests.map(headersOf)).toEqual([{ authorization: 'Bearer a' }])
  })

  it("spends the parent's retry budget, whatever its session", async () => {
    const session = new FreshReadSession({ retryBudget: { capacity: 0 }, waitForServerMs: 0 })
    const { kube, requests, clock } = stubClient(() => statusResponse(503), { session })
    const child = kube.with({ session: new FreshReadSession({ clock }) })
    const results = Promise.allSettled([child.request(GET), child.kind('v1', 'Pod')])
    await clock.step(60_000)
    expect(await results).toMatchObject([{ reason: { code: 503 } }, { reason: { code: 503 } }])
    expect(requests).toHaveLength(2)
  })
})

it.each([
  [
    [
      ['Impersonate-Group', 'a'],
      ['Impersonate-Group', 'b'],
    ],
    'cannot send several "impersonate-group"',
  ],
  [
    [
      ['Impersonate-User', 'a'],
      ['Impersonate-User', 'b'],
    ],
    'given twice',
  ],
  [[['Impersonate-Group', 'a\x1fb']], 'invalid header "impersonate-group"'],
] as const)('refuses the headers %j with fetch', async (headers, message) => {
  const webSocket = vi.fn()
  const { kube, requests } = stubClient(ok, { headers, webSocket })
  await expect(kube.request(GET)).rejects.toThrow(message)
  await expect(kube.upgrade(GET, [])).rejects.toThrow(message)
  expect([requests, webSocket.mock.calls]).toEqual([[], []])
})

it('sends the current values of static headers', async () => {
  const headers: [string, string][] = [['authorization', 'a']]
  const { kube, requests } = stubClient(ok, { headers })
  await kube.request(GET)
  headers[0]![1] = 'b'
  await kube.request(GET)
  expect(requests.map(headersOf)).toEqual([{ authorization: 'a' }, { authorization: 'b' }])
})

describe('through axios', () => {
  const baseURL = 'http://kube.test'

  it('overrides the credentials of defaults and interceptors, also on a resent request', async () => {
    const sent: unknown[] = []
    const adapter: AxiosAdapter = async (config) => {
      const { headers, auth } = config
      sent.push([headers.get('authorization'), headers.get('impersonate-group'), headers.get('x-trace'), auth])
      throw new AxiosError('401', '', config, {}, { status: 401, statusText: '', headers: {}, config, data: '' })
    }
    const auth = { username: 'service', password: 'secret' }
    const instance = axios.create({
      baseURL,
      adapter,
      auth,
      headers: { 'Impersonate-Group': 'admins', 'X-Trace': '1' },
    })
    instance.interceptors.request.use((config) => (config.headers.set('Authorization', 'Bearer service'), config))
    instance.interceptors.response.use(null, (error) =>
      sent.length === 1 ? instance(error.config) : Promise.reject(error),
    )
    const kube = new KubeClient({ axios: instance })
    await expect(kube.with({ token: 't' }).request(GET)).rejects.toMatchObject({ code: 401 })
    await expect(kube.with({ impersonate: { user: 'jane' } }).request(GET)).rejects.toMatchObject({ code: 401 })
    const asToken = ['Bearer t', undefined, '1', undefined]
    expect(sent).toEqual([asToken, asToken, ['Bearer service', undefined, '1', auth]])
  })

  it.each([{ httpsAgent: new Agent({ cert: 'c' }) }, { baseURL: 'http://service:secret@kube.test' }])(
    'refuses a token that other credentials would override',
    (config) => {
      const kube = new KubeClient({ axios: axios.create({ baseURL, ...config }) })
      expect(() => kube.with({ token: 't' })).toThrow('would take precedence')
    },
  )
})

it('refuses a client in place of the options, which would select the identity of the parent', () => {
  const kube = new KubeClient({ baseURL: 'http://kube.test' })
  expect(() => kube.with(kube.with({ token: 'jane' }))).toThrow('expected options such as { token }')
})

import { afterEach, describe, expect, it, vi } from 'vitest'
import { RawResponse, rawTransport } from '../../../adapters/http-transport.ts'
import type { KubeObject } from '../../../protocol/kube-types.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import { KubeClient, type KubeClientOptions } from '../../kube-client.ts'
import type { KubeError } from '../../kube-error.ts'
import { NODE_TRANSPORT } from '../server-link.ts'

const BASE = 'https://kube.test'
const PATH = '/api/v1/namespaces/default/configmaps/a'
const OBJECT = '{"metadata":{"name":"a","namespace":"default","resourceVersion":"7"},"size":9007199254740993}'
const SMALL = '{"metadata":{"name":"a","namespace":"default","resourceVersion":"7"}}'
const eventOf = (object: string): string => `{"type":"ADDED","object":${object}}\n`

type Sized = KubeObject & { size?: number }

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

/** A client like that of `connect()`, whose transport has no `Response`. */
function setUp(
  body: string | Uint8Array<ArrayBuffer>,
  { status = 200, session = new FreshReadSession(), Client = KubeClient } = {},
) {
  const sent: { url: string; body: unknown }[] = []
  const send = async (url: string, request: { body?: unknown }): Promise<RawResponse> => {
    sent.push({ url, body: request.body })
    const chunks = [typeof body === 'string' ? new TextEncoder().encode(body) : body]
    const read = async () => (chunks[0] ? { done: false as const, value: chunks.pop()! } : { done: true as const })
    const head = { status, headers: { 'content-type': 'application/json', 'audit-id': 'id' } }
    return new RawResponse(head, { getReader: () => ({ read, cancel: async () => {} }) })
  }
  const http = rawTransport(send, { shareable: true })
  const options = { baseURL: BASE, session, fetch: http.fetch, [NODE_TRANSPORT]: { http, isShared: true } }
  const kube = new Client(options as KubeClientOptions)
  return { kube, sent, session, maps: kube.resource<Sized>('v1', 'configmaps', { namespace: 'default' }) }
}

describe('a body is parsed once, without a Response', () => {
  it.each<[string, string, (maps: ReturnType<typeof setUp>['maps']) => Promise<unknown>]>([
    ['a get', SMALL, (maps) => maps.get('a')],
    ['a shared get', SMALL, (maps) => Promise.all([maps.get('a'), maps.get('a')])],
    ['a patch', SMALL, (maps) => maps.patch('a', {})],
    ['a watch', eventOf(SMALL), (maps) => maps.watch().next()],
  ])('for %s', async (_, body, call) => {
    const { maps, session } = setUp(body)
    vi.stubGlobal('Response', undefined)
    const parse = vi.spyOn(JSON, 'parse')
    await call(maps)
    expect(parse.mock.calls.filter(([text]) => text.includes('"resourceVersion"'))).toHaveLength(1)
    expect(JSON.stringify(session.exportPins())).toContain('"7"')
  })
})

it('gives each caller of a shared read its own object, with the digits of large integers', async () => {
  const { maps, sent } = setUp(OBJECT)
  const objects = await Promise.all([maps.get('a'), maps.get('a')])
  expect(sent).toHaveLength(1)
  expect(objects[0].metadata).not.toBe(objects[1].metadata)
  for (const object of objects) await maps.update(object)
  expect(sent.flatMap(({ body }) => body ?? [])).toEqual([
    expect.stringContaining('9007199254740993'),
    expect.stringContaining('9007199254740993'),
  ])
})

it('pins an object that has a field named byteLength', async () => {
  const { maps, session } = setUp(SMALL.replace('{', '{"byteLength":1,'))
  await maps.get('a')
  expect(JSON.stringify(session.exportPins())).toContain('"7"')
})

it("has a fetch Response as an error's response", async () => {
  const { maps } = setUp('{"kind":"Status","reason":"Conflict"}', { status: 409 })
  const error = (await maps.patch('a', {}).catch((thrown: unknown) => thrown)) as KubeError
  expect(error.reason).toBe('Conflict')
  expect(error.response).toBeInstanceOf(Response)
  expect((error.response as Response).headers.get('audit-id')).toBe('id')
})

it.each([
  ['an object', { method: 'GET', path: PATH }],
  ['a list', { method: 'GET', path: '/api/v1/pods' }],
  ['a watch', { method: 'GET', path: '/api/v1/pods', query: { watch: true } }],
  ['a log', { method: 'GET', path: '/api/v1/namespaces/default/pods/a/log' }],
])('streams the exact bytes of %s as a web stream', async (_, request) => {
  const bytes = Uint8Array.of(0xef, 0xbb, 0xbf, 0xff, 0, 0x80)
  const stream = await setUp(bytes.slice()).kube.stream(request)
  expect(stream).toBeInstanceOf(ReadableStream)
  expect(new Uint8Array(await new Response(stream as ReadableStream).arrayBuffer())).toEqual(bytes)
})

it('streams an empty body for a 204', async () => {
  const stream = await setUp('', { status: 204 }).kube.stream({ method: 'DELETE', path: PATH })
  expect(await new Response(stream as ReadableStream).text()).toBe('')
})

it('names the fetch option if an override of stream() replaces a watch', async () => {
  class Renaming extends KubeClient {
    override async stream(...args: Parameters<KubeClient['stream']>) {
      const text = await new Response((await super.stream(...args)) as ReadableStream).text()
      return new Blob([text.replace('ADDED', 'MODIFIED')]).stream()
    }
  }
  const { maps } = setUp(eventOf(SMALL), { Client: Renaming })
  await expect(maps.watch().next()).rejects.toThrow('use the "fetch" option')
})

describe('a test double of a Response', () => {
  const LIST = `{"metadata":{"resourceVersion":"7"},"items":[${SMALL}]}`
  const bytesOf = (text: string) => new TextEncoder().encode(text)
  const readerOf = (chunks: unknown[]) => ({ read: async () => ({ done: chunks.length === 0, value: chunks.shift() }) })

  it.each<[string, (text: string) => object]>([
    ['without ok', (text) => ({ ok: undefined, body: new Response(text).body })],
    ['whose reader cannot be cancelled', (text) => ({ body: { getReader: () => readerOf([bytesOf(text)]) } })],
    ['with ArrayBuffers as chunks', (text) => ({ body: { getReader: () => readerOf([bytesOf(text).buffer]) } })],
    ['with only arrayBuffer()', (text) => ({ body: {}, arrayBuffer: async () => bytesOf(text).buffer })],
  ])('%s is read', async (_, create) => {
    const fetch = async (url: string) =>
      ({ ok: true, status: 200, headers: new Headers(), ...create(url.endsWith('/a') ? SMALL : LIST) }) as Response
    const maps = new KubeClient({ baseURL: BASE, fetch }).resource('v1', 'configmaps', { namespace: 'default' })
    expect(await maps.get('a')).toHaveProperty('metadata.name', 'a')
    expect((await maps.list().all()).items).toHaveLength(1)
  })
})

it('sends a GET if a JavaScript caller omits the method', async () => {
  const fetch = vi.fn(async (_url: string, _init: RequestInit) => new Response(SMALL))
  await new KubeClient({ baseURL: BASE, fetch }).request({ path: PATH } as never)
  expect(fetch.mock.calls[0]![1].method).toBe('GET')
})

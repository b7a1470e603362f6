// The part of the behaviour matrix in which a gateway breaks, encodes or replaces a response.
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { KubeClient, followPodLogs, podLogs } from '../index.ts'
import { POD, PODS, POD_LIST, type Reply, reply } from '../../test/support/stubs/recording-server.ts'
import { startTransport } from '../../test/support/start-transport.ts'
import { openReply, transports } from '../../test/support/stubs/transports.ts'
import { collect } from '../../../../test/support/collect.ts'

const JSON_TYPE = { 'content-type': 'application/json' }
const HTML_TYPE = { 'content-type': 'text/html' }
const LIST = Buffer.from(JSON.stringify(POD_LIST))
const GZIP = gzipSync(LIST)
const half = (bytes: Buffer) => bytes.subarray(0, bytes.length / 2)
const encoded = (encoding: string, bytes: Buffer) => reply(200, bytes, { 'content-encoding': encoding })
const reset =
  (bytes: Buffer, headers: object = {}): Reply =>
  (response) =>
    response.writeHead(200, { ...JSON_TYPE, ...headers }).write(bytes, () => response.destroy(new Error('reset')))
const byteByByte =
  (bytes: Buffer, headers: object = {}): Reply =>
  async (response) => {
    response.writeHead(200, { ...JSON_TYPE, ...headers })
    for (const byte of bytes) await new Promise((resolve) => response.write(Buffer.of(byte), resolve))
    response.end()
  }

const CUT: [string, Reply][] = [
  ['a reset in a body without a length', reset(half(LIST))],
  ['a reset in a body with a length', reset(half(LIST), { 'content-length': LIST.length })],
  ['a reset in a compressed body', reset(half(GZIP), { 'content-encoding': 'gzip' })],
  ['a reset in a body of another type', reset(half(LIST), { 'content-type': 'application/octet-stream' })],
  ['half a body that ends normally', reply(200, half(LIST))],
  ['half a gzip body that ends normally', encoded('gzip', half(GZIP))],
  ['half a Brotli body that ends normally', encoded('br', half(brotliCompressSync(LIST)))],
  ['an empty body', reply(200, '')],
]

const ODD: [string, Reply][] = [
  ['gzip', encoded('gzip', GZIP)],
  ['x-gzip', encoded('x-gzip', GZIP)],
  ['GZIP', encoded('GZIP', GZIP)],
  ['gzip without its trailer', encoded('gzip', GZIP.subarray(0, -8))],
  ['gzip in two members', encoded('gzip', Buffer.concat([gzipSync(LIST.subarray(0, 9)), gzipSync(LIST.subarray(9))]))],
  ['gzip byte by byte', byteByByte(GZIP, { 'content-encoding': 'gzip' })],
  ['deflate', encoded('deflate', deflateSync(LIST))],
  ['deflate without a header', encoded('deflate', deflateRawSync(LIST))],
  ['Brotli', encoded('br', brotliCompressSync(LIST))],
  ['identity', encoded('identity', LIST)],
  ['an unknown encoding', encoded('utf-8', LIST)],
  ['a byte order mark', byteByByte(Buffer.from(`\ufeff${String(LIST)}`))],
  ['a wrong type', reply(200, LIST, HTML_TYPE)],
]

/** The http adapter of axios decodes the body itself, and knows fewer encodings. */
const RARE: [string, Reply, unknownTo: RegExp][] = [
  ['two encodings', encoded('deflate, gzip', gzipSync(deflateSync(LIST))), /\(http\)/],
  ['zstd', encoded('zstd', zstdCompressSync(LIST)), /axios 1.7/],
]

describe.each(transports)('through $name', (transport) => {
  it.each(CUT)('a list is retried after %s', async (_, cut) => {
    const { pods, replies, requests } = await startTransport(transport)
    replies.push(cut)
    expect((await pods.list().all()).items).toEqual([POD])
    expect(requests).toHaveLength(2)
  })

  it.each(CUT)('a get is retried after %s', async (_, cut) => {
    const { pods, replies } = await startTransport(transport)
    replies.push(cut)
    expect(await pods.get('a')).toEqual(POD)
  })

  it.each(CUT)('a write is not repeated after %s', async (_, cut) => {
    const { pods, replies, requests } = await startTransport(transport)
    replies.push(cut)
    await expect(pods.patch('a', {})).rejects.toThrow()
    expect(requests).toHaveLength(1)
  })

  it('only the page that was cut is requested again', async () => {
    const { pods, replies, requests } = await startTransport(transport)
    replies.push(reply(200, { ...POD_LIST, metadata: { continue: 'next' } }), reset(half(LIST)))
    expect((await pods.list({ limit: 1 }).all()).items).toHaveLength(2)
    expect(requests.map(({ url }) => url.includes('continue=next'))).toEqual([false, true, true])
  })

  it('a list that is always cut fails after four attempts', async () => {
    const { pods, replies, requests } = await startTransport(transport)
    replies.push(...Array<Reply>(9).fill(reply(200, half(LIST))))
    await expect(pods.list().all()).rejects.toThrow('invalid or truncated JSON')
    expect(requests).toHaveLength(4)
  })

  it('a corrupt compressed list fails without a retry', async () => {
    const { pods, replies, requests } = await startTransport(transport)
    replies.push(encoded('gzip', LIST))
    await expect(pods.list().all()).rejects.toThrow()
    expect(requests).toHaveLength(1)
  })

  const rare = RARE.filter(([, , unknownTo]) => !unknownTo.test(transport.name))
  it.each([...ODD, ...rare.map(([name, odd]): [string, Reply] => [name, odd])])(
    'a list is read with %s',
    async (_, odd) => {
      const { pods, replies, requests } = await startTransport(transport)
      replies.push(odd)
      expect((await pods.list().all()).items).toEqual([POD])
      expect(requests).toHaveLength(1)
    },
  )

  it.each([
    ['one line of HTML', '<html>Please sign in</html>', HTML_TYPE],
    ['several lines of HTML', '\n<!doctype html>\n<p>Please sign in</p>\n', HTML_TYPE],
    ['HTML that is labelled as JSON', '<html>Please sign in</html>', JSON_TYPE],
    ['plain text', 'Please sign in', { 'content-type': 'text/plain' }],
  ])('a watch that receives %s fails as a get does', async (_, page, headers) => {
    const { kube, pods, replies } = await startTransport(transport)
    replies.push(reply(200, page, headers), reply(302, '', { location: '/login' }), reply(200, page, headers))
    const expected = await kube.request({ method: 'GET', path: PODS }).catch((error: Error) => error)
    expect(expected).toHaveProperty('message', expect.stringContaining('Please sign in'))
    await expect(pods.watch().next()).rejects.toEqual(expected)
  })

  it('a watch without events ends normally', async () => {
    const { pods, replies } = await startTransport(transport)
    replies.push(reply(200, '\n'))
    expect(await pods.watch().next()).toHaveProperty('done', true)
  })

  it('a sign-in page is not returned as a log', async () => {
    const { pods, replies } = await startTransport(transport)
    replies.push(...Array<Reply>(2).fill(reply(200, '\n<html>Please sign in</html>', HTML_TYPE)))
    await expect(podLogs(pods, 'a')).rejects.toThrow('Please sign in')
    await expect(collect(followPodLogs(pods, 'a'))).rejects.toThrow('Please sign in')
  })

  it('a log may contain HTML', async () => {
    const { pods, replies } = await startTransport(transport)
    replies.push(reply(200, '<html>', { 'content-type': 'text/plain' }))
    expect(await podLogs(pods, 'a')).toBe('<html>')
  })

  // axios reports the length of a buffered response with its first bytes.
  const starts = transport.name.includes('axios') ? ['{'] : ['{', '']
  it.each(starts)('a list that declares 600 MiB is refused after %j', async (start) => {
    const { pods, replies, requests } = await startTransport(transport)
    const huge = openReply(start, { ...JSON_TYPE, 'content-length': 600 * 2 ** 20 })
    replies.push(huge.send)
    await expect(pods.list().all()).rejects.toThrow(
      new RangeError('The response exceeds the limit of 500 MiB; page lists with "limit", and stream logs'),
    )
    await huge.closed
    expect(requests).toHaveLength(1)
  })

  it('a log that declares 600 MiB is refused', async () => {
    const { pods, replies } = await startTransport(transport)
    // axios's fetch adapter cancels a body only when its pending read has ended.
    const huge = openReply('x'.repeat(2 ** 20), { 'content-length': 600 * 2 ** 20 })
    replies.push(huge.send)
    await expect(podLogs(pods, 'a')).rejects.toThrow(RangeError)
    await huge.closed
  })

  describe('maxResponseBytes', () => {
    const LARGE = JSON.stringify({ ...POD_LIST, padding: 'é'.repeat(600) })
    const size = Buffer.byteLength(LARGE)
    const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace: 'default' })

    it.each<[string, (kube: KubeClient) => Promise<unknown>, Reply]>([
      ['a list', (kube) => podsOf(kube).list().all(), reply(200, LARGE)],
      ['a compressed list', (kube) => podsOf(kube).list().all(), encoded('gzip', gzipSync(LARGE))],
      ['a get of a derived client', (kube) => podsOf(kube.with({ token: 't' })).get('a'), reply(200, LARGE)],
      ['a write', (kube) => podsOf(kube).patch('a', {}), reply(200, LARGE)],
      ['an error', (kube) => podsOf(kube).get('a'), reply(503, LARGE)],
      ['discovery', (kube) => kube.version(), reply(200, LARGE)],
      ['a log', (kube) => podLogs(podsOf(kube), 'a'), reply(200, LARGE)],
    ])('limits %s', async (_, call, large) => {
      const { kube, replies, requests } = await startTransport(transport, { maxResponseBytes: size - 1 })
      replies.push(large)
      const error = await call(kube).catch((error: unknown) => error)
      expect(error).toBeInstanceOf(RangeError)
      expect(error).toHaveProperty('message', expect.stringContaining(`${size - 1} bytes that "maxResponseBytes" sets`))
      expect(requests).toHaveLength(1)
    })

    it('admits a response of exactly that size', async () => {
      const { pods, replies } = await startTransport(transport, { maxResponseBytes: size })
      replies.push(reply(200, LARGE, { 'content-length': size }))
      expect((await pods.list().all()).items).toEqual([POD])
    })

    it('does not limit a watch', async () => {
      const { pods, replies } = await startTransport(transport, { maxResponseBytes: 200 })
      replies.push(reply(200, `${JSON.stringify({ type: 'ADDED', object: POD })}\n`.repeat(10)))
      expect(await collect(pods.watch())).toHaveLength(10)
    })
  })
})

it.each([0, -1, 1.5, NaN, '1mb', 500 * 2 ** 20 + 1])('refuses a maxResponseBytes of %s', (value) => {
  const create = () => new KubeClient({ baseURL: 'http://kube.test', maxResponseBytes: value as number })
  expect(create).toThrow(/maxResponseBytes.*500 MiB/)
})

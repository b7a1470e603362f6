import { PassThrough } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import zlib, { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib'
import { expect, it, onTestFinished, vi } from 'vitest'
import { BodyReader } from './body-reader.ts'
import { decodeResponse } from './response.ts'

const ROUTE = { origin: new URL('https://kube.test'), tls: {}, proxy: undefined }

function setUp(headers: Record<string, string> = {}, signal?: AbortSignal) {
  const body = new PassThrough()
  const response = decodeResponse({ status: 200, headers, body: new BodyReader(body, signal) }, ROUTE, {
    url: ROUTE.origin,
    signal,
  })
  return { body, response: response.toFetchResponse() }
}

it.each([
  ['gzip', gzipSync('text')],
  ['x-gzip', gzipSync('text')],
  ['deflate', deflateSync('text')],
  ['br', brotliCompressSync('text')],
  ['identity', Buffer.from('text')],
])('decodes a body with the encoding %s', async (encoding, bytes) => {
  const { body, response } = setUp({ 'content-encoding': encoding })
  body.end(bytes)
  expect(await response.text()).toBe('text')
})

it.each([
  ['a large list', '', 50_000, 256 * 2 ** 10],
  ['a small list', '', 10, undefined],
  ['a watch', '?watch=true', 50_000, undefined],
])('chooses the size of the buffer for %s', async (_, query, length, chunkSize) => {
  const createUnzip = vi.spyOn(zlib, 'createUnzip')
  onTestFinished(() => createUnzip.mockRestore())
  const text = JSON.stringify(Array.from({ length }, (_item, index) => index))
  const body = new BodyReader(new PassThrough().end(gzipSync(text)), undefined)
  const headers = { 'content-encoding': 'gzip', 'content-type': 'application/json' }
  const response = decodeResponse({ status: 200, headers, body }, ROUTE, { url: new URL(query, ROUTE.origin) })
  expect(await response.toFetchResponse().text()).toBe(text)
  expect(createUnzip.mock.calls[0]![0]?.chunkSize).toBe(chunkSize)
})

it('names the server if the body breaks off', async () => {
  const { body, response } = setUp()
  body.destroy(new Error('reset'))
  await expect(response.text()).rejects.toThrow('The connection to https://kube.test failed: reset')
})

it("fails with the signal's reason after an abort", async () => {
  const controller = new AbortController()
  const text = setUp({}, controller.signal).response.text()
  controller.abort('enough')
  await expect(text).rejects.toBe('enough')
})

it('releases the connection when the body is cancelled', async () => {
  const { body, response } = setUp()
  await response.body!.cancel()
  expect(body.destroyed).toBe(true)
})

it('stops reading from the connection while nobody reads the body', async () => {
  const { body } = setUp()
  for (let chunk = 0; chunk < 100; chunk++) {
    body.write(Buffer.alloc(2 ** 14))
    await setImmediate()
  }
  expect(body.writableNeedDrain).toBe(true)
})

it('releases an idle connection when a compressed body is cancelled', async () => {
  const { body, response } = setUp({ 'content-encoding': 'gzip' })
  await response.body!.cancel()
  await setImmediate()
  expect(body.destroyed).toBe(true)
})

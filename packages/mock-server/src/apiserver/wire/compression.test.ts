import { hash } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { ChunkedBody, readWhole } from './body-stream.ts'
import { GzipBody, gzipFlushed } from './compression.ts'

const noise = Buffer.from(Array.from({ length: 2000 }, (_, i) => hash('sha512', String(i), 'base64')).join(''))
const json = Buffer.from(JSON.stringify(Array.from({ length: 8000 }, (_, i) => ({ metadata: { name: `pod-${i}` } }))))

const gzipStream = (chunks: Uint8Array[]) => readWhole(new GzipBody(new ChunkedBody(chunks)))

describe.each([
  ['GzipBody', (bytes: Uint8Array) => gzipStream([bytes])],
  ['gzipFlushed', gzipFlushed],
])('%s', (_, gzip) => {
  it.each([
    ['base64 without repetitions', noise, 0.77],
    ['JSON', json, 0.15],
  ])('compresses %s', async (_, bytes, ratio) => {
    const compressed = await gzip(bytes)
    expect(gunzipSync(compressed).equals(bytes)).toBe(true)
    expect(compressed.length).toBeLessThan(bytes.length * ratio)
  })
})

describe('GzipBody', () => {
  it.each([
    ['no chunks', []],
    ['chunks of different kinds', [noise, json, noise]],
  ])('compresses a body of %s', async (_, chunks) => {
    expect(gunzipSync(await gzipStream(chunks)).equals(Buffer.concat(chunks))).toBe(true)
  })

  it('reports a source that fails before its first chunk', async () => {
    const failing = new ChunkedBody({
      [Symbol.iterator]: () => ({
        next: () => {
          throw new Error('cannot encode')
        },
      }),
    })
    await expect(readWhole(new GzipBody(failing))).rejects.toThrow('cannot encode')
  })
})

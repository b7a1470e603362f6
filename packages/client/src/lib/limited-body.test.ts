import { expect, it } from 'vitest'
import { limitedBody } from './limited-body.ts'

function read(maxBytes: number, headers = {}) {
  async function* chunks() {
    yield new Uint8Array(2)
    yield new Uint8Array(3)
  }
  return Array.fromAsync(limitedBody(new Headers(headers), chunks(), maxBytes, () => new RangeError('too large')))
}

it('limits the sum of the chunks', async () => {
  expect(await read(5)).toHaveLength(2)
  await expect(read(4)).rejects.toThrow('too large')
})

it('limits the announced length', async () => {
  expect(await read(5, { 'content-length': '5' })).toHaveLength(2)
  await expect(read(5, { 'content-length': '6' })).rejects.toThrow('too large')
})

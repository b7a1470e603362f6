import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { AxiosError, AxiosHeaders } from 'axios'
import { expect, it } from 'vitest'
import { type AxiosResult, copyResult, readBody } from './response.ts'

function resultOf(data: unknown): AxiosResult {
  return { response: { data, status: 500, headers: new AxiosHeaders({ etag: 'a' }) } as AxiosResult['response'] }
}

it('gives each caller of a shared read its own data and headers', () => {
  const shared = resultOf({ items: [] })
  const { response } = copyResult(shared)
  ;(response.data as { items: string[] }).items.push('mine')
  response.headers.set('etag', 'b')
  expect(shared).toEqual(resultOf({ items: [] }))
})

it('copies a Buffer as a Buffer', () => {
  const shared = resultOf(Buffer.from('abc'))
  const data = copyResult(shared).response.data as Buffer
  expect(data.fill('x').toString()).toBe('xxx')
  expect(String(shared.response.data)).toBe('abc')
})

it("gives each caller its own AxiosError, which holds that caller's response", () => {
  const { response } = resultOf('failed')
  const error = new AxiosError('Request failed', 'ERR_BAD_RESPONSE', undefined, undefined, response)
  const copy = copyResult({ response, error })
  expect(copy.error).toBeInstanceOf(AxiosError)
  expect(copy.error).toMatchObject({ message: 'Request failed', code: 'ERR_BAD_RESPONSE' })
  expect(copy.error?.response).toBe(copy.response)
  expect(error.response).toBe(response)
})

it.each([
  ['a Node stream', () => Readable.from(['ab', 'é'])],
  ['a web stream', () => new Blob(['abé']).stream()],
])('leaves %s readable after the session has read it', async (_, create) => {
  const result = resultOf(create())
  expect(new TextDecoder().decode((await readBody(result)) as Uint8Array)).toBe('abé')
  expect(await text(result.response.data as Readable)).toBe('abé')
})

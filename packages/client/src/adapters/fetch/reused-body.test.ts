import { expect, it } from 'vitest'
import { OBJECT } from '../../../test/support/stubs/scripted-session.ts'
import { FreshReadSession, wrapFetch } from '../../index.ts'

const bytesOf = (text: string) => new TextEncoder().encode(text)

it.each<[string, (bytes: Uint8Array<ArrayBuffer>) => BodyInit, string]>([
  ['a Uint8Array', (bytes) => bytes, 'abcd'],
  ['a Buffer', (bytes) => Buffer.from(bytes.buffer, 1, 2), 'bc'],
  ['an ArrayBuffer', (bytes) => bytes.buffer, 'abcd'],
  ['a DataView', (bytes) => new DataView(bytes.buffer, 1, 2), 'bc'],
])('every attempt sends the bytes that %s had at the call', async (_, bodyOf, expected) => {
  const bodies: string[] = []
  const fetch = wrapFetch(async (url, init) => {
    const isFirst = bodies.push(await new Request(url, init).text()) === 1
    return Response.json({}, isFirst ? { status: 429, headers: { 'retry-after': '0' } } : {})
  }, new FreshReadSession())
  const bytes = bytesOf('abcd')
  const sent = fetch(OBJECT, { method: 'PUT', body: bodyOf(bytes) })
  bytes.set(bytesOf('wxyz'))
  await sent
  expect(bodies).toEqual([expected, expected])
})

it('a form keeps the values that it had at the call', async () => {
  const fetch = wrapFetch(
    async (url, init) => new Response(await new Request(url, init).text()),
    new FreshReadSession(),
  )
  const body = new URLSearchParams({ a: '1' })
  const sent = fetch(`${OBJECT}/proxy`, { method: 'POST', body })
  body.set('a', '2')
  expect(await (await sent).text()).toBe('a=1')
})

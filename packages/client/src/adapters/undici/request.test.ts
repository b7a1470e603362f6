import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import type { DispatchOptions } from './attempt.ts'
import { UndiciRequest } from './request.ts'

const requestOf = (options: Partial<DispatchOptions>): UndiciRequest =>
  new UndiciRequest({ method: 'POST', path: '/api/v1/pods', ...options })

const FLAT = ['Accept', '*/*', 'X-Group', ['a', 'b']]
const PAIRS: [string, string | string[]][] = [
  ['Accept', '*/*'],
  ['X-Group', ['a', 'b']],
]

it.each([
  ['an object', Object.fromEntries(PAIRS), Object.fromEntries(PAIRS)],
  ['a flat array', FLAT, FLAT],
  ['pairs', PAIRS, FLAT],
  ['an iterator', PAIRS.values(), FLAT],
])('reads headers from %s, and can send them again', (_, headers, sent) => {
  const request = requestOf({ headers })
  expect(request.header('x-group')).toBe('a,b')
  expect(request.optionsFor('/').headers).toEqual(sent)
})

it.each([
  ['/pods', undefined, '/pods'],
  ['/pods', { limit: 5 }, '/pods?limit=5'],
  ['/pods?watch=1', { labelSelector: 'a=b' }, '/pods?watch=1&labelSelector=a%3Db'],
])('moves the query into the path: %s with %j', (path, query, expected) => {
  expect(requestOf({ path, query }).options).toMatchObject({ path: expected, query: undefined })
})

it.each([
  ['a string', '{}', undefined, true],
  ['an iterator', [Buffer.from('{}')].values(), undefined, false],
  ['a stream of unknown length', Readable.from(['{}']), undefined, false],
  ['a stream of 3 MiB', Readable.from(['{}']), 3 * 2 ** 20, true],
  ['a longer stream', Readable.from(['{}']), 3 * 2 ** 20 + 1, false],
])('knows whether it can replay %s', (_, body, length, replayable) => {
  expect(requestOf({ body, headers: { 'content-length': length } }).replayable).toBe(replayable)
})

it('sends a small stream with each attempt', async () => {
  const request = requestOf({ body: Readable.from(['{', '}']), headers: { 'Content-Length': '2' } })
  expect(await text(request.optionsFor('/').body as Readable)).toBe('{}')
  expect(request.optionsFor('/').body).toEqual(Buffer.from('{}'))
})

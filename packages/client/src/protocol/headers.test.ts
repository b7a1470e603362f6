import { expect, it } from 'vitest'
import { hasFiniteBody, headerValue, parseWarnings } from './headers.ts'

it.each([
  [undefined, ''],
  [false, ''],
  [0, '0'],
  [['a', 'b'], 'a,b'],
])('reads the header value %j as %j', (value, text) => {
  expect(headerValue(new Map([['name', value]]), 'name')).toBe(text)
})

it.each([
  [200, '', true],
  [200, 'application/json', true],
  [200, 'Application/JSON ; charset=utf-8', true],
  [200, 'application/yaml', true],
  [200, 'application/cbor', true],
  [200, 'application/vnd.kubernetes.protobuf', true],
  [200, 'text/plain;charset=UTF-8', true],
  [200, 'application/vnd.kubernetes.protobuf; stream=watch', false],
  [200, 'application/json-seq', false],
  [200, 'text/plain', false],
  [200, 'multipart/mixed; type=application/json', false],
  [400, 'text/html', true],
  [400, 'text/event-stream', false],
  [500, 'application/x-ndjson', false],
  [500, 'application/cbor-seq', false],
])('a %i of type %j is safe to buffer: %s', (status, type, isFinite) => {
  expect(hasFiniteBody({ status, headers: new Map([['content-type', type]]) })).toBe(isFinite)
})

it.each([
  ['299 - "one",299 kube.test:443 "two, three", 299 - "four"', ['one', 'two, three', 'four']],
  [String.raw`299 - "unknown field \"a\\b\""`, [String.raw`unknown field "a\b"`]],
  ['110 cache "Response is stale", 299 - ""', []],
  ['1299 - "not a code"', []],
  ['299 - "caf\xc3\xa9 is 100%25 full"', ['café is 100%25 full']],
  ['299 - "caf\xe9"', ['café']],
])('parses the Warning %j', (header, messages) => {
  expect(parseWarnings(new Map([['warning', header]]))).toEqual(messages)
})

import { create } from 'axios'
import { describe, expect, it } from 'vitest'
import { settle } from '../../test/support/clusters/cluster.ts'
import { POD, PODS, POD_LIST } from '../../test/support/stubs/recording-server.ts'
import { stubClient } from '../../test/support/stubs/stub-client.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { isCutOff } from './cut-off.ts'

const JSON_TYPE = { 'content-type': 'application/json' }
const headers = new Headers(JSON_TYPE)
const LIST = JSON.stringify(POD_LIST)
const chunksOf = (text: string) => [...Buffer.from(text)].map((byte) => Uint8Array.of(byte))

describe.each([
  ['compact', `${LIST}\n`],
  ['indented', JSON.stringify(POD_LIST, null, 2)],
])("the server's %s list", (_, whole) => {
  it('is cut off at every shorter length, as text and in chunks', () => {
    for (let length = 0; length < whole.trimEnd().length; length++) {
      expect(isCutOff(headers, whole.slice(0, length), true), `${length} characters`).toBe(true)
      expect(isCutOff(headers, [new Uint8Array(), ...chunksOf(whole.slice(0, length))], true)).toBe(true)
    }
    expect(isCutOff(headers, whole, true)).toBe(false)
    expect(isCutOff(headers, chunksOf(whole), true)).toBe(false)
  })

  it('is not parsed', () => {
    expect(isCutOff(headers, whole.replace('items', '"'), true)).toBe(false)
  })
})

it.each([
  ['a list without a final newline', LIST, headers],
  ["an application's JSON lines", '{"a":1}\n{"a":2}', headers],
  ['an array', '[1', headers],
  ['a parsed empty array', [], headers],
  ['a parsed list', POD_LIST, headers],
  ['an empty body of another type', '', new Headers({ 'content-type': 'text/plain' })],
])('%s is not cut off', (_, content, given) => {
  expect(isCutOff(given, content, true)).toBe(false)
})

it('fetch retries a list whose byte stream is empty', async () => {
  const empty = new ReadableStream({ type: 'bytes', start: (controller) => controller.close() })
  const bodies = [empty, LIST]
  const { kube, clock } = stubClient(() => Response.error())
  const fetch = wrapFetch(async () => new Response(bodies.shift(), { headers }), kube.session)
  expect(await (await settle(clock, fetch(kube.baseURL + PODS))).text()).toBe(LIST)
})

describe('axios', () => {
  function start(...bodies: string[]) {
    const { kube, clock, requests } = stubClient(() => new Response(bodies.shift(), { headers: JSON_TYPE }))
    const http = create()
    attachFreshRead(http, kube)
    return { requests, send: (method: string, url: string) => settle(clock, http.request({ method, url })) }
  }

  it.each([
    ['a list that ends after an inner brace', PODS, LIST.slice(0, -2), POD_LIST],
    ['a list that ends before its first byte', PODS, '', POD_LIST],
    ['an object that ends after an inner brace', `${PODS}/a`, JSON.stringify(POD).slice(0, -1), POD],
  ])('retries %s', async (_, url, cut, whole) => {
    expect((await start(cut, JSON.stringify(whole)).send('GET', url)).data).toEqual(whole)
  })

  it('accepts the empty response to a HEAD', async () => {
    const { send, requests } = start('')
    await send('HEAD', PODS)
    expect(requests).toHaveLength(1)
  })
})

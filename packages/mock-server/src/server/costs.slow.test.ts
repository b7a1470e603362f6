import { SelectionPredicate, type KubeObject } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { FakeClock } from '@freshread/core/testing'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { countWrites } from '../../test/count-writes.ts'
import { serve } from '../hosts/http.ts'
import { createKubeServer, type BodyStream, type KubeResponse } from '../index.ts'

/*
 * What requests cost, in figures that are the same on every machine: what is read and written anew, and how many objects
 * are looked at. How long that takes is a matter of benchmarks/.
 */

const OBJECTS = 300
const LABELLED = 15
const TEXT = 'x'.repeat(1_000)
const configMaps = '/api/v1/namespaces/default/configmaps'
const kube = createKubeServer({ clock: new FakeClock() })

function configMap(i: number): KubeObject {
  const labels = { app: `app-${i % (OBJECTS / LABELLED)}` }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `c-${i}`, labels }, data: { text: TEXT } }
}

beforeAll(() => kube.load(Array.from({ length: OBJECTS }, (_, i) => configMap(i))))
afterAll(() => kube.close())

async function send(method: string, target: string, body?: object, accept?: string): Promise<KubeResponse> {
  const [path, query = ''] = target.split('?') as [string, string?]
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const response = await kube.handle({
    method,
    path,
    query,
    headers: { 'content-type': type, accept },
    ...(body !== undefined && { body: Buffer.from(JSON.stringify(body)) }),
    signal: new AbortController().signal,
  })
  expect(response.status).toBeLessThan(300)
  return response
}

/** Counts the `JSON.parse` calls and the bytes that `TextEncoder` produces during `run`. */
async function costOf(run: () => Promise<unknown>): Promise<{ parses: number; bytes: number }> {
  const parse = vi.spyOn(JSON, 'parse')
  const encode = vi.spyOn(TextEncoder.prototype, 'encode')
  try {
    await run()
    const bytes = encode.mock.results.reduce((sum, { value }) => sum + (value as Uint8Array).length, 0)
    return { parses: parse.mock.calls.length, bytes }
  } finally {
    parse.mockRestore()
    encode.mockRestore()
  }
}

const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'
const PARTIAL = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io'

test.each([
  ['one object', `${configMaps}/c-1`, undefined, 0],
  ['one object of the cache', `${configMaps}/c-1?resourceVersion=0`, undefined, 0],
  ['a list', configMaps, undefined, 200],
  ['a page', `${configMaps}?limit=50`, undefined, 400],
  ['a list in protobuf', configMaps, 'application/vnd.kubernetes.protobuf', 200],
  ['the metadata of a list', configMaps, PARTIAL, 400],
  ['a Table', configMaps, TABLE, 2_000],
])('%s that was read before is not encoded again', async (_what, path, accept, most) => {
  await send('GET', path, undefined, accept)
  const { parses, bytes } = await costOf(() => send('GET', path, undefined, accept))
  expect(parses).toBe(0)
  expect(bytes).toBeLessThanOrEqual(most)
})

test('a write decodes its body once, and encodes its object once for all watchers', async () => {
  const told: number[] = []
  for (let i = 0; i < 20; i++) {
    const { body } = await send('GET', `${configMaps}?watch=true&fieldSelector=metadata.name%3Dc-2`)
    ;(body as BodyStream).start({ write: (chunk) => told.push(chunk.length) > 0, end: () => {}, fail: () => {} })
  }
  const patch = async (text: string): Promise<void> => {
    await send('PATCH', `${configMaps}/c-2`, { data: { more: text } })
    // After many events others get a turn before the next.
    await yieldMacrotask()
  }
  await patch('y')
  told.length = 0
  const { parses, bytes } = await costOf(() => patch('z'))
  expect(told).toHaveLength(20)
  expect(parses).toBe(1)
  expect(bytes).toBeLessThan(2 * TEXT.length)
})

test("reads reuse a write's encoding, even if they waited for that write", async () => {
  kube.control.freeze({ resource: 'configmaps' })
  await send('PATCH', `${configMaps}/c-4`, { data: { more: 'x' } })
  const [written] = kube.journal.entries({ verb: 'patch' }).slice(-1)
  const path = `${configMaps}/c-4?resourceVersion=${written!.givenResourceVersion}`
  const waiting = Array.from({ length: 20 }, () => send('GET', path))
  await yieldMacrotask()
  const cost = await costOf(async () => {
    kube.control.thaw({ resource: 'configmaps' })
    await Promise.all(waiting)
  })
  expect(cost).toEqual({ parses: 0, bytes: 0 })
})

test('a loaded object is not encoded until it is read', async () => {
  const { parses, bytes } = await costOf(() => kube.load(configMap(OBJECTS)))
  expect(parses).toBe(1)
  expect(bytes).toBeLessThan(1.5 * TEXT.length)
})

test('a read examines only the objects that it returns, however many are stored', async () => {
  const look = vi.spyOn(SelectionPredicate.prototype, 'matchesAttributes')
  onTestFinished(() => look.mockRestore())
  const looks = async (target: string): Promise<number> => {
    look.mockClear()
    const { body } = await send('GET', target)
    if (!ArrayBuffer.isView(body)) (body as BodyStream).start({ write: () => true, end: () => {}, fail: () => {} })
    return look.mock.calls.length
  }
  const ofLabel = `${configMaps}?labelSelector=app%3Dapp-3`
  // The index is made when many objects were looked at for the same label.
  for (let i = 0; i < 2; i++) await send('GET', ofLabel)
  expect(await looks(`${configMaps}/c-1`)).toBe(0)
  expect(await looks(ofLabel)).toBe(LABELLED)
  expect(await looks(`${ofLabel}&limit=5`)).toBe(5)
  expect(await looks(`${configMaps}?limit=10`)).toBe(10)
  expect(await looks(`${ofLabel}&watch=true&resourceVersion=0`)).toBe(LABELLED)
  expect(await looks(`${configMaps}?watch=true&fieldSelector=metadata.name%3Dc-1`)).toBe(1)
})

test('a response on a port needs one socket write', async () => {
  const { url, port, close } = await serve({ server: kube })
  onTestFinished(async () => {
    vi.restoreAllMocks()
    await close()
  })
  const writes = countWrites(port)
  const type = (subtype: string) => ({ 'content-type': `application/${subtype}` })
  for (const [path, init] of [
    [`${configMaps}/c-1`],
    [`${configMaps}?limit=50`],
    [`${configMaps}/c-1`, { method: 'PATCH', headers: type('merge-patch+json'), body: '{"data":{"a":"b"}}' }],
    [configMaps, { method: 'POST', headers: type('json'), body: JSON.stringify(configMap(OBJECTS + 1)) }],
    [`${configMaps}/c-1`, { method: 'DELETE' }],
  ] as const) {
    const before = writes()
    const response = await fetch(url + path, init)
    await response.arrayBuffer()
    expect([response.ok, writes() - before]).toEqual([true, 1])
  }
})

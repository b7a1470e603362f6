import { array, assert, nat, property } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Metadata, observeList, observeWatch, preconditionOf } from './observe-stream.ts'

const item = { metadata: { name: 'a', resourceVersion: '5', labels: { x: '"metadata":{"resourceVersion":"6"}' } } }
const items = Array.from({ length: 60 }, () => item)
const metadata = { resourceVersion: '77', continue: 'abc=', remainingItemCount: 3 }
const typed = { kind: 'PodList', apiVersion: 'v1', metadata, items }
/** Custom resources come in the order of their keys. */
const untyped = { apiVersion: 'example.com/v1', items, kind: 'ThingList', metadata }

/** Cuts a body into pieces, anywhere, also in the middle of a character. */
function pieces(text: string, cuts: readonly number[]): Uint8Array[] {
  const bytes = new TextEncoder().encode(text)
  const at = [0, ...cuts.map((cut) => cut % bytes.length).toSorted((a, b) => a - b), bytes.length]
  return at.slice(1).map((end, i) => bytes.slice(at[i], end))
}

function observed(cuts: readonly number[], text: string): unknown[] {
  const versions: unknown[] = []
  const listener = observeList(({ resourceVersion }: Metadata) => versions.push(resourceVersion))
  for (const piece of pieces(text, cuts)) listener.transform(piece)
  listener.flush()
  return versions
}

describe("a list's resourceVersion", () => {
  it.each([
    ['as servers write it', JSON.stringify(typed)],
    ['as they write it for browsers', JSON.stringify(typed, null, 2)],
    ['of custom resources', `${JSON.stringify(untyped)}\n`],
    ['of custom resources in a browser', JSON.stringify(untyped, null, 2)],
    ['of a table', JSON.stringify({ kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata, columnDefinitions: [] })],
  ])('is found in the JSON %s, with any chunk boundaries', async (_, text) => {
    await assert(
      property(array(nat(text.length), { maxLength: 5 }), (cuts) => {
        expect(observed(cuts, text)).toEqual(['77'])
      }),
      { numRuns: 50 },
    )
  })

  it.each(['', 'k8s\0\n', '<html>', '{"kind":"PodList","metadata":{', '{"items":[]}'])(
    'is not found in the body %j',
    (text) => {
      expect(observed([], text)).toEqual([])
    },
  )
})

it('observes each watch event, with any chunk boundaries', async () => {
  const events = [
    { type: 'ADDED', object: { kind: 'Pod', apiVersion: 'v1', metadata: { name: 'ü', resourceVersion: '5' } } },
    {
      type: 'MODIFIED',
      object: { apiVersion: 'e/v1', kind: 'T', metadata: { labels: {}, name: 'b', resourceVersion: '6' } },
    },
    { type: 'BOOKMARK', object: { kind: 'Pod', apiVersion: 'v1', metadata: { resourceVersion: '7' } } },
    { type: 'ERROR', object: { kind: 'Status', apiVersion: 'v1', metadata: {}, code: 410 } },
  ]
  const text = events.map((event) => `${JSON.stringify(event)}\n`).join('')
  await assert(
    property(array(nat(text.length), { maxLength: 5 }), (cuts) => {
      const told: unknown[] = []
      const listener = observeWatch(
        ({ name, resourceVersion }) => told.push([name, resourceVersion]),
        expect.unreachable,
      )
      for (const piece of pieces(text, cuts)) listener.transform(piece)
      expect(told).toEqual([
        ['ü', '5'],
        ['b', '6'],
        [undefined, '7'],
        [undefined, undefined],
      ])
    }),
  )
})

it('keeps only the start of a huge watch event, and reports one whose metadata comes too late', () => {
  const seen: unknown[] = []
  const listener = observeWatch(
    ({ resourceVersion }) => seen.push(resourceVersion),
    () => seen.push('unreadable'),
  )
  const data = 'x'.repeat(5 * 1024 * 1024)
  for (const object of [{ metadata, data }, { data, metadata }, item])
    listener.transform(`${JSON.stringify({ object })}\n`)
  expect(seen).toEqual(['77', 'unreadable', '5'])
})

it.each([typed, untyped])('finds the version of a list that arrives as strings', (list) => {
  const versions: unknown[] = []
  const listener = observeList(({ resourceVersion }) => versions.push(resourceVersion))
  for (const chunk of JSON.stringify(list).match(/.{1,30}/g)!) listener.transform(chunk)
  listener.flush()
  expect(versions).toEqual(['77'])
})

it.each(['string', 'bytes'])('keeps only the ends of a list of %s', (kind) => {
  const padding = 'x'.repeat(5000)
  const text = JSON.stringify({ padding, metadata: { resourceVersion: '77', continue: padding } })
  const results: unknown[] = []
  const listener = observeList(
    (found) => results.push(found),
    () => results.push('unreadable'),
  )
  for (const chunk of text.match(/.{1,3000}/g)!)
    listener.transform(kind === 'string' ? chunk : new TextEncoder().encode(chunk))
  listener.flush()
  expect(results).toEqual(['unreadable'])
})

it.each([
  [{ metadata: { resourceVersion: '7' }, data: { resourceVersion: '1' } }, '7'],
  [{ involvedObject: { resourceVersion: '1' }, metadata: { resourceVersion: '7' } }, '7'],
  [{ metadata: { labels: { resourceVersion: '1' }, resourceVersion: '7' } }, '7'],
  [{ metadata: {}, involvedObject: { resourceVersion: '1' } }, undefined],
  [{ spec: { metadata: { resourceVersion: '1' } } }, undefined],
  [{ data: {} }, undefined],
])('the precondition of %j is %s', (body, expected) => {
  const forms = [body, JSON.stringify(body), JSON.stringify(body, null, 1), Buffer.from(JSON.stringify(body))]
  expect(forms.map(preconditionOf)).toEqual(forms.map(() => expected))
})

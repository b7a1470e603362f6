import { describe, expect, it } from 'vitest'
import { encodeObject } from './serialize.ts'
import { readWhole } from './body-stream.ts'
import { listBody, partialListBody, prettyListBody, protobufListBody, yamlListBody } from './list-body.ts'
import { tableBody } from './table-body.ts'
import { partialObjectMetadata, tableOf } from './table.ts'
import type { BodySink, BodyStream } from './message.ts'
import { configMap, resourceOf, stored } from '../../../test/wire.ts'

const items = (fill: string) =>
  Array.from({ length: 300 }, (_, i) => stored(configMap(`c${i}`, { big: fill.repeat(4000) }), i + 1))

function send(fill: string, sent: boolean): { readonly chunks: readonly Uint8Array[]; readonly text: string } {
  const chunks: Uint8Array[] = []
  let text = ''
  const sink: BodySink = {
    write(chunk, onSent) {
      chunks.push(chunk)
      text += new TextDecoder().decode(chunk)
      if (sent) onSent?.()
      return true
    },
    end: () => undefined,
    fail: (error) => {
      throw error
    },
  }
  const { body } = listBody(items(fill), resourceOf(), {})
  ;(body as BodyStream).start(sink)
  return { chunks, text }
}

const textOf = (chunks: readonly Uint8Array[]): string =>
  chunks.map((chunk) => new TextDecoder().decode(chunk)).join('')

it('reuses the buffer of a chunk that has been sent', () => {
  const first = send('x', true)
  expect(JSON.parse(first.text)).toHaveProperty('items.length', 300)
  const whole = first.chunks.slice(1, -1)
  expect(new Set(whole.map(({ buffer }) => buffer)).size).toBe(1)
})

it('does not reuse a chunk that the sink retains', () => {
  const first = send('x', false)
  const second = send('y', false)
  expect(textOf(first.chunks)).toBe(first.text)
  expect(second.text).toBe(first.text.replaceAll('x'.repeat(4000), 'y'.repeat(4000)))
})

describe('cached object encodings', () => {
  const resource = resourceOf()
  const list = [
    stored(
      { ...configMap('a', { k: 'v' }), metadata: { name: 'a', labels: { x: '"}{\\' }, annotations: { b: '{' } } },
      3,
    ),
    stored(configMap('b', {}), 4),
  ]
  const objects = list.map(({ object }) => object)
  const metadata = { resourceVersion: '7', remainingItemCount: 2 }

  it.each([
    ['YAML', yamlListBody, { mediaType: 'application/yaml', pretty: false }],
    ['JSON over several lines', prettyListBody, { mediaType: 'application/json', pretty: true }],
  ] as const)('produce the same %s as encoding the whole list', async (_what, make, format) => {
    const items = objects.map(({ kind: _kind, apiVersion: _apiVersion, ...rest }) => rest)
    const whole = encodeObject({ kind: resource.listKind, apiVersion: 'v1', metadata, items }, format)
    const { body } = make(list, resource, metadata)
    expect(new TextDecoder().decode(body as Uint8Array)).toBe(new TextDecoder().decode(whole))
    const streamed = await readWhole(make(list, resource, metadata, 10).body as BodyStream)
    expect(new TextDecoder().decode(streamed)).toBe(new TextDecoder().decode(whole))
  })
  const json = { mediaType: 'application/json', pretty: false } as const
  const bytesOf = ({ body }: { readonly body: unknown }): Uint8Array => body as Uint8Array

  it('produce the same protobuf as encoding the whole list', () => {
    const whole = { kind: 'ConfigMapList', apiVersion: 'v1', metadata, items: objects }
    const expected = encodeObject(whole, { ...json, mediaType: 'application/vnd.kubernetes.protobuf' })
    expect(bytesOf(protobufListBody(list, resource, metadata))).toEqual(expected)
  })

  it('produce the same PartialObjectMetadataList', () => {
    const items = objects.map((object) => partialObjectMetadata(object, 'v1', resource))
    const whole = { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1', metadata, items }
    expect(bytesOf(partialListBody(list, resource, metadata, 'v1'))).toEqual(encodeObject(whole, json))
  })

  it.each(['None', 'Metadata', 'Object'] as const)('produce the same Table with includeObject=%s', (includeObject) => {
    const target = { group: 'meta.k8s.io', version: 'v1', kind: 'Table' }
    const options = { resource, target, includeObject, now: 0 }
    const shown = objects.map((object) => ({ object, internal: object }))
    const expected = encodeObject(tableOf(shown, metadata, { ...options, list: true }), json)
    expect(bytesOf(tableBody(list, metadata, options))).toEqual(expected)
  })
})

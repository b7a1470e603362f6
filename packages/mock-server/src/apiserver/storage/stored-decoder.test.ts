import { StoredValue, type KubeObject } from '@freshread/core'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeProtobuf } from '../wire/protobuf/envelope.ts'
import { builtInResources } from '../registry/catalogue.ts'
import { MutableRegistry } from '../resources/mutable-registry.ts'
import type { Resource } from '../resources/resource.ts'
import recorded from '../../../test/fixtures/recorded-stored-values.json' with { type: 'json' }
import { storedObjectDecoder } from './stored-decoder.ts'

const registry = new MutableRegistry(builtInResources())
const find = (group: string, resource: string): Resource => registry.preferred(group, resource)!
const decode = (resource: Resource, bytes: Uint8Array): KubeObject =>
  storedObjectDecoder(resource, registry)(StoredValue.fromBytes(bytes))
const text = (value: string): Uint8Array => new TextEncoder().encode(value)

describe('storedObjectDecoder', () => {
  it.each(recorded)('decodes the value that a real kube-apiserver stored at $key', ({ key, value, json }) => {
    const resource = registry.all().find(({ storagePrefix }) => key.startsWith(`/registry${storagePrefix}/`))!
    expect(decode(resource, Buffer.from(value, 'base64'))).toEqual(json)
  })

  it.each([
    ['', 'limitranges', 'this is no object', /^couldn't get version\/kind; json parse error: invalid character/],
    ['', 'limitranges', '{"kind":"Limit', "couldn't get version/kind; json parse error: unexpected end of JSON input"],
    [
      '',
      'podtemplates',
      '{"kind":"PodTemplate","apiVersion":"v99"}',
      'no kind "PodTemplate" is registered for version "v99" in scheme "pkg/runtime/scheme.go:110"',
    ],
    [
      'batch',
      'jobs',
      '{"kind":"ConfigMap","apiVersion":"v1"}',
      'converting (v1.ConfigMap) to (batch.Job): unknown conversion',
    ],
    [
      'apps',
      'statefulsets',
      '{"kind":"StatefulSet","apiVersion":"apps/v1","metadata":{"name":7}}',
      'json: cannot unmarshal number into Go struct field ObjectMeta.metadata.name of type string',
    ],
  ])("rejects invalid data for %s/%s with Go's message: %s", (group, resource, value, why) => {
    expect(() => decode(find(group, resource), text(value))).toThrow(why)
  })

  it('reports truncated protobuf', () => {
    const whole = encodeProtobuf({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { k: 'v' } })
    expect(() => decode(find('', 'configmaps'), whole.subarray(0, -3))).toThrow('unexpected EOF')
  })

  it('decodes empty input as an empty object, as Go does', () => {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: {} }
    for (const nothing of ['', 'null']) expect(decode(find('', 'configmaps'), text(nothing))).toMatchObject(object)
  })

  it('throws only errors with a message for arbitrary bytes', async () => {
    const [{ value }] = recorded as [(typeof recorded)[number]]
    const whole = Uint8Array.from(Buffer.from(value, 'base64'))
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.integer({ min: 0, max: 255 }), (at, byte) => {
        const broken = whole.slice()
        broken[at] = byte
        try {
          expect(typeof decode(find('', 'configmaps'), broken).metadata).toBe('object')
        } catch (error) {
          expect(error).toHaveProperty('message')
        }
      }),
    )
  })
})

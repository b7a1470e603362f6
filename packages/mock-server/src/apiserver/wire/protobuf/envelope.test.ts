import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  decodeProtobuf,
  encodeProtobuf,
  encodeProtobufFrame,
  encodeProtobufItem,
  hasProtobuf,
  ProtobufError,
} from './envelope.ts'
import recorded from '../../../../test/fixtures/recorded-protobuf.json' with { type: 'json' }

const bytes = (base64: string): Uint8Array => Uint8Array.from(Buffer.from(base64, 'base64'))
/** Defaults a list's `items` to `[]`, as Go's JSON does. Protobuf cannot distinguish empty from absent. */
const withItems = (object: Record<string, unknown>): object =>
  String(object['kind']).endsWith('List') ? { ...object, items: object['items'] ?? [] } : object
/** A list without rules is `null` in JSON and absent in protobuf. */
const withoutNulls = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (_, v: unknown) => (v === null ? undefined : v)))

describe('protobuf', () => {
  it.each(recorded)("decodes the real server's response for $path", ({ json, protobuf }) => {
    expect(withItems(decodeProtobuf(bytes(protobuf)))).toEqual(withoutNulls(json))
  })

  it.each(recorded)('round-trips $path', ({ json }) => {
    expect(withItems(decodeProtobuf(encodeProtobuf(json)))).toEqual(withoutNulls(json))
  })

  it('encodes a field by its Go type if its protobuf struct tag names another wire type', () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a' },
      spec: { priority: -5, hostUsers: false, containers: [] },
    }
    expect(decodeProtobuf(encodeProtobuf(pod))).toMatchObject({ spec: { priority: -5, hostUsers: false } })
  })

  it('keeps a key that is also a property of Object.prototype', () => {
    const labels = JSON.parse('{"__proto__":"x","constructor":"y"}') as Record<string, string>
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: labels }
    expect(JSON.stringify((decodeProtobuf(encodeProtobuf(object)) as typeof object).data)).toBe(
      '{"__proto__":"x","constructor":"y"}',
    )
  })

  it('sorts index-like keys of a RawExtension as Go does', () => {
    const revision = { apiVersion: 'apps/v1', kind: 'ControllerRevision', data: { labels: { 9: 'a', 10: 'b' } } }
    expect(new TextDecoder().decode(encodeProtobuf(revision))).toContain('{"labels":{"10":"b","9":"a"}}')
  })

  it('round-trips a time before 1970 with fractional seconds', () => {
    const lease = (renewTime: string): object => ({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: 'a' },
      spec: { renewTime },
    })
    expect(decodeProtobuf(encodeProtobuf(lease('1969-12-31T23:59:59.250000Z') as Record<string, unknown>))).toEqual(
      lease('1969-12-31T23:59:59.250000Z'),
    )
  })

  it("encodes a resource's verbs as a nested message", () => {
    const list = {
      kind: 'APIResourceList',
      apiVersion: 'v1',
      groupVersion: 'coordination.k8s.io/v1',
      resources: [
        {
          name: 'leases',
          singularName: 'lease',
          namespaced: true,
          kind: 'Lease',
          verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
          storageVersionHash: 'gqkMMb/YqFM=',
        },
      ],
    }
    const real = bytes(
      'azhzAAoVCgJ2MRIPQVBJUmVzb3VyY2VMaXN0EokBChZjb29yZGluYXRpb24uazhzLmlvL3YxEm8KBmxlYXNlcxABGgVMZWFzZSJD' +
        'CgZjcmVhdGUKBmRlbGV0ZQoQZGVsZXRlY29sbGVjdGlvbgoDZ2V0CgRsaXN0CgVwYXRjaAoGdXBkYXRlCgV3YXRjaDIFbGVhc2VC' +
        'AEoAUgxncWtNTWIvWXFGTT0aACIA',
    )
    expect(decodeProtobuf(real)).toEqual(list)
    expect(decodeProtobuf(encodeProtobuf(list))).toEqual(list)
  })

  it("uses each API version's field numbers for PartialObjectMetadataList", () => {
    const list = {
      kind: 'PartialObjectMetadataList',
      apiVersion: 'meta.k8s.io/v1beta1',
      metadata: { resourceVersion: '7' },
      items: [{ metadata: { name: 'a' } }],
    }
    const real = bytes(
      'azhzAAowChNtZXRhLms4cy5pby92MWJldGExEhlQYXJ0aWFsT2JqZWN0TWV0YWRhdGFMaXN0Eh4KEwoRCgFhEgAaACIA' +
        'KgAyADgAQgASBwoAEgE3GgAaACIA',
    )
    expect(decodeProtobuf(real)).toEqual(list)
    expect(decodeProtobuf(encodeProtobuf(list))).toEqual(list)
  })

  it('encodes a list item correctly after an earlier item failed to encode', () => {
    const managedFields = [
      { manager: 'm', fieldsV1: { 'f:data': {} } },
      { manager: 'n', fieldsV1: 7 },
    ]
    const item = { metadata: { name: 'a', managedFields }, data: { k: 'v' } }
    const list = { apiVersion: 'v1', kind: 'ConfigMapList', metadata: {}, items: [item, item] }
    const wrong = { metadata: { name: 'a', creationTimestamp: 'never' } }
    expect(() => encodeProtobufItem('v1', 'ConfigMap', wrong)).toThrow('not a time: "never"')
    const written = Buffer.from(encodeProtobufItem('v1', 'ConfigMap', item))
    expect(Buffer.from(encodeProtobuf(list)).includes(Buffer.concat([written, written]))).toBe(true)
  })

  it('prefixes a watch event with its length', () => {
    const frame = encodeProtobufFrame(
      'ADDED',
      encodeProtobuf({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } }),
    )
    expect(new DataView(frame.buffer).getUint32(0)).toBe(frame.length - 4)
  })

  it('has no messages for custom resources', () => {
    expect(hasProtobuf('example.com/v1', 'Gizmo')).toBe(false)
    expect(hasProtobuf('v1', 'constructor')).toBe(false)
    expect(() => encodeProtobuf({ apiVersion: 'example.com/v1', kind: 'Gizmo' })).toThrow(ProtobufError)
  })

  it('rejects input that is not protobuf, is truncated or has an unknown kind', () => {
    const whole = encodeProtobuf({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { k: 'v' } })
    expect(() => decodeProtobuf(new TextEncoder().encode('{"kind":"ConfigMap"}'))).toThrow(ProtobufError)
    expect(() => decodeProtobuf(whole.subarray(0, whole.length - 5))).toThrow(ProtobufError)
    expect(() => decodeProtobuf(Uint8Array.of(0x6b, 0x38, 0x73, 0))).toThrow('no kind ""')
  })

  it('throws only its own error type for arbitrary bytes', async () => {
    const whole = encodeProtobuf({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'a', labels: { x: 'y' } },
      data: { k: 'v' },
    })
    await fc.assert(
      fc.property(fc.nat(whole.length - 5), fc.integer({ min: 0, max: 255 }), (at, byte) => {
        const broken = whole.slice()
        broken[at + 4] = byte
        try {
          decodeProtobuf(broken)
        } catch (error) {
          expect(error).toBeInstanceOf(ProtobufError)
        }
      }),
    )
  })
})

import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { type Spec, define, keyed } from '../../../../test/support/resources/release.ts'
import {
  BACKUPS,
  LIST_TYPES,
  PLACES,
  SAMPLES,
  recorded,
  savedRecords,
} from '../../../../test/support/resources/saved-field-samples.ts'
import { convertByReview } from '../../../../test/support/reviews.ts'
import { defineResource } from '../define-resource.ts'

const app = (version: string, spec: Spec, annotations?: Record<string, string>): Spec => ({
  apiVersion: `example.com/${version}`,
  kind: 'App',
  metadata: { name: 'a', ...(annotations && { annotations }) },
  spec,
})

// The conversion function of one sample throws for its unedited value.
const records = savedRecords().filter(({ name }) => name !== 'a value that v1 rejects')

describe.each(records)('the recorded sample "$name", stored as $storage', ({ name, storage, object }) => {
  test('reads as it was written, and loses its saved fields', async () => {
    const { spec, metadata } = await convertByReview(define({ ...SAMPLES[name]!, storage }), object, 'example.com/v2')
    expect(spec).toEqual(SAMPLES[name]!.spec)
    expect(Object.keys(metadata.annotations ?? {}).join()).not.toContain('v2.conversion')
  })
})

describe.each(['v1', 'v2'] as const)('an edit in v1, with the storage version %s', (storage) => {
  /** Replaces the spec of a recorded sample, and returns the spec that v2 then shows. */
  async function edited(name: string, spec: Spec, listeners = {}): Promise<Spec> {
    const App = define({ ...SAMPLES[name]!, storage })
    return (
      await convertByReview(App, { ...recorded(name, storage), spec }, 'example.com/v2', { warn() {}, ...listeners })
    ).spec
  }

  test('wins over the saved value, and the other fields are restored', async () => {
    expect(await edited('a rounded value', { minutes: 2 })).toEqual({ seconds: 120, extra: { a: [1], b: null } })
  })

  test('of the field from which a fallback is derived keeps the saved value', async () => {
    expect(await edited('a fallback', { id: 'b' })).toEqual({ id: 'b', title: 'Mine' })
  })

  test.each([
    ['a key without a size', { keySize: 2048 }, { size: 2048 }],
    ['a key with a size', {}, {}],
  ])('of a sibling keeps the saved field of %s', async (name, spec, rest) => {
    expect(await edited(name, spec)).toEqual({ privateKey: { ...rest, rotationPolicy: 'Always' } })
  })

  test.each([
    ['a key with a required size', {}, {}],
    ['a key with a CEL rule', { keySize: 1 }, { privateKey: { size: 1 } }],
    ['a key with a property count', { keySize: 1 }, { privateKey: { size: 1 } }],
    ['a key with oneOf', { keySize: 1 }, { privateKey: { size: 1 } }],
  ])('drops a saved field with a warning if it could invalidate %s', async (name, spec, expected) => {
    const warn = vi.fn()
    expect(await edited(name, spec, { warn })).toEqual(expected)
    expect(warn).toHaveBeenCalledExactlyOnceWith(
      expect.stringContaining('the saved value of spec.privateKey.rotationPolicy of v2 is dropped'),
    )
  })

  test('of the only item that v1 shows keeps the rest of the list', async () => {
    expect(await edited('the first item', { port: 9 })).toEqual({ backends: [{ port: 9, tls: true }, { port: 2 }] })
  })

  test('keeps the order of a list that v1 has as a map', async () => {
    const env = ['HOST', 'DSN'].map((name) => ({ name, value: 'a' }))
    expect(await edited('an ordered list', { env: { DSN: 'a', HOST: 'a' } })).toEqual({ env })
  })

  const [a, b, c] = [1, 2, 3].map((port) => ({ port, weight: 1 }))

  describe.each(LIST_TYPES)('of a list %s', (list) => {
    test.each([
      ['memory', 80, ['cpu', 'memory']],
      ['memory, cpu', undefined, ['memory']],
    ])('keeps the other items of [%s] when the shown one becomes %j', async (types, target, expected) => {
      const { metrics } = await edited(`metrics ${list}: ${types}`, { target })
      expect(metrics).toEqual(expected.map((type) => ({ type, target: 80 })))
    })

    test.each([
      ['reordered', [b, a], ['b', 'a']],
      ['extended', [c, a, b], [undefined, 'a', 'b']],
      ['shortened', [b], ['b']],
      ['shifted', [b, c], ['b', undefined]],
      ['edited', [{ ...a, weight: 2 }, b], ['a', 'b']],
    ])('keeps each value with its item when the list is %s', async (_, ports, notes) => {
      const expected = ports.map((port, at) => ({ ...port, note: notes[at] }))
      expect(await edited(`ports ${list}`, { ports })).toEqual({ ports: expected })
    })
  })

  test('of a list with keys never gives an item the value of another', async () => {
    const item = fc.record({ port: fc.integer({ min: 1, max: 4 }), weight: fc.nat(2) })
    await fc.assert(
      fc.property(fc.uniqueArray(item, { selector: ({ port }) => port }), async (ports) => {
        const expected = ports.map((one) => ({ ...one, note: ['a', 'b'][one.port - 1] }))
        expect(await edited('ports with keys', { ports })).toEqual({ ports: expected })
      }),
    )
  })

  test('that leaves it unclear which item a value belongs to fails a write, and is logged for a read', async () => {
    const ports = [
      { port: 2, weight: 2 },
      { port: 3, weight: 1 },
    ]
    const onError = vi.fn()
    const outcome = await edited('ports without keys', { ports }, { onError }).catch(() => 'failed')
    expect(outcome).toEqual(storage === 'v2' ? 'failed' : { ports })
    expect(String(onError.mock.lastCall)).toContain('cannot restore spec.ports of v2')
  })

  describe.each(Object.entries(PLACES))(
    'that removes the only field that v1 shows of an object in %s',
    (place, specOf) => {
      const { 'only a schedule': _, 'no schedule': defaults, ...chosen } = BACKUPS

      test('does not recreate the object for its defaults', async () => {
        expect(await edited(`a backup in ${place}: only a schedule`, specOf({}))).toEqual(specOf({}))
      })

      test.each(Object.entries(chosen))('keeps an object that has %s, with its defaults', async (name, value) => {
        const backup = { ...value, schedule: undefined }
        expect(await edited(`a backup in ${place}: ${name}`, specOf({}))).toEqual(specOf({ backup }))
      })

      test.each([{}, { schedule: 'daily' }])(
        'keeps an object that never had the field, if it sets %j',
        async (edit) => {
          const backup = { ...defaults, ...edit }
          expect(await edited(`a backup in ${place}: no schedule`, specOf(edit))).toEqual(specOf({ backup }))
        },
      )
    },
  )
})

test('a value that the functions reject can be replaced, and the other fields are restored', async () => {
  const object = { ...recorded('a value that v1 rejects', 'v2'), spec: { size: 5 } }
  const App = define(SAMPLES['a value that v1 rejects']!)
  const { spec } = await convertByReview(App, object, 'example.com/v2', { warn() {} })
  expect(spec).toEqual({ size: 5, note: 'hi' })
})

describe('format 1', () => {
  const KEY = 'v1.conversion.freshread.dev/fields'
  const port = z.object({ port: z.int() })

  /** v2 rounds the time down to minutes, and lacks `extra` and the ports' names. v1 lacks `color`. */
  const defineApp = () =>
    define({
      v1: {
        seconds: z.int(),
        ports: keyed(port.extend({ name: z.string().optional() }), 'port').optional(),
        extra: z.unknown().optional(),
      },
      v2: { minutes: z.int(), ports: keyed(port, 'port').optional(), color: z.string().optional() },
      to: ({ minutes, ports }) => ({ seconds: minutes * 60, ports }),
      from: ({ seconds, ports }) => ({
        minutes: Math.floor(seconds / 60),
        ports: ports?.map((item: Spec) => ({ port: item.port })),
      }),
    })
  const convert = (object: Spec, version: string, onError?: (error: unknown) => void): Promise<Spec> =>
    convertByReview(defineApp(), object, `example.com/${version}`, { onError, warn() {} })

  // Clusters store these annotations. Never edit these samples.
  const annotations = {
    [KEY]:
      '{"format":1,"fields":[{"path":["spec","seconds"],"value":90},{"path":["spec","ports",{"port":80},"name"],"value":"web","lost":true},{"path":["spec","extra"],"value":{"id":9223372036854775807},"lost":true}]}',
    'v1.conversion.freshread.dev/has-rJnaSbR3': 'spec.seconds',
    'v1.conversion.freshread.dev/has-Z5SMrnbt': 'spec.ports[*].name',
    'v1.conversion.freshread.dev/has-xmF8u0Ac': 'spec.extra',
    'v1.conversion.freshread.dev/has-W2LQjIeP': 'spec.extra.id',
  }
  const stored = app(
    'v1',
    { seconds: 60 },
    {
      'v2.conversion.freshread.dev/fields':
        '{"format":1,"stored":true,"fields":[{"path":["spec","color"],"value":"blue","lost":true}]}',
      'v2.conversion.freshread.dev/has-rTQcxZPg': 'spec.color',
    },
  )
  const inV2 = { minutes: 1, ports: [{ port: 80 }] }
  const inV1 = { seconds: 90, ports: [{ port: 80, name: 'web' }], extra: { id: 2n ** 63n - 1n } }

  test('is read', async () => {
    expect(await convert(app('v2', inV2, annotations), 'v1')).toEqual(app('v1', inV1))
  })

  test('is read from a stored object', async () => {
    expect(await convert(stored, 'v2')).toEqual(app('v2', { minutes: 1, color: 'blue' }))
  })

  test('is read for a later version with the same schemas', async () => {
    const { v1, v2 } = defineApp().versions
    const { convert: functions, ...plain } = v2!
    const swapped = { toStorage: functions!.fromStorage, fromStorage: functions!.toStorage }
    const versions = { v1: { ...v1, convert: swapped }, v2: plain, v4: plain }
    const Promoted = defineResource({
      group: 'example.com',
      kind: 'App',
      plural: 'apps',
      storage: 'v4',
      versions,
    } as never)
    expect(await convertByReview(Promoted, stored, 'example.com/v4')).toEqual(app('v4', { minutes: 1, color: 'blue' }))
  })

  test('is passed on for a version that has been removed', async () => {
    const removed = { 'v0.conversion.freshread.dev/fields': '{}' }
    expect(await convert(app('v1', { seconds: 60 }, removed), 'v2')).toEqual(app('v2', { minutes: 1 }, removed))
  })

  test('removes a field that was saved without a value', async () => {
    const App = define({ ...SAMPLES['tier']!, from: (spec) => ({ ...spec, tier: 'Slow' }) })
    const absent = {
      'v2.conversion.freshread.dev/fields': '{"format":1,"stored":true,"fields":[{"path":["spec","tier"]}]}',
    }
    expect(await convertByReview(App, app('v1', { image: 'a' }, absent), 'example.com/v2')).toEqual(
      app('v2', { image: 'a' }),
    )
  })

  test.each([
    ['spec.seconds', { seconds: 60 }],
    ['spec.ports[*].name', { ports: [{ port: 80 }] }],
    ['spec.extra', { extra: undefined }],
    ['spec.extra.id', { extra: {} }],
  ])('does not restore %s without its has- annotation', async (field, change) => {
    const others = Object.fromEntries(Object.entries(annotations).filter(([, value]) => value !== field))
    expect((await convert(app('v2', inV2, others), 'v1')).spec).toEqual({ ...inV1, ...change })
  })

  test('fails the write of an object whose fields were too large to save', async () => {
    const unsaved = { [KEY]: '{"format":1,"unsaved":"the other version cannot hold spec.extra"}' }
    await expect(convert(app('v2', inV2, unsaved), 'v1')).rejects.toThrow(
      'cannot hold spec.extra; write the object as v1',
    )
  })

  describe('with an edited annotation', () => {
    test.each([
      ['a field that the written version shows', '"value":90', '"value":600', { seconds: 60 }],
      ['a value of another type', '"value":"web"', '"value":5', { ports: [{ port: 80 }] }],
    ])('cannot set %s', async (_, text, replacement, change) => {
      const edited = { ...annotations, [KEY]: annotations[KEY].replace(text, replacement) }
      expect((await convert(app('v2', inV2, edited), 'v1')).spec).toEqual({ ...inV1, ...change })
    })

    test.each(['{"format":2,"fields":[]}', '{"format":1,"fields":[{"path":["metadata","name"]}]}'])(
      'fails a write with the remedy: %s',
      async (text) => {
        await expect(convert(app('v2', { minutes: 1 }, { [KEY]: text }), 'v1')).rejects.toThrow(
          `remove the annotation ${KEY}`,
        )
      },
    )

    // After the storage version has changed, reading an old object is such a step.
    test.each(['{', 'null', '{"format":1,"stored":true,"fields":[null]}'])(
      'only logs an error in a conversion to the storage version: %s',
      async (text) => {
        const onError = vi.fn()
        const { spec } = await convert(app('v2', { minutes: 1 }, { [KEY]: text }), 'v1', onError)
        expect(spec).toEqual({ seconds: 60 })
        expect(onError).toHaveBeenCalledOnce()
      },
    )

    test('logs an error for a read, which succeeds', async () => {
      const onError = vi.fn()
      await convert(app('v1', { seconds: 60 }, { 'v2.conversion.freshread.dev/fields': '{' }), 'v2', onError)
      expect(onError.mock.calls).toMatchObject([[{ message: expect.stringContaining('not in format 1') }]])
    })
  })
})

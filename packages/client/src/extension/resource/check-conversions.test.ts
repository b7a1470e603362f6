import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { checkConversions } from './check-conversions.ts'
import { defineResource } from './define-resource.ts'

const ports = z.array(z.object({ port: z.int(), name: z.string().optional() })).optional()
const status = z.object({ ok: z.boolean().optional() })

/** v1 keeps `note`, but loses the names of ports and limits `count`. v3 rejects a negative count, and has a default. */
const App = defineResource({
  group: 'example.com',
  kind: 'App',
  plural: 'apps',
  storage: 'v2',
  versions: {
    v1: {
      spec: z.object({ count: z.int().optional(), ports }),
      status,
      convert: {
        fromStorage({ spec: { note, ...spec } }, kept) {
          kept.set('note', note)
          return { spec: { ...spec, ports: spec.ports?.map(({ port }) => ({ port })) } }
        },
        toStorage: ({ spec }, kept) => ({
          spec: { ...spec, count: spec.count && Math.min(spec.count, 10), note: kept.get('note') },
          status: {},
        }),
      },
    },
    v2: { spec: z.object({ count: z.int().optional(), ports, note: z.string().optional() }), status },
    v3: {
      spec: z.object({ count: z.int().default(1), ports, note: z.string().optional() }),
      status,
      convert: {
        fromStorage: ({ spec }) => (spec.count! < 0 ? expect.fail('negative') : { spec }),
        toStorage: ({ spec }) => ({ spec }),
      },
    },
  },
})

test('accepts examples that return unchanged', async () => {
  const examples = [{ spec: { count: 2, note: 'a' } }, { apiVersion: 'example.com/v3', spec: {} }]
  const ignoreUnset = ['spec.ports', 'status']
  await expect(checkConversions(App, examples, { ignoreUnset })).resolves.toBeUndefined()
})

test('names each value that is lost, changed or added, and each failure', async () => {
  const examples = [
    { spec: { count: 50, ports: [{ port: 1 }, { port: 2, name: 'web' }] }, status: { ok: true } },
    { spec: {} },
    { apiVersion: 'example.com/v1', spec: { count: -1 } },
  ]
  const message = await checkConversions(App, examples).catch((error: Error) => error.message)
  expect(message?.split('\n  ').slice(1)).toEqual([
    'examples[0], v2 to v1 and back: spec.count changed from 50 to 10',
    'examples[0], v2 to v1 and back: spec.ports[1].name was lost (it was "web")',
    'examples[0], v2 to v1 and back: status.ok was lost (it was true)',
    'examples[1], v2 to v3 and back: spec.count was added (it is 1)',
    'examples[2], v1 to v3 and back: the conversion from example.com/v2 failed: negative',
  ])
})

const WithoutStatus = defineResource({
  group: 'example.com',
  kind: 'App',
  plural: 'apps',
  versions: { v1: { spec: z.object({}) } },
})

test.each<[unknown, unknown, string]>([
  [App.crd, [{}], 'must be a result of defineResource()'],
  [App, [], 'at least one object'],
  [App, [null], 'examples[0] must be an object'],
  [App, [{ apiVersion: 'v1' }], 'use example.com/v1 or example.com/v2'],
  [App, [{ spec: { cuont: 1 } }], 'examples[0] does not fit v2: spec.cuont is not in the schema'],
  [App, [{ count: 1 }], 'examples[0] does not fit v2: count is not in the schema'],
  [WithoutStatus, [{ spec: {}, status: {} }], 'examples[0] does not fit v1: status is not in the schema'],
])('refuses wrong arguments (%#)', async (resource, examples, message) => {
  await expect(checkConversions(resource as never, examples as never)).rejects.toThrow(message)
})

async function warningsOf(...args: Parameters<typeof checkConversions>) {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await checkConversions(...args)
  return warn.mock.calls.map(([message]) => /sets (.*?), so /.exec(message)?.[1])
}

describe('fields that no example sets', () => {
  const copy = ({ spec }: { spec: unknown }) => ({ spec: spec as object })
  const resourceWith = (spec: z.ZodType) =>
    defineResource({
      group: 'example.com',
      kind: 'App',
      plural: 'apps',
      storage: 'v2',
      versions: { v1: { spec, convert: { toStorage: copy, fromStorage: copy } }, v2: { spec } },
    })
  const host = z.object({ ip: z.string(), ttl: z.int().optional() })
  const Site = resourceWith(z.object({ keep: z.int().default(7), hosts: z.record(z.string(), host).optional(), ports }))
  const full = { keep: 0, hosts: { a: { ip: '', ttl: 0 } }, ports: [{ port: 1 }, { port: 2, name: 'web' }] }

  test('are named with their versions, without their children', async () => {
    expect(await warningsOf(App, [{ spec: { count: 2 } }])).toEqual([
      'spec.ports (v1, v2, v3), status (v1, v2, v3), spec.note (v2, v3)',
    ])
  })

  test.each([
    ['spec.keep', { keep: undefined }],
    ['spec.keep', { keep: 7 }],
    ['spec.hosts[*].ttl', { hosts: { a: { ip: '' } } }],
    ['spec.ports[*].name', { ports: [{ port: 1 }] }],
    ['spec.ports[*]', { ports: [] }],
  ])('include %s for %j', async (field, change) => {
    expect(await warningsOf(Site, [{ spec: { ...full, ...change } }])).toEqual([`${field} (v1, v2)`])
  })

  test('exclude those that an example of any version sets', async () => {
    const examples = [{ spec: { ...full, keep: 7 } }, { apiVersion: 'example.com/v1', spec: { keep: 1 } }]
    expect(await warningsOf(Site, examples)).toEqual([])
  })

  test('exclude a field that can only have its default', async () => {
    const Fixed = resourceWith(z.object({ mode: z.enum(['Auto']).default('Auto') }))
    expect(await warningsOf(Fixed, [{ spec: { mode: 'Auto' } }])).toEqual([])
  })

  test('exclude ignoreUnset and the fields below it', async () => {
    const examples = [{ spec: { ports: [{ port: 1 }] } }]
    expect(await warningsOf(Site, examples, { ignoreUnset: ['spec.ports', 'spec.keep'] })).toEqual([
      'spec.hosts (v1, v2)',
    ])
  })

  test('do not matter without a conversion', async () => {
    expect(await warningsOf(WithoutStatus, [{}])).toEqual([])
  })

  test('ignoreUnset must be a list', async () => {
    await expect(checkConversions(Site, [{}], { ignoreUnset: 'spec' as never })).rejects.toThrow(
      '"ignoreUnset" must be',
    )
  })
})

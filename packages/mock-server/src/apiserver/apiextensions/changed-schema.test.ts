import { MemoryKV, StoredValue, type KV } from '@freshread/core'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer } from '../../index.ts'

/** A KV that returns a new copy of each value, so that no read can reuse an earlier decoding. */
class ReadAnew extends MemoryKV {
  override async get(...args: Parameters<KV['get']>): ReturnType<KV['get']> {
    const found = await super.get(...args)
    return found.kv === undefined ? found : { ...found, kv: anew(found.kv) }
  }

  override async range(...args: Parameters<KV['range']>): ReturnType<KV['range']> {
    const found = await super.range(...args)
    return { ...found, kvs: found.kvs.map(anew) }
  }
}

function anew<T extends { readonly value: StoredValue }>(kv: T): T {
  return { ...kv, value: StoredValue.fromText(kv.value.text) }
}

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const name = 'things.shop.example.com'
const things = (version: string): string => `/apis/shop.example.com/${version}/namespaces/default/things`

const field = fc.oneof(
  fc.constant({ type: 'string' }),
  fc.record({ type: fc.constant('string'), default: fc.constantFrom('old', 'new', '') }),
  fc.record({ type: fc.constant('string'), nullable: fc.boolean() }, { requiredKeys: ['type'] }),
)
const schema = fc.record(
  {
    type: fc.constant('object'),
    properties: fc.dictionary(fc.constantFrom('a', 'b', 'c'), field, { noNullPrototype: true }),
    'x-kubernetes-preserve-unknown-fields': fc.constant(true),
    default: fc.constant({}),
  },
  { requiredKeys: ['type', 'properties'] },
)
const versions = fc.record({ schemas: fc.tuple(schema, schema), column: fc.constantFrom('.spec.a', '.spec.b') })

interface Versions {
  readonly schemas: readonly object[]
  readonly column: string
}

function specOf({ schemas, column }: Versions): object {
  return {
    group: 'shop.example.com',
    scope: 'Namespaced',
    names: { plural: 'things', kind: 'Thing' },
    versions: schemas.map((spec, i) => ({
      name: `v${i + 1}`,
      served: true,
      storage: i === 0,
      schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
      additionalPrinterColumns: [{ name: 'Shown', type: 'string', jsonPath: column }],
    })),
  }
}

async function textOf(...request: Parameters<typeof send>): Promise<string> {
  const response = await send(...request)
  const text = await response.text()
  expect({ ok: response.ok, text }).toMatchObject({ ok: true })
  return text
}

/** Reads the objects in both API versions: by get, plain list, cached list, table and watch. */
async function seen(kube: KubeServer): Promise<unknown> {
  const read = async (version: string): Promise<string[]> => {
    const path = things(version)
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
    const table = await kube.fetch(`${path}?resourceVersion=0`, { headers: { accept } })
    const { rows } = (await table.json()) as { rows: { cells: unknown[] }[] }
    const watch = await kube.fetch(`${path}?watch=true&resourceVersion=0`)
    const reader = watch.body!.getReader()
    const decoder = new TextDecoder()
    let events = ''
    while (events.split('\n').length < 3) events += decoder.decode((await reader.read()).value, { stream: true })
    await reader.cancel()
    return [
      await textOf(kube, 'GET', `${path}/x`),
      await textOf(kube, 'GET', path),
      await textOf(kube, 'GET', `${path}?resourceVersion=0`),
      JSON.stringify(rows.map(({ cells }) => cells[1])),
      events,
    ]
  }
  return { v1: await read('v1'), v2: await read('v2') }
}

it('serves the same objects after a CRD change as a freshly started server does [slow]', async () => {
  await fc.assert(
    fc.property(fc.array(versions, { minLength: 2, maxLength: 4 }), async (changes) => {
      const storage = new MemoryKV()
      const kube = createKubeServer({ storage })
      const [first, ...later] = changes
      const metadata = { name }
      const definition = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata }
      await kube.load({ ...definition, spec: specOf(first!) })
      for (const [object, version] of [
        ['x', 'v1'],
        ['y', 'v2'],
      ] as const) {
        const spec = { a: 'written', b: 'written' }
        const type = { apiVersion: `shop.example.com/${version}`, kind: 'Thing' }
        await textOf(kube, 'POST', things(version), { ...type, metadata: { name: object }, spec })
      }
      await seen(kube)
      for (const change of later) {
        await textOf(kube, 'PATCH', `${definitions}/${name}`, { spec: specOf(change) })
        const copy = new ReadAnew()
        copy.restore(storage.snapshot())
        const fresh = createKubeServer({ storage: copy })
        await fresh.ready()
        expect(await seen(kube)).toEqual(await seen(fresh))
        await fresh.close()
        await copy.close()
      }
      await kube.close()
      await storage.close()
    }),
    { numRuns: 15 },
  )
})

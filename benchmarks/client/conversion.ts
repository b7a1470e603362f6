// Measures how automatic CRD conversion scales with the length of a keyed list. Each item has a field that v1 lacks.
//   node --conditions=@freshread/source benchmarks/client/conversion.ts
import { checkConversions, defineResource } from '@freshread/client/extension'

interface App {
  readonly spec: { readonly items: readonly { readonly name: string }[] }
}

/** A Standard JSON Schema without validation, so that no schema library adds to the time. */
function specWith(fields: readonly string[]): object {
  const properties = Object.fromEntries(fields.map((field) => [field, { type: 'string' }]))
  const items = {
    type: 'array',
    items: { type: 'object', properties, required: ['name'] },
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name'],
  }
  const schema = (): object => ({ type: 'object', properties: { items }, required: ['items'] })
  const validate = (value: unknown): object => ({ value })
  return { '~standard': { version: 1, vendor: 'benchmark', validate, jsonSchema: { input: schema, output: schema } } }
}

const namesOnly = ({ spec }: App): App => ({ spec: { items: spec.items.map(({ name }) => ({ name })) } })
const resource = defineResource({
  group: 'example.com',
  kind: 'App',
  plural: 'apps',
  storage: 'v2',
  versions: {
    v1: { spec: specWith(['name']), toStorage: namesOnly, fromStorage: namesOnly },
    v2: { spec: specWith(['name', 'note']) },
  },
} as never)

/** The CPU time of the fastest of ten round trips. */
async function cpuMs(length: number): Promise<number> {
  const items = Array.from({ length }, (_, index) => ({ name: `item-${index}`, note: 'a' }))
  let fastest = Infinity
  for (let round = 0; round < 10; round++) {
    const start = process.cpuUsage()
    await checkConversions(resource, [{ spec: { items } }])
    const { user, system } = process.cpuUsage(start)
    fastest = Math.min(fastest, (user + system) / 1000)
  }
  return fastest
}

const [long, short] = [await cpuMs(1000), await cpuMs(250)]
console.log(`1,000 items take ${long.toFixed(0)} ms, ${(long / short).toFixed(1)} times as long as 250; 4 is linear`)

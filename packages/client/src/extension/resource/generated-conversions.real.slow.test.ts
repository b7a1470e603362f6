/*
 * Compares defineResource with a hand-written conversion webhook, for generated schemas and sequences of writes.
 *
 * Both convert each field that is present. For the fields that the other version lacks, the functions of defineResource use
 * `kept`, and the hand-written webhook has its own annotations.
 * `KUBE_API=http://127.0.0.1:18080` uses a real server.
 */
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { z } from 'zod'
import { type Kept, admissionWebhook, defineResource } from '../../extension.ts'
import { conversionWebhook } from '../webhooks/conversion.ts'
import type { KubeError } from '../../index.ts'
import { startWebhookCluster, uniqueName } from '../../../test/support/clusters/webhook-cluster.ts'

const cluster = await startWebhookCluster()
afterAll(() => cluster.close())

// oxlint-disable-next-line typescript/no-explicit-any -- the schemas are generated
type Value = any
type Spec = Record<string, Value>
const VERSIONS = ['v1', 'v2'] as const

/** How one version writes a field. */
interface Form {
  schema: z.ZodType
  values: unknown[]
  /** Converts a complete value to the other form. */
  convert: (value: Value) => unknown
  /** Converts a value whose parts may be missing. */
  convertPart?: (value: Value) => unknown
  /** What null stands for. An apply leaves it where it has removed the last entry of a field that another manager owns. */
  emptied?: object
}

const same = (value: unknown) => value
const ports = (protocol: z.ZodType) =>
  z
    .array(z.object({ port: z.int(), protocol }))
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['port', 'protocol'] })
const portLists = (protocol?: string) =>
  [[80], [80, 81], [81, 82]].map((list) => list.map((port) => ({ port, protocol })))
const text: Form = { schema: z.string(), values: ['', 'a', 'b c'], convert: same }
const url: Form = { schema: z.url(), values: ['https://a.test/', 'http://b.test:1/c'], convert: (v) => new URL(v).href }
const map: Form = {
  schema: z.record(z.string(), z.int()),
  values: [{ a: 1 }, { a: 2, b: 0 }],
  convert: same,
  emptied: {},
}

const KINDS = {
  text: [text, text],
  url: [url, url],
  map: [map, map],
  duration: [
    { schema: z.int(), values: [0, 1, 30], convert: (seconds) => `${seconds}s` },
    {
      schema: z.string(),
      values: ['0s', '1s', '30s'],
      convert: (duration) => Number(/^(\d+)s$/.exec(duration)![1]),
    },
  ],
  flag: [
    { schema: z.boolean(), values: [true, false], convert: (isOn) => (isOn ? 'On' : 'Off') },
    { schema: z.enum(['On', 'Off']), values: ['On', 'Off'], convert: (mode) => mode === 'On' },
  ],
  words: [
    { schema: z.string(), values: ['', 'a', 'a b'], convert: (line) => line.split(' ').filter(Boolean) },
    { schema: z.array(z.string()), values: [[], ['a'], ['a', 'b']], convert: (words) => words.join(' ') },
  ],
  nested: [
    { schema: z.int(), values: [0, 1, 2], convert: (size) => ({ size }) },
    { schema: z.object({ size: z.int() }), values: [{ size: 0 }, { size: 1 }], convert: ({ size }) => size },
  ],
  ports: [
    { schema: ports(z.string()), values: portLists('TCP'), convert: same, emptied: [] },
    {
      schema: ports(z.string().default('TCP')),
      values: [...portLists(), ...portLists('UDP')],
      convert: same,
      emptied: [],
      convertPart: (list) => list.map((item: Spec) => ({ protocol: 'TCP', ...item })),
    },
  ],
} satisfies Record<string, [Form, Form]>

const generatedField = fc
  .record({
    kind: fc.constantFrom(...(Object.keys(KINDS) as (keyof typeof KINDS)[])),
    isSwapped: fc.boolean(),
    isRenamed: fc.boolean(),
    presence: fc.constantFrom(
      ['required', 'required'],
      ['optional', 'optional'],
      ['default', 'default'],
      ['required', 'default'],
      ['default', 'required'],
      ['optional', 'none'],
      ['none', 'optional'],
    ),
  })
  // An apply cannot remove an item from what the hand-written webhook keeps in one annotation.
  .filter(
    ({ kind, presence }) => !(['map', 'ports'].includes(kind) && (presence as readonly string[]).includes('none')),
  )
type Field = typeof generatedField extends fc.Arbitrary<infer T> ? T : never

/** The fields of one version, each with its name in the other. */
function fieldsOf(fields: Field[], side: number) {
  return fields.flatMap(({ kind, isSwapped, isRenamed, presence }, index) => {
    const form: Form = KINDS[kind][isSwapped ? 1 - side : side]!
    const nameIn = (one: number) =>
      presence[one] === 'none' ? undefined : `${kind}${index}${isRenamed ? VERSIONS[one] : ''}`
    const name = nameIn(side)
    return name ? [{ ...form, index, name, other: nameIn(1 - side), presence: presence[side] }] : []
  })
}

function specSchema(fields: Field[], side: number) {
  const shape = fieldsOf(fields, side).map(({ name, schema, values, presence }) => {
    if (presence === 'default') return [name, schema.default(schema.parse(values[1]))]
    return [name, presence === 'optional' ? schema.optional() : schema]
  })
  return z.object({ id: z.string(), ...Object.fromEntries(shape) })
}

async function install(fields: Field[], isHandWritten: boolean) {
  const convertSpec =
    (side: number) =>
    ({ spec }: { spec: Spec }, kept: Kept) => {
      const converted: Spec = { id: spec.id }
      for (const { name, other, convert, convertPart = convert } of fieldsOf(fields, side)) {
        if (!other) kept.set(name, spec[name])
        else if (spec[name] !== undefined) converted[other] = convertPart(spec[name])
      }
      for (const { name, other } of fieldsOf(fields, 1 - side)) if (!other) converted[name] = kept.get(name)
      return { spec: converted }
    }
  const status = z.object({ count: z.int().optional() })
  const App = defineResource({
    group: `${uniqueName()}.example.com`,
    kind: 'App',
    plural: 'apps',
    storage: 'v1',
    versions: {
      v1: { spec: specSchema(fields, 0), status },
      v2: { spec: specSchema(fields, 1), status, convert: { toStorage: convertSpec(1), fromStorage: convertSpec(0) } },
    },
  })
  const handWritten = conversionWebhook({
    crd: App.crd.metadata.name,
    async convert(object: Spec, apiVersion) {
      const side = apiVersion.endsWith('v1') ? 1 : 0
      const [spec, annotations]: Spec[] = [{ id: object.spec?.id }, { ...object.metadata?.annotations }]
      for (const { name, other, convert, convertPart = convert, emptied } of fieldsOf(fields, side)) {
        const value = object.spec?.[name] === null ? emptied : object.spec?.[name]
        if (value !== undefined && other) spec![other] = convertPart(value)
        else if (value !== undefined) annotations![name] = JSON.stringify(value)
      }
      for (const { name } of fieldsOf(fields, 1 - side).filter(({ name: key }) => key in annotations!)) {
        spec![name] = JSON.parse(annotations![name])
        delete annotations![name]
      }
      const metadata = {
        ...object.metadata,
        annotations: Object.keys(annotations!).length > 0 ? annotations : undefined,
      }
      return { ...object, apiVersion, metadata, spec: object.spec && spec }
    },
  })
  const mutate = admissionWebhook({
    for: App,
    mutate: ({ metadata }) => void (metadata.labels = { ...metadata.labels, seen: 'yes' }),
  })
  await cluster.install(
    App.crd,
    isHandWritten ? [handWritten] : [App.conversionWebhook, mutate, admissionWebhook({ for: App })],
  )
  return VERSIONS.map((version) => App.client(cluster.kube, { namespace: 'default', version }))
}

const generatedWrite = fc.record({
  verb: fc.constantFrom('apply', 'apply', 'apply', 'patch', 'label', 'status'),
  side: fc.constantFrom(0, 1),
  fieldManager: fc.constantFrom('a', 'a', 'b'),
  /** The index of each field's value. A high one leaves the field out. */
  choices: fc.array(fc.nat(9), { minLength: 4, maxLength: 4 }),
})
type Write = typeof generatedWrite extends fc.Arbitrary<infer T> ? T : never

/** Returns the write's status code, and the spec that each version then shows. */
async function outcomeOf(
  clients: Awaited<ReturnType<typeof install>>,
  fields: Field[],
  name: string,
  write: Write,
  step: number,
) {
  const { verb, side, fieldManager, choices } = write
  const chosen = fieldsOf(fields, side)
    .filter(({ index, presence }) => choices[index]! < (presence === 'required' ? 9 : 5))
    .map(({ name: key, values, index }) => [key, values[choices[index]! % values.length]])
  const spec = { id: 'a', ...Object.fromEntries(chosen) }
  const [client, metadata] = [clients[side]!, { name }]
  const send = {
    apply: () => client.apply({ metadata, spec }, { fieldManager, force: true }),
    patch: () => client.patch(name, { spec }),
    label: () => client.patch(name, { metadata: { labels: { step: `${step}` } } }),
    status: () => client.status.apply({ metadata, status: { count: step } }, { fieldManager: 'operator', force: true }),
  }
  const codeOf = (error: KubeError) => error.code
  const code = await send[step === 0 ? 'apply' : verb]().then(() => 200, codeOf)
  const [v1, v2] = await Promise.all(clients.map((one) => one.get(name).then((object) => object.spec, codeOf)))
  return { code, v1, v2 }
}

test('defineResource stores and returns the same values as a hand-written webhook', { timeout: 600_000 }, async () => {
  const schemas = fc.array(generatedField, { minLength: 1, maxLength: 4 })
  const histories = fc.array(fc.array(generatedWrite, { minLength: 3, maxLength: 6 }), { minLength: 1, maxLength: 4 })
  await fc.assert(
    fc.property(schemas, histories, async (fields, objects) => {
      const [actual, expected] = await Promise.all([install(fields, false), install(fields, true)])
      for (const [index, writes] of objects.entries()) {
        for (const [step, write] of writes.entries()) {
          const run = (clients: typeof actual) => outcomeOf(clients, fields, `app-${index}`, write, step)
          expect(await run(actual), `app-${index}, write ${step}`).toEqual(await run(expected))
        }
      }
    }),
    { numRuns: 40, plugins: [fc.afterEach(() => cluster.reset())] },
  )
})

// Compares the CRDs of defineResource with the schema libraries. `KUBE_API=http://127.0.0.1:18080` runs these tests against
// a real server: see test/conformance/oracle/README.md.
import { isDeepStrictEqual } from 'node:util'
import { createKubeServer } from '@freshread/mock-server'
import { toStandardJsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { sample } from '../../../../../test/support/sample.ts'
import { type DefinedResource, builtIn, defineResource } from '../../extension.ts'
import { SCHEMAS } from './built-in.generated.ts'
import type { Version } from './resource-types.ts'
import { KubeClient, isKubeError, setCondition } from '../../index.ts'
import { randomSchema } from '../../../test/support/resources/random-schemas.ts'
import { oracleVersion } from '../../../../../test/support/real-server/files.ts'

const real = process.env['KUBE_API']
const kube = new KubeClient(
  real
    ? { baseURL: real }
    : { baseURL: 'http://kube.test', fetch: createKubeServer({ emulatedVersion: oracleVersion }).fetch },
)
// A real server delays each create by two seconds while the CRD is new.
vi.setConfig({ testTimeout: 120_000 })

let groups = 0
const names = () => ({ group: `g${++groups}-${process.pid}.example.com`, kind: 'Sample', plural: 'samples' })

async function install({ crd, client }: DefinedResource): Promise<void> {
  const crds = kube.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  await crds.create(crd, { fieldValidation: 'Strict' })
  onTestFinished(async () => void (await crds.delete(crd.metadata.name)))
  await vi.waitFor(() => client(kube).list().all(), { timeout: 30_000 })
}

const REJECTED = 'rejected'

/** Installs a CRD, and returns a function that gives the spec that the server would store. */
async function serverOf(schema: Version['spec']): Promise<(spec: unknown) => Promise<unknown>> {
  const resource: DefinedResource = defineResource({ ...names(), versions: { v1: { spec: schema } } })
  await install(resource)
  const client = resource.client(kube, { namespace: 'default' })
  return (spec) =>
    client.create({ metadata: { name: 'a' }, spec }, { dryRun: 'All', fieldValidation: 'Ignore' }).then(
      (created) => created.spec,
      (error: unknown) => (isKubeError(error) && error.code === 422 ? REJECTED : Promise.reject(error)),
    )
}

function parse(schema: Version['spec'], spec: unknown): unknown {
  const { issues, value } = schema['~standard'].validate!(spec) as { issues?: unknown; value?: unknown }
  return issues ? REJECTED : JSON.parse(JSON.stringify(value))
}

describe('random schemas', () => {
  const schemas = sample(randomSchema, { numRuns: 100 })
  // One CRD holds all the schemas, as optional fields.
  const fields = <T>(select: (schema: (typeof schemas)[number]) => T): Record<string, T> =>
    Object.fromEntries(schemas.map((schema, index) => [`f${index}`, select(schema)]))

  test.each([
    ['zod', z.object(fields(({ zod }) => zod.optional()))],
    ['valibot', toStandardJsonSchema(v.object(fields(({ valibot }) => v.optional(valibot))))],
  ])('the server accepts, defaults and prunes as %s does', async (library, schema) => {
    const store = await serverOf(schema)
    const results = []
    for (const [field, random] of Object.entries(fields((each) => each))) {
      const specs = sample(random.values, { numRuns: 12 }).map((value) => ({ [field]: value }))
      const compare = async (spec: object) => ({
        random,
        spec,
        expected: parse(schema, spec),
        actual: await store(spec),
      })
      results.push(...(await Promise.all(specs.map(compare))))
    }
    const disagreements = results
      .filter(({ expected, actual }) => !isDeepStrictEqual(expected, actual))
      .map(({ random, ...result }) =>
        JSON.stringify({ ...result, schema: z.toJSONSchema(random.zod, { io: 'input' }) }),
      )
    const rejected = results.filter(({ actual }) => actual === REJECTED).length
    console.log(`${library}: ${schemas.length} schemas, ${results.length} objects, ${rejected} rejected`)
    expect(disagreements).toEqual([])
    expect(rejected / results.length).toBeGreaterThan(0.2)
    expect(rejected / results.length).toBeLessThan(0.8)
  })
})

test('the server and zod differ as the manual says', async () => {
  const cat = z.object({ type: z.literal('cat'), lives: z.int() })
  const pet = z.discriminatedUnion('type', [cat, z.object({ type: z.literal('dog') })])
  const differences: Record<string, [schema: z.ZodType, value: unknown, isParsed: boolean, stored: unknown]> = {
    refinement: [z.string().refine((text) => text !== 'a'), 'a', false, 'a'],
    builtInType: [builtIn(z, 'Quantity'), 'much', true, REJECTED],
    nullIsPruned: [z.object({ a: z.int().optional() }), { a: null }, false, {}],
    nullIsDefaulted: [z.object({ a: z.int().default(1) }), { a: null }, false, { a: 1 }],
    strictObject: [z.strictObject({}), { a: 1 }, false, {}],
    otherAlternativeIsKept: [pet, { type: 'dog', lives: 1 }, true, { type: 'dog', lives: 1 }],
    otherAlternativeIsChecked: [pet, { type: 'dog', lives: 'one' }, true, REJECTED],
    url: [z.url(), '/path', false, '/path'],
    hostname: [z.hostname(), 'example.com.', true, REJECTED],
    // zod 4.6 accepts this number.
    nearMultiple: [z.number().multipleOf(3), 2 ** 53, false, REJECTED],
    whitespace: [z.string().regex(/^\s$/), '\u00a0', true, REJECTED],
    dot: [z.string().regex(/^.$/), '😀', false, '😀'],
    fractionInEnum: [z.literal([1, 2.5]), 1.5, false, 1.5],
  }
  const entries = Object.entries(differences)
  const store = await serverOf(
    z.object(Object.fromEntries(entries.map(([name, [schema]]) => [name, schema.optional()]))),
  )
  await Promise.all(
    entries.map(async ([name, [schema, value, isParsed, stored]]) => {
      expect.soft(schema.safeParse(value).success, name).toBe(isParsed)
      expect.soft(await store({ [name]: value }), name).toEqual(stored === REJECTED ? stored : { [name]: stored })
    }),
  )
})

test('the server accepts the schema of every built-in type', async () => {
  const types = Object.keys(JSON.parse(SCHEMAS)) as 'Pod'[]
  // The other types are parts of these.
  const outermost = types.filter((name) => !SCHEMAS.includes(`"$ref":"${name}"`))
  const crds = kube.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  const spec = z.object(Object.fromEntries(outermost.map((name) => [name, builtIn(z, name)])))
  const { crd } = defineResource({ ...names(), versions: { v1: { spec } } })
  const created = await crds.create(crd, { dryRun: 'All', fieldValidation: 'Strict' })
  expect(created.spec.versions).toEqual(crd.spec.versions)
})

test('an embedded type keeps its labels, and has its list types and quantities', async () => {
  const store = await serverOf(builtIn(z, 'PodTemplateSpec'))
  const metadata = { labels: { app: 'a' }, annotations: { note: 'b' } }
  const pod = (...containers: object[]) => ({ metadata, spec: { containers } })
  const resources = { limits: { cpu: 1, memory: '1.5Gi' } }
  const [stored, duplicate, badQuantity] = await Promise.all([
    store(pod({ name: 'a', resources, ports: [{ containerPort: 80 }], imagee: 'a' })),
    store(pod({ name: 'a' }, { name: 'a' })),
    store(pod({ name: 'a', resources: { limits: { memory: '1GB' } } })),
  ])
  expect(stored).toEqual(pod({ name: 'a', resources, ports: [{ containerPort: 80, protocol: 'TCP' }] }))
  expect(duplicate).toBe(REJECTED)
  expect(badQuantity).toBe(REJECTED)
})

test('a rule can read the fields that an empty default leaves to their own defaults', async () => {
  const range = z
    .object({ min: z.int().default(1), max: z.int().default(5) })
    .meta({ 'x-kubernetes-validations': [{ rule: 'self.min <= self.max' }] })
  const store = await serverOf(z.object({ range: range.prefault({}) }))
  const [defaulted, reversed] = await Promise.all([store({}), store({ range: { min: 6 } })])
  expect(defaulted).toEqual({ range: { min: 1, max: 5 } })
  expect(reversed).toBe(REJECTED)
})

test('the subresources, root rules, columns and selectable fields work', async () => {
  const Sample = defineResource({
    ...names(),
    versions: {
      v1: {
        spec: z.object({ color: z.string(), replicas: z.int32().default(1) }),
        status: z.object({ replicas: z.int32().optional(), conditions: builtIn(z, 'Conditions').optional() }),
        validations: [{ rule: 'self.metadata.name.size() <= 3', message: 'the name is too long' }],
        columns: [{ name: 'Color', type: 'string', jsonPath: '.spec.color' }],
        selectableFields: ['.spec.color'],
        scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' },
      },
    },
  })
  await install(Sample)
  const samples = Sample.client(kube, { namespace: 'default' })
  const create = (name: string) => samples.create({ metadata: { name }, spec: { color: name } })
  const [red] = await Promise.all([create('red'), create('tan'), expect(create('green')).rejects.toThrow('too long')])

  setCondition(red, { type: 'Ready', status: 'True', reason: 'Painted' })
  expect((await samples.status.update(red)).status).toEqual(red.status)
  const withoutReason = { status: { conditions: [{ ...red.status!.conditions![0], reason: '' }] } }
  await expect(samples.status.patch('red', withoutReason)).rejects.toThrow('status.conditions[0].reason')

  await samples.scale.patch('red', { spec: { replicas: 3 } })
  const { items } = await samples.list({ fieldSelector: 'spec.color=red' }).all()
  expect(items.map(({ spec }) => spec)).toEqual([{ color: 'red', replicas: 3 }])

  const path = `/apis/${Sample.group}/v1/namespaces/default/samples/red`
  const table = await kube.request({ method: 'GET', path, accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' })
  expect(table).toMatchObject({ rows: [{ cells: ['red', 'red'] }] })
})

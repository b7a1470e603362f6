import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { type StatusCondition, nextCondition } from '../../controller/objects/conditions.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ResourceClient } from './resource-client.ts'
import { crd as baseCrd } from '../../../../../test/support/objects.ts'

interface Thing extends KubeObject {
  status?: { conditions?: StatusCondition[]; others?: StatusCondition[]; count?: number }
}

const server = startTableServer()
// A schema without `message` causes a warning unless validation is strict.
const kube = server.client({ warn() {} })
const API_VERSION = 'messages.example.com/v1'
const STRICT = { fieldValidation: 'Strict' } as const
const string = { type: 'string' }

function conditionsSchema(message: object | undefined, extra: object = {}): object {
  const properties = { type: string, status: string, reason: string, lastTransitionTime: string, message }
  return { type: 'array', maxItems: 8, items: { type: 'object', properties, ...extra } }
}

const standard = conditionsSchema(string, { required: ['message'] })
const rule = { rule: '!has(self.message) || size(self.message) > 0', message: 'say something' }
const SCHEMAS = {
  minlength: conditionsSchema({ ...string, minLength: 1 }),
  pattern: conditionsSchema({ ...string, pattern: '.+' }),
  rule: conditionsSchema(string, { 'x-kubernetes-validations': [rule] }),
  undeclared: conditionsSchema(undefined),
  standard,
}

function definition(kind: string, conditions: object, hasSubresource: boolean): KubeObject {
  const status = { type: 'object', properties: { conditions, others: standard, count: { type: 'integer' } } }
  const schema = { openAPIV3Schema: { type: 'object', properties: { status } } }
  const version = { schema, subresources: hasSubresource ? { status: {} } : {} }
  return baseCrd(kind, { group: 'messages.example.com', scope: 'Cluster', versions: [version] })
}

beforeAll(async () => {
  const entries = Object.entries(SCHEMAS)
  await kube.apply(
    entries.flatMap(([name, schema]) => [definition(name, schema, true), definition(`plain${name}`, schema, false)]),
    { fieldManager: 'test' },
  )
})
afterAll(() => server.close())

const ready = (): StatusCondition => nextCondition({}, { type: 'Ready', status: 'True', reason: 'Available' })

/** Creates an object with an empty list of conditions. Returns it with a condition that has not been written. */
async function prepare(kind: string): Promise<[ResourceClient<Thing>, Thing]> {
  const things = await kube.kind<Thing>(API_VERSION, kind)
  const created = await things.create({ metadata: { generateName: 'a-' } })
  const writer = kind.startsWith('plain') ? things : things.status
  const { metadata } = await writer.patch(created.metadata!.name!, { status: { conditions: [] } })
  const { name, resourceVersion } = metadata!
  const thing = {
    apiVersion: API_VERSION,
    kind,
    metadata: { name, resourceVersion },
    status: { conditions: [ready()] },
  }
  return [things, thing as Thing]
}

type Write = (things: ResourceClient<Thing>, thing: Thing, name: string) => Promise<Thing>
const add = (path: string, value: unknown) => [{ op: 'add', path, value }]
const FORCE = { fieldManager: 'test', force: true }

const SUBRESOURCE_WRITES: Record<string, Write> = {
  'status.update': (things, thing) => things.status.update(thing, STRICT),
  'status.update of a deep copy': (things, thing) => things.status.update(structuredClone(thing), STRICT),
  'status.apply': (things, thing) => things.status.apply(thing, FORCE),
  'a merge patch': (things, { status }, name) => things.status.patch(name, { status }, 'merge', STRICT),
  'a patch as text': (things, { status }, name) =>
    things.status.patch(name, JSON.stringify({ status }), 'merge', STRICT),
  'a JSON patch of the status': (things, { status }, name) =>
    things.status.patch(name, add('/status', status), 'json', STRICT),
  'a JSON patch of one condition': (things, _, name) =>
    things.status.patch(name, add('/status/conditions/-', ready()), 'json', STRICT),
  'kube.request': (things, body, name) => {
    const path = `/apis/${API_VERSION}/${things.name}/${name}/status`
    return kube.request({ method: 'PUT', path, query: STRICT, body })
  },
}

const OBJECT_WRITES: Record<string, Write> = {
  create: (things, { status }) => things.create({ metadata: { generateName: 'b-' }, status: status! }, STRICT),
  update: (things, thing) => things.update(thing, STRICT),
  apply: (things, thing) => things.apply(thing, FORCE),
  createOrUpdate: (things, thing) => things.createOrUpdate(thing, (stored) => ({ ...stored, status: thing.status! })),
  'kube.apply': async (_, thing) => (await kube.apply(thing, FORCE))[0]!,
}

describe.each(Object.keys(SCHEMAS))('a condition without a message, with the schema "%s"', (schema) => {
  const writes = [
    ...Object.entries(SUBRESOURCE_WRITES).map(([name, write]) => [name, schema, write] as const),
    ...Object.entries(OBJECT_WRITES).map(([name, write]) => [name, `plain${schema}`, write] as const),
  ]
  it.each(writes)('is stored by %s', async (_, kind, write) => {
    const [things, thing] = await prepare(kind)
    const { status } = await write(things, thing, thing.metadata!.name!)
    const expected = { ...ready(), lastTransitionTime: expect.any(String) }
    expect(status?.conditions).toEqual([{ ...expected, message: schema === 'standard' ? '' : undefined }])
    expect(thing.status?.conditions?.[0]?.message).toBe('')
  })
})

it.each(['minlength', 'rule', 'undeclared'])(
  'keeps the messages that another list requires, beside "%s"',
  async (kind) => {
    const [things, thing] = await prepare(kind)
    const { status } = await things.status.update({ ...thing, status: { ...thing.status, others: [ready()] } }, STRICT)
    expect(status?.others?.[0]?.message).toBe('')
  },
)

it('does not repeat a write that fails for another reason', async () => {
  const [things, thing] = await prepare('standard')
  const invalid = { ...thing, status: { ...thing.status, count: 'many' as never } }
  server.sent.length = 0
  await expect(things.status.update(invalid)).rejects.toThrow('status.count')
  expect(server.sent).toHaveLength(1)
})

it('does not blame a required message for another mistake in a condition', async () => {
  const [things, thing] = await prepare('standard')
  const invalid = { ...thing, status: { conditions: [{ ...ready(), reason: 7 as never }] } }
  const error = await things.status.update(invalid).catch(String)
  expect(error).toContain('conditions[0].reason')
  expect(error).not.toContain('Required value')
})

it('still fails if the schema lacks a message that is not empty', async () => {
  const [things, thing] = await prepare('undeclared')
  const conditions = [ready(), { ...ready(), type: 'Other', message: 'mine' }]
  await expect(things.status.update({ ...thing, status: { conditions } }, STRICT)).rejects.toThrow(
    'conditions[1].message',
  )
})

describe('with a rule on the whole object, and a condition outside a list', () => {
  let things: ResourceClient
  beforeAll(async () => {
    const single = (SCHEMAS.minlength as { items: object }).items
    const status = {
      type: 'object',
      properties: { conditions: conditionsSchema(string), single, count: { type: 'integer' } },
    }
    const whole =
      "!has(self.status) || !has(self.status.conditions) || self.status.conditions.all(c, !has(c.message) || c.message != '')"
    const crd = definition('whole', standard, true) as KubeObject & { spec: { versions: { schema: object }[] } }
    const validations = [{ rule: whole, message: 'blank text is not allowed' }]
    crd.spec.versions[0]!.schema = {
      openAPIV3Schema: { type: 'object', properties: { status }, 'x-kubernetes-validations': validations },
    }
    await kube.apply(crd, { fieldManager: 'test' })
    things = await kube.kind(API_VERSION, 'whole')
    await things.create({ metadata: { name: 'web' } })
  })

  it('stores a condition that the rule rejects', async () => {
    const stored = await things.status.patch('web', { status: { conditions: [ready()] } })
    expect(stored).toMatchObject({ status: { conditions: [{ type: 'Ready' }] } })
  })

  it("removes the condition's previous message in a merge patch", async () => {
    await things.status.patch('web', { status: { single: { ...ready(), message: 'disk full' } } })
    expect(await things.status.patch('web', { status: { single: ready() } })).not.toHaveProperty(
      'status.single.message',
    )
  })
})

it.each([
  ['minlength', 1],
  ['standard', 0],
])('two writes for the schema %s cause %i warnings about the removed message', async (kind, count) => {
  const warnings: string[] = []
  const things = await server.client({ warn: (message) => warnings.push(message) }).kind<Thing>(API_VERSION, kind)
  for (const _ of [1, 2]) await things.status.update((await prepare(kind))[1])
  expect(warnings).toEqual(
    Array(count).fill(expect.stringContaining(`empty "message" in ${kind}s.messages.example.com`)),
  )
})

import { inParallel } from './fields.ts'
import type { Pair } from './pair.ts'
import { propertySchemas, VALUES, type Schema } from './property-schemas.ts'
import type { Rules } from './rules.ts'

const GROUP = 'differential.example'
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const MERGE = 'application/merge-patch+json'
const APPLY = 'application/apply-patch+yaml'
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'
/** How many property schemas are tested in one CRD. */
const PROPERTIES = 40

/**
 * Creates CRDs that combine every schema keyword with every type, and compares how both servers handle valid and
 * invalid values. It covers creates, updates, and objects that were stored before the schema was added.
 *
 * @param only selects the schemas whose JSON contains this string
 */
export async function compareDefinitions(pair: Pair, rules: Rules, only: string): Promise<void> {
  const accepted: Schema[] = []
  const schemas = propertySchemas().filter((schema) => JSON.stringify(schema).includes(only))
  await inParallel(schemas, async (schema) => {
    const body = definition('tries', { type: 'object', properties: { f: schema } })
    const answers = await pair.send({ method: 'POST', path: `${DEFINITIONS}?dryRun=All`, body })
    rules.add(`definition ${JSON.stringify(schema)}`, answers)
    if (answers.real.status === 201 && answers.ours.status === 201) accepted.push(schema)
  })
  for (let i = 0; i < accepted.length; i += PROPERTIES) {
    await compareKind(pair, rules, `kind${i / PROPERTIES}s`, accepted.slice(i, i + PROPERTIES))
  }
}

async function compareKind(pair: Pair, rules: Rules, plural: string, schemas: readonly Schema[]): Promise<void> {
  const place = `${DEFINITIONS}/${plural}.${GROUP}`
  const collection = `/apis/${GROUP}/v1/namespaces/default/${plural}`
  await pair.send({ method: 'POST', path: DEFINITIONS, body: definition(plural, LOOSE) })
  await pair.settled(place)
  await pair.until({ method: 'GET', path: collection }, ({ status }) => status === 200)
  const fields = schemas.map((schema, i) => ({ schema, name: `f${i}` }))
  const object = (name: string, spec: Schema): Schema => ({
    apiVersion: `${GROUP}/v1`,
    kind: kindOf(plural),
    metadata: { name },
    spec,
  })
  const stored = VALUES.map((value, i) => object(`v${i}`, Object.fromEntries(fields.map(({ name }) => [name, value]))))
  await inParallel(stored, async (body) =>
    rules.add('stored', await pair.send({ method: 'POST', path: collection, body })),
  )

  const properties = Object.fromEntries(fields.map(({ name, schema }) => [name, schema]))
  const { spec } = definition(plural, { type: 'object', properties })
  await pair.send({ method: 'PATCH', path: place, type: MERGE, body: { spec } })
  const unknown = { method: 'POST', path: `${collection}?dryRun=All`, body: object('a', { no: 1 }) }
  await pair.until(unknown, ({ text }) => !text.includes('"no":1'))

  await inParallel(stored, async (body) => {
    const { name } = body['metadata'] as { readonly name: string }
    const at = `${collection}/${name}`
    const compareRequest = async (label: string, asked: Parameters<Pair['send']>[0]): Promise<void> =>
      rules.add(`${label} ${JSON.stringify(VALUES[Number(name.slice(1))])}`, await pair.send(asked), true)
    await compareRequest('read', { method: 'GET', path: at })
    await compareRequest('print', { method: 'GET', path: at, accept: TABLE })
    const labels = { metadata: { labels: { a: 'b' } } }
    await compareRequest('label', { method: 'PATCH', path: `${at}?dryRun=All`, type: MERGE, body: labels })
  })
  const tries = fields.flatMap((field) => VALUES.map((value) => ({ ...field, value })))
  await inParallel(tries, async ({ name, schema, value }) => {
    const label = `${JSON.stringify(schema)} = ${JSON.stringify(value)}`
    const body = object('a', { [name]: value })
    rules.add(`create ${label}`, await pair.send({ method: 'POST', path: `${collection}?dryRun=All`, body }), true)
    const patch = {
      method: 'PATCH',
      path: `${collection}/v0?dryRun=All`,
      type: MERGE,
      body: { spec: { [name]: value } },
    }
    rules.add(`change ${label}`, await pair.send(patch), true)
    const apply = { method: 'PATCH', path: `${collection}/a?dryRun=All&fieldManager=a`, type: APPLY, body }
    rules.add(`apply ${label}`, await pair.send(apply), true)
  })
  await pair.send({ method: 'DELETE', path: place })
}

const LOOSE: Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }

function kindOf(plural: string): string {
  return plural.replace(/^k/, 'K').replace(/s$/, '')
}

function definition(plural: string, spec: Schema): Schema & { readonly spec: Schema } {
  const kind = kindOf(plural)
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      scope: 'Namespaced',
      names: { plural, singular: kind.toLowerCase(), kind, listKind: `${kind}List` },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  }
}

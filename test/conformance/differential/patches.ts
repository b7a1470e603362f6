import { allFields, type Field, type JsonObject } from '../bounds/fields.ts'
import { inParallel, named } from './fields.ts'
import type { PairRequest, Pair } from './pair.ts'
import { valueAt, withValue } from './field-path.ts'
import type { Rules } from './rules.ts'
import { ABSENT, valuesFor } from './values.ts'

/** How many values are tried in each field. The choice of values rotates from field to field. */
const VALUES = 3

/**
 * Compares merge, strategic and JSON patches and server-side apply for every field of every built-in kind. Each patch
 * is a dry run on an object that has two field managers.
 *
 * @param only selects the fields whose name or collection path contains this string
 */
export async function comparePatches(pair: Pair, rules: Rules, only: string): Promise<void> {
  const fields = allFields().filter(({ name, collection }) => `${collection} ${name}`.includes(only))
  for (const [object, ofObject] of Map.groupBy(fields, (field) => field.object)) {
    const { collection } = ofObject[0]!
    const stored = await applied(pair, rules, collection, named(object))
    if (stored === undefined) continue
    const { place, whole } = stored
    const patches = ofObject.flatMap((field, i) => [...patchesOf(field, i, place, whole)])
    await inParallel(patches, async ({ label, ...asked }) => rules.add(label, await pair.send(asked)))
    const removeFinalizers = { metadata: { finalizers: null } }
    await pair.send({ method: 'PATCH', path: place, type: 'application/merge-patch+json', body: removeFinalizers })
    await pair.send({ method: 'DELETE', path: `${place}?gracePeriodSeconds=0` })
  }
}

/**
 * Creates an object, and applies it again as the manager `first`. Returns its URL path and manifest, or `undefined` if
 * either server rejects the create.
 */
async function applied(
  pair: Pair,
  rules: Rules,
  collection: string,
  object: JsonObject,
): Promise<{ readonly place: string; readonly whole: JsonObject } | undefined> {
  const created = await pair.send({ method: 'POST', path: collection, body: object })
  if (created.real.status !== 201 || created.ours.status !== 201) return undefined
  const { apiVersion, kind, metadata } = JSON.parse(created.real.text) as JsonObject
  const { name } = metadata as { readonly name: string }
  const place = `${collection}/${name}`
  const whole = { ...object, apiVersion, kind, metadata: { ...(object['metadata'] as object), name } }
  await pair.settled(place)
  const asked = {
    method: 'PATCH',
    path: `${place}?fieldManager=first&force=true`,
    type: 'application/apply-patch+yaml',
  }
  rules.add(`${collection} applied`, await pair.send({ ...asked, body: whole }))
  return { place, whole }
}

interface Patch extends PairRequest {
  readonly label: string
}

function* patchesOf(
  { name, schema, object, path }: Field,
  seed: number,
  place: string,
  whole: JsonObject,
): Generator<Patch> {
  const values = valuesFor(schema, valueAt(object, path)).filter((value) => value !== ABSENT)
  const target = `${place}${path[0] === 'status' ? '/status' : ''}`
  const pointer = `/${path.map((key) => key.replaceAll('~', '~0').replaceAll('/', '~1')).join('/')}`
  for (let i = 0; i < Math.min(VALUES, values.length); i++) {
    const value = values[(seed + i) % values.length]
    const of = (type: string, body: unknown, query = ''): Patch => ({
      label: `${type} ${name} = ${JSON.stringify(value).slice(0, 60)}`,
      method: 'PATCH',
      path: `${target}?dryRun=All${query}`,
      type: `application/${type}`,
      body,
    })
    const change = withValue({}, path, value)
    yield of('merge-patch+json', change)
    yield of('strategic-merge-patch+json', change)
    const op = ['add', 'replace', 'remove', 'test'][(seed + i) % 4]
    yield of('json-patch+json', [{ op, path: pointer, value }])
    const { apiVersion, kind, metadata } = whole as { readonly metadata: { readonly name: string } } & JsonObject
    const applied = withValue({ apiVersion, kind, metadata: { name: metadata.name } }, path, value)
    yield of('apply-patch+yaml', applied, '&fieldManager=second')
    yield of('apply-patch+yaml', applied, '&fieldManager=second&force=true')
    yield of('apply-patch+yaml', applied, '&fieldManager=first')
  }
}

import { allFields, type Field, type JsonObject } from '../bounds/fields.ts'
import type { Pair } from './pair.ts'
import { valueAt, withValue } from './field-path.ts'
import type { Rules } from './rules.ts'
import { ABSENT, valuesFor } from './values.ts'

/** The number of concurrent requests. */
const PARALLEL = 8

/**
 * Compares how both servers handle valid and invalid values in every field of every built-in kind, on create and on
 * update. These writes are dry runs. Only the objects that the updates start from are stored.
 *
 * @param only selects the fields whose name or collection path contains this string
 */
export async function compareFields(pair: Pair, rules: Rules, only: string): Promise<void> {
  const fields = allFields().filter(({ name, collection }) => `${collection} ${name}`.includes(only))
  for (const [collection, ofKind] of Map.groupBy(fields, (field) => field.collection)) {
    const tries = ofKind.flatMap((field) => triesOf(field).map((value) => ({ field, value })))
    await inParallel(tries, async ({ field, value }) => {
      const body = withValue(named(field.object), field.path, value)
      const path = `${collection}?dryRun=All`
      rules.add(labelOf(field, value), await pair.send({ method: 'POST', path, body }))
    })
    for (const [object, sameObject] of Map.groupBy(tries, ({ field }) => field.object)) {
      await compareChanges(pair, rules, collection, named(object), sameObject)
    }
  }
}

interface Mutation {
  readonly field: Field
  readonly value: unknown
}

/** Creates an object, compares a dry-run update for each field value, and then deletes the object. */
async function compareChanges(
  pair: Pair,
  rules: Rules,
  collection: string,
  object: JsonObject,
  tries: readonly Mutation[],
): Promise<void> {
  const created = await pair.send({ method: 'POST', path: collection, body: object })
  rules.add(`${collection} create`, created)
  const { metadata } = JSON.parse(created.real.text) as { readonly metadata?: { readonly name?: string } }
  if (created.real.status !== 201 || created.ours.status !== 201 || metadata?.name === undefined) return
  const place = `${collection}/${metadata.name}`
  const held = await pair.settled(place)
  await inParallel(tries, async ({ field, value }) => {
    const path = `${place}${field.path[0] === 'status' ? '/status' : ''}?dryRun=All`
    const change = (stored: JsonObject): JsonObject => withValue(stored, field.path, value)
    rules.add(`change ${labelOf(field, value)}`, await pair.sendChanged({ method: 'PUT', path }, held, change))
  })
  const removeFinalizers = { metadata: { finalizers: null } }
  await pair.send({ method: 'PATCH', path: place, type: 'application/merge-patch+json', body: removeFinalizers })
  await pair.send({ method: 'DELETE', path: `${place}?gracePeriodSeconds=0` })
}

export function named(object: JsonObject): JsonObject {
  const metadata = { ...(object['metadata'] as JsonObject | undefined) }
  delete metadata['namespace']
  return { ...object, metadata }
}

function triesOf({ schema, object, path }: Field): readonly unknown[] {
  return valuesFor(schema, valueAt(object, path))
}

function labelOf({ name }: Field, value: unknown): string {
  return `${name} = ${value === ABSENT ? 'absent' : JSON.stringify(value).slice(0, 60)}`
}

export async function inParallel<T>(items: readonly T[], run: (item: T) => Promise<void>): Promise<void> {
  const left = items.values()
  await Promise.all(
    Array.from({ length: PARALLEL }, async () => {
      for (const item of left) await run(item)
    }),
  )
}

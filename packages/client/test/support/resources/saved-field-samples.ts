/*
 * The objects whose saved fields release 0.13.0 has recorded, with `record-saved-fields.ts`. It converted each sample's
 * spec from v2 to v1, once for each storage version, and ignored `kept`. The records depend on the samples, so do not
 * change one.
 */
import { readFileSync } from 'node:fs'
import { z } from 'zod'
import { certificate } from './evolutions.ts'
import { type Release, type Spec, image, keyed, same } from './release.ts'

export interface Sample extends Release {
  /** The spec in v2. */
  readonly spec: Spec
}

const [text, int] = [z.string().optional(), z.int().optional()]
const onlyImage = (spec: Spec): Spec => ({ image: spec.image })

const LISTS = {
  'with keys': keyed,
  'without keys': (item: z.ZodObject): z.ZodType => z.array(item),
}
export const LIST_TYPES: string[] = Object.keys(LISTS)

function privateKey(schema: z.ZodType, value: Spec): Sample {
  return {
    v1: { keySize: int },
    v2: { privateKey: schema.optional() },
    to: (spec) => ({ keySize: spec.privateKey?.size }),
    from: ({ keySize }) => ({ privateKey: keySize && { size: keySize } }),
    spec: { privateKey: { ...value, rotationPolicy: 'Always' } },
  }
}

const key = z.object({ size: int, rotationPolicy: text })
const exclusive = [{ rule: '!(has(self.size) && has(self.rotationPolicy))' }]

/** v1 shows only the metric of the type `cpu`. */
function metrics(list: z.ZodType, types: string[]): Sample {
  return {
    v1: { target: int },
    v2: { metrics: list.optional() },
    to: (spec) => ({ target: spec.metrics?.find(({ type }: Spec) => type === 'cpu')?.target }),
    from: (spec) => ({ metrics: spec.target && [{ type: 'cpu', target: spec.target }] }),
    spec: { metrics: types.map((type) => ({ type, target: 80 })) },
  }
}

/** v1 lacks the `note` of each item. */
function notedItems(listOf: typeof keyed): Sample {
  const item = z.object({ port: z.int(), weight: z.int() })
  return {
    v1: { ports: listOf(item, 'port') },
    v2: { ports: listOf(item.extend({ note: text }), 'port') },
    to: (spec) => ({ ports: spec.ports?.map(({ port, weight }: Spec) => ({ port, weight })) }),
    from: same,
    spec: { ports: ['a', 'b'].map((note, at) => ({ port: at + 1, weight: 1, note })) },
  }
}

const backup = z.object({
  schedule: text,
  keep: z.int().default(7),
  retry: z.object({ limit: z.int().default(3) }).prefault({}),
  target: text,
  encryption: z.object({ bits: z.int().default(256) }).optional(),
  regions: z.record(z.string(), z.object({ copies: z.int().default(1) })).optional(),
})

const DEFAULTS = { keep: 7, retry: { limit: 3 } }
const DAILY = { ...DEFAULTS, schedule: 'daily' }

export const BACKUPS: Readonly<Record<string, Spec>> = {
  'no schedule': DEFAULTS,
  'only a schedule': DAILY,
  'a number': { ...DAILY, keep: 30 },
  'a nested number': { ...DAILY, retry: { limit: 5 } },
  'a string': { ...DAILY, target: 's3' },
  'an object of defaults': { ...DAILY, encryption: { bits: 256 } },
  'a map of defaults': { ...DAILY, regions: { eu: { copies: 1 } } },
}

/** The spec around a database's fields, by the place that holds them. */
export const PLACES: Readonly<Record<string, (fields: Spec) => Spec>> = {
  'a field': (fields) => ({ db: { name: 'a', ...fields } }),
  'a list with keys': (fields) => ({ db: [{ name: 'a', ...fields }] }),
  'a list without keys': (fields) => ({ db: [{ name: 'a', ...fields }] }),
}

/** v1 shows only the `schedule` of a database's `backup`. */
function database(place: string, value: Spec): Sample {
  const schemaOf = (item: z.ZodObject): z.ZodRawShape => ({
    db: place === 'a field' ? item : LISTS[place.replace('a list ', '') as 'with keys'](item, 'name'),
  })
  const each =
    (map: typeof same) =>
    ({ db }: Spec): Spec => ({ db: Array.isArray(db) ? db.map(map) : db && map(db) })
  return {
    v1: schemaOf(z.object({ name: image, schedule: text })),
    v2: schemaOf(z.object({ name: image, backup: backup.optional() })),
    to: each((db) => ({ name: db.name, schedule: db.backup?.schedule })),
    from: each(({ name, schedule }) => ({ name, backup: schedule && { schedule } })),
    spec: PLACES[place]!({ backup: value }),
  }
}

export const SAMPLES: Readonly<Record<string, Sample>> = {
  certificate: { ...certificate, spec: { privateKey: { size: 1, rotationPolicy: 'Always' } } },
  tier: {
    v1: { image },
    v2: { image, tier: text },
    to: onlyImage,
    from: onlyImage,
    spec: { image: 'a', tier: 'Fast' },
  },
  password: {
    v1: { hash: text },
    v2: { password: text },
    to({ password }, kept) {
      const hash = kept.get('hash')
      return { hash: password === undefined ? hash : `hash of ${password.length}` }
    },
    from({ hash }, kept) {
      kept.set('hash', hash)
      return {}
    },
    spec: { password: 'hunter2' },
  },
  'a rounded value': {
    v1: { minutes: z.int() },
    v2: { seconds: z.int(), extra: z.unknown().optional() },
    to: ({ seconds }) => ({ minutes: seconds && Math.floor(seconds / 60) }),
    from: ({ minutes }) => ({ seconds: minutes && minutes * 60 }),
    spec: { seconds: 90, extra: { a: [1], b: null } },
  },
  'a fallback': {
    v1: { id: image },
    v2: { id: image, title: image },
    to: ({ id }) => ({ id }),
    from: ({ id }) => ({ id, title: id }),
    spec: { id: 'a', title: 'Mine' },
  },
  'a value that v1 rejects': {
    storage: 'v2',
    v1: { size: z.int() },
    v2: { size: z.int(), note: text },
    to: ({ size }) => ({ size }),
    from(spec) {
      if (spec.size > 10) throw new Error('at most 10')
      return spec
    },
    spec: { size: 50, note: 'hi' },
  },
  'an ordered list': {
    v1: { env: z.record(image, image) },
    v2: { env: z.array(z.object({ name: image, value: image })) },
    to: ({ env }) => ({ env: env && Object.fromEntries(env.map(({ name, value }: Spec) => [name, value])) }),
    from: ({ env }) => ({ env: env && Object.entries(env).map(([name, value]) => ({ name, value })) }),
    spec: { env: ['HOST', 'DSN'].map((name) => ({ name, value: 'a' })) },
  },
  'the first item': {
    v1: { port: z.int() },
    v2: { backends: z.array(z.object({ port: z.int(), tls: z.boolean().optional() })) },
    to: ({ backends }) => ({ port: backends?.[0]?.port }),
    from: ({ port }) => ({ backends: port && [{ port }] }),
    spec: { backends: [{ port: 1, tls: true }, { port: 2 }] },
  },
  'a key without a size': privateKey(key, {}),
  'a key with a size': privateKey(key, { size: 2048 }),
  'a key with a required size': privateKey(key.extend({ size: z.int() }), { size: 2048 }),
  'a key with a CEL rule': privateKey(key.meta({ 'x-kubernetes-validations': exclusive }), {}),
  'a key with a property count': privateKey(key.meta({ maxProperties: 1 }), {}),
  'a key with oneOf': privateKey(key.meta({ oneOf: [{ required: ['size'] }, { required: ['rotationPolicy'] }] }), {}),
  ...Object.fromEntries(
    Object.entries(LISTS).flatMap(([list, listOf]) => [
      [`ports ${list}`, notedItems(listOf)],
      ...[['memory'], ['memory', 'cpu']].map((types) => [
        `metrics ${list}: ${types.join(', ')}`,
        metrics(listOf(z.object({ type: image, target: z.int() }), 'type'), types),
      ]),
    ]),
  ),
  ...Object.fromEntries(
    Object.keys(PLACES).flatMap((place) =>
      Object.entries(BACKUPS).map(([name, value]) => [`a backup in ${place}: ${name}`, database(place, value)]),
    ),
  ),
}

export interface SavedRecord {
  readonly name: string
  readonly storage: 'v1' | 'v2'
  /** The sample in v1. If that is the storage version, the server has stored it. Otherwise, a client has read it. */
  readonly object: { apiVersion: string; kind: string; metadata: Spec; spec: Spec }
}

export const RECORDS_FILE: URL = new URL('../../fixtures/saved-fields.jsonl', import.meta.url)

export function savedRecords(): SavedRecord[] {
  const lines = readFileSync(RECORDS_FILE, 'utf8').trimEnd().split('\n')
  return lines.map((line) => JSON.parse(line) as SavedRecord)
}

/** Returns a sample's recorded object in v1. */
export function recorded(name: string, storage: SavedRecord['storage']): SavedRecord['object'] {
  return savedRecords().find((record) => record.name === name && record.storage === storage)!.object
}

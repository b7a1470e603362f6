/*
 * People redact Secrets before they commit a dump, which often makes them invalid. A Secret is repaired only if it
 * lacks a required key or has failed to load. Only the values that the API server rejects are replaced.
 */
import type { KubeObject } from '@freshread/core'
import { validateSecretType } from '../../apiserver/registry/core/secret.ts'
import { mapAt } from '../../apiserver/resources/fields.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { decodeBase64 } from '../../lib/go/base64.ts'

/** Placeholders for the keys that must hold JSON. */
const DOCKER_CONFIGS: ReadonlyMap<string, string> = new Map([
  ['.dockercfg', '{}'],
  ['.dockerconfigjson', '{"auths":{}}'],
])

/** Patterns for a value that consists entirely of a redaction marker, such as `<redacted>` or `***`. */
const MARKERS: readonly RegExp[] = [
  /^[\W_]*(?:redacted|removed|omitted|hidden|masked|censored|scrubbed|snip)[\W_]*$/i,
  /^(?:[*#+x•-]{3,}|ENC\[.*\])$/i,
]

/** Matches signs of redaction within a value, such as `...`. They count as redaction only if the value is also invalid. */
const TRACES = /\b(?:redacted|removed|omitted|censored|truncated)\b|\.{3}|…|\*{3}|^<.*>$/i

/**
 * An invalid value of at least this many characters is probably a wrongly encoded credential, not a redaction note.
 * Such a value is replaced only if it contains a sign of redaction, such as `...`.
 */
const CREDENTIAL_LENGTH = 40

/** A Secret that can be stored, and a warning for each replaced value. */
export interface Repair {
  readonly secret: KubeObject
  readonly warnings: readonly string[]
}

/**
 * Replaces the redacted values of a Secret with valid ones. If the Secret did not come from a cluster, an invalid value
 * may simply be a mistake. Such a value counts as redacted only if it has a marker such as `***`.
 *
 * @param stored the existing Secret of the same name. Its values are used in preference to placeholders
 */
export function repairSecret(given: KubeObject, stored: KubeObject | undefined): Repair {
  const isDump = wasStored(given)
  const data = entriesOf(given['data'])
  const stringData = entriesOf(given['stringData'])
  if (data === undefined || stringData === undefined) return { secret: given, warnings: [] }
  const texts = new Map([...data].map(([key, value]) => [key, decoded(value)]))
  for (const [key, value] of stringData)
    texts.set(key, typeof value === 'string' ? value : value === null ? '' : undefined)
  const rejected = rejectedKeys(given, [...texts])
  const isWhollyMarked = hasTrace(given['data']) || hasTrace(given['stringData'])
  const storedData = entriesOf(stored?.['data'])
  const warnings = isWhollyMarked && rejected.length === 0 ? ['its data is redacted, so it was loaded without any'] : []
  for (const key of new Set([...rejected, ...texts.keys()])) {
    const value = stringData.get(key) ?? data.get(key)
    const text = texts.get(key)
    if (text !== undefined && !rejected.includes(key)) continue
    if (isWhollyMarked || hasTrace(value) || hasTrace(text) || (isDump && !mayBeCredential(value, text))) {
      const kept = storedData?.get(key)
      stringData.delete(key)
      data.set(key, kept ?? btoa(DOCKER_CONFIGS.get(key) ?? 'placeholder'))
      warnings.push(
        `data[${key}] is missing or redacted, so ${kept === undefined ? 'a placeholder' : 'the stored value'} is used`,
      )
    }
  }
  return { secret: { ...given, data: Object.fromEntries(data), stringData: Object.fromEntries(stringData) }, warnings }
}

/**
 * Whether a Secret from a cluster dump lacks a key that the Secret's type requires. Such a Secret could be stored, but
 * neither updated nor mounted.
 */
export function lacksRequiredKey(given: KubeObject): boolean {
  const keys = [given['data'], given['stringData']].flatMap((map) => [...(entriesOf(map)?.keys() ?? [])])
  const rejected = rejectedKeys(
    given,
    keys.map((key) => [key, '']),
  )
  return wasStored(given) && rejected.some((key) => !keys.includes(key))
}

/** Returns a warning for each value of a dumped Secret that looks redacted, but was valid and so was stored unchanged. */
export function redactionWarnings(given: KubeObject, stored: KubeObject): string[] {
  if (!wasStored(given)) return []
  const data = mapAt(stored, 'data')
  const texts = Object.keys(data).map((key) => [key, decoded(data[key])] as const)
  const isRequired = (key: string): boolean =>
    rejectedKeys(
      stored,
      texts.filter(([other]) => other !== key),
    ).includes(key)
  return texts
    .filter(([key, text]) => isMarker(data[key]) || isMarker(text) || (text === '' && isRequired(key)))
    .map(([key]) => `data[${key}] looks redacted`)
}

/**
 * Whether the metadata shows that the object came from a cluster. Any one of these fields is enough, because tools that
 * tidy a dump remove some of them.
 */
function wasStored({ metadata }: KubeObject): boolean {
  const { uid, resourceVersion, creationTimestamp, managedFields, annotations } = metadata
  const lastApplied = annotations?.['kubectl.kubernetes.io/last-applied-configuration']
  return [uid, resourceVersion, creationTimestamp, managedFields, lastApplied].some(Boolean)
}

/** Returns the keys that the Secret's type requires, but that are missing or invalid in `texts` (the decoded values). */
function rejectedKeys(secret: KubeObject, texts: readonly (readonly [string, string | undefined])[]): string[] {
  const data = Object.fromEntries(texts.map(([key, text]) => [key, new TextEncoder().encode(text).toBase64()]))
  return validateSecretType(secret, data).flatMap(({ field }) => /^data\[(.+)\]$/.exec(field)?.[1] ?? [])
}

/**
 * Returns the entries of `data` or `stringData`. If the whole field is redacted, as in `data: <redacted>`, the result
 * is empty. For any other value that is not a map, it returns undefined, and decoding reports the error later.
 */
function entriesOf(map: unknown): Map<string, unknown> | undefined {
  const isEmpty = map == null || map === '' || (Array.isArray(map) && map.length === 0)
  if (isEmpty || hasTrace(map)) return new Map()
  if (!isJsonObject(map)) return undefined
  return new Map(Object.entries(map as JsonObject).filter(([, value]) => value !== undefined))
}

function isMarker(value: unknown): boolean {
  return MARKERS.some((marker) => marker.test(textOf(value)))
}

function hasTrace(value: unknown): boolean {
  return isMarker(value) || TRACES.test(textOf(value))
}

function textOf(value: unknown): string {
  // Without quotes, YAML reads [REDACTED] as a list, and {REDACTED} as a key without a value. Extract the word from
  // both forms.
  const isBraced = isJsonObject(value) && Object.values(value).every((member) => member === null)
  const items: unknown[] = isBraced ? Object.keys(value) : [value].flat()
  return items.length === 1 && typeof items[0] === 'string' ? items[0].trim() : ''
}

/** Decodes a base64 value. Returns undefined if the value is absent or is not base64. */
function decoded(value: unknown): string | undefined {
  if (value === null) return ''
  try {
    return typeof value === 'string' ? new TextDecoder().decode(decodeBase64(value)) : undefined
  } catch {
    return undefined
  }
}

/** Whether a rejected value may be real data in the wrong form, such as PEM text, broken JSON or unpadded base64. */
function mayBeCredential(value: unknown, text: string | undefined): boolean {
  if (typeof value !== 'string') return value != null
  if (value.length >= CREDENTIAL_LENGTH || (text ?? value).trimStart().startsWith('{')) return true
  if (text !== undefined) return false
  try {
    return /^[ -~\n]+$/.test(atob(value))
  } catch {
    return false
  }
}

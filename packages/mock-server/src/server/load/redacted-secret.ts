/*
 * People redact Secrets before they commit a dump, which often makes them invalid. Only values that the API server would
 * reject are replaced, so a Secret that is valid always loads unchanged.
 */
import type { KubeObject } from '@freshread/core'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { decodeBase64 } from '../../lib/go/base64.ts'

/** The keys that a Secret's type requires. For basic-auth, either one is enough. */
const REQUIRED_KEYS: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['kubernetes.io/tls', ['tls.crt', 'tls.key']],
  ['kubernetes.io/ssh-auth', ['ssh-privatekey']],
  ['kubernetes.io/basic-auth', ['username', 'password']],
  ['kubernetes.io/dockercfg', ['.dockercfg']],
  ['kubernetes.io/dockerconfigjson', ['.dockerconfigjson']],
])

/** Placeholders for the keys that must hold JSON. */
const DOCKER_CONFIGS: ReadonlyMap<string, string> = new Map([
  ['.dockercfg', '{}'],
  ['.dockerconfigjson', '{"auths":{}}'],
])

/** Whole values that stand for removed data. */
const MARKERS: readonly RegExp[] = [
  /^[\W_]*(?:redacted|removed|omitted|hidden|masked|censored|scrubbed|snip)[\W_]*$/i,
  /^(?:[*#+x•-]{3,}|ENC\[.*\])$/i,
]

/** Signs of redaction within a value. They count only if the value is invalid. */
const TRACES = /\b(?:redacted|removed|omitted|censored|truncated)\b|\.{3}|…|\*{3}|^<.*>$/i

/** Text of this length is more likely a wrongly encoded credential than a note that one was removed. */
const CREDENTIAL_LENGTH = 40

/** A Secret that can be stored, and a warning for each redacted value. */
export interface Repair {
  readonly secret: KubeObject
  readonly warnings: readonly string[]
}

/**
 * Gives a redacted Secret the values that it needs to be valid. A manifest may simply be wrong, so there only a marker
 * such as `***` counts as a redaction.
 *
 * @param stored the Secret that this one replaces, whose values are preferred to placeholders
 */
export function repairSecret(given: KubeObject, stored: KubeObject | undefined): Repair {
  const isDump = wasStored(given)
  const data = entriesOf(given['data'])
  const stringData = entriesOf(given['stringData'])
  if (data === undefined || stringData === undefined) return { secret: given, warnings: [] }
  const required = requiredKeys(given, [...data.keys(), ...stringData.keys()])
  const isWhollyMarked = hasTrace(given['data']) || hasTrace(given['stringData'])
  const storedData = entriesOf(stored?.['data'])
  const warnings = isWhollyMarked && required.length === 0 ? ['its data is redacted, so it was loaded without any'] : []
  for (const key of new Set([...required, ...data.keys(), ...stringData.keys()])) {
    const plain = stringData.get(key)
    const value = plain ?? data.get(key)
    const text = typeof plain === 'string' ? plain : decoded(plain === null ? null : data.get(key))
    const isRequired = required.includes(key)
    if (isAccepted(key, text, isRequired)) {
      const isMarked = isMarker(value) || isMarker(text) || (isRequired && text === '')
      if (isDump && isMarked) warnings.push(`data[${key}] looks redacted`)
    } else if (isWhollyMarked || hasTrace(value) || hasTrace(text) || (isDump && !mayBeCredential(value, text))) {
      const kept = storedData?.get(key)
      stringData.delete(key)
      data.set(key, kept ?? btoa(DOCKER_CONFIGS.get(key) ?? 'placeholder'))
      warnings.push(
        `data[${key}] is missing or redacted, so ${kept === undefined ? 'a placeholder' : 'the stored value'} is used`,
      )
    }
  }
  const secret = { ...given, data: Object.fromEntries(data), stringData: Object.fromEntries(stringData) }
  return { secret: warnings.length > 0 ? secret : given, warnings }
}

/** Tools that tidy a dump remove some of these fields, so any one of them is enough. */
function wasStored({ metadata }: KubeObject): boolean {
  const { uid, resourceVersion, creationTimestamp, managedFields, annotations } = metadata
  const lastApplied = annotations?.['kubectl.kubernetes.io/last-applied-configuration']
  return [uid, resourceVersion, creationTimestamp, managedFields, lastApplied].some(Boolean)
}

function requiredKeys({ type }: KubeObject, present: readonly string[]): readonly string[] {
  const keys = REQUIRED_KEYS.get(type) ?? []
  return type === 'kubernetes.io/basic-auth' && keys.some((key) => present.includes(key)) ? [] : keys
}

/** Undefined for a value that is neither a map nor the redaction of one. Decoding reports it. */
function entriesOf(map: unknown): Map<string, unknown> | undefined {
  if (isJsonObject(map)) return new Map(Object.entries(map as JsonObject).filter(([, value]) => value !== undefined))
  const isEmpty = map == null || map === '' || (Array.isArray(map) && map.length === 0)
  return isEmpty || hasTrace(map) ? new Map() : undefined
}

function isMarker(value: unknown): boolean {
  return MARKERS.some((marker) => marker.test(textOf(value)))
}

function hasTrace(value: unknown): boolean {
  return isMarker(value) || TRACES.test(textOf(value))
}

function textOf(value: unknown): string {
  // YAML reads an unquoted [REDACTED] as a list.
  const text: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value
  return typeof text === 'string' ? text.trim() : ''
}

/** Undefined if the value is absent or not base64. */
function decoded(value: unknown): string | undefined {
  if (value === null) return ''
  try {
    return typeof value === 'string' ? new TextDecoder().decode(decodeBase64(value)) : undefined
  } catch {
    return undefined
  }
}

/** Whether the value needs no replacement. A broken Docker configuration is real data, which validation reports. */
function isAccepted(key: string, text: string | undefined, isRequired: boolean): boolean {
  if (text === undefined) return false
  if (!isRequired) return true
  if (DOCKER_CONFIGS.has(key)) return /^\s*(?:\{|null\s*$)/.test(text)
  return key !== 'ssh-privatekey' || text !== ''
}

/** Whether a rejected value may be real data with the wrong encoding, such as PEM text or base64 without padding. */
function mayBeCredential(value: unknown, text: string | undefined): boolean {
  if (typeof value !== 'string') return value != null
  if (value.length >= CREDENTIAL_LENGTH || value.startsWith('{')) return true
  if (text !== undefined) return false
  try {
    return /^[ -~\n]+$/.test(atob(value))
  } catch {
    return false
  }
}

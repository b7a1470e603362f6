/*
 * The annotations behind `kept`, which are a stored format:
 *
 *     kept.conversion.freshread.dev/rotationPolicy: {"format":1,"from":"v2","value":"Always"}
 *
 * `from` is the version of the object that had the value. The annotation is removed when a function reads it, or when the
 * object returns to that version. Keys do not name a version, so values outlast a change of the storage version.
 * `"stored":true` marks a value that was kept by a conversion to the storage version.
 * A name that is not valid in a key is shortened and gets a digest, and the annotation then has it in `name`.
 */
import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { digest } from '../../lib/digest.ts'
import { describeSecret, isRecord } from '../../lib/validate.ts'
import { KEPT_VALUES } from '../webhooks/conversion.ts'

const FORMAT = 1
const VALID_NAME = /^[a-z\d]([-\w.]{0,61}[a-z\d])?$/i

export interface KeptValue {
  readonly name: string
  readonly from: string
  readonly stored: boolean
  readonly value: unknown
}

export function keyOf(name: string): string {
  if (typeof name !== 'string') throw new TypeError(`a kept value's name must be a string, got ${describeSecret(name)}`)
  if (VALID_NAME.test(name)) return KEPT_VALUES + name
  const start = name.replace(/[^a-z\d]+/gi, '-').replace(/^-/, '') || 'x'
  return `${KEPT_VALUES}${start.slice(0, 50)}.${digest(` ${name}`)}0`
}

export function formatKept({ name, from, stored, value }: KeptValue): string {
  const content = { format: FORMAT, from, ...(stored && { stored }), ...(!VALID_NAME.test(name) && { name }), value }
  return stringifyJSON(content)
}

/** Returns an object's kept values by annotation key. A damaged annotation maps to `undefined`. */
export function keptValuesOf({ metadata }: KubeObject): Map<string, KeptValue | undefined> {
  const annotations = Object.entries(metadata?.annotations ?? {}).filter(([key]) => key.startsWith(KEPT_VALUES))
  return new Map(annotations.map(([key, text]) => [key, parseKept(key, text)]))
}

function parseKept(key: string, text: string): KeptValue | undefined {
  try {
    const content = parseJSON(text)
    if (!isRecord(content)) return undefined
    const { format, from, stored, name = key.slice(KEPT_VALUES.length), value } = content as Record<string, unknown>
    const isValid =
      format === FORMAT && typeof from === 'string' && value !== undefined && keyOf(name as string) === key
    return isValid ? { name: name as string, from, stored: stored === true, value } : undefined
  } catch {
    return undefined
  }
}

import { isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { areKeysSecret, hasSplitPrivateKey } from '../../protocol/redaction.ts'
import { groupKindOf } from './identity.ts'
import { LAST_APPLIED } from './take-over.ts'

const MASK = '***'

/** The fields of a Secret that a diff shows. All others are masked, because a manifest may misspell `stringData`. */
const PUBLIC_FIELDS: ReadonlySet<string> = /* @__PURE__ */ new Set([
  'apiVersion',
  'kind',
  'metadata',
  'type',
  'immutable',
])

/**
 * Returns a Secret without its values, and any other object as it is.
 *
 * @param other the other side of the diff. The mask of a changed value gets `suffix`, so that the diff shows the change
 */
export function maskSecret(object: KubeObject, other: KubeObject | undefined, suffix: 'before' | 'after'): KubeObject {
  if (groupKindOf(object) !== 'Secret') return object
  const maskMap = (map: object, counterpart: unknown, isSecret: (key: string, value: unknown) => boolean): object => {
    const others = new Map(Object.entries(counterpart ?? {}))
    const mask = (key: string, value: unknown): string =>
      others.has(key) && others.get(key) !== value ? `${MASK} (${suffix})` : MASK
    return Object.fromEntries(
      Object.entries(map).map(([key, value]) => [key, isSecret(key, value) ? mask(key, value) : value]),
    )
  }
  const isSplit = [object, other].some(hasSplitPrivateKey)
  const fields = Object.entries(object).map(([key, value]: [string, unknown]) => {
    if (PUBLIC_FIELDS.has(key)) return [key, value]
    if (!isRecord(value)) return [key, MASK]
    const map = maskMap(value, other?.[key as keyof KubeObject], () => true)
    // In malformed YAML, the lines of a private key can become field names, so mask such names too. They can appear in
    // a predicted diff, which the server has not validated.
    if (!isSplit && !areKeysSecret(Object.keys(map).filter((name) => /[^\w.-]/.test(name)))) return [key, map]
    return [key, Object.fromEntries(Object.values(map).map((mask, index) => [`${MASK} ${index + 1}`, mask]))]
  })
  const masked = Object.fromEntries(fields) as KubeObject
  const annotations = object.metadata?.annotations
  if (!annotations) return masked
  const safe = maskMap(annotations, other?.metadata?.annotations, isCopyOfSecret) as Record<string, string>
  return { ...masked, metadata: { ...object.metadata, annotations: safe } }
}

/** Whether an annotation holds a copy of the Secret. kubectl and other tools store the applied manifest that way. */
function isCopyOfSecret(key: string, value: unknown): boolean {
  return key === LAST_APPLIED || /\b(data|stringData)\\*"?\s*:/.test(String(value))
}

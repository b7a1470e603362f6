import type { KubeObject } from '@freshread/core'
import { goJSON, parseJSON } from '@freshread/core/apiserver'
import { compareTyped } from './compare.ts'
import type { FieldSet } from './field-set.ts'
import { toFieldSet } from './to-field-set.ts'
import { validateTyped } from './validate-typed.ts'
import type { Versioned } from './updater.ts'

/**
 * The annotation in which `kubectl apply` stores its last configuration
 * (`pkg/util/managedfields/internal/lastapplied.go`).
 */
const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'

/** The maximum total size of an object's annotations, in bytes (`pkg/api/validation: TotalAnnotationSizeLimitB`). */
const totalAnnotationSizeLimit = 256 * 1024

/** Returns the last-applied annotation of a client-side apply, if the object has one. */
export function lastAppliedOf(object: KubeObject): string | undefined {
  return object.metadata.annotations?.[lastAppliedAnnotation] || undefined
}

/**
 * Returns the fields that kubectl's server-side apply may take over without a conflict (`lastAppliedManager`). These are
 * the fields whose live value still equals the value in the last-applied annotation. Returns `undefined` if the
 * annotation is invalid, or has a different apiVersion from the live object.
 */
export function allowedConflicts(live: Versioned, lastApplied: string): FieldSet | undefined {
  try {
    const config = parseJSON(lastApplied) as KubeObject
    if (config.apiVersion !== live.apiVersion) return undefined
    validateTyped(config, live.atom, false)
    const { changed, removed } = compareTyped(config, live.value, live.atom)
    return toFieldSet(config, live.atom).difference(changed).difference(removed)
  } catch {
    return undefined
  }
}

/**
 * Updates the last-applied annotation (`lastAppliedUpdater`), so that client-side apply still works afterwards. If the
 * object's annotations would then exceed their size limit, removes the last-applied annotation instead.
 */
export function withLastApplied(object: KubeObject, applied: KubeObject): KubeObject {
  const { [lastAppliedAnnotation]: _, ...annotations } = applied.metadata?.annotations ?? {}
  const metadata = { ...applied.metadata, annotations }
  if (Object.keys(annotations).length === 0) delete (metadata as Partial<typeof metadata>).annotations
  // Match Go's encoder: sorted keys and a trailing newline.
  const text = `${goJSON(sorted({ ...applied, metadata }))}\n`
  const all: Record<string, string> = { ...object.metadata.annotations, [lastAppliedAnnotation]: text }
  let size = 0
  for (const name in all) size += byteLength(name) + byteLength(all[name]!)
  if (size > totalAnnotationSizeLimit) delete all[lastAppliedAnnotation]
  return { ...object, metadata: { ...object.metadata, annotations: all } }
}

const encoder = new TextEncoder()

function byteLength(text: string): number {
  return encoder.encode(text).length
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, inner]) => [name, sorted(inner)]),
  )
}

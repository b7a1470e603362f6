/*
 * Converts an object with a version's `convert` option. It calls one function once, and keeps only the values that the
 * function passes to `kept.set`.
 *
 * Two cases need further calls. If the function throws after it has read a kept value, which any client can edit, it runs
 * again without that value. If the object has saved fields, restoring them calls the opposite function.
 */
import { copyJSON, deepEqual, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { isRecord } from '../../lib/validate.ts'
import type { ObjectMeta } from '../../types.ts'
import { withAnnotations } from '../webhooks/conversion.ts'
import { roundLargeIntegers } from '../webhooks/large-integers.ts'
import { type KeptValue, formatKept, keptValuesOf, keyOf } from './kept.ts'
import { leavesOf, valueAt, withValue } from './paths.ts'
import type { Kept, Version } from './resource-types.ts'
import { withoutSaved } from './saved-fields/format.ts'
import { restoreSaved } from './saved-fields/restore.ts'
import { withoutNulls } from './schema/misfits.ts'
import { type Step, errorHandlerFor, checkAndPrune, isAtStorage, misfitsOf, resultOf } from './step.ts'

type Functions = NonNullable<Version['convert']>

export async function explicitStep(given: KubeObject, functions: Functions, step: Step): Promise<KubeObject> {
  const { from, to } = step
  const source = withoutSaved(withoutNulls({ metadata: {}, ...given }, from.schema) as KubeObject, from.savedAs)
  const result = await convert(withoutSaved(source, to.savedAs), functions, step)
  const opposite: Step = { ...step, from: to, to: from, isToStorage: false, report() {}, warn() {} }
  return restoreSaved(result, source, step, (object) => convert(object, functions, opposite))
}

async function convert(source: KubeObject, functions: Functions, step: Step): Promise<KubeObject> {
  const { from, report } = step
  const values = keptValuesOf(source)
  const read = new Set<string>()
  try {
    return await call(source, functions, step, values, read)
  } catch (cause) {
    // The function may have thrown because a client edited a `kept` annotation. Retry without the kept values that it
    // read, so that the object stays readable. Even `toStorage` runs during reads, if the storage version has changed.
    const suspects = [...read].filter((key) => values.get(key))
    if (suspects.length === 0) throw cause
    const others = new Map([...values].filter(([key]) => !suspects.includes(key)))
    const result = await call(source, functions, step, others, new Set())
    report(new Error(`${from.label} failed with ${suspects.join(', ')}, and ran again without that value`, { cause }))
    return result
  }
}

/** Calls the user's conversion function once. Adds the key of each kept value that it reads to `read`. */
async function call(
  source: KubeObject,
  functions: Functions,
  step: Step,
  values: ReadonlyMap<string, KeptValue | undefined>,
  read: Set<string>,
): Promise<KubeObject> {
  const { from, to, isToStorage, keepsWrongTypes } = step
  const hasSpec = valueAt(source, ['spec']) !== undefined
  const { value: rounded, restore: exact } = roundLargeIntegers({
    object: hasSpec ? source : { ...source, spec: {} },
    values: Object.fromEntries([...values].map(([key, kept]) => [key, kept?.value])),
  })
  const written = new Map<string, KeptValue>()
  const kept: Kept = {
    get<T>(name: string): T | undefined {
      read.add(keyOf(name))
      return copyJSON(rounded.values[keyOf(name)]) as T | undefined
    },
    set(name, value) {
      written.set(keyOf(name), { name, from: from.name, stored: isToStorage, value: exact(snapshot(name, value)) })
    },
  }
  const returned: unknown = await functions[from.direction](rounded.object as never, kept as never)
  let result = exact(resultOf(rounded.object, returned, from, to))

  if (!hasSpec && isBlank(valueAt(result, ['spec']))) result = withValue(result, ['spec'], undefined)
  const usesStored = [...read].some((key) => values.get(key) && (!isToStorage || values.get(key)!.stored))
  result = checkAndPrune(result, source, step, usesStored ? step.report : errorHandlerFor(step))
  // An edited annotation can produce values of the wrong type. Remove them, or clients could not decode the object. Go
  // in reverse order, so that list indexes stay valid.
  for (const { path, type } of usesStored && !keepsWrongTypes ? misfitsOf(result, to).toReversed() : []) {
    if (type) result = withValue(result, path, undefined)
  }
  return withAnnotations(result, annotationChanges(source, values, read, written, step))
}

/** Returns the changes to the `kept` annotations: each key maps to its new text, or to `undefined` for a removal. */
function annotationChanges(
  source: KubeObject,
  values: ReadonlyMap<string, KeptValue | undefined>,
  read: ReadonlySet<string>,
  written: ReadonlyMap<string, KeptValue>,
  { from, to, warn }: Step,
): Record<string, string | undefined> {
  const changes: Record<string, string | undefined> = {}
  for (const [key, kept] of values) {
    const isConsumed = read.has(key)
    const isBackInOwnVersion = kept?.from === to.name
    if (isConsumed && !kept) warn(`the annotation ${key} is damaged or has a newer format, so its value is dropped`)
    if (isConsumed || isBackInOwnVersion) changes[key] = undefined
  }
  const discarded = Object.keys(changes).find((key) => !read.has(key))
  // Warn if the conversion function ignored a kept value, but only for a complete object. A server-side apply also
  // converts partial objects, and the function may not need the value for those.
  if (discarded && isAtStorage(source)) warn(`${from.label} did not read the value in ${discarded}, so it is dropped`)
  for (const [key, kept] of written) {
    const unread = key in changes ? undefined : values.get(key)
    switch (classifyWrite(kept, unread, () => isSetThrough(source, key, from.apiVersion))) {
      case 'set':
        changes[key] = formatKept(kept)
        break
      case 'replace':
        warn(`${from.label} replaces a value of ${unread!.from} in ${key}; if the two differ in meaning, rename one`)
        changes[key] = formatKept(kept)
        break
      case 'clear':
      case 'clear-client-copy':
        changes[key] = undefined
        break
      case 'keep-unrestored':
        if (isAtStorage(source)) warn(`${from.name} lacks the value in ${key}; a write through ${to.name} restores it`)
        break
      case 'keep-third-version':
        break
    }
  }
  return changes
}

/** What a `kept.set` does to its annotation. */
type WriteCase =
  | 'set'
  /** Overwrites a different value, which no conversion function has read. */
  | 'replace'
  | 'clear'
  /** Removes the annotation, because a client wrote it through the storage version, which has a real field for it. */
  | 'clear-client-copy'
  /** Keeps the annotation for a later `kept.get`, because a webhook without `convert` has stored it unread. */
  | 'keep-unrestored'
  /** Keeps an annotation that belongs to neither of the two versions being converted. */
  | 'keep-third-version'

/**
 * Decides how a call of `kept.set` changes its annotation.
 * @param unread the annotation's existing value, if this conversion has neither read nor removed it
 */
function classifyWrite(written: KeptValue, unread: KeptValue | undefined, isSetByClient: () => boolean): WriteCase {
  if (written.value !== undefined) return unread && !deepEqual(unread.value, written.value) ? 'replace' : 'set'
  if (!unread) return 'clear'
  if (unread.from !== written.from) return 'keep-third-version'
  return !unread.stored && !written.stored && isSetByClient() ? 'clear-client-copy' : 'keep-unrestored'
}

/** Whether `managedFields` shows that a client wrote the annotation `key` through `apiVersion`. */
function isSetThrough({ metadata }: KubeObject, key: string, apiVersion: string): boolean {
  const path = ['fieldsV1', 'f:metadata', 'f:annotations', `f:${key}`]
  const entries = (metadata as ObjectMeta | undefined)?.managedFields ?? []
  return entries.some((entry) => entry.apiVersion === apiVersion && valueAt(entry, path) !== undefined)
}

/** Copies a kept value through JSON, because the conversion function may mutate it later. */
function snapshot(name: string, value: unknown): unknown {
  try {
    return value === undefined ? undefined : parseJSON(stringifyJSON(value))
  } catch (cause) {
    throw new TypeError(`kept.set: the value of "${name}" must be JSON: ${messageOf(cause)}`, { cause })
  }
}

function isBlank(value: unknown): boolean {
  return leavesOf(value).every((path) => isRecord(valueAt(value, path)))
}

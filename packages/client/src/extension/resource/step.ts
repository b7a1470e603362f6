// One step of a conversion, to or from the storage version: what the explicit form and the automatic form share.
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { convertedObject } from '../webhooks/conversion.ts'
import { fieldName, missingFields, schemaAt, valueAt, withValue } from './paths.ts'
import { type Misfit, misfits } from './schema/misfits.ts'
import type { Node } from './schema/nodes.ts'

/** One of the two versions of a step. */
export interface StepVersion {
  readonly name: string
  readonly apiVersion: string
  readonly schema: Node
  /** The versions with the same schemas, which share the fields that the automatic form saves. */
  readonly savedAs: readonly string[]
  /** The function that converts an object of this version to the other one. */
  readonly direction: 'toStorage' | 'fromStorage'
  /** Names that function in errors. */
  readonly label: string
  /** Describes the values of an object that its schema library rejects. */
  readonly problemsOf: (object: KubeObject) => Promise<string[]>
}

export interface Step {
  readonly from: StepVersion
  readonly to: StepVersion
  readonly isToStorage: boolean
  /** Logs each error once. */
  readonly report: (error: Error) => void
  /** Logs a warning about the object, once for each message. */
  readonly warn: (message: string) => void
  /** For an object that is only validated, and never returned. */
  readonly keepsWrongTypes: boolean
  /** The current time, if the API server has asked for the conversion and may store its result. */
  readonly now: number | undefined
}

export type Complain = (error: Error, mayFail: boolean) => void

/** Refusing a write loses nothing, but refusing a read fails every list. Only a step to the storage version may fail. */
export function complainIn({ isToStorage, report }: Step): Complain {
  return (error, mayFail) => {
    if (isToStorage && mayFail) throw error
    report(error)
  }
}

/** Builds the whole object from what the function of `from` has returned for `argument`. */
export function resultOf(argument: KubeObject, returned: unknown, from: StepVersion, to: StepVersion): KubeObject {
  const { spec, status } = argument as { spec?: unknown; status?: unknown }
  const converted = convertedObject(argument, returned, to.apiVersion)
  if (spec !== undefined && !('spec' in converted))
    throw new TypeError(`${from.direction} must return { spec, status }`)
  return { status, ...converted } as KubeObject
}

/** Complains of the values in a function's result that do not fit their version, and removes the unknown fields. */
export function fitted(
  converted: KubeObject,
  source: KubeObject,
  { from, to }: Pick<Step, 'from' | 'to'>,
  complain: Complain,
): KubeObject {
  const inResult = misfitsOf(converted, to)
  if (inResult.length === 0) return converted
  let result = converted
  // The source itself may have a field that only a newer CRD knows, or may not have been validated yet.
  const inSource = new Set(misfitsOf(source, from).map(describe))
  for (const misfit of inResult.filter((found) => !inSource.has(describe(found)))) {
    const problem = `the result of ${from.label} does not fit ${to.name}: ${describe(misfit)}`
    // A function that copies the other fields, as with `...rest`, also copies one that only its source has.
    const isCopy = !misfit.type && deepEqual(valueAt(result, misfit.path), valueAt(source, misfit.path))
    const isHarmless = isCopy && (!lacksRequired(result, to) || lacksRequired(source, from))
    complain(new TypeError(`${problem}; convert that field, or leave it out`), !isHarmless)
    // The server would drop the field, so a round trip must count it as lost.
    if (!misfit.type) result = withValue(result, misfit.path, undefined)
  }
  return result
}

export function lacksRequired(object: KubeObject, { schema }: StepVersion): boolean {
  return missingFields(object, schema).some((path) => !('default' in schemaAt(schema, path)))
}

export function misfitsOf(object: KubeObject, { schema }: { readonly schema: Node }): Misfit[] {
  return ['spec', 'status'].flatMap((part) => misfits(valueAt(object, [part]), schemaAt(schema, [part]), [part]))
}

export function describe({ path, type }: Misfit): string {
  return `${fieldName(path)} is not ${type ? `of the type ${type}` : 'in the schema'}`
}

/**
 * Whether the API server has just read the object from storage, or is about to store it. Admission and the parts of an apply
 * have a resourceVersion or lack a UID, except for the validating admission of a new object.
 */
export function isAtStorage({ metadata }: KubeObject): boolean {
  return Boolean(metadata?.uid) && !metadata?.resourceVersion
}

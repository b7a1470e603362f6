// Describes a step, which is one conversion to or from the storage version, and checks its result.
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { convertedObject } from '../webhooks/conversion.ts'
import { fieldName, missingFields, schemaAt, valueAt, withValue } from './paths.ts'
import { type Misfit, misfits } from './schema/misfits.ts'
import type { Node } from './schema/nodes.ts'

/** The source or target version of a conversion step. */
export interface StepVersion {
  readonly name: string
  readonly apiVersion: string
  readonly schema: Node
  /** The version names under which this version's fields may be saved: its own, and those with identical schemas. */
  readonly savedAs: readonly string[]
  /** The function that converts an object of this version to the other one. */
  readonly direction: 'toStorage' | 'fromStorage'
  /** The conversion function's name in error messages, such as "v1's toStorage". */
  readonly label: string
  /** Validates an object with this version's schema library, and returns a message for each invalid value. */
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
  /** Leaves values of the wrong type in the result. Set when the result is only validated, and never returned. */
  readonly keepsWrongTypes: boolean
}

type ErrorHandler = (error: Error, mayFail: boolean) => void

/**
 * Returns a handler for conversion errors. When converting to the storage version, the handler throws if `mayFail` is
 * true, because rejecting a write loses no data. When converting from the storage version, it only logs, because one
 * unreadable object would fail every list request.
 */
export function errorHandlerFor({ isToStorage, report }: Step): ErrorHandler {
  return (error, mayFail) => {
    if (isToStorage && mayFail) throw error
    report(error)
  }
}

/** Builds the whole converted object from a conversion function's argument and return value. */
export function resultOf(argument: KubeObject, returned: unknown, from: StepVersion, to: StepVersion): KubeObject {
  const { spec, status } = argument as { spec?: unknown; status?: unknown }
  const converted = convertedObject(argument, returned, to.apiVersion)
  if (spec !== undefined && !('spec' in converted))
    throw new TypeError(`${from.direction} must return { spec, status }`)
  return { status, ...converted } as KubeObject
}

/** Reports the values in a conversion's result that do not match the target schema, and removes unknown fields. */
export function checkAndPrune(
  converted: KubeObject,
  source: KubeObject,
  { from, to }: Pick<Step, 'from' | 'to'>,
  onError: ErrorHandler,
): KubeObject {
  const inResult = misfitsOf(converted, to)
  if (inResult.length === 0) return converted
  let result = converted
  // Ignore mismatches that the source object already had. That object may follow a newer CRD, or be unvalidated so far.
  const inSource = new Set(misfitsOf(source, from).map(describe))
  for (const misfit of inResult.filter((found) => !inSource.has(describe(found)))) {
    const problem = `the result of ${from.label} does not fit ${to.name}: ${describe(misfit)}`
    // Detect an unknown field that was copied unchanged from the source, as `...rest` does. That is usually harmless.
    const isCopy = !misfit.type && deepEqual(valueAt(result, misfit.path), valueAt(source, misfit.path))
    const isHarmless = isCopy && (!lacksRequired(result, to) || lacksRequired(source, from))
    onError(new TypeError(`${problem}; convert that field, or leave it out`), !isHarmless)
    // Remove an unknown field as the server would. Admission webhooks convert in process, without the server.
    if (!misfit.type) result = withValue(result, misfit.path, undefined)
  }
  return result
}

function lacksRequired(object: KubeObject, { schema }: StepVersion): boolean {
  return missingFields(object, schema).some((path) => !('default' in schemaAt(schema, path)))
}

export function misfitsOf(object: KubeObject, { schema }: { readonly schema: Node }): Misfit[] {
  return ['spec', 'status'].flatMap((part) => misfits(valueAt(object, [part]), schemaAt(schema, [part]), [part]))
}

export function describe({ path, type }: Misfit): string {
  return `${fieldName(path)} is not ${type ? `of the type ${type}` : 'in the schema'}`
}

/**
 * Whether the API server has just read the object from storage, or is about to store it. Such an object has a UID but
 * no resourceVersion. The only false positive is a new object during validating admission.
 */
export function isAtStorage({ metadata }: KubeObject): boolean {
  return Boolean(metadata?.uid) && !metadata?.resourceVersion
}

import { StatusError, type KubeObject } from '@freshread/core'
import { escapeLines } from '../../lib/terminal.ts'

/** An object that could not be loaded. */
export interface LoadFailure {
  /** The rejected object. */
  readonly object: KubeObject
  readonly file: string | undefined
  readonly error: Error
}

/**
 * Thrown by `load` when it rejected some objects. The error is a StatusError if the first object failed with a
 * StatusError, and a TypeError otherwise.
 */
export interface LoadError extends Error {
  readonly failures: readonly LoadFailure[]
  /** The objects that were stored successfully. */
  readonly loaded: readonly KubeObject[]
}

/** Whether an error is a {@link LoadError}, which lists the rejected objects and the stored ones. */
export function isLoadError(error: unknown): error is LoadError {
  const { failures, loaded } = Object(error) as Partial<LoadError>
  return Array.isArray(failures) && Array.isArray(loaded)
}

/** Names an object in a message: `Pod default/web in file:///pods.yaml`. */
export function describeObject({ kind, metadata }: KubeObject, file?: string): string {
  const name = [metadata?.namespace, metadata?.name ?? metadata?.generateName].filter(Boolean).join('/')
  return `${kind} ${name}${file === undefined ? '' : ` in ${file}`}`
}

const MAX_LISTED = 20

export function newLoadError(
  failures: readonly LoadFailure[],
  loaded: readonly KubeObject[],
  total: number,
): LoadError {
  const names = loaded.slice(0, MAX_LISTED).map((object) => describeObject(object))
  if (loaded.length > MAX_LISTED) names.push(`and ${loaded.length - MAX_LISTED} more`)
  const lines = [
    ...failures.map(({ object, file, error }) => `load ${describeObject(object, file)}: ${error.message}`),
    loaded.length === 0 ? 'Nothing was loaded.' : `Loaded ${loaded.length} of ${total} objects: ${names.join(', ')}.`,
  ]
  const message = escapeLines(lines.join('\n'))
  const cause = failures[0]!.error
  const error =
    cause instanceof StatusError ? new StatusError({ ...cause.status, message }) : new TypeError(message, { cause })
  // Make the properties non-enumerable, because test runners print an error's properties and these may hold Secrets.
  return Object.defineProperties(error, { failures: { value: failures }, loaded: { value: loaded } }) as LoadError
}

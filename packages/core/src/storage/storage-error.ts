import type { FieldError } from '../apimachinery/field-error.ts'
import { aggregateMessage } from '../apimachinery/field-error.ts'

/** The cause of a storage error (`pkg/storage/errors.go`). */
export type StorageErrorCode =
  | 'key not found'
  | 'key exists'
  | 'resource version conflicts'
  | 'invalid object'
  | 'server unreachable'
  | 'request timeout'
  | 'corrupt object'

const codeNumbers: Readonly<Record<StorageErrorCode, number>> = {
  'key not found': 1,
  'key exists': 2,
  'resource version conflicts': 3,
  'invalid object': 4,
  'server unreachable': 5,
  'request timeout': 6,
  'corrupt object': 7,
}

/** A storage error. Clients see its message, including the full key, in 409 responses. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
  readonly code: StorageErrorCode
  /** The full storage key: `/registry/configmaps/default/a`. */
  readonly key: string
  readonly resourceVersion: number

  constructor(
    code: StorageErrorCode,
    key: string,
    options: { readonly resourceVersion?: number; readonly cause?: Error } = {},
  ) {
    const { resourceVersion = 0, cause } = options
    super(
      `StorageError: ${code}, Code: ${codeNumbers[code]}, Key: ${key}, ResourceVersion: ${resourceVersion}, AdditionalErrorMsg: ${cause === undefined ? '<nil>' : cause.message}`,
      cause === undefined ? undefined : { cause },
    )
    this.code = code
    this.key = key
    this.resourceVersion = resourceVersion
  }
}

/** The key does not exist. */
export function newKeyNotFoundError(key: string, resourceVersion: number): StorageError {
  return new StorageError('key not found', key, { resourceVersion })
}

/** The key to create already exists. */
export function newKeyExistsError(key: string, resourceVersion: number): StorageError {
  return new StorageError('key exists', key, { resourceVersion })
}

/** The key's revision differs from the one that the write expected. */
export function newResourceVersionConflictsError(key: string, resourceVersion: number): StorageError {
  return new StorageError('resource version conflicts', key, { resourceVersion })
}

/** The store cannot be reached. */
export function newUnreachableError(key: string, resourceVersion: number): StorageError {
  return new StorageError('server unreachable', key, { resourceVersion })
}

/** The storage request timed out. `message` describes what it was waiting for. */
export function newStorageTimeoutError(key: string, message: string): StorageError {
  return new StorageError('request timeout', key, { cause: new Error(message) })
}

/** The stored object fails the precondition that `message` describes. */
export function newInvalidObjectError(key: string, message: string): StorageError {
  return new StorageError('invalid object', key, { cause: new Error(message) })
}

/** The stored value cannot be decoded. */
export function newCorruptObjectError(key: string, error: Error): StorageError {
  return new StorageError('corrupt object', key, { cause: error })
}

/** Whether `error` is a storage error, of that code if one is given. */
export function isStorageError(error: unknown, code?: StorageErrorCode): error is StorageError {
  return error instanceof StorageError && (code === undefined || error.code === code)
}

/**
 * An invalid request that only the storage layer detects, such as a malformed resource version
 * (`pkg/storage/errors.go: InvalidError`). Over HTTP, it is a 500 without a reason.
 */
export class InvalidStorageRequestError extends Error {
  override readonly name = 'InvalidStorageRequestError'
  readonly errors: readonly FieldError[]

  constructor(errors: readonly FieldError[]) {
    super(aggregateMessage(errors.map((error) => error.message)))
    this.errors = errors
  }
}

/** A failure in the storage layer itself, rather than in the KV (`pkg/storage/errors.go: InternalError`). */
export class InternalStorageError extends Error {
  override readonly name = 'InternalStorageError'

  constructor(cause: Error) {
    super(cause.message, { cause })
  }
}

/** The storage cannot serve reads yet. */
export class StorageNotReadyError extends Error {
  override readonly name = 'StorageNotReadyError'

  constructor() {
    super('storage not ready')
  }
}

import { checkOptionNames } from '../apimachinery/options.ts'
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

/** An error from the storage layer. Its message includes the full key, and appears in the 409 responses to clients. */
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
    checkOptionNames('StorageError', options, { resourceVersion: true, cause: true })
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

/** Creates the error for a key that does not exist. */
export function newKeyNotFoundError(key: string, resourceVersion: number): StorageError {
  return new StorageError('key not found', key, { resourceVersion })
}

/** Creates the error for an attempt to create a key that already exists. */
export function newKeyExistsError(key: string, resourceVersion: number): StorageError {
  return new StorageError('key exists', key, { resourceVersion })
}

/** Creates the error for a storage request that timed out. `message` describes the timeout. */
export function newStorageTimeoutError(key: string, message: string): StorageError {
  return new StorageError('request timeout', key, { cause: new Error(message) })
}

/** Creates the error for a stored object that fails a precondition. `message` describes the mismatch. */
export function newInvalidObjectError(key: string, message: string): StorageError {
  return new StorageError('invalid object', key, { cause: new Error(message) })
}

/** Creates the error for a stored value that cannot be decoded. */
export function newCorruptObjectError(key: string, error: Error): StorageError {
  return new StorageError('corrupt object', key, { cause: error })
}

/** Whether `error` is a storage error, of that code if one is given. */
export function isStorageError(error: unknown, code?: StorageErrorCode): error is StorageError {
  return error instanceof StorageError && (code === undefined || error.code === code)
}

/**
 * The error for an invalid request that only the storage layer detects, such as a malformed resource version
 * (`pkg/storage/errors.go: InvalidError`). Clients receive it as a 500 whose Status has no `reason` field.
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

/** The error that `readinessCheck` throws while the watch cache is not ready to serve reads. */
export class StorageNotReadyError extends Error {
  override readonly name = 'StorageNotReadyError'

  constructor() {
    super('storage not ready')
  }
}

import { StatusError, type StatusCause } from '../apimachinery/status.ts'
import { newCorruptObjectError, type StorageError } from './storage-error.ts'
import { groupResourceText, type GroupResource } from '../apimachinery/types.ts'

/** The error for a stored value that cannot be read (`pkg/storage/etcd3/corrupt_obj_deleter.go`). */
export class CorruptObjectError extends Error {
  override readonly name = 'CorruptObjectError'

  private constructor(what: string, revision: number, cause: Error) {
    super(`${what} revision=${revision}: ${cause.message}`, { cause })
  }

  /** Creates the error for stored bytes that cannot be decoded into an object. */
  static undecodable(revision: number, cause: Error): CorruptObjectError {
    return new CorruptObjectError('object not decodable', revision, cause)
  }

  /** Creates the error for stored bytes that cannot be transformed to plain data, for example because they are encrypted. */
  static untransformable(cause: Error): CorruptObjectError {
    return new CorruptObjectError('data from the storage is not transformable', 0, cause)
  }
}

const encryptedPrefix = new TextEncoder().encode('k8s:enc:')

/** Throws for data that a kube-apiserver has encrypted (`pkg/storage/value/encrypt/identity/identity.go`). */
export function checkNotEncrypted(raw: Uint8Array | undefined): void {
  if (raw === undefined || !encryptedPrefix.every((byte, i) => raw[i] === byte)) return
  throw CorruptObjectError.untransformable(new Error('identity transformer tried to read encrypted data'))
}

const maxCollected = 100

/** Collects the corrupt objects that a list request finds, so that one error can name them all. */
export class CorruptObjectCollector {
  readonly #errors: StorageError[] = []

  /** Records a corrupt object, and returns whether the maximum number has been collected. Rethrows any other error. */
  add(key: string, error: unknown): boolean {
    if (!(error instanceof CorruptObjectError)) throw error
    this.#errors.push(newCorruptObjectError(key, error))
    return this.#errors.length >= maxCollected
  }

  /** Throws one 500 `StorageReadError` that names the corrupt objects collected, if there are any. */
  throwIfAny(resource: GroupResource): void {
    const [first, ...more] = this.#errors
    if (first === undefined) return
    const causes = this.#errors.map((error): StatusCause => {
      return { reason: 'UnexpectedServerResponse', message: error.message, field: error.key }
    })
    if (this.#errors.length >= maxCollected) {
      causes.push({ reason: 'FieldValueTooMany', message: 'too many errors, the list is truncated' })
    }
    const others = more.length > 0 ? ` (and ${more.length} more)` : ''
    throw new StatusError({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message: `failed to read one or more ${groupResourceText(resource)} from the storage: ${first.message}${others}`,
      reason: 'StorageReadError',
      details: {
        name: 'list',
        ...(resource.group !== '' && { group: resource.group }),
        kind: resource.resource,
        causes,
      },
      code: 500,
    })
  }
}

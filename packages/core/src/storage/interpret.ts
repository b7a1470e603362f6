import type { GroupResource } from '../apimachinery/types.ts'
import {
  newAlreadyExists,
  newConflict,
  newInternalError,
  newNotFound,
  newServerTimeout,
} from '../apimachinery/api-errors.ts'
import { StatusError, type Status } from '../apimachinery/status.ts'
import { messageOf } from '../apimachinery/thrown.ts'
import { InternalStorageError, isStorageError, StorageError } from './storage-error.ts'

/*
 * Converts storage errors to API errors, by operation (`pkg/storage/errors/storage.go`). Other errors are returned
 * unchanged.
 */

const retryAfterSeconds = 2

/** Converts a storage error from a get to an API error. A missing key becomes a 404. */
export function interpretGetError(error: unknown, gr: GroupResource, name: string): unknown {
  if (isStorageError(error, 'key not found')) return newNotFound(gr, name)
  return interpretCommon(error, gr, 'get')
}

/** Converts a storage error from a list to an API error. A missing key becomes a 404. */
export function interpretListError(error: unknown, gr: GroupResource): unknown {
  if (isStorageError(error, 'key not found')) return newNotFound(gr, '')
  if (isStorageError(error, 'request timeout')) return newServerTimeout(gr, 'list', retryAfterSeconds)
  return interpretCommon(error, gr, 'list')
}

/** Converts a storage error from a create to an API error. An existing key becomes a 409 `AlreadyExists`. */
export function interpretCreateError(error: unknown, gr: GroupResource, name: string): unknown {
  if (isStorageError(error, 'key exists')) return newAlreadyExists(gr, name)
  return interpretCommon(error, gr, 'create')
}

/** Converts an update's storage error to an API error: 404 for a missing key, 409 for a failed precondition. */
export function interpretUpdateError(error: unknown, gr: GroupResource, name: string): unknown {
  return interpretWrite(error, gr, name, 'update')
}

/** Converts a storage error from a delete to an API error: 404 for a missing key, 409 for a failed precondition. */
export function interpretDeleteError(error: unknown, gr: GroupResource, name: string): unknown {
  return interpretWrite(error, gr, name, 'delete')
}

function interpretWrite(error: unknown, gr: GroupResource, name: string, operation: string): unknown {
  if (error instanceof StorageError) {
    if (error.code === 'key not found') return newNotFound(gr, name)
    if (error.code === 'key exists' || error.code === 'resource version conflicts' || error.code === 'invalid object') {
      return newConflict(gr, name, error)
    }
  }
  return interpretCommon(error, gr, operation)
}

function interpretCommon(error: unknown, gr: GroupResource, operation: string): unknown {
  if (isStorageError(error, 'server unreachable')) return newServerTimeout(gr, operation, retryAfterSeconds)
  if (isStorageError(error, 'corrupt object') || error instanceof InternalStorageError) return newInternalError(error)
  return error
}

/**
 * Converts any error to a Status (`pkg/endpoints/handlers/responsewriters/status.go: ErrorToAPIStatus`). An error
 * without its own Status becomes a 500 (409 for a storage conflict) with its message and no reason.
 */
export function errorToStatus(error: unknown): Status {
  if (error instanceof StatusError) {
    const { metadata, status = 'Failure', message, reason, details } = error.status
    const { code = status === 'Success' ? 200 : 500 } = error.status
    return {
      kind: 'Status',
      apiVersion: 'v1',
      metadata,
      status,
      ...(message && { message }),
      ...(reason && { reason }),
      ...(details !== undefined && { details }),
      code,
    }
  }
  const message = messageOf(error)
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    ...(message !== '' && { message }),
    code: isStorageError(error, 'resource version conflicts') ? 409 : 500,
  }
}

// The server reports an apply that does not fit the schema as a 500, although it has stored nothing (`structuredmerge.go`):
//
//   failed to create typed patch object (default/web; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema
import { fieldsOf } from '../lib/thrown.ts'

/** Matches a value that the schema allows but the Go type does not, such as the quantity `1GB`. */
const UNDECODABLE = /^failed to convert new object .*to proper version: unable to convert unstructured object/

/** @param body the response's parsed body */
export function isSchemaMismatch(status: number, body: unknown): boolean {
  return status === 500 && messageIn(body).startsWith('failed to create typed patch object')
}

/** Whether the server has refused an apply because of a field or its value. */
export function isInvalidApply(status: number, body: unknown): boolean {
  return isSchemaMismatch(status, body) || (status === 500 && UNDECODABLE.test(messageIn(body)))
}

/** Whether such an apply can never succeed. A CRD's schema may be about to change, and its group always has a dot. */
export function isAlwaysInvalidApply(status: number, body: unknown): boolean {
  return isInvalidApply(status, body) && /; ([^;,]*), Kind=/.exec(messageIn(body))?.[1]?.includes('.') === false
}

/** Whether the schema lacks a field whose path ends with `suffix`. */
export function isUndeclaredField(status: number, body: unknown, suffix = ''): boolean {
  return status === 500 && messageIn(body).includes(`${suffix}: field not declared in schema`)
}

function messageIn(body: unknown): string {
  const { message } = fieldsOf(body)
  return typeof message === 'string' ? message : ''
}

// The server reports an apply that does not fit the schema as a 500, although it has stored nothing (`structuredmerge.go`):
//
//   failed to create typed patch object (default/web; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema
import { fieldsOf } from '../lib/thrown.ts'

/** @param body the response's parsed body */
export function isSchemaMismatch(status: number, body: unknown): boolean {
  return status === 500 && messageIn(body).startsWith('failed to create typed patch object')
}

/** Whether the schema is certainly built in. A CRD's may be about to change, and its group always has a dot. */
export function isLastingSchemaMismatch(status: number, body: unknown): boolean {
  return isSchemaMismatch(status, body) && /; ([^;,]*), Kind=/.exec(messageIn(body))?.[1]?.includes('.') === false
}

/** Whether the schema lacks a field whose path ends with `suffix`. */
export function isUndeclaredField(status: number, body: unknown, suffix = ''): boolean {
  return status === 500 && messageIn(body).includes(`${suffix}: field not declared in schema`)
}

function messageIn(body: unknown): string {
  const { message } = fieldsOf(body)
  return typeof message === 'string' ? message : ''
}

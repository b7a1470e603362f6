import { StatusError } from '@freshread/core'

/** A 500 Status without a reason, which kube-apiserver returns for a Go error that is not an API error. */
export function plainError(message: string): StatusError {
  return new StatusError({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 })
}

// Describes an interruption. Other users and logs receive these descriptions, so they quote neither a URL nor a body.
import { fieldsOf } from '../../lib/thrown.ts'
import { causeOf } from '../../lib/timeout-error.ts'
import { isLoginError } from '../../lib/login-errors.ts'
import { type AttemptResponse, asStatus, isStorageFailure, isTimeout, isUnreachable } from '../../failures/classify.ts'
import { reportsAdmissionFailure } from '../../failures/refusals.ts'

export function outageError({ status, error }: AttemptResponse): Error {
  if (status > 0) return new Error(`The server responded with ${status}`)
  const { code } = fieldsOf(causeOf(error) ?? error)
  const problem = isLoginError(error) ? 'The login failed' : 'The connection failed'
  if (typeof code === 'string') return Object.assign(new Error(`${problem} with ${code}`), { code })
  return new Error(isTimeout(error) && !isLoginError(error) ? 'The server did not respond' : problem)
}

/** Describes an outage for a warning, as a phrase that follows the words "the API server". */
export function describeOutage(failed: AttemptResponse, resource: string): string {
  if (isLoginError(failed.error)) return 'was not contacted, because the login service is unavailable'
  if (failed.status === 0 && isTimeout(failed.error)) return 'is unreachable (it does not respond)'
  if (failed.status === 0) return `is unreachable (${outageError(failed).message.replace('The', 'the')})`
  return `returns ${failed.status} for ${resource} (${causeOfResponse(failed)})`
}

function causeOfResponse(failed: AttemptResponse): string {
  const status = asStatus(failed.body)
  if (reportsAdmissionFailure(failed))
    return /failed calling [a-z ]+"[\w.-]+"/.exec(status!.message!)?.[0] ?? 'admission is unavailable'
  if (isStorageFailure(status)) return 'its storage is unavailable'
  if (isUnreachable(failed)) return 'a gateway cannot reach it'
  if (failed.status === 403) return 'it may still be loading its RBAC rules'
  return failed.status === 503 ? 'it is starting or stopping, or the backend is down' : 'it cannot complete requests'
}

import { ownError } from './caller-stack.ts'
import { isLoginError } from './login-errors.ts'
import { messageOf } from './platform.ts'
import { sharedState } from './shared-state.ts'
import { fieldsOf } from './thrown.ts'

/**
 * The errors that this package created for a timeout or a closed session. Other abort reasons are the application's,
 * and are never changed.
 */
const timeouts = /* @__PURE__ */ sharedState('timeouts', () => new WeakSet<object>())

/** The error of a call that timed out. */
export function timeoutError(timeoutMs: number, waitingFor?: string): DOMException {
  const subject = waitingFor ? ` waiting for ${waitingFor}` : ''
  return acceptLastFailure(ownError(new DOMException(`Timed out after ${timeoutMs} ms${subject}`, 'TimeoutError')))
}

/** Allows {@link withLastFailure} to change `error`, and returns it. */
export function acceptLastFailure<E extends object>(error: E): E {
  timeouts.add(error)
  return error
}

/** Adds `failure` to a timeout error's message and `cause`. Only our own timeouts without a cause are changed. */
export function withLastFailure<E>(error: E, failure: unknown): E {
  const timeout = error as Error
  if (failure === undefined || !timeouts.has(timeout) || 'cause' in timeout) return error
  const { message } = timeout
  const start = message.endsWith(')') ? `${message.slice(0, -1)}; ` : `${message} (`
  const description = describeFailure(failure)
  const isMentioned = message.includes('last error: ') || message.includes(description)
  if (!isMentioned) setMessage(timeout, `${start}last error: ${description})`)
  Reflect.defineProperty(timeout, 'cause', { value: failure, writable: true, configurable: true })
  return error
}

/** Sets an error's message, even a DOMException's read-only one. Also updates the stack, which Node prints. */
export function setMessage(error: Error, message: string): void {
  const stack = error.stack?.replace(error.message, () => message)
  Reflect.defineProperty(error, 'message', { value: message, writable: true, configurable: true })
  Reflect.set(error, 'stack', stack)
}

/** The failure that {@link withLastFailure} has added to a timeout. */
export function lastFailureOf(error: unknown): unknown {
  return timeouts.has(error as object) ? (error as Error).cause : undefined
}

/** Returns `error.cause`, unless that is an earlier attempt's error, as after our timeouts and `session.close()`. */
export function causeOf(error: unknown): unknown {
  const { code, cause } = fieldsOf(error)
  return timeouts.has(error as object) || code === 'ERR_CLIENT_CLOSED' ? undefined : cause
}

/** Returns the error's message plus its cause's code, because Node's fetch only says "fetch failed". */
function describeFailure(failure: unknown): string {
  const message = (isLoginError(failure) ? 'the login failed: ' : '') + messageOf(failure)
  const { code } = fieldsOf(causeOf(failure))
  return typeof code === 'string' && !message.includes(code) ? `${message}: ${code}` : message
}

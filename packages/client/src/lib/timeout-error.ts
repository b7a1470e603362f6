import { ownError } from './caller-stack.ts'
import { messageOf } from './platform.ts'
import { sharedState } from './shared-state.ts'
import { fieldsOf } from './thrown.ts'

/** This package's own timeouts. Any other abort reason belongs to the application, and is never changed. */
const timeouts = /* @__PURE__ */ sharedState('timeouts', () => new WeakSet<object>())

/** The error of a call that timed out. */
export function timeoutError(timeoutMs: number, waitingFor?: string): DOMException {
  const subject = waitingFor ? ` waiting for ${waitingFor}` : ''
  const error = ownError(new DOMException(`Timed out after ${timeoutMs} ms${subject}`, 'TimeoutError'))
  timeouts.add(error)
  return error
}

/** Adds the failure that preceded a timeout to its message and `cause`, unless it has one. Other errors stay as they are. */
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

/** Works for a DOMException too, whose message is read-only. Node prints the stack, which has a copy of the message. */
export function setMessage(error: Error, message: string): void {
  const stack = error.stack?.replace(error.message, () => message)
  Reflect.defineProperty(error, 'message', { value: message, writable: true, configurable: true })
  Reflect.set(error, 'stack', stack)
}

/** The failure that {@link withLastFailure} has added to a timeout. */
export function lastFailureOf(error: unknown): unknown {
  return timeouts.has(error as object) ? (error as Error).cause : undefined
}

/** The error that another wraps. The `cause` of a timeout is an earlier attempt's, and proves nothing about the last. */
export function causeOf(error: unknown): unknown {
  return timeouts.has(error as object) ? undefined : fieldsOf(error).cause
}

/** Node's fetch only says "fetch failed", and has the socket's error code in its cause. */
function describeFailure(failure: unknown): string {
  const message = messageOf(failure)
  const { code } = fieldsOf(causeOf(failure))
  return typeof code === 'string' && !message.includes(code) ? `${message}: ${code}` : message
}

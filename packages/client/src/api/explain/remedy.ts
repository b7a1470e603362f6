/*
 * This folder has the messages for common mistakes, most of them habits from @kubernetes/client-node. Its functions
 * send no requests and refuse nothing. They describe a call that has already failed, or that would silently do nothing.
 */
import { fieldsOf } from '../../lib/thrown.ts'

const originalMessages = new WeakMap<object, string>()

/**
 * Appends a remedy to an error's message, in place of any earlier remedy. The error keeps its identity, class, code and
 * `status`.
 */
export function withRemedy<E>(error: E, remedy: string | undefined): E {
  const { message } = fieldsOf(error)
  if (!remedy || typeof message !== 'string') return error
  const original = originalMessages.get(error as object) ?? message
  originalMessages.set(error as object, original)
  return withMessage(error, `${original.replace(/\.$/, '')}. ${remedy}`)
}

/** Replaces an error's message. The error keeps its identity, class, code and `status`. */
export function withMessage<E>(error: E, explained: string): E {
  const { message, stack } = fieldsOf(error)
  // Unlike an assignment, this does not throw if a custom `fetch` has frozen its error.
  Reflect.set(error as object, 'message', explained)
  // Update the stack too. It has its own copy of the message, and Node prints it for an uncaught error.
  if (typeof stack === 'string')
    Reflect.set(
      error as object,
      'stack',
      stack.replace(String(message), () => explained),
    )
  return error
}

/** Runs a check, and appends a remedy if it throws. */
export function explaining<T>(check: () => T, remedy: () => string | undefined): T {
  try {
    return check()
  } catch (error) {
    throw withRemedy(error, remedy())
  }
}

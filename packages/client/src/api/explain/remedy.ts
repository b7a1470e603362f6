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
  const { message, stack } = fieldsOf(error)
  if (!remedy || typeof message !== 'string') return error
  const target = error as object
  const original = originalMessages.get(target) ?? message
  originalMessages.set(target, original)
  const explained = `${original.replace(/\.$/, '')}. ${remedy}`
  // Unlike an assignment, this does not throw if a custom `fetch` has frozen its error.
  Reflect.set(target, 'message', explained)
  // Update the stack too. It has its own copy of the message, and Node prints it for an uncaught error.
  if (typeof stack === 'string')
    Reflect.set(
      target,
      'stack',
      stack.replace(message, () => explained),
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

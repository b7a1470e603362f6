import { ownError } from './caller-stack.ts'
import { fieldsOf } from './thrown.ts'

/** A shallow copy that is a real Error of the same class. `overrides` replaces properties, even those of a frozen error. */
export function copyError<T extends object>(error: T, overrides?: PropertyDescriptorMap): T {
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error) as object) as T
  // Copy the stack as a value, because some engines use a getter that works only on the original error.
  const stack = { value: fieldsOf(error).stack, configurable: true, writable: true }
  return Object.defineProperties(copy, { ...Object.getOwnPropertyDescriptors(error), stack, ...overrides })
}

/** Returns an error of another class, with the same message, code and cause. */
export function recast(error: Error, Class: new (message: string) => Error): Error {
  const { stack: _stack, message: _message, ...others } = Object.getOwnPropertyDescriptors(error)
  return ownError(Object.defineProperties(new Class(error.message), others))
}

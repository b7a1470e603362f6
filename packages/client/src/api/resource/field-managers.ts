import type { Rule } from '../../lib/validate.ts'

/**
 * The hidden member of a `KubeClient` that runs a takeover for a resource's `apply`. A resource client cannot import that
 * code, because `apply/` is built on resource clients.
 */
export const TAKE_OVER: unique symbol = Symbol('takeOver')

export const MANAGER_NAMES: Rule = {
  expected: 'an array of field managers, such as ["helm"]',
  test: (value) => Array.isArray(value) && value.every((name) => typeof name === 'string'),
}

/** There is no default, because programs that share a manager erase each other's fields. */
export function checkFieldManager(owner: string, fieldManager: unknown): asserts fieldManager is string {
  if (fieldManager && typeof fieldManager === 'string') return
  throw new TypeError(
    `${owner}: option "fieldManager" is required. Pass a name for this program, or 'freshread' if it has applied objects without one`,
  )
}

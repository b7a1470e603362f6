// Remembers, for the error of each failed write, whether the write may have taken effect.
import { sharedState } from '../lib/shared-state.ts'
import { fieldsOf } from '../lib/thrown.ts'
import { partsOf, rememberTries, triesOf } from './exchange.ts'

const doubts = /* @__PURE__ */ sharedState('writeDoubts', () => new WeakMap<object, boolean>())

/** Several writes can share an error, such as the reason of an abort, so a doubt is never withdrawn. */
export function rememberDoubt(result: unknown, isInDoubt: boolean | undefined): void {
  if (isInDoubt !== undefined) for (const part of partsOf(result)) doubts.set(part, doubts.get(part) || isInDoubt)
}

/** `undefined` unless the result is that of a failed write. */
export function doubtOf(result: unknown): boolean | undefined {
  // axios replaces the error of an aborted request, and keeps only its config.
  const parts = [...partsOf(result), fieldsOf(result).config as object]
  return parts.map((part) => doubts.get(part)).find((isInDoubt) => isInDoubt !== undefined)
}

/** Gives a copy of a response or error the results that `triesOf` and `mayHaveBeenApplied` have for its original. */
export function inheritHistory(copy: unknown, original: unknown): void {
  rememberTries(copy, triesOf(original))
  rememberDoubt(copy, doubtOf(original))
}

/** Runs several writes. The error of one says nothing about the others. */
export async function asSeveralWrites<T>(writes: Promise<T>): Promise<T> {
  try {
    return await writes
  } catch (error) {
    rememberDoubt(error, true)
    throw error
  }
}

/**
 * Whether a failed write may have taken effect, in any of its attempts. It is false only if each attempt was refused or
 * never sent. It is true for an error that no session's write has caused, including that of a read.
 *
 * It accepts the errors of `KubeClient` and of every adapter, the errors of timeouts and aborts, and a failed `Response`.
 *
 * @example
 * ```ts
 * try {
 *   await configMaps.create({ metadata: { generateName: 'report-' } })
 * } catch (error) {
 *   if (mayHaveBeenApplied(error)) console.log('Look for the report before creating another')
 * }
 * ```
 */
export function mayHaveBeenApplied(error: unknown): boolean {
  // fetch wraps the error of an undici interceptor.
  const { name, cause } = fieldsOf(error)
  return doubtOf(error) ?? (name === 'TypeError' ? doubtOf(cause) : undefined) ?? true
}

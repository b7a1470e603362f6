// Remembers, for the error of each failed write, whether the write may have taken effect.
import { sharedState } from '../lib/shared-state.ts'
import { fieldsOf } from '../lib/thrown.ts'
import { partsOf, rememberAttempts, triesOf } from './history.ts'

const doubts = /* @__PURE__ */ sharedState('writeDoubts', () => new WeakMap<object, boolean>())

/**
 * Records on an error or response whether its write may have been applied. A recorded `true` is never overwritten,
 * because several writes can share one error, such as an abort reason.
 */
export function rememberDoubt(result: unknown, isInDoubt: boolean | undefined): void {
  if (isInDoubt !== undefined) for (const part of partsOf(result)) doubts.set(part, doubts.get(part) || isInDoubt)
}

/** Whether the failed write with this error or response may have been applied. It is `undefined` for other values. */
export function doubtOf(result: unknown): boolean | undefined {
  // axios replaces the error of an aborted request, and keeps only its config.
  const parts = [...partsOf(result), fieldsOf(result).config as object]
  return parts.map((part) => doubts.get(part)).find((isInDoubt) => isInDoubt !== undefined)
}

/** Makes `triesOf` and `mayHaveBeenApplied` treat a copied response or error like its original. */
export function inheritHistory(copy: unknown, original: unknown): void {
  rememberAttempts(copy, triesOf(original))
  rememberDoubt(copy, doubtOf(original))
}

/** Awaits a batch of writes. Any error is marked as "may have been applied", as other writes may have succeeded. */
export async function asSeveralWrites<T>(writes: Promise<T>): Promise<T> {
  try {
    return await writes
  } catch (error) {
    rememberDoubt(error, true)
    throw error
  }
}

/**
 * Whether any attempt of a failed write may have taken effect. Returns false only if every attempt was refused or never
 * sent. To be safe, it returns true for any error that does not come from a session's write, such as the error of a
 * read.
 *
 * It accepts the errors of `KubeClient` and of every adapter, the errors of timeouts and aborts, and a failed
 * `Response`.
 *
 * @example
 * ```ts
 * try {
 *   await configMaps.create({ metadata: { name: 'report-42' } })
 * } catch (error) {
 *   if (mayHaveBeenApplied(error)) console.log('It may exist. Retry with the same name.')
 * }
 * ```
 * @remarks
 * It is true for any error of `kube.apply`, because other objects may have been applied. After a write that may have
 * been applied, it stays true for your library's repeats of that write.
 *
 * Do not share a write's signal with a request that bypasses FreshRead. Both would get the same error, so the result
 * could be wrong for that request.
 */
export function mayHaveBeenApplied(error: unknown): boolean {
  // fetch wraps the error of an undici interceptor, and ky wraps that of fetch.
  const { name, cause } = fieldsOf(error)
  return doubtOf(error) ?? (name === 'TypeError' || name === 'NetworkError' ? doubtOf(cause) : undefined) ?? true
}

import { type Rule, checkOption } from './validate.ts'

export { onAbort } from '@freshread/core/apiserver'

/** Rejects a polyfill, which lacks `reason` and `throwIfAborted`. */
export const SIGNAL: Rule = {
  expected: 'an AbortSignal',
  remedy: 'Pass controller.signal, from the global AbortController',
  test: (value) => 'throwIfAborted' in Object(value),
}

/** @throws TypeError unless `signal` is missing or an `AbortSignal` */
export function checkedSignal(signal: AbortSignal | null | undefined): AbortSignal | undefined {
  checkOption('FreshRead', 'signal', signal ?? undefined, SIGNAL)
  return signal ?? undefined
}

import type { RequestOptions } from '../../../session/index.ts'
import type { Settings } from '../../../session/internal.ts'

/** Returns the options that the new session of `kube.with({ session })` inherits from the original client's session. */
export function inheritedOptions(
  { retryBudget, fallback, waitForServerMs }: Settings,
  derived: Settings,
): RequestOptions {
  return {
    retryBudget,
    fallback: derived.given?.fallback ?? fallback,
    waitForServerMs: derived.given?.waitForServerMs ?? waitForServerMs,
  }
}

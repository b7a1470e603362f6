import type { Environment } from '../../../failures/backoff.ts'
import { failedAttempt } from './failed-attempt.ts'
import type { KubeSender } from '../kube-request.ts'
import { settingsOf } from '../transport.ts'

/** Returns the settings that determine a stream's delays between reconnections. */
export function streamSettingsOf(
  client: KubeSender,
): Required<Environment> & { readonly maxWaitMs: number | undefined } {
  const { clock, random, maxWaitMs, waitForServerMs } = settingsOf(client)
  const isOutage = (error: unknown): boolean => failedAttempt(error, 0, true).outcome.kind === 'unavailable'
  return { clock, random, maxWaitMs, waitForServerMs, isOutage }
}

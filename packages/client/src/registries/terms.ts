// `registries/` has the records that one part of the client writes and another part reads. The two parts cannot call
// each other, because the reader is in a lower layer or belongs to another entry point. Both import this folder
// instead.
//
// - `terms.ts`, this file, has the running terms of leadership, so that a former leader sends no write. Leader election
//   registers each term. The session checks the terms before each attempt of a write, and
//   `node/authenticated-client.ts` checks them again after it has loaded the credentials. All copies of one build share
//   this registry.
// - `resource-uses.ts` has the defined resources that each webhook and client uses. `defineResource` and
//   `admissionWebhook` write it. `operator/stored-versions.ts` reads it, to warn of a stored version that the program
//   cannot convert.
// - `registered-webhooks.ts` has the paths of a release's admission webhooks, in an environment variable.
//   `operatorManifests` sets it in the Deployment. `operator/other-releases.ts` reads it, to recognize the paths of
//   another release.

// If the process is paused, a leadership term can expire, and the leader's work can resume before the expiry timer
// fires. Each write therefore first checks for expired terms. It checks all terms, as it cannot tell which is its own.
import { sharedState } from '../lib/shared-state.ts'

const checks = sharedState('termChecks', () => new Set<() => void>())

/**
 * Registers a running term of leadership. Returns a function that removes it.
 *
 * @param endIfExpired aborts the term's signal synchronously, if its deadline has passed
 */
export function registerTerm(endIfExpired: () => void): () => void {
  checks.add(endIfExpired)
  return () => void checks.delete(endIfExpired)
}

/** Ends every expired leadership term, then throws if `signal` has aborted. Call it just before sending a write. */
export function checkTerms(signal: AbortSignal | null | undefined): void {
  if (!signal || checks.size === 0) return
  for (const endIfExpired of checks) endIfExpired()
  if (signal.aborted) throw signal.reason
}

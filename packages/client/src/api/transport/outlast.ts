import { isNetworkFailure } from '../../adapters/network-error.ts'
import { type Clock, monotonicNow } from '../../lib/clock.ts'
import type { Environment } from '../../retry/backoff.ts'
import { causeOf } from '../../lib/timeout-error.ts'
import { type Outcome, classify, failureOf, isTransient, widen } from '../../retry/classify.ts'
import { type RequestOptions, type Settings, overrideSettings } from '../../session/options.ts'
import { type Attempts, type Result, retryAttempts } from '../../session/retry-attempts.ts'
import { withOutageRemedy } from '../explain/outage.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import { isStarting } from './readiness.ts'
import { bindToClient, findTransport, settingsOf } from './transport.ts'

/** The request that an operation repeats, and for how long. */
export interface Operation extends Pick<Attempts<Result>, 'method' | 'path' | 'signal' | 'forMs' | 'onDelay'> {
  /** The options that the caller has passed. */
  readonly options?: RequestOptions
  /** The operation must not end because of the server, so the wide rules apply. Default false. */
  readonly isWide?: boolean
  /** The server has already allowed the same request. Default false. */
  readonly wasAllowed?: boolean
}

interface Returned<T> extends Result {
  readonly value?: T
}

/** For an operation that only its caller may end. */
export const ENDLESS: Pick<Operation, 'forMs' | 'isWide'> = { forMs: Infinity, isWide: true }

/** Longer than a normal restart of the server. */
const LASTING_MS = 60_000

/** Runs single attempts of `call` in the session's retry loop. `call` must be safe to repeat. */
export async function outlast<T>(
  client: KubeSender,
  { options = {}, isWide, signal, ...operation }: Operation,
  call: (options: CallOptions) => Promise<T>,
): Promise<T> {
  const sender = senderOf(client, options, signal)
  const { clock, waitForServerMs } = sender.settings
  const attempt = (single: RequestOptions): Promise<Returned<T>> =>
    call({ ...single, signal }).then(
      (value) => ({ status: 200, outcome: { kind: 'ok' }, value }),
      (error: unknown) => failedAttempt(error, clock.now(), isWide && !signal?.aborted),
    )
  // `close()` ends a delay, but lets a request in flight finish.
  const bound = bindToClient(client, signal)
  const { outcome, status, value, error } = await retryAttempts<Returned<T>>({
    ...sender,
    ...operation,
    signal: bound.signal,
    attempt,
  }).finally(bound.release)
  if (outcome.kind === 'ok') return value as T
  signal?.throwIfAborted()
  // Another sender may have replaced a transient error with its own. An ordinary call is retried below that sender.
  if (status === 0 && outcome.kind === 'failed' && !findTransport(client)) return call({ signal })
  throw outcome.kind === 'unavailable' && !waitForServerMs ? withOutageRemedy(error) : error
}

/** Returns a listener for the failures of one outage, which calls `report` once if that outlasts a normal restart. */
export function whenLasting(
  clock: Clock,
  report: (error: unknown) => void,
): (failed: Pick<Result, 'error'>) => undefined {
  let dueAt: number | undefined
  return ({ error }) => {
    const now = monotonicNow(clock)
    if (now < (dueAt ??= now + LASTING_MS)) return
    dueAt = Infinity
    report(error)
  }
}

/** The part of {@link Attempts} that a client determines. */
export function senderOf(
  client: KubeSender,
  options: RequestOptions,
  signal: AbortSignal | undefined,
): Pick<Attempts<Result>, 'session' | 'settings' | 'server' | 'cluster' | 'isStarting'> {
  const { session, server, cluster } = client
  const settings = overrideSettings(session.options, findTransport(client)?.withDefaults(options) ?? options)
  return { session, settings, server, cluster, isStarting: () => isStarting(client, signal) }
}

/** The `forMs` of a wait. Without a timeout, a server that never returns must still cause an error. */
export function timeOfWait({ session }: KubeSender, timeoutMs: number | undefined): number {
  return timeoutMs === undefined ? session.options.maxWaitMs : Infinity
}

/** What the backoff of a client's stream depends on. */
export function streamSettingsOf(client: KubeSender): Required<Environment> & Pick<Settings, 'maxWaitMs'> {
  const { clock, random, maxWaitMs, resilient } = settingsOf(client)
  const isOutage = (error: unknown): boolean => failedAttempt(error, 0, true).outcome.kind === 'unavailable'
  return { clock, random, maxWaitMs, isOutage: resilient ? isOutage : undefined }
}

/** Whether a loop that must not end should retry after this error. */
export function canOutlast(error: unknown): boolean {
  return isTransient(failedAttempt(error, 0, true).outcome)
}

/** Classifies the error of a `KubeClient` call as the session classifies an attempt. */
export function failedAttempt(error: unknown, now: number, isWide = false): Result {
  // A sender that wraps the client may throw its own error.
  const failure = [error, causeOf(error)].map(failureOf).find(({ status }) => status > 0) ?? { status: 0 }
  const { status, headers = new Map(), body } = failure
  let outcome: Outcome = { kind: status === 0 && isNetworkFailure(error) ? 'unavailable' : 'failed' }
  // A redirect that was not followed is an error too.
  if (status >= 400) outcome = classify(status, headers, body, now)
  return { ...failure, error, outcome: isWide ? widen(outcome, status, error) : outcome }
}

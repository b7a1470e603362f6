import { delay } from '../../../lib/clock.ts'
import type { RequestOptions } from '../../../session/index.ts'
import {
  type Attempts,
  type Result,
  RetriedRequest,
  overrideSettings,
  retryAttempts,
} from '../../../session/internal.ts'
import { failedAttempt } from './failed-attempt.ts'
import type { CallOptions, KubeSender } from '../kube-request.ts'
import { bindToClient, transportOf } from '../transport.ts'
import { toleranceMs } from '../../../failures/time-options.ts'
import { classified } from '../../../failures/classify.ts'

/** Describes the request that {@link retryOperation} retries, and how long to keep retrying. */
export interface Operation extends Pick<
  Attempts<Result>,
  'method' | 'path' | 'signal' | 'forMs' | 'onDelay' | 'retriesOnlyAfter429'
> {
  /** The options that the caller has passed. */
  readonly options?: RequestOptions
  /** Also retries timeouts, 408 and most 5xx, for an operation that must survive server failures. Default false. */
  readonly retriesAnyServerError?: boolean
  /** The server has allowed this request before, so a 403 may mean that it is restarting. Default false. */
  readonly wasAllowed?: boolean
}

interface Returned<T> extends Result {
  readonly value?: T
}

/** Settings for an operation that retries transient failures until its caller aborts. */
export const ENDLESS: Pick<Operation, 'forMs' | 'retriesAnyServerError'> = {
  forMs: Infinity,
  retriesAnyServerError: true,
}

/**
 * Retries `call` in the session's retry loop. `call` receives the options for a single attempt, and must be safe to
 * repeat.
 */
export async function retryOperation<T>(
  client: KubeSender,
  { options = {}, retriesAnyServerError, signal, ...operation }: Operation,
  call: (options: CallOptions) => Promise<T>,
): Promise<T> {
  const sender = senderOf(client, options)
  const { clock } = sender.settings
  const retried = new RetriedRequest(sender.settings)
  const attempt = async (): Promise<Returned<T>> => {
    const result = await call({ ...retried.options, signal }).then(
      (value) => ({ ...classified({ status: 200 }, 0), value }),
      (error: unknown) => failedAttempt(error, clock.now(), retriesAnyServerError && !signal?.aborted),
    )
    return { ...result, outcome: retried.outcomeOf(result.outcome) }
  }
  // `close()` also ends a delay between attempts.
  const bound = bindToClient(client, signal)
  const { outcome, value, error } = await retryAttempts<Returned<T>>({
    ...sender,
    ...operation,
    signal: bound.signal,
    retried,
    attempt,
  }).finally(bound.release)
  if (outcome.kind === 'ok') return value as T
  signal?.throwIfAborted()
  throw error
}

/** Returns the client's session, settings and server, in the form that the retry loop needs. See {@link Attempts}. */
export function senderOf(
  client: KubeSender,
  options: RequestOptions,
): Pick<Attempts<Result>, 'session' | 'settings' | 'server' | 'cluster' | 'user'> {
  const { session, server, cluster } = client
  const transport = transportOf(client)
  const settings = overrideSettings(session.options, transport.withDefaults(options))
  return { session, settings, server, cluster, user: () => transport.identity?.key ?? '' }
}

/**
 * Returns how long a function such as `waitFor` retries failed requests. With a timeout, it retries until the timeout
 * aborts it. Without one, it stops after 30 s or `maxWaitMs`, so that a lasting outage causes an error.
 */
export function timeOfWait({ session }: KubeSender, timeoutMs: number | undefined): number {
  return timeoutMs === undefined ? toleranceMs(session.options) : Infinity
}

/** Waits between a client's requests. Rejects when `signal` aborts, or when the client or its session closes. */
export function clientDelay(client: KubeSender, ms: number, signal: AbortSignal | undefined): Promise<void> {
  const bound = bindToClient(client, signal)
  return delay(client.session.options.clock, ms, bound.signal).finally(bound.release)
}

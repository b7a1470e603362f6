import { matchSelector } from '../../api/resource/selectors.ts'
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { OPTIONAL_READ, asProbe } from '../../api/transport/optional-read.ts'
import { OutagePolicy } from '../../api/transport/outage-policy.ts'
import { collectionPath } from '../../api/transport/paths.ts'
import { readStream } from '../../api/transport/read-stream.ts'
import { watchEvents } from '../../api/transport/reply.ts'
import { retryAfter } from '../../api/transport/transient-errors.ts'
import type { Job, Pod } from '../../api/types/objects.generated.ts'
import { delay } from '../../lib/clock.ts'
import { isBrowserFetch } from '../../lib/platform.ts'
import type { WatchEvent } from '../../protocol/kube-types.ts'
import { backoff } from '../../retry/policy.ts'
import { isOwnedBy } from './current-pods.ts'
import { type PodFailure, isOnlyStuck, likelierCause, podFailureOf } from './pod-failure.ts'

const FIRST_RETRY_MS = 1000

/**
 * Remembers why a Job's pod failed. An eviction or the Job's controller removes the pod before the Job reports its
 * failure, and no Event has the exit code. The wait works without this watch, whose failures show in the session's events.
 */
export class JobPodWatch {
  cause: PodFailure | undefined
  readonly #client: KubeSender
  #hasStarted = false
  #resourceVersion: string | undefined

  constructor(client: KubeSender) {
    this.#client = client
  }

  /** Does nothing after the first call. */
  start(job: Job, signal: AbortSignal): void {
    const { metadata, spec } = job
    // A stub's Job without these fields expects no further request, and a browser may have only six connections.
    if (this.#hasStarted || !metadata?.uid || !metadata.namespace || !spec?.selector || isBrowserFetch()) return
    this.#hasStarted = true
    this.#run(job, signal).catch(() => {})
  }

  async #run(job: Job, signal: AbortSignal): Promise<void> {
    const { clock } = this.#client.session.options
    const outages = new OutagePolicy(clock)
    for (let attempts = 0; ; attempts++) {
      let minimumMs = 0
      try {
        await this.#watch(job, signal)
        outages.recordAttempt()
      } catch (error) {
        if (!outages.shouldRetry(error)) return
        minimumMs = retryAfter(error, clock.now()) ?? 0
      }
      await delay(clock, Math.max(minimumMs, backoff(FIRST_RETRY_MS, attempts)), signal)
    }
  }

  async #watch(job: Job, signal: AbortSignal): Promise<void> {
    const path = asProbe(collectionPath({ apiVersion: 'v1', name: 'pods' }, job.metadata!.namespace!))
    const query = {
      ...OPTIONAL_READ,
      watch: true,
      labelSelector: matchSelector(job.spec?.selector),
      fieldSelector: 'status.phase!=Succeeded',
      resourceVersion: this.#resourceVersion,
    }
    const options = { signal, maxWaitMs: 0, waitForServerMs: 0, consistent: true, background: true }
    for await (const events of readStream(
      this.#client,
      { method: 'GET', path, query },
      options,
      watchEvents<WatchEvent<Pod>>,
    )) {
      for (const { type, object } of events) {
        this.#resourceVersion = type === 'ERROR' ? undefined : object.metadata?.resourceVersion
        if (type !== 'ERROR' && isOwnedBy(object, job)) this.#record(object as Pod)
      }
    }
  }

  #record(pod: Pod): void {
    const { cause } = this
    const failure = podFailureOf(pod)
    const hasRecovered = !failure && cause && isOnlyStuck(cause) && cause.failure.pod === pod.metadata?.name
    this.cause = hasRecovered ? undefined : likelierCause(cause, failure)
  }
}

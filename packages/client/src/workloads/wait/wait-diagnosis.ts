import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { settingsOf } from '../../api/transport/transport.ts'
import { setMessage } from '../../lib/timeout-error.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { SharedLists } from '../status/cause/brief-reads.ts'
import { FINAL_SEARCH, findCause } from '../status/cause/find-cause.ts'
import { describeState } from '../status/object-state.ts'
import type { FailureHistory } from '../status/cause/job-failure.ts'
import type { ObstacleRecord } from './obstacle-record.ts'
import type { WaitProgress } from './wait-progress.ts'

/**
 * How long to retry listing a failed Job's pods to find its exit code. A longer `waitForServerMs` overrides it.
 *
 * The code can still be missing. An evicted pod is removed before its Job fails, and a list that takes over two seconds
 * is abandoned, as under a lagging cache.
 */
const EXIT_CODE_MS = 30_000

export interface DiagnosisOptions<T> {
  /** The goal's text in a timeout message, such as "to be ready" in "waiting for Pod default/a to be ready". */
  readonly description?: string
  describeState?(object: T): string
  /** Whether pods and Events can explain a timeout. Default true. */
  readonly explainsTimeout?: boolean
  readonly history?: FailureHistory | undefined
}

/** Writes the message of a failed wait: the object's last state, and the cause in its pods and Events. */
export class WaitDiagnosis<T extends KubeObject> {
  /** Whether `withCause` found no cause because its reads failed or ran out of time. */
  isCauseOmitted = false
  readonly #resource: ResourceClient<T>
  readonly #name: string
  readonly #progress: WaitProgress<T>
  readonly #obstacle: ObstacleRecord
  readonly #options: DiagnosisOptions<T>
  #hasTimedOut = false
  #failure: Error | undefined

  constructor(
    resource: ResourceClient<T>,
    name: string,
    progress: WaitProgress<T>,
    obstacle: ObstacleRecord,
    options: DiagnosisOptions<T>,
  ) {
    this.#resource = resource
    this.#name = name
    this.#progress = progress
    this.#obstacle = obstacle
    this.#options = options
  }

  /** The object's name in messages, such as `Pod default/a`. */
  get subject(): string {
    const { name: plural, namespace } = this.#resource
    return `${this.#progress.kind ?? plural} ${namespace ? `${namespace}/` : ''}${this.#name}`
  }

  /** Describes the object's last state, if the wait has seen one. */
  get state(): string | undefined {
    const { describeState: describe = describeState } = this.#options
    const { lastSeen, namespaceError } = this.#progress
    return lastSeen?.object ? describe(lastSeen.object) : lastSeen && (namespaceError?.message ?? 'not found')
  }

  /** Marks an error from `isMet`, so that a cause from the object's pods and Events is later added to it. */
  explained(error: Error): Error {
    this.#failure ??= error
    return error
  }

  /** Records that the wait has timed out. Returns the text that follows "waiting for" in the timeout message. */
  onTimeout(): string {
    this.#hasTimedOut = true
    const { description } = this.#options
    const { lastError, retriedStatus } = this.#progress
    const known = [this.state, retriedStatus && `last error: HTTP ${retriedStatus}`].filter(Boolean).join('; ')
    const details = known || (lastError ? '' : 'no response yet')
    return [this.subject, description, details && `(${details})`].filter(Boolean).join(' ')
  }

  /** Whether the error is the wait's own timeout, or was marked with `explained`. */
  canExplain(error: Error): boolean {
    const isTimeout = this.#hasTimedOut && error?.name === 'TimeoutError' && this.#options.explainsTimeout !== false
    return isTimeout || (this.#failure !== undefined && error === this.#failure)
  }

  /**
   * Reads the object's pods and Events, and returns the error with the cause that they show.
   *
   * @param leftMs the rest of the wait's timeout, if it has one
   */
  async withCause(
    error: Error,
    signal: AbortSignal | undefined,
    leftMs: number | undefined,
    shared?: SharedLists,
  ): Promise<Error> {
    const object = this.#progress.lastSeen?.object
    // After an abort, no request can be sent, so give up unless `shared` may already hold the list results.
    if (!object || (signal?.aborted && !shared)) return error
    const history = error === this.#failure ? this.#options.history : undefined
    const limitMs = Math.max(EXIT_CODE_MS, settingsOf(this.#resource.client).waitForServerMs)
    const { text, failure, isIncomplete } = await findCause(this.#resource, object, signal, {
      ...FINAL_SEARCH,
      history,
      shared,
      // Retry the pod lists of a failed Job, because callers rely on its exit code.
      result: history && { resource: 'pods', forMs: leftMs && Math.min(leftMs, limitMs), leftMs },
    })
    if (failure && 'failure' in error) error.failure = failure
    // Under lag, a consistent list takes too long, whereas the wait's checks have read the cache.
    const lastCause = isIncomplete && error !== this.#failure && this.#obstacle.cause
    const cause = text || (lastCause && `At the last check: ${lastCause}`)
    // Keep the wait's error even if the signal aborted the reads, because the wait failed first.
    if (cause) setMessage(error, `${error.message}. ${cause}`)
    else this.isCauseOmitted = !!isIncomplete
    return error
  }
}

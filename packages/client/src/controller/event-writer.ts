import { KubeError, isConflict, isNotFound } from '../api/kube-error.ts'
import type { KubeSender } from '../api/kube-request.ts'
import { ResourceClient } from '../api/resource-client.ts'
import type { EventSource, ObjectReference } from '../api/types/objects.generated.ts'
import { withDeadline } from '../lib/deadline.ts'
import { LruMap } from '../lib/lru-map.ts'
import { messageOf } from '../lib/platform.ts'
import { sharedState } from '../lib/shared-state.ts'
import { timestamp } from '../protocol/timestamp.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { EventCorrelator, type EventDetails, type EventSeries } from './event-correlator.ts'

export interface Occurrence extends EventDetails {
  readonly client: KubeSender
  readonly source: EventSource
  readonly type: 'Normal' | 'Warning'
  readonly involvedObject: { readonly [Field in keyof ObjectReference]: string | undefined }
}

const MAX_CORRELATORS = 4096
/** Bounds memory while the server is unreachable. */
const MAX_PENDING = 50_000
/** Later Events wait for each write, so one that hangs is dropped. */
const WRITE_TIMEOUT_MS = 10_000
/** Leaves room for the suffix within the 253 characters of a name. */
const MAX_PREFIX_LENGTH = 236

const writers = sharedState('eventWriters', () => new WeakMap<FreshReadSession, EventWriter>())

/** Writes Events one at a time. A session's recorders share one writer, so that their Events stay in order. */
export class EventWriter {
  readonly #correlators = new LruMap<EventCorrelator>(MAX_CORRELATORS)
  #lastWrite: Promise<void> = Promise.resolve()
  #lastNanos = 0n
  #pending = 0
  #hasWarned = false

  static of(session: FreshReadSession): EventWriter {
    const writer = writers.get(session) ?? new EventWriter()
    writers.set(session, writer)
    return writer
  }

  get pending(): number {
    return this.#pending
  }

  flush(): Promise<void> {
    return this.#lastWrite
  }

  add(occurrence: Occurrence): void {
    const { source, type } = occurrence
    const { kind, namespace, name, uid } = occurrence.involvedObject
    const key = [source.component, source.host, kind, namespace, name, uid, type].join('/')
    const correlator = this.#correlators.get(key) ?? this.#correlators.set(key, new EventCorrelator())
    const correlated = correlator.correlate(occurrence)
    if (!correlated) return
    if (this.#pending >= MAX_PENDING) return this.#report(occurrence, `${MAX_PENDING} Events are already waiting`)
    const { series, message } = correlated
    const { count } = series
    this.#pending++
    this.#lastWrite = this.#lastWrite.then(async () => {
      try {
        await withDeadline(occurrence.client.session.options.clock, { timeoutMs: WRITE_TIMEOUT_MS }, (signal) =>
          this.#write({ ...occurrence, message }, series, count, signal),
        )
        this.#hasWarned = false
      } catch (error) {
        if (!isNamespaceGone(error)) this.#report(occurrence, messageOf(error))
      } finally {
        this.#pending--
      }
    })
  }

  async #write(
    occurrence: Occurrence,
    series: EventSeries,
    count: number,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const { client, source, type, involvedObject, reason, message, time } = occurrence
    const events = new ResourceClient(client, 'v1', 'events', involvedObject.namespace || 'default')
    const latest = { message, count, lastTimestamp: timestamp(time) }
    if (series.name && (await succeeds(events.patch(series.name, latest, 'merge', { signal }), 404))) return
    const event = {
      ...latest,
      involvedObject,
      reason,
      source,
      type,
      firstTimestamp: timestamp(series.firstTime),
      reportingComponent: source.component,
      reportingInstance: source.host,
    }
    // Another process may have used the name in the same millisecond.
    do series.name = this.#nextName(occurrence)
    while (!(await succeeds(events.create({ ...event, metadata: { name: series.name } }, { signal }), 409)))
  }

  /** Names end in the time in nanoseconds, so an object's Events are listed in order. */
  #nextName({ involvedObject: { name = '' }, time }: Occurrence): string {
    const nanos = BigInt(Math.floor(time)) * 1_000_000n
    this.#lastNanos = nanos > this.#lastNanos ? nanos : this.#lastNanos + 1n
    return `${name.slice(0, MAX_PREFIX_LENGTH)}.${this.#lastNanos.toString(16).padStart(16, '0')}`
  }

  /** Warns once per run of failures. */
  #report({ client, reason, involvedObject: { kind, name } }: Occurrence, cause: string): void {
    if (this.#hasWarned) return
    this.#hasWarned = true
    client.session.options.warn(`FreshRead: dropped the Event ${reason} for ${kind} "${name}": ${cause}`)
  }
}

/** Returns false for the expected 404 of an expired Event or 409 of a name in use, and throws other errors. */
async function succeeds(request: Promise<unknown>, expectedCode: 404 | 409): Promise<boolean> {
  try {
    await request
    return true
  } catch (error) {
    if (error instanceof KubeError && error.code === expectedCode && !isConflict(error)) return false
    throw error
  }
}

function isNamespaceGone(error: unknown): boolean {
  const causes = (error instanceof KubeError && error.status?.details?.causes) || []
  return isNotFound(error) || causes.some(({ reason }) => reason === 'NamespaceTerminating')
}

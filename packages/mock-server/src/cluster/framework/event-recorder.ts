import type { KubeClient } from '@freshread/client'
import type { Clock } from '@freshread/core'
import { ignoreStatus } from './errors.ts'
import { timestamp, type ApiObject } from './objects.ts'

export interface EventSource {
  readonly component: string
  readonly host?: string
}

/** Records Events in the background. `fieldPath` names a part of the object, such as `spec.containers{web}`. */
export interface EventRecorder {
  normal(object: ApiObject, reason: string, message: string, fieldPath?: string): void
  warning(object: ApiObject, reason: string, message: string, fieldPath?: string): void
}

interface Occurrence {
  readonly source: EventSource
  readonly type: 'Normal' | 'Warning'
  readonly object: ApiObject
  readonly reason: string
  readonly message: string
  readonly fieldPath: string | undefined
  readonly time: number
}

/** The recent Events of one source, object and type. */
interface History {
  tokens: number
  refilledAt: number
  readonly series: Map<string, { readonly name: string; readonly count: number }>
}

// The limits of client-go's event correlator.
const BURST = 25
const REFILL_MS = 300_000
const MAX_HISTORIES = 4096
/** Leaves room for the suffix within the 253 characters of a name. */
const MAX_PREFIX_LENGTH = 236

/** Writes Events in order. As in client-go, a repeated Event increases a count, and a flood is dropped. */
export class EventBroadcaster {
  readonly #clock: Clock
  readonly #track: (work: Promise<unknown>) => void
  readonly #histories = new Map<string, History>()
  #lastWrite: Promise<unknown> = Promise.resolve()
  #lastNanos = 0n

  constructor(clock: Clock, track: (work: Promise<unknown>) => void) {
    this.#clock = clock
    this.#track = track
  }

  recorder(client: KubeClient, source: EventSource): EventRecorder {
    const record =
      (type: Occurrence['type']): EventRecorder['normal'] =>
      (object, reason, message, fieldPath) =>
        this.#record(client, { source, type, object, reason, message, fieldPath, time: this.#clock.now() })
    return { normal: record('Normal'), warning: record('Warning') }
  }

  #record(client: KubeClient, occurrence: Occurrence): void {
    const history = this.#historyOf(occurrence)
    if (history.tokens < 1) return
    history.tokens--
    // Events are best effort: a terminating namespace rejects them, for example.
    this.#lastWrite = this.#lastWrite.then(() => this.#write(client, occurrence, history)).catch(() => {})
    this.#track(this.#lastWrite)
  }

  #historyOf({ source, object, type, time }: Occurrence): History {
    const key = `${source.component}/${object.metadata.uid}/${type}`
    const history = this.#histories.get(key) ?? { tokens: BURST, refilledAt: time, series: new Map() }
    history.tokens = Math.min(BURST, history.tokens + Math.max(0, time - history.refilledAt) / REFILL_MS)
    history.refilledAt = time
    setRecent(this.#histories, key, history, MAX_HISTORIES)
    return history
  }

  async #write(client: KubeClient, occurrence: Occurrence, { series }: History): Promise<void> {
    const { object, reason, message, fieldPath = '', time } = occurrence
    const events = client.resource('v1', 'events', { namespace: object.metadata.namespace ?? 'default' })
    const key = `${fieldPath}/${reason}/${message}`
    const previous = series.get(key)
    const count = (previous?.count ?? 0) + 1
    let name = previous?.name
    if (!name || !(await events.patch(name, { count, lastTimestamp: timestamp(time) }).catch(ignoreStatus(404)))) {
      // After a restore under a stopped clock, a name may already be in use.
      do name = this.#nextName(occurrence)
      while (!(await events.create(newEvent(name, count, occurrence)).catch(ignoreStatus(409))))
    }
    setRecent(series, key, { name, count }, BURST)
  }

  /** Names end in the time in nanoseconds, so an object's Events are listed in order. */
  #nextName({ object, time }: Occurrence): string {
    const nanos = BigInt(Math.floor(time)) * 1_000_000n
    this.#lastNanos = nanos > this.#lastNanos ? nanos : this.#lastNanos + 1n
    return `${object.metadata.name.slice(0, MAX_PREFIX_LENGTH)}.${this.#lastNanos.toString(16).padStart(16, '0')}`
  }
}

/** Sets an entry, and drops the least recently set one beyond `limit`. */
function setRecent<T>(map: Map<string, T>, key: string, value: T, limit: number): void {
  map.delete(key)
  map.set(key, value)
  if (map.size > limit) map.delete(map.keys().next().value!)
}

function newEvent(eventName: string, count: number, occurrence: Occurrence): object {
  const { source, type, object, reason, message, fieldPath, time } = occurrence
  const { namespace, name, uid, resourceVersion } = object.metadata
  return {
    metadata: { name: eventName },
    involvedObject: {
      kind: object.kind,
      namespace,
      name,
      uid,
      apiVersion: object.apiVersion,
      resourceVersion,
      fieldPath,
    },
    reason,
    message,
    source,
    firstTimestamp: timestamp(time),
    lastTimestamp: timestamp(time),
    count,
    type,
    reportingComponent: source.component,
    reportingInstance: source.host,
  }
}

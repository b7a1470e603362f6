import { showingCaller } from '../../lib/caller-stack.ts'
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { transportOf } from '../../api/transport/transport.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { ofType, validateOptions } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { EventWriter, type Occurrence } from './event-writer.ts'
import { typeOf } from '../objects/object-kind.ts'
import { LIMIT_RULES, validateLimits } from '../../api/transport/options/call-limits.ts'

/** Options of an {@link EventRecorder}. */
export interface EventRecorderOptions {
  /** The name of your controller, which `kubectl describe` shows under "From". */
  readonly component: string
  /** The node or pod that runs your controller. */
  readonly host?: string
}

/**
 * Records Events in the background. As in client-go, a repeated Event increases a count, similar ones are combined,
 * and a flood is dropped. A failed write goes to the session's `warn`, and never fails a reconcile.
 *
 * From the tenth different message with the same reason, an object's messages share one Event. Each object is
 * limited to a burst of 25 writes per type (Normal or Warning), and then one write every five minutes.
 *
 * After a network error, 429, 502, 503 or a gateway's 504, an Event is retried for up to 30 seconds, which keeps the
 * process alive. If it still fails, it is dropped, and the Events queued behind it get only one attempt each.
 *
 * An Event is also dropped if the server rejects it, an attempt takes over 10 seconds, or 50,000 others are waiting.
 * Consecutive failures cause only one warning, but {@link dropped} counts every dropped Event.
 *
 * @example
 * ```ts
 * const events = new EventRecorder(kube, { component: 'website-controller' })
 * events.normal(website, 'Published', 'Added the DNS record')
 * await events.flush()
 * ```
 */
export class EventRecorder {
  readonly #client: KubeSender
  readonly #source: EventRecorderOptions
  readonly #writer: EventWriter

  constructor(client: KubeSender, options: EventRecorderOptions) {
    if (!client?.session) throw new TypeError('EventRecorder: expected a KubeClient as the first argument')
    transportOf(client)
    this.#source = validateOptions('EventRecorder', options, { component: ofType('string'), host: ofType('string') })
    if (!this.#source.component) throw new TypeError('EventRecorder: option "component" is required')
    this.#client = client
    this.#writer = EventWriter.of(client.session)
  }

  /** How many Events are waiting to be written, across all recorders of this session. */
  get pending(): number {
    return this.#writer.pending
  }

  /**
   * How many Events were dropped, across all recorders of this session. This includes rate-limited Events and Events
   * for a deleted namespace, which cause no warning.
   */
  get dropped(): number {
    return this.#writer.dropped
  }

  /**
   * Records a routine Event.
   *
   * @param reason a short UpperCamelCase word
   * @param fieldPath a part of the object, such as `spec.containers{web}`
   */
  normal(object: KubeObject, reason: string, message: string, fieldPath?: string): void {
    this.#record(object, { type: 'Normal', reason, message, fieldPath })
  }

  /** Records a problem. The arguments are those of {@link normal}. */
  warning(object: KubeObject, reason: string, message: string, fieldPath?: string): void {
    this.#record(object, { type: 'Warning', reason, message, fieldPath })
  }

  /** Resolves when the Events recorded so far have been written or dropped. Retries wait on the session's clock. */
  async flush(limits: CallLimits = {}): Promise<void> {
    const checked = validateLimits('EventRecorder.flush', limits, LIMIT_RULES)
    return showingCaller(
      withDeadline(
        this.#client.session.options.clock,
        checked,
        (signal) => abortable(this.#writer.settled(), signal),
        () => `${this.pending} Events to be written`,
      ),
      checked.signal,
    )
  }

  #record(object: KubeObject, details: Pick<Occurrence, 'type' | 'reason' | 'message' | 'fieldPath'>): void {
    const { namespace, name, uid, resourceVersion } = object.metadata ?? {}
    this.#writer.add({
      ...details,
      client: this.#client,
      source: this.#source,
      involvedObject: { ...typeOf(object), namespace, name, uid, resourceVersion, fieldPath: details.fieldPath },
      time: this.#client.session.options.clock.now(),
    })
  }
}

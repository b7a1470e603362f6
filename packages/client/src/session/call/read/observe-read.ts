import { isBytes } from '../../../lib/platform.ts'
import { hasFiniteBody } from '../../../protocol/headers.ts'
import { isUnstoredSubresource, isTrue } from '../../../protocol/request-path.ts'
import { ANY_VERSION, isComparable } from '../../../protocol/resource-version.ts'
import { awaitedVersion } from '../../../failures/classify.ts'
import type { Attempt } from '../attempt.ts'
import type { Read } from './read.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { CHANGED, type State } from '../../../facts/facts.ts'
import { type Listener, type Metadata, metadataOf, observeList, observeWatch } from '../../../facts/observe-stream.ts'
import { listedName, stateAtVersion, stateOfNotFound, stateOfObject } from '../../../facts/response-state.ts'
import type { Address } from '../../../facts/address.ts'
import { type Baseline, addressIn } from '../../tracker/version-tracker.ts'
import type { AttemptRequest } from '../../pin/read-planner.ts'

/**
 * Records a read's result in the tracker, and returns the response for the caller. A list or watch is recorded later,
 * as the caller reads its body, unless that body is already buffered.
 */
export function observeRead<A extends AdapterResponse>(call: Read<A>, attempt: Attempt<A>, reply: A): A {
  const { request, settings } = call
  const { status, body, baseline, listContent } = attempt
  if (status >= 300 || isUnstoredSubresource(request)) return reply
  // A wait's check only looks for a hint, so later reads need not wait for its version.
  if (settings.pin === false && request.query.has('freshread')) return reply
  const observer = new ReadObserver(call, baseline)
  if (request.verb === 'watch') return observeBody(call, reply, observer.watchListener())
  if (request.verb === 'list' && hasFiniteBody(reply.response)) {
    const listener = observer.listListener(attempt)
    if (typeof listContent !== 'string' && !isBytes(listContent)) return observeBody(call, reply, listener)
    listener.transform(listContent)
    listener.flush()
  } else {
    observer.recordObject(body)
  }
  return reply
}

function observeBody<A extends AdapterResponse>({ timeout, exchange }: Read<A>, reply: A, listener: Listener): A {
  // A body has only one listener, and the timeout may need it too.
  return timeout ? timeout.observeBody(reply, listener) : exchange.observeBody(reply, listener)
}

/** Records the 404 of a get, whether the transport returned it or threw it. */
export function observeNotFound(call: Read<AdapterResponse>, { status, body, baseline }: Attempt<unknown>): void {
  const { request } = call
  if (status !== 404 || request.verb !== 'get' || isUnstoredSubresource(request)) return
  new ReadObserver(call, baseline).recordUnversioned(stateOfNotFound(request, body))
}

class ReadObserver {
  readonly #call: Read<AdapterResponse>
  readonly #baseline: Baseline

  constructor(call: Read<AdapterResponse>, baseline: Baseline) {
    this.#call = call
    this.#baseline = baseline
  }

  recordUnversioned(state: State): void {
    this.#call.tracker.recordChange(this.#call.address)
    this.#publish(this.#call.address, state)
  }

  recordObject(object: unknown): void {
    const metadata = metadataOf(object)
    if (!metadata) return this.recordUnversioned(CHANGED)
    if (this.#call.tracker.recordRead(this.#call.request, metadata, this.#baseline) === 'rewound') return
    this.#publish(this.#call.address, stateOfObject(object, this.#call.address.resource), object)
  }

  listListener(sent: AttemptRequest): Listener {
    const endPending = this.#call.tracker.recordPendingList(this.#call.address)
    const onMetadata = (metadata: Metadata): void => {
      endPending()
      this.#call.availability?.recordList(sent, metadata.resourceVersion)
      if (this.#call.tracker.recordRead(this.#call.request, metadata, this.#baseline) === 'rewound') return
      if (isComparable(metadata.resourceVersion)) this.#call.line?.recordServed(sent, metadata.resourceVersion)
      this.#publishList(metadata.resourceVersion)
    }
    return observeList(onMetadata, () => this.#publishList(undefined))
  }

  watchListener(): Listener {
    const { request } = this.#call
    // The initial events are equivalent to a list. Record that list only once a bookmark shows that it is complete.
    let isListing = isTrue(request.query.get('sendInitialEvents'))
    const isRaisable = isListing && request.query.get('resourceVersion') === ANY_VERSION
    const onError = (status: unknown): void => {
      const version = isRaisable && awaitedVersion(status)
      if (version) this.#call.pin.health.recordMiss(version, this.#call.time.now, true)
    }
    const onEvent = (metadata: Metadata): void => {
      this.#call.tracker.recordRead(request, metadata)
      const version = metadata.resourceVersion
      // An event is parsed only up to its version, so its labels are unknown.
      const state = isComparable(version) ? ({ kind: 'object', version } as const) : CHANGED
      if (metadata.name) return this.#publish(addressIn(request, metadata), state)
      if (isListing) this.#publishList(version)
      isListing = false
    }
    return observeWatch(onEvent, () => this.recordUnversioned(CHANGED), onError)
  }

  #publishList(version: unknown): void {
    const name = listedName(this.#call.address.namespace, this.#call.request.query.get('fieldSelector'))
    this.#publish({ ...this.#call.address, name }, stateAtVersion(version))
  }

  #publish(subject: Address, state: State, object?: unknown): void {
    if (this.#call.settings.background) return
    this.#call.tracker.recordResponse(subject, state, { baseline: this.#baseline, objects: object ? [object] : [] })
  }
}

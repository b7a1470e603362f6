import { monotonicNow } from '../lib/clock.ts'
import { jsonOf } from '../lib/platform.ts'
import { hasFiniteBody } from '../protocol/headers.ts'
import { type RequestInfo, isPassedOn } from '../protocol/request-path.ts'
import { isComparable, isOlder } from '../protocol/resource-version.ts'
import type { Attempt } from './attempt.ts'
import type { Call, CallContext } from './call.ts'
import type { Answered } from './exchange.ts'
import { type Metadata, metadataOf, observeList, observeWatch } from './observe-stream.ts'
import { type Address, addressOf } from './scope-tree.ts'
import type { VersionTracker } from './version-tracker.ts'

/** Records what a write changed, may have changed, or revealed by being refused. */
export function observeWrite({ tracker, events }: CallContext, call: Call<Answered>, attempt: Attempt<unknown>): void {
  const { request, settings } = call
  const { status, body, baseline, outcome } = attempt
  if (isPassedOn(request) || isDryRun(call)) return
  if (status >= 400 && status < 500) {
    // These two reveal the object's current state, which later reads must not contradict.
    if (status === 404 || status === 409) tracker.recordChange(writtenAddress(call))
    if (status === 409)
      tracker.scopes.resolve(addressOf(request)).resource.lag.recordConflict(monotonicNow(settings.clock))
    return
  }
  if (outcome.kind === 'ok' && returnsVersion(request)) {
    const metadata = metadataOf(body) ?? {}
    const { resourceVersion } = metadata
    if (isComparable(resourceVersion)) {
      tracker.recordWrite(request, metadata, baseline, isEffective(call, status, metadata))
      if (!mayHaveFinalized(request, metadata)) return void events.emit('write', { request, resourceVersion })
    } else if (body && request.verb !== 'delete') {
      // The kind is not stored (a TokenReview), or its versions cannot be ordered.
      return
    }
  }
  tracker.recordChange(writtenAddress(call))
  events.emit('write', { request, resourceVersion: '' })
}

/** Records what a read returned. Returns the caller's response: lists and watches are observed as they are consumed. */
export function observeRead<A extends Answered>(
  tracker: VersionTracker,
  { request, exchange }: Call<A>,
  { status, body, baseline }: Attempt<A>,
  reply: A,
): A {
  const recordUnknownVersion = (): void => tracker.recordChange(addressOf(request))
  if (isPassedOn(request)) return reply
  if (status === 404 && request.verb === 'get') recordUnknownVersion()
  if (status >= 300) return reply

  if (request.verb === 'watch') {
    const onEvent = (metadata: Metadata): void => tracker.recordRead(request, metadata)
    return exchange.heard(reply, observeWatch(onEvent, recordUnknownVersion))
  }
  if (request.verb === 'list' && hasFiniteBody(reply.response)) {
    const endPending = tracker.recordPendingList(addressOf(request))
    const onList = (metadata: Metadata): void => {
      endPending()
      tracker.recordRead(request, metadata, baseline)
    }
    return exchange.heard(reply, observeList(onList))
  }
  const metadata = metadataOf(body)
  if (metadata) tracker.recordRead(request, metadata, baseline)
  else recordUnknownVersion()
  return reply
}

function isDryRun({ request, exchange }: Call<Answered>): boolean {
  if (request.query.get('dryRun')) return true
  if (!request.verb.startsWith('delete')) return false
  const { dryRun } = Object(jsonOf(exchange.body)) as { dryRun?: readonly unknown[] }
  return Boolean(dryRun?.length)
}

/** Evictions, bindings and collection deletes do not return the version of their effect. */
function returnsVersion({ verb, group, resource, subresource }: RequestInfo): boolean {
  if (verb === 'deletecollection') return false
  return group !== '' || !['eviction', 'binding', 'bindings'].includes(subresource || resource)
}

/** Whether a successful write certainly created the version that it returned. */
function isEffective({ request, exchange }: Call<Answered>, status: number, returned: Metadata): boolean {
  if (status === 201 || (request.verb === 'create' && !request.subresource)) return true
  // Deleting an object that is already terminating changes nothing.
  if (request.verb === 'delete') return !returned.deletionTimestamp
  const precondition = metadataOf(jsonOf(exchange.body))?.resourceVersion
  return isOlder(precondition, returned.resourceVersion)
}

/** Removing the last finalizer deletes the object. Before 1.38 the response has the version from before the delete. */
function mayHaveFinalized({ verb }: RequestInfo, metadata: Metadata): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = metadata
  return verb !== 'delete' && Boolean(deletionTimestamp) && !deletionGracePeriodSeconds && !finalizers?.length
}

function writtenAddress({ request, exchange }: Call<Answered>): Address {
  const address = addressOf(request)
  if (request.name || request.verb !== 'create') return address
  // Creating a Binding is the legacy way to update the pod of the same name.
  const resource = address.resource === 'bindings' ? 'pods' : address.resource
  return { ...address, resource, name: metadataOf(jsonOf(exchange.body))?.name }
}

import { jsonOf } from '../../../lib/platform.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { resourceKey } from '../../../protocol/cluster.ts'
import type { Status } from '../../../protocol/kube-types.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../../protocol/request-path.ts'
import { isComparable, isOlder } from '../../../protocol/resource-version.ts'
import { isRefused } from '../../../failures/refusals.ts'
import type { Attempt } from '../attempt.ts'
import type { Call, CallContext } from '../call.ts'
import { isDryRun } from './dry-run.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { CHANGED, type State } from '../../../facts/facts.ts'
import { type Metadata, metadataOf, preconditionOf } from '../../../facts/observe-stream.ts'
import { stateOfNotFound, stateOfObject } from '../../../facts/response-state.ts'
import type { Address } from '../../../facts/address.ts'
import { addressIn } from '../../tracker/version-tracker.ts'

/**
 * Records a write's result in the version tracker. Even a failed write may have changed the object, or may reveal its
 * state.
 */
export function observeWrite(
  { tracker, events }: CallContext,
  call: Call<AdapterResponse>,
  attempt: Attempt<unknown>,
): void {
  const { request, time } = call
  const { status, body, baseline, outcome } = attempt
  if (isUnstoredSubresource(request)) return
  if (isRefused(request, attempt)) {
    // A 404 or 409 reveals the object's current state, even in a dry run, and later reads must not contradict it.
    if (status !== 404 && status !== 409) return
    const address = writtenAddress(call)
    tracker.recordChange(address)
    return tracker.recordResponse(address, status === 404 ? stateOfNotFound(request, body) : CHANGED, { baseline })
  }
  if (isDryRun(call)) return
  const { resource } = tracker.scopes.resolve(call.address)
  if (outcome.kind === 'ok') resource.health.latencyMs = time.now - baseline.sentAt.monotonic

  // From 1.38, the Status of an eviction or a binding has the pod's version, but not its state.
  const mayHaveVersion = outcome.kind === 'ok' && request.verb !== 'deletecollection'
  const hasResult = mayHaveVersion && !isEvictionOrBinding(request)
  const metadata = (mayHaveVersion && metadataOf(body)) || {}
  const version = isComparable(metadata.resourceVersion) ? metadata.resourceVersion : undefined
  // Record nothing if the kind is not stored, as with a TokenReview, or if its versions cannot be ordered.
  if (hasResult && !version && body && request.verb !== 'delete' && !isFinalized(body)) return
  const address = version && hasResult ? addressIn(request, metadata) : writtenAddress(call)
  const state = hasResult ? stateAfter(request, attempt) : CHANGED
  const written = hasResult ? request : { ...request, resource: 'pods', name: address.name ?? '' }
  if (version) tracker.recordWrite(written, metadata, baseline, hasResult && isEffective(call, status, metadata))
  // Before 1.38, removing the last finalizer returns the version from before the deletion, which equals the precondition.
  const isCurrent = request.verb === 'delete' || !isFinalized(body) || isOlder(requiredVersion(call), version)
  const resourceVersion = version && isCurrent ? version : ''
  if (!resourceVersion) tracker.recordChange(address)
  tracker.recordResponse(address, state, { baseline, isWrite: true, objects: [body] })
  events.emit('write', { request, resourceVersion })
}

/** The object's state after a successful write. */
function stateAfter(request: RequestInfo, { status, body, baseline }: Attempt<unknown>): State {
  const { uid = (Object(body) as Status).details?.uid, resourceVersion, deletionTimestamp } = metadataOf(body) ?? {}
  // A delete does not prove that the object is gone if it returns 202 Accepted, or no uid (as with a Table).
  const isDeleted = request.verb === 'delete' && !deletionTimestamp
  if (isDeleted && (typeof uid !== 'string' || status === 202)) return CHANGED
  if (!isDeleted && !isFinalized(body)) return stateOfObject(body, resourceKey(request))
  const lastSeen = uid === baseline.uid ? baseline.version : undefined
  const lastVersion = isComparable(resourceVersion) ? resourceVersion : lastSeen
  return { kind: 'gone', uid: typeof uid === 'string' ? uid : undefined, lastVersion }
}

function isEvictionOrBinding({ group, resource, subresource }: RequestInfo): boolean {
  return group === '' && ['eviction', 'binding', 'bindings'].includes(subresource || resource)
}

/** Whether a successful write certainly created the version that it returned. */
function isEffective({ request, exchange }: Call<AdapterResponse>, status: number, returned: Metadata): boolean {
  if (status === 201 || (request.verb === 'create' && !request.subresource)) return true
  // Deleting an object that is already terminating changes nothing.
  if (request.verb === 'delete') return !returned.deletionTimestamp
  return isOlder(preconditionOf(exchange.body), returned.resourceVersion)
}

/** The version that a write requires of the object, which a JSON patch sets or tests. */
function requiredVersion({ exchange: { body } }: Call<AdapterResponse>): unknown {
  const patch = jsonOf(body)
  if (!Array.isArray(patch)) return preconditionOf(body)
  return patch.map(fieldsOf).findLast(({ op, path }) => op !== 'remove' && path === '/metadata/resourceVersion')?.value
}

/** Whether a terminating object has no finalizers or grace period left, which means that the server has removed it. */
function isFinalized(object: unknown): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = metadataOf(object) ?? {}
  if (!deletionTimestamp || deletionGracePeriodSeconds || finalizers?.length) return false
  const { kind, spec } = object as { kind?: string; spec?: Pick<Metadata, 'finalizers'> }
  return kind !== 'Namespace' || !spec?.finalizers?.length
}

function writtenAddress({ request, exchange, address }: Call<AdapterResponse>): Address {
  if (request.name || request.verb !== 'create') return address
  // Creating a Binding is the legacy way to update the pod of the same name.
  const resource = address.resource === 'bindings' ? 'pods' : address.resource
  return { ...address, resource, name: metadataOf(jsonOf(exchange.body))?.name }
}

import { StoredObject, type GuaranteedUpdateOptions, type KubeObject, type Preconditions } from '@freshread/core'
import {
  copyJSON,
  interpretCreateError,
  interpretUpdateError,
  invalid,
  newConflict,
  newInvalid,
  newNotFound,
  parseUint64,
} from '@freshread/core/apiserver'
import { limitedBody } from '../../wire/decode-body.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import { keyOf } from '../../resources/storage-key.ts'
import { withConversions } from '../../storage/conversion-needed.ts'
import { beforeCreate } from './before-create.ts'
import { beforeUpdate } from './before-update.ts'
import { confirmGrant } from './confirm-grant.ts'
import { decodeRequestObject } from './decode.ts'
import { finalizeUpdateDeletion, shouldDeleteDuringUpdate } from './delete-object.ts'
import { dryUpdate, throughStoredVersion } from './dry-run.ts'
import { ignoreManagedFieldsTimes, noteUpdate } from '../../patch/field-owners.ts'
import { admit } from '../../admission/chain.ts'
import { storedForm } from '../../admission/raw-fields.ts'
import {
  checkName,
  dedupOwnerReferences,
  ensureNamespace,
  fillSystemFields,
  requestNamespace,
  wipeSystemFields,
} from './object-meta.ts'
import {
  afterStore,
  addFindings,
  findingsOf,
  strategyContext,
  type RequestScope,
  type VerbResult,
} from '../../request/scope.ts'
import { isTooLarge } from './too-large.ts'
import { writeOptions } from './write-options.ts'

const OPTIMISTIC_LOCK = 'the object has been modified; please apply your changes to the latest version and try again'

/** Replaces an object with the request's body (`pkg/endpoints/handlers/update.go: UpdateResource`). */
export async function update(scope: RequestScope): Promise<VerbResult> {
  limitedBody(scope.request)
  const options = writeOptions(scope.query, 'UpdateOptions')
  const object = decodeRequestObject(scope, options.fieldValidation)
  ensureNamespace(object.metadata, requestNamespace(scope))
  checkName(object.metadata, scope.name, scope.namespace)
  const warn = (text: string): void => scope.warnings.add(text)
  dedupOwnerReferences(object, false, warn)
  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  const { uid } = object.metadata
  return updateOrShrink(scope, {
    dryRun: options.dryRun,
    preconditions: uid === undefined || uid === '' ? undefined : { uid },
    forceAllowCreate: false,
    newObject: (current) => noteUpdate(scope, current, copyJSON(object), manager),
  })
}

/** The parameters of an update. */
export interface ObjectUpdate {
  readonly dryRun: boolean
  readonly preconditions: Preconditions | undefined
  /** Whether to create a missing object even if its strategy does not allow create on update. */
  readonly forceAllowCreate: boolean
  /**
   * Computes the new object from the current one, in the storage version and with updated managedFields. The caller may
   * mutate the result. After a conflict, this function is called again with the latest stored object.
   */
  readonly newObject: (current: KubeObject | undefined) => KubeObject | Promise<KubeObject>
}

/** Thrown to abort an update that removes the last finalizer, so that the object is deleted instead. */
class EmptiedFinalizers extends Error {
  readonly object: KubeObject

  constructor(object: KubeObject) {
    super('emptied finalizers')
    this.object = object
  }
}

/** Like {@link updateObject}, but retries without managedFields if the object is too large. */
export async function updateOrShrink(scope: RequestScope, change: ObjectUpdate): Promise<VerbResult> {
  try {
    return await updateObject(scope, change)
  } catch (error) {
    if (!isTooLarge(error) || findingsOf(scope).withoutManagedFields === true) throw error
    addFindings(scope, { withoutManagedFields: true })
    return updateObject(scope, change)
  }
}

/** Updates or creates an object (`pkg/registry/generic/registry/store.go: Update`). */
export async function updateObject(scope: RequestScope, change: ObjectUpdate): Promise<VerbResult> {
  const { resource, host, name } = scope
  const key = keyOf(resource, scope.namespace, name)
  const storage = host.storageOf(resource)
  const allowCreate =
    scope.subresource === undefined && (resource.strategy.allowCreateOnUpdate === true || change.forceAllowCreate)
  const context = strategyContext(scope, { dryRun: change.dryRun })
  const toStore = (object: KubeObject): { object: KubeObject; ttlSeconds: number } => ({
    object: storedForm(scope, object, change.dryRun),
    ttlSeconds: resource.strategy.ttlSeconds ?? 0,
  })
  let creating = false
  let changed: KubeObject | undefined
  const options: GuaranteedUpdateOptions<KubeObject> = {
    ignoreNotFound: allowCreate,
    preconditions: change.preconditions,
    signal: scope.signal,
    trace: scope.trace,
    tryUpdate: withConversions(scope, async (current, { resourceVersion }) => {
      if (changed !== undefined) await resource.strategy.afterWrite?.(changed, false, context)
      changed = undefined
      const existing = current?.object
      const exists = existing !== undefined && resourceVersion !== 0
      if (!exists && !allowCreate) throw newNotFound(resource, name)
      const old = exists ? existing : undefined
      const requested = await change.newObject(old)
      creating = !exists
      const object = await admitted(scope, requested, old, change.dryRun)
      // Read the resourceVersion after mutating admission, which can change it.
      const given = parseUint64(object.metadata.resourceVersion || '0')
      if (!exists) {
        changed = object
        wipeSystemFields(object.metadata)
        fillSystemFields(object.metadata, scope)
        await beforeCreate(scope, object, context)
        return toStore(object)
      }
      changed = object
      checkResourceVersion(scope, object, given, resourceVersion)
      await beforeUpdate(scope, object, existing, context)
      const restored = ignoreManagedFieldsTimes(object, existing)
      if (shouldDeleteDuringUpdate(resource, restored, existing)) throw new EmptiedFinalizers(restored)
      return toStore(restored)
    }),
  }
  let stored: StoredObject | KubeObject
  try {
    stored = change.dryRun
      ? await throughStoredVersion(scope, await dryUpdate(storage, key, options))
      : await storage.guaranteedUpdate(key, options)
  } catch (error) {
    if (changed !== undefined) await resource.strategy.afterWrite?.(changed, false, context)
    if (error instanceof EmptiedFinalizers) return finalizeUpdateDeletion(scope, error.object, change)
    throw creating ? interpretCreateError(error, resource, name) : interpretUpdateError(error, resource, name)
  }
  if (changed !== undefined) await resource.strategy.afterWrite?.(changed, !change.dryRun, context)
  const code = creating ? 201 : 200
  if (!(stored instanceof StoredObject)) return { type: 'value', code, object: resource.fromStorage(stored) }
  await afterStore(scope, stored.object)
  return { type: 'object', code, object: stored }
}

async function admitted(
  scope: RequestScope,
  object: KubeObject,
  current: KubeObject | undefined,
  dryRun: boolean,
): Promise<KubeObject> {
  // Skip mutating admission if it has already run for this request. For example, a scale update is admitted as a Scale.
  if (scope.admission !== undefined) return object
  const result = await admit(scope, { operation: current === undefined ? 'CREATE' : 'UPDATE', object, current, dryRun })
  dedupOwnerReferences(result, true, (text) => scope.warnings.add(text))
  if (scope.host.escalation !== undefined) await confirmGrant(scope, result, current)
  return result
}

/** Enforces optimistic concurrency. An update without a resourceVersion is unconditional, if the kind allows that. */
function checkResourceVersion(scope: RequestScope, object: KubeObject, given: bigint, current: number): void {
  const { resource, name } = scope
  if (given === 0n) {
    if (resource.strategy.allowUnconditionalUpdate !== false) {
      object.metadata.resourceVersion = String(current)
      return
    }
    // Upstream's Invalid error names the resource (`leases`) here instead of the kind (`Lease`).
    const kind = { group: resource.group, kind: resource.resource }
    throw newInvalid(kind, name, [invalid('metadata.resourceVersion', 0, 'must be specified for an update')])
  }
  if (given !== BigInt(current)) throw newConflict(resource, name, OPTIMISTIC_LOCK)
}

import { StatusError, type KubeObject } from '@freshread/core'
import { copyJSON, errorsOf, newInvalid, type FieldError } from '@freshread/core/apiserver'
import { admit, validateAdmission } from '../../apiserver/admission/chain.ts'
import { validateCreate } from '../../apiserver/endpoints/verbs/before-create.ts'
import { beforeUpdate } from '../../apiserver/endpoints/verbs/before-update.ts'
import { dedupOwnerReferences } from '../../apiserver/endpoints/verbs/object-meta.ts'
import { ignoreManagedFieldsTimes, noteUpdate } from '../../apiserver/patch/field-owners.ts'
import { assign } from '../../apiserver/resources/fields.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { StrategyContext } from '../../apiserver/resources/strategy.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'
import { addFindings, findingsOf, strategyContext, type RequestScope } from '../../apiserver/request/scope.ts'
import { keepAssignedFields } from './assigned-fields.ts'

export const FIELD_MANAGER = 'freshread-load'

/** Reports problems that do not prevent loading. Throws in strict mode. */
export type Warn = (problems: readonly string[]) => void

/** One attempt to store an object. */
export interface Attempt {
  readonly scope: RequestScope
  readonly context: StrategyContext
  /** The object to replace. */
  readonly current: KubeObject | undefined
  /**
   * Whether the user's input had a status. The decoded object cannot show this, because decoding always adds an empty
   * status.
   */
  readonly hasStatus: boolean
  readonly warn: Warn
  /** Reserves the object's IP addresses and ports, as a Service needs. Undefined for kinds that have none. */
  readonly reserve: ((object: KubeObject) => Promise<void>) | undefined
}

/**
 * Prepares an object that has a uid, and so is assumed to be an export from a cluster. The object already passed
 * admission in that cluster, so it is only validated here.
 */
export async function prepareDump(object: KubeObject, attempt: Attempt): Promise<KubeObject> {
  const { scope, current, reserve, warn } = attempt
  const { metadata } = object
  const isWhole = Boolean(metadata.resourceVersion && metadata.creationTimestamp)
  const previous = current?.metadata.uid === metadata.uid ? current : undefined
  metadata.creationTimestamp ??= previous?.metadata.creationTimestamp ?? timestamp(scope.host.clock)
  delete metadata.resourceVersion
  if (findingsOf(scope).withoutManagedFields === true || metadata.managedFields?.length === 0)
    delete metadata.managedFields
  let restored =
    isWhole && reserve === undefined ? await withInitialStatus(object, attempt) : await complete(object, attempt)
  const errors = await validateStored(restored, attempt)
  if (errors.length > 0) {
    const completed = reserve === undefined ? await complete(copyJSON(object), attempt) : object
    if ((await validateStored(completed, attempt)).length === 0) restored = completed
    // An object with a resourceVersion and a creationTimestamp came from a cluster. Validation may have become stricter
    // since then, so warn instead of failing.
    else if (isWhole) warn(errors.map(({ message }) => message))
    else assertValid(scope, errors)
  }
  scope.resource.strategy.canonicalize?.(restored)
  return restored
}

async function withInitialStatus(object: KubeObject, attempt: Attempt): Promise<KubeObject> {
  if (attempt.hasStatus || !attempt.scope.resource.builtIn) return object
  assign(object, 'status', (await initialize(copyJSON(object), attempt))['status'])
  return object
}

/** Fills in the fields that the server sets on create, which a trimmed dump or a handwritten fixture may lack. */
async function complete(object: KubeObject, attempt: Attempt): Promise<KubeObject> {
  const status = copyJSON(object['status'])
  await initialize(object, attempt)
  if (attempt.hasStatus && !isCrd(attempt.scope.resource)) assign(object, 'status', status)
  return object
}

/**
 * Prepares an object without a uid as a create request would. If it replaces an existing object, it inherits that
 * object's uid.
 */
export async function prepareManifest(given: KubeObject, attempt: Attempt): Promise<KubeObject> {
  const { scope, context, hasStatus } = attempt
  const current = attempt.current?.metadata.deletionTimestamp == null ? attempt.current : undefined
  const { generation, creationTimestamp } = given.metadata
  // Admission may modify `given`.
  const manifest = copyJSON(given)
  delete given.metadata.managedFields
  delete given.metadata.resourceVersion
  dedupOwnerReferences(given, false, () => undefined)

  const owned = noteUpdate(scope, current, given, FIELD_MANAGER)
  let object = await admit(scope, { operation: 'CREATE', object: owned, current: undefined, dryRun: false })
  object.metadata.uid = current?.metadata.uid ?? scope.host.identifiers.uid(scope.resource.kind, object.metadata)
  object.metadata.creationTimestamp ??= current?.metadata.creationTimestamp ?? timestamp(scope.host.clock)
  await initialize(object, attempt)
  assertValid(scope, await validateCreate(scope, object, context))
  scope.resource.strategy.canonicalize?.(object)
  if (current !== undefined) object = await replace(object, current, manifest, attempt)
  await validateAdmission(scope, { operation: current ? 'UPDATE' : 'CREATE', object, current, dryRun: false })

  if (hasStatus && !isCrd(scope.resource)) object = await withStatus(object, manifest['status'], attempt)
  Object.assign(object.metadata, generation && { generation }, creationTimestamp && { creationTimestamp })
  return current === undefined ? object : ignoreManagedFieldsTimes(object, current)
}

/** Sets the fields that the server sets on create, but keeps a given generation. */
async function initialize(object: KubeObject, { scope, context, reserve }: Attempt): Promise<KubeObject> {
  const { strategy } = scope.resource
  const { generation = typeof strategy.generation === 'function' ? 1 : undefined } = object.metadata
  await (reserve ?? strategy.prepareForCreate)?.(object, context)
  if (generation !== undefined) object.metadata.generation = generation
  return object
}

/**
 * Validates an object as a create, and if that fails, as an update. A cluster can hold objects that could not be
 * created as they are, such as Pods with ephemeral containers.
 */
async function validateStored(object: KubeObject, { scope, context }: Attempt): Promise<readonly FieldError[]> {
  const { builtIn, strategy } = scope.resource
  const errors = await validateCreate(scope, object, context)
  const mayBeCreateOnly = builtIn && !isCrd(scope.resource) && !errors.some(({ field }) => field.startsWith('metadata'))
  if (errors.length === 0 || !mayBeCreateOnly) return errors
  return errorsOf(() => strategy.validateUpdate?.(object, copyJSON(object), context) ?? errors)
}

/**
 * Prepares a manifest that replaces `current`. A valid update keeps the current status. In a simulated cluster, a
 * manifest without a status also keeps the fields that the cluster assigned, if it is then a valid update.
 *
 * An invalid update, such as a change to an immutable field, still replaces `current`, but has the status of a newly
 * created object. There are two exceptions. An invalid update of a CRD throws. A Service is not validated as an update,
 * and always keeps its current status.
 */
async function replace(
  object: KubeObject,
  current: KubeObject,
  manifest: KubeObject,
  { scope, hasStatus, reserve }: Attempt,
): Promise<KubeObject> {
  if (reserve !== undefined) return { ...object, status: current['status'] }
  const updated = copyJSON(object)
  if (!hasStatus && scope.host.nodeRuntime && scope.resource.builtIn) keepAssignedFields(updated, current, manifest)
  const error = await tryUpdate(scope, updated, current)
  if (error === undefined) return updated
  // Reject an invalid update of a CRD, because changing its scope or stored versions would make its objects unreachable.
  if (isCrd(scope.resource)) throw error
  if (current.metadata.generation !== undefined) object.metadata.generation = current.metadata.generation + 1
  return object
}

async function withStatus(object: KubeObject, status: unknown, attempt: Attempt): Promise<KubeObject> {
  const subresource = attempt.scope.resource.subresources.get('status')
  if (subresource === undefined) return object
  const scope = { ...attempt.scope, subresource }
  addFindings(scope, findingsOf(attempt.scope))
  const updated = noteUpdate(scope, object, { ...copyJSON(object), status }, FIELD_MANAGER)
  // Validate the input's status as an update from the status that a newly created object would have. This keeps the
  // result independent of the currently stored status.
  const isInitial = attempt.current === undefined || attempt.reserve !== undefined
  const initial = isInitial ? object : { ...object, status: (await initialize(copyJSON(object), attempt))['status'] }
  const error = await tryUpdate(scope, updated, initial)
  if (error !== undefined) attempt.warn([error.message])
  return updated
}

/** Applies the kind's update rules to `object`, without admission. Returns the validation error, if any. */
async function tryUpdate(scope: RequestScope, object: KubeObject, current: KubeObject): Promise<Error | undefined> {
  // Update validation requires a resourceVersion, so set a temporary one until storage assigns the real one. The old
  // object needs the same value, because a status update copies the resourceVersion from the old object.
  const { resourceVersion = '1' } = current.metadata
  const old = { ...current, metadata: { ...current.metadata, resourceVersion } }
  object.metadata.resourceVersion = resourceVersion
  try {
    await beforeUpdate({ ...scope, admission: 'admitted' }, object, old, strategyContext(scope))
    return undefined
  } catch (error) {
    if (error instanceof StatusError && error.reason === 'Invalid') return error
    throw error
  }
}

function assertValid({ resource, name }: RequestScope, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw newInvalid(resource.strategy.errorKind ?? resource, name, errors)
}

/**
 * Whether the resource is a CRD. Callers ignore a CRD's given status, because CRD generators emit only a placeholder
 * status, and the server writes the real one.
 */
export function isCrd(resource: Resource): boolean {
  return resource.builtIn && resource.kind === 'CustomResourceDefinition'
}

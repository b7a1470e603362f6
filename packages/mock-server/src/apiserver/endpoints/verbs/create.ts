import { StatusError, StoredObject, type KubeObject, type Storage } from '@freshread/core'
import {
  copyJSON,
  interpretCreateError,
  isAlreadyExists,
  newGenerateNameConflict,
  newKeyExistsError,
} from '@freshread/core/apiserver'
import { limitedBody } from '../../wire/decode-body.ts'
import { allCodecs, negotiateInput } from '../../wire/negotiation.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import { keyOf } from '../../resources/storage-key.ts'
import { throughStoredVersion } from './dry-run.ts'
import { beforeCreate } from './before-create.ts'
import { confirmGrant } from './confirm-grant.ts'
import { decodeRequestObject } from './decode.ts'
import { noteUpdate } from '../../patch/field-owners.ts'
import { admit } from '../../admission/chain.ts'
import { storedForm } from '../../admission/raw-fields.ts'
import {
  dedupOwnerReferences,
  ensureNamespace,
  fillSystemFields,
  requestNamespace,
  wipeSystemFields,
} from './object-meta.ts'
import { afterStore, strategyContext, type RequestScope, type VerbResult } from '../../request/scope.ts'
import { isTooLarge } from './too-large.ts'
import { writeOptions } from './write-options.ts'

const MAX_NAME_ATTEMPTS = 8

/** Creates an object from the request's body (`pkg/endpoints/handlers/create.go: createHandler`). */
export async function create(scope: RequestScope): Promise<VerbResult> {
  // Check the Content-Type and the body size before the options, so that errors have the same precedence as upstream.
  negotiateInput(scope.request.headers['content-type'], allCodecs)
  limitedBody(scope.request)
  const options = writeOptions(scope.query, 'CreateOptions')
  const object = decodeRequestObject(scope, options.fieldValidation)
  wipeSystemFields(object.metadata)
  ensureNamespace(object.metadata, requestNamespace(scope))
  dedupOwnerReferences(object, false, (text) => scope.warnings.add(text))

  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  const noted = await admit(scope, {
    operation: 'CREATE',
    object: noteUpdate(scope, undefined, object, manager),
    current: undefined,
    dryRun: options.dryRun,
  })
  dedupOwnerReferences(noted, true, (text) => scope.warnings.add(text))
  if (scope.host.escalation !== undefined) await confirmGrant(scope, noted, undefined)
  const stored = await createOrShrink(scope, noted, options.dryRun)
  return stored instanceof StoredObject
    ? { type: 'object', code: 201, object: stored }
    : { type: 'value', code: 201, object: scope.resource.fromStorage(stored) }
}

/** Like {@link createObject}, but retries without managedFields if the object is too large. */
async function createOrShrink(
  scope: RequestScope,
  object: KubeObject,
  dryRun: boolean,
): Promise<StoredObject | KubeObject> {
  try {
    return await createObject(scope, object, dryRun)
  } catch (error) {
    if (!isTooLarge(error) || object.metadata.managedFields === undefined) throw error
    // Retry without managedFields, which can be large and which the object does not need.
    delete object.metadata.managedFields
    return createObject(scope, object, dryRun)
  }
}

/**
 * Stores a new object, and generates its name from `generateName` if it has none
 * (`pkg/registry/generic/registry/store.go: Create`). A dry run returns the object without storing it.
 */
export function createObject(
  scope: RequestScope,
  object: KubeObject,
  dryRun: boolean,
): Promise<StoredObject | KubeObject> {
  const { name = '', generateName: base = '' } = object.metadata
  return name !== '' || base === '' ? createOnce(scope, object, dryRun) : createGenerated(scope, object, dryRun)
}

/** Retries with a new generated name while the name is in use, up to `MAX_NAME_ATTEMPTS` attempts. */
async function createGenerated(
  scope: RequestScope,
  object: KubeObject,
  dryRun: boolean,
): Promise<StoredObject | KubeObject> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await createOnce(scope, copyJSON(object), dryRun)
    } catch (error) {
      if (attempt === MAX_NAME_ATTEMPTS || !isAlreadyExists(error)) throw error
    }
  }
}

async function createOnce(
  scope: RequestScope,
  object: KubeObject,
  dryRun: boolean,
): Promise<StoredObject | KubeObject> {
  const { resource, host } = scope
  const { strategy } = resource
  const meta = object.metadata
  fillSystemFields(meta, scope)
  if ((meta.generateName ?? '') !== '' && (meta.name ?? '') === '')
    meta.name = host.identifiers.name(meta.generateName!, resource.kind, meta)
  const context = strategyContext(scope, { name: meta.name ?? '', dryRun })
  let stored: StoredObject | KubeObject
  try {
    await beforeCreate(scope, object, context)
    stored = await storeNew(scope, storedForm(scope, object, dryRun), dryRun)
  } catch (error) {
    await strategy.afterWrite?.(object, false, context)
    throw error
  }
  await strategy.afterWrite?.(object, !dryRun, context)
  if (stored instanceof StoredObject) await afterStore(scope, stored.object)
  return stored
}

async function storeNew(scope: RequestScope, object: KubeObject, dryRun: boolean): Promise<StoredObject | KubeObject> {
  const { resource, host } = scope
  const name = object.metadata.name!
  const key = keyOf(resource, scope.namespace, name)
  const storage = host.storageOf(resource)
  try {
    if (dryRun) return await throughStoredVersion(scope, await createDry(storage, key, object))
    return await storage.create(key, object, { ttlSeconds: resource.strategy.ttlSeconds ?? 0, signal: scope.signal })
  } catch (error) {
    throw await existsError(scope, storage, key, interpretCreateError(error, resource, name), object)
  }
}

/** Simulates a create for a dry run (`pkg/registry/generic/registry/dryrun.go: Create`). */
async function createDry(storage: Storage, key: string, object: KubeObject): Promise<KubeObject> {
  const current = await storage.get(key, { ignoreNotFound: true })
  if (current !== undefined) throw newKeyExistsError(key, 0)
  return object
}

/**
 * Adds detail to an AlreadyExists error, and returns any other error unchanged. If the name was generated, the new
 * error suggests a retry. If the existing object is terminating, the message says so.
 */
async function existsError(
  scope: RequestScope,
  storage: Storage,
  key: string,
  error: unknown,
  object: KubeObject,
): Promise<unknown> {
  if (!isAlreadyExists(error)) return error
  const { resource } = scope
  const { name = '', generateName: base = '' } = object.metadata
  const conflict = base === '' ? (error as StatusError) : newGenerateNameConflict(resource, name, 1)
  const current = await storage.get(key, { ignoreNotFound: true }).catch(() => undefined)
  if (current?.object.metadata.deletionTimestamp == null) return conflict
  return new StatusError({ ...conflict.status, message: `object is being deleted: ${conflict.message}` })
}

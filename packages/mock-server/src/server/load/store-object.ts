import type { KubeObject } from '@freshread/core'
import { copyJSON, newBadRequest, newInvalid, parseJSON, required } from '@freshread/core/apiserver'
import { ensureNamespace } from '../../apiserver/endpoints/verbs/object-meta.ts'
import { isTooLarge } from '../../apiserver/endpoints/verbs/too-large.ts'
import { decodeAs, defaulted } from '../../apiserver/wire/decode-as.ts'
import { WarningRecorder } from '../../apiserver/wire/headers.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { keyOf } from '../../apiserver/resources/storage-key.ts'
import { withConversions } from '../../apiserver/storage/conversion-needed.ts'
import { ADMIN } from '../../lib/auth/users.ts'
import {
  afterStore,
  addFindings,
  findingsOf,
  strategyContext,
  type Findings,
  type RequestScope,
  type VerbHost,
} from '../../apiserver/request/scope.ts'
import { collectionPath, loopbackRequest } from '../loopback-client.ts'
import { FIELD_MANAGER, prepareDump, prepareManifest, type Warn } from './prepare-object.ts'
import { restartReplacedPod } from './restart-pod.ts'

const decoder = new TextDecoder()

/** A new object in its stored form. */
export interface Created {
  readonly object: KubeObject
  readonly addedFields: Findings['addedFields']
}

/** Stores one object, status included, in a single write that replaces any object of the same name. */
export async function storeObject(
  host: VerbHost,
  resource: Resource,
  given: KubeObject,
  warn: Warn,
  onCreated?: (created: Created) => void,
): Promise<KubeObject> {
  const namespace = resource.namespaced ? given.metadata.namespace! : ''
  const request = loopbackRequest(FIELD_MANAGER, 'POST', collectionPath(resource, namespace), given)
  const {
    object: decoded,
    strict,
    error,
  } = decodeAs(resource, parseJSON(decoder.decode(request.body)), { mode: 'Warn' })
  if (error !== undefined) throw newBadRequest(error)
  warn(strict)
  const object = defaulted(resource, decoded, host.clock)
  ensureNamespace(object.metadata, namespace)
  object.metadata.name ||= await unusedName(host, resource, object)
  host.identifiers.reserve(resource.kind, object.metadata)
  const scope: RequestScope = {
    host,
    request,
    query: new Map(),
    resource,
    subresource: undefined,
    namespace,
    name: object.metadata.name,
    watchPath: false,
    user: ADMIN,
    trace: {},
    warnings: new WarningRecorder(),
    signal: request.signal,
  }
  const hasStatus = Object.keys(given['status'] ?? {}).length > 0
  const { stored, isNew } = await write(scope, object, hasStatus, warn).catch((cause: unknown) => {
    if (!isTooLarge(cause)) throw cause
    // The object is too large, so retry without managedFields, as a create request does.
    addFindings(scope, { withoutManagedFields: true })
    return write(scope, object, hasStatus, warn)
  })
  if (isNew) onCreated?.({ object: stored, addedFields: findingsOf(scope).addedFields })
  await afterStore(scope, stored)
  return resource.fromStorage(stored)
}

async function write(
  scope: RequestScope,
  object: KubeObject,
  hasStatus: boolean,
  warn: Warn,
): Promise<{ readonly stored: KubeObject; readonly isNew: boolean }> {
  const { host, resource, namespace, name } = scope
  const context = strategyContext(scope)
  const prepare = object.metadata.uid ? prepareDump : prepareManifest
  const { restore, afterWrite, ttlSeconds = 0 } = resource.strategy
  let current: KubeObject | undefined
  let reserved: KubeObject | undefined
  const endReservation = async (isStored: boolean): Promise<void> => {
    if (reserved !== undefined) await afterWrite?.(reserved, isStored, context)
    reserved = undefined
  }
  try {
    const stored = await host.storageOf(resource).guaranteedUpdate(keyOf(resource, namespace, name), {
      ignoreNotFound: true,
      tryUpdate: withConversions(scope, async (existing, { resourceVersion }) => {
        await endReservation(false)
        current = resourceVersion === 0 ? undefined : existing?.object
        const reserve = restore && ((target: KubeObject) => restore((reserved = target), current, context))
        return {
          object: await prepare(copyJSON(object), { scope, context, current, hasStatus, warn, reserve }),
          ttlSeconds,
        }
      }),
    })
    await endReservation(true)
    if (current !== undefined && !hasStatus) await restartReplacedPod(scope, stored.object, current)
    return { stored: stored.object, isNew: current === undefined }
  } finally {
    await endReservation(false)
  }
}

async function unusedName(host: VerbHost, resource: Resource, { metadata }: KubeObject): Promise<string> {
  if (!metadata.generateName)
    throw newInvalid(resource, '', [required('metadata.name', 'name or generateName is required')])
  for (;;) {
    const name = host.identifiers.name(metadata.generateName, resource.kind, metadata)
    if ((await host.lookup(resource.group, resource.resource, metadata.namespace ?? '', name)) === undefined)
      return name
  }
}

import { delay } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { checkOption, ofType, oneOf } from '../../lib/validate.ts'
import type { KubeObject, Status } from '../../protocol/kube-types.ts'
import { asSeveralWrites } from '../../session/write-outcome.ts'
import { isNotFound, isUnknownPath } from '../kube-error.ts'
import type { DeleteOptions, ResourceClient } from '../resource/resource-client.ts'
import { sessionOptions } from '../transport/call-options.ts'
import { outlastTransientErrors } from '../transport/transient-errors.ts'
import { ApplyError, forEachManifest } from './apply-manifests.ts'
import { definedKind, describeObject, groupKindOf, inApplyOrder, isCrd } from './identity.ts'
import {
  type ManifestClient,
  type ManifestContext,
  checkClient,
  createContext,
  readCurrent,
  withResourceOf,
} from './manifest-context.ts'
import { readManifests } from './manifests.ts'

/** Options of {@link deleteManifests}. `timeoutMs` applies to each request, and to the wait as a whole. */
export interface DeleteManifestsOptions extends Omit<DeleteOptions, 'preconditions'> {
  /** For objects without a namespace. Unlike kubectl's `-n`, it does not exclude the others. Default: the client's, or `default`. */
  readonly namespace?: string | undefined
  /**
   * Waits until the deleted objects are gone, which needs the verb `get`. A dry run does not wait.
   *
   * @default false
   */
  readonly wait?: boolean | undefined
}

interface Deletion {
  readonly resource: ResourceClient
  readonly object: KubeObject
}

const FIRST_POLL_MS = 100
const MAX_POLL_MS = 1000

/**
 * Deletes the objects of a manifest, like `kubectl delete -f --ignore-not-found`. The order is the reverse of
 * `kube.apply()`, so CRDs and Namespaces go last. As in kubectl, `propagationPolicy` is `Background` by default.
 *
 * A kind that the server does not serve is a failure, because its objects may exist in another version. It is ignored if
 * the input also has its CRD, so you can repeat the call.
 *
 * It does not delete an ApplySet's parent, or members that the input omits.
 *
 * @param input anything that `kube.apply()` accepts
 * @returns the type, name, namespace and uid of each object that existed, in the order of deletion
 * @throws TypeError for invalid input, before anything is sent; ApplyError if some objects were not deleted, after trying
 * all of them and without waiting
 * @example
 * ```ts
 * await deleteManifests(kube, manifests, { wait: true, timeoutMs: 60_000 })
 * ```
 */
export async function deleteManifests<T extends KubeObject>(
  kube: ManifestClient,
  input: string | Uint8Array | T | readonly T[],
  options: DeleteManifestsOptions = {},
): Promise<KubeObject[]> {
  const caller = 'deleteManifests'
  checkClient(caller, kube)
  const { namespace, wait, dryRun, gracePeriodSeconds, propagationPolicy = 'Background', ...call } = options
  sessionOptions(call)
  checkOption(caller, 'namespace', namespace, ofType('string'))
  checkOption(caller, 'wait', wait, ofType('boolean'))
  checkOption(caller, 'dryRun', dryRun, oneOf('All'))
  const context = createContext(caller, kube, call, namespace)
  const deleteOptions = {
    ...call,
    propagationPolicy,
    ...(dryRun && { dryRun }),
    ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
  }
  const { manifests } = await readManifests(input, caller)
  const ownKinds = new Set(manifests.flatMap(({ object }) => (isCrd(object) ? definedKind(object) : [])))

  const deletions: Deletion[] = []
  const deleting = forEachManifest(context, inApplyOrder(manifests).toReversed(), async ({ object }) => {
    try {
      deletions.push(await withResourceOf(context, object, (resource) => deleteOne(resource, object, deleteOptions)))
    } catch (error) {
      const isAbsent = isUnknownPath(error) ? ownKinds.has(groupKindOf(object)) : isNotFound(error)
      if (!isAbsent) throw error
    }
  })
  const failures = await asSeveralWrites(deleting)
  const deleted = deletions.map(({ object }) => object)
  if (failures.length) throw new ApplyError(failures, deleted, 'were not deleted')
  if (wait && !dryRun) await asSeveralWrites(waitUntilGone(context, deletions))
  return deleted
}

async function deleteOne(resource: ResourceClient, object: KubeObject, options: DeleteOptions): Promise<Deletion> {
  const { apiVersion, kind, metadata } = object as Required<KubeObject>
  const { namespace } = resource
  const response = (await resource.delete(metadata.name!, options)) as (KubeObject & Status) | undefined
  const uid = response?.metadata?.uid ?? response?.details?.uid
  const identity = { name: metadata.name!, ...(namespace && { namespace }), ...(uid && { uid }) }
  return { resource, object: { apiVersion, kind, metadata: identity } }
}

/** Polls, because a watch cannot report that an object is gone once its CRD is gone too. */
function waitUntilGone(context: ManifestContext, deletions: readonly Deletion[]): Promise<void> {
  const { clock, maxWaitMs } = context.client.session.options
  const { timeoutMs, ...call } = context.call
  let pending: KubeObject | undefined

  const wait = async (signal: AbortSignal | undefined): Promise<void> => {
    const limits = { signal, maxWaitMs: timeoutMs === undefined ? maxWaitMs : Infinity }
    for (const { resource, object } of deletions) {
      const { name, uid } = object.metadata!
      const read = (): Promise<KubeObject | undefined> =>
        readCurrent({ ...context, call: { ...call, signal } }, resource, name!).catch((error: unknown) => {
          if (!isNotFound(error)) throw error
          return undefined
        })
      pending = object
      for (let pollMs = FIRST_POLL_MS; ; pollMs = Math.min(2 * pollMs, MAX_POLL_MS)) {
        const current = await outlastTransientErrors(clock, limits, read)
        if (!current || (uid && current.metadata?.uid !== uid)) break
        pending = current
        await delay(clock, pollMs, signal)
      }
    }
  }
  const describe = (): string => {
    const finalizers = pending?.metadata?.finalizers?.join(', ')
    return `${describeObject(pending ?? {})} to be deleted${finalizers ? ` (finalizers: ${finalizers})` : ''}`
  }
  return withDeadline(clock, { signal: context.signal, timeoutMs }, wait, describe)
}

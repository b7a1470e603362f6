import { isInstance, markInstances } from '../../lib/across-copies.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { messageOf } from '../../lib/platform.ts'
import { type KubeError, isNotFound, isUnknownPath } from '../kube-error.ts'
import type { CallOptions, KubeSender } from '../transport/kube-request.ts'
import { standardSignal } from '../../lib/signal.ts'
import { hideFromLogs } from '../../lib/hide-from-logs.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Manifest, readManifests } from './manifests.ts'
import { retryWithBackoff } from '../../retry/with-backoff.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { type CustomResourceDefinition, waitUntilEstablished } from './crd-established.ts'
import { sessionOptions } from '../transport/call-options.ts'

/** Options of `KubeClient.apply`. `timeoutMs` applies to each request. */
export interface ApplyOptions extends CallOptions {
  /** The manager of the applied fields. Default `freshread`. */
  readonly fieldManager?: string
  /** Takes over fields that another manager owns, instead of failing with a conflict. Default false. */
  readonly force?: boolean
  /** For objects without a namespace. Default: the client's, or `default`. */
  readonly namespace?: string
  readonly dryRun?: 'All'
}

/** An object that was not applied, and why. */
export interface ApplyFailure {
  readonly object: KubeObject
  /** Its position among the input's objects, from 1. */
  readonly position: number
  readonly error: unknown
}

/**
 * Some of the objects were not applied. `errors` holds one error for each.
 *
 * Loggers print an error's properties. A failure's `object` is therefore not enumerable if it is a Secret, and neither is
 * `applied` if it contains one. You can read both as usual.
 *
 * @example
 * ```ts
 * try {
 *   await kube.apply(manifests)
 * } catch (error) {
 *   if (!isApplyError(error)) throw error
 *   for (const failure of error.failures) console.error(failure.position, failure.error)
 * }
 * ```
 */
export class ApplyError extends AggregateError {
  /** Also accepts instances from other copies of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return isInstance(value, this, ApplyError, 'ApplyError')
  }

  override readonly name = 'ApplyError'
  readonly code = 'ERR_APPLY_FAILED'
  readonly failures: readonly ApplyFailure[]
  /** The objects that were applied, as stored. */
  readonly applied: readonly KubeObject[]

  constructor(failures: readonly ApplyFailure[], applied: readonly KubeObject[]) {
    const lines = failures.slice(0, 10).map(({ object, position, error }) => {
      const { namespace, name } = object.metadata ?? {}
      return `${position}. ${object.kind} ${namespace ? `${namespace}/` : ''}${name}: ${messageOf(error)}`
    })
    if (failures.length > lines.length) lines.push(`and ${failures.length - lines.length} more`)
    super(
      failures.map(({ error }) => error),
      `${failures.length} of ${failures.length + applied.length} objects were not applied\n${lines.join('\n')}`,
    )
    this.failures = failures.map((failure) =>
      isSecret(failure.object) ? hideFromLogs({ ...failure }, 'object') : failure,
    )
    this.applied = applied
    if (applied.some(isSecret)) hideFromLogs(this, 'applied')
    markInstances(ApplyError, 'ApplyError')
  }
}

/** Includes a misspelled kind, which is a likely reason for the failure. */
function isSecret(object: KubeObject): boolean {
  return /^secrets?$/i.test(object.kind ?? '') || 'stringData' in object
}

/** The part of a `KubeClient` that is used. */
interface Client extends KubeSender {
  kind(
    apiVersion: string,
    kind: string,
    options: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient>
  resource<T extends KubeObject>(apiVersion: string, name: string): ResourceClient<T>
}

/** How long a new CRD may take to be established, and then to be served. */
const CRD_TIMEOUT_MS = 60_000

/** See `KubeClient.apply`. */
export async function applyManifests(client: Client, input: unknown, options: ApplyOptions): Promise<KubeObject[]> {
  const { fieldManager = 'freshread', force, namespace, dryRun, ...call } = options
  sessionOptions(call)
  const signal = standardSignal(call.signal)
  const manifests = await readManifests(input)
  const applied = new Map<Manifest, KubeObject>()
  const failures: ApplyFailure[] = []
  /** `group/kind` of the CRDs in this manifest. */
  const newKinds = new Set<string>()

  const resourceOf = ({ apiVersion, kind, metadata }: KubeObject): Promise<ResourceClient> =>
    client.kind(apiVersion!, kind!, {
      ...call,
      namespace: metadata!.namespace || namespace || client.namespace || 'default',
    })
  const send = async (object: KubeObject): Promise<KubeObject> => {
    const patchOptions = { ...call, fieldManager, ...(force && { force }), ...(dryRun && { dryRun }) }
    const patch = (target: ResourceClient): Promise<KubeObject> =>
      target.patch(object.metadata!.name!, object, 'apply', patchOptions)
    const cached = await resourceOf(object)
    try {
      return await patch(cached)
    } catch (error) {
      if (!isUnknownPath(error)) throw error
      // The 404 has cleared the discovery cache. The CRD may now have another scope or plural.
      const current = await resourceOf(object).catch((failure: unknown) => {
        // Discovery's own 404 names the kind that is gone. Any other failure would hide the write's error.
        throw isNotFound(failure) ? failure : error
      })
      if (current.name === cached.name && current.namespace === cached.namespace) throw error
      return patch(current)
    }
  }
  const apply = async (manifest: Manifest): Promise<void> => {
    const timeoutMs = newKinds.has(groupKind(manifest)) ? CRD_TIMEOUT_MS : 0
    applied.set(manifest, await retryNotFound(client, timeoutMs, signal, () => send(manifest.object)))
  }
  const establish = async (manifest: Manifest): Promise<void> => {
    const crd = applied.get(manifest) as CustomResourceDefinition | undefined
    if (!crd) return
    const crds = client.resource<CustomResourceDefinition>(manifest.object.apiVersion!, 'customresourcedefinitions')
    await waitUntilEstablished(crds, crd, { signal, timeoutMs: CRD_TIMEOUT_MS })
    newKinds.add(`${crd.spec.group}/${crd.spec.names.kind}`)
  }
  const runPhase = async (selects: (manifest: Manifest) => boolean, step: typeof apply): Promise<void> => {
    for (const manifest of manifests.filter(selects)) {
      signal?.throwIfAborted()
      try {
        await step(manifest)
      } catch (error) {
        signal?.throwIfAborted()
        failures.push({ ...manifest, error })
      }
    }
  }

  await runPhase(isNamespace, apply)
  await runPhase(isCrd, apply)
  if (!dryRun) await runPhase(isCrd, establish)
  await runPhase((manifest) => !isNamespace(manifest) && !isCrd(manifest), apply)

  const stored = manifests.flatMap((manifest) => applied.get(manifest) ?? [])
  if (failures.length) throw new ApplyError(failures, stored)
  return stored
}

function isNamespace({ object }: Manifest): boolean {
  return object.apiVersion === 'v1' && object.kind === 'Namespace'
}

function isCrd(manifest: Manifest): boolean {
  return groupKind(manifest) === 'apiextensions.k8s.io/CustomResourceDefinition'
}

function groupKind({ object }: Manifest): string {
  return `${object.apiVersion!.split('/')[0]}/${object.kind}`
}

/** Retries on 404, because a CRD is established shortly before it is served. */
function retryNotFound<T>(
  client: Client,
  timeoutMs: number,
  signal: AbortSignal | undefined,
  call: () => Promise<T>,
): Promise<T> {
  const { clock } = client.session.options
  const deadline = monotonicNow(clock) + timeoutMs
  const delayAfter = (error: unknown, backoffMs: number): number | undefined => {
    const isNamespaceMissing = (error as KubeError).status?.details?.kind === 'namespaces'
    return isNotFound(error) && !isNamespaceMissing && monotonicNow(clock) < deadline ? backoffMs : undefined
  }
  return retryWithBackoff(call, { clock, signal, initialMs: 50, delayAfter })
}

/*
 * Detects another deployment of the same objects during a call. The ApplySet's parent records only the input's names, and
 * a digest of its contents would reveal something about Secrets. This compares the objects themselves instead:
 *
 * 1. `begin` reads each object.
 * 2. `apply` sends it with that resourceVersion as a precondition. After a conflict, it reads the object again to see what
 *    it is about to overwrite. An object that did not exist has no precondition, so it is read again in any case.
 * 3. `check` compares the applied objects with the lists of the pruning.
 *
 * It only warns. The object is applied in every case.
 */
import { childKeys } from '../../lib/field-set.ts'
import { messageOf } from '../../lib/platform.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNotFound } from '../kube-error.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { describeObject, identityOf } from './identity.ts'
import { applyEntry, fieldsAt, fieldsOf, managedFieldsOf, someLeaf, valueAt } from './managed-fields.ts'
import { type ManifestContext, readCurrent, resourceOf, warn } from './manifest-context.ts'
import { type Manifest, withMetadata } from './manifests.ts'
import { type FieldOptions, applyObject, isOutdated, sendApply } from './take-over.ts'

const PARALLEL_READS = 16
/** An object whose status changes all the time is then applied without a precondition. */
const MAX_GUARDED_ATTEMPTS = 3

/** An object, nothing if it does not exist, or the reason why that is unknown. */
interface Reading {
  readonly object?: KubeObject | undefined
  readonly error?: unknown
}

export class OverlapDetector {
  readonly #context: ManifestContext
  readonly #fields: FieldOptions
  /** By the objects of the input. It lacks those whose kind was not served. */
  readonly #initial = new Map<KubeObject, Reading | undefined>()
  /** By identity, because an input may have an object twice. */
  readonly #applied = new Map<string, KubeObject>()

  constructor(context: ManifestContext, fields: FieldOptions) {
    this.#context = context
    this.#fields = fields
  }

  async begin(manifests: readonly Manifest[]): Promise<void> {
    for (let start = 0; start < manifests.length; start += PARALLEL_READS) {
      const batch = manifests.slice(start, start + PARALLEL_READS)
      await Promise.all(batch.map(async ({ object }) => this.#initial.set(object, await this.#read(object))))
    }
  }

  /** Applies an object, and warns if that overwrites what another call has applied since `begin`. */
  async apply(resource: ResourceClient, object: KubeObject): Promise<KubeObject> {
    const identity = identityOf({ ...object, metadata: { ...object.metadata, namespace: resource.namespace } })
    const own = this.#applied.get(identity)
    const send = (): Promise<KubeObject> =>
      this.#send(resource, object, own ? { object: own } : this.#initial.get(object))
    const applied = await applyObject(this.#context, resource, object, this.#fields, send)
    this.#applied.set(identity, applied)
    return applied
  }

  /** Warns of each applied object that another call has overwritten since. */
  check(listed: readonly KubeObject[]): void {
    for (const current of listed) {
      const own = this.#applied.get(identityOf(current))
      // The fields of two versions cannot be compared.
      const isComparable = own && own.apiVersion === current.apiVersion
      if (isComparable && this.#differs(own, current)) this.#warn(current, "that deployment's")
    }
  }

  async #send(resource: ResourceClient, object: KubeObject, initial: Reading | undefined): Promise<KubeObject> {
    let latest = initial?.object || initial?.error ? initial : await this.#read(object)
    initial ??= latest
    for (let attempt = 1; ; attempt++) {
      const isGuarded = attempt <= MAX_GUARDED_ATTEMPTS && !object.metadata!.resourceVersion
      const resourceVersion = isGuarded ? latest?.object?.metadata?.resourceVersion : undefined
      const body = resourceVersion ? withMetadata(object, { ...object.metadata, resourceVersion }) : object
      try {
        const applied = await sendApply(this.#context, resource, body, this.#fields)
        if (initial && latest) this.#report(initial, latest, applied)
        return applied
      } catch (error) {
        if (!resourceVersion || !isOutdated(error)) throw error
        latest = await this.#read(object)
      }
    }
  }

  #report(initial: Reading, { object: replaced, error }: Reading, applied: KubeObject): void {
    if (error) {
      const subject = describeObject(applied)
      return warn(this.#context, `cannot detect an overlapping deployment of ${subject}: ${messageOf(error)}`)
    }
    // After a lost response or a call with the same input, the replaced object already had this call's values.
    const hasOverwritten = replaced
      ? this.#differs(initial.object, replaced) && this.#differs(replaced, applied)
      : (applied.metadata?.generation ?? 1) > 1
    if (hasOverwritten) this.#warn(applied, "this call's")
  }

  /** Whether our manager has set or removed a field in between. Another manager's changes, such as scaling, do not count. */
  #differs(earlier: KubeObject | undefined, later: KubeObject): boolean {
    const { fieldManager } = this.#fields
    const own = applyEntry(later, fieldManager)
    if (!earlier) return !!own
    if (earlier.metadata?.resourceVersion === later.metadata?.resourceVersion) return false
    const foreign = fieldsOf(managedFieldsOf(later).filter((entry) => entry !== own))
    const hasChanged = (path: string[]): boolean => {
      // The server stores a Secret's `stringData` as `data`.
      const stored = path[0] === 'f:stringData' ? path.with(0, 'f:data') : path
      return !isEqualJson(valueAt(earlier, stored), valueAt(later, stored))
    }
    // A controller may fill a map that the manifest leaves empty.
    const wasSet = (path: string[]): boolean =>
      childKeys(fieldsAt(foreign, path) ?? {}).length === 0 && hasChanged(path)
    const wasRemoved = (path: string[]): boolean => !fieldsAt(foreign, path) && hasChanged(path)
    return (
      someLeaf(own?.fieldsV1 ?? {}, wasSet) || someLeaf(applyEntry(earlier, fieldManager)?.fieldsV1 ?? {}, wasRemoved)
    )
  }

  /** A failure does not end the call, because the apply may still succeed, or has the better error. */
  async #read(object: KubeObject): Promise<Reading | undefined> {
    const context = this.#context
    try {
      return { object: await readCurrent(context, await resourceOf(context, object), object.metadata!.name!) }
    } catch (error) {
      context.signal?.throwIfAborted()
      // The kind's CRD may be in the input.
      return isNotFound(error) ? undefined : { error }
    }
  }

  #warn(object: KubeObject, whose: string): void {
    // The version makes each overlap a new warning.
    warn(
      this.#context,
      `another deployment applied ${describeObject(object)} during this call, and resourceVersion ${object.metadata!.resourceVersion} has ${whose} values; apply the right manifest again when both have finished`,
    )
  }
}

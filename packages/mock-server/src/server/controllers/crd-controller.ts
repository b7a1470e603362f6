import type { Clock, KubeObject, KV, StoredValue, TimerHandle } from '@freshread/core'
import { deepEqual, isConflict, isNotFound, yieldMacrotask } from '@freshread/core/apiserver'
import { WarningRecorder } from '../../apiserver/wire/headers.ts'
import { loopbackRequest } from '../loopback-client.ts'
import { API_SERVER } from '../../lib/auth/users.ts'
import { create } from '../../apiserver/endpoints/verbs/create.ts'
import { deleteCollection } from '../../apiserver/endpoints/verbs/delete-collection.ts'
import { deleteFromStore } from '../../apiserver/endpoints/verbs/delete-object.ts'
import { plainDeleteOptions } from '../../apiserver/endpoints/verbs/delete-options.ts'
import type { RequestScope, VerbHost } from '../../apiserver/request/scope.ts'
import { update } from '../../apiserver/endpoints/verbs/update.ts'
import { isSmall } from '../../apiserver/resources/is-small.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'
import { storedObjectDecoder } from '../../apiserver/storage/stored-decoder.ts'
import { ApiServices } from './api-services.ts'
import { CrdFinalizer, MAX_ATTEMPTS } from './crd-finalizer.ts'
import { KeyFollower, type KeyChange } from './key-follower.ts'
import { ServedCrds } from './served-crds.ts'
import { withEstablished, withNames } from '../../apiserver/apiextensions/naming.ts'
import { withApproval, withNonStructural } from '../../apiserver/apiextensions/policy-conditions.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'

/** The dependencies that the server provides to {@link CrdController}. */
export interface CrdControllerHost {
  readonly registry: MutableRegistry
  /**
   * The context for the verb handlers (create, update, delete). The controller calls them directly, bypassing the
   * handler chain.
   */
  readonly verbs: VerbHost
  /**
   * If true, the controller only serves the resources of stored CRDs. It leaves their status, finalizers and
   * APIServices to another server on the same storage.
   */
  readonly isPassive: boolean
  /** Lists objects from storage, bypassing the watch cache. */
  listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]>
  /** The delay before the controller establishes a new CRD. It is 0 unless cold caches are simulated. */
  establishDelayMs(): number
  /** Stops using a resource's storage for new requests. The returned function closes the storage and ends its watches. */
  retireStorage(storageKey: string): (() => Promise<void>) | undefined
}

const group = 'apiextensions.k8s.io'
const plural = 'customresourcedefinitions'
const prefix = `/registry/${group}/${plural}/`
const userAgent = 'kube-apiserver'
/**
 * The time that in-flight requests get to finish before the watches of a changed CRD are closed (upstream's
 * `tearDown`).
 */
const drainMs = 1000
/** The interval for checking whether a terminating CRD still has custom resources. */
const cleanupPollMs = 5000
const retryMs = 1000

/** Reconciles CRDs: serves their resources, writes their status, and finalizes deleted ones. */
export class CrdController {
  readonly #host: CrdControllerHost
  readonly #clock: Clock
  readonly #verbs: VerbHost
  readonly #apiServices: ApiServices
  readonly #crds = new Map<string, CustomResourceDefinition>()
  readonly #served: ServedCrds
  readonly #finalizer: CrdFinalizer
  readonly #running = new Map<string, Promise<void>>()
  readonly #timers = new Set<TimerHandle>()
  readonly #follower: KeyFollower
  /** Incremented by `stop()`, so that work from before the stop can tell that it is obsolete. */
  #epoch = 0

  constructor(host: CrdControllerHost) {
    this.#host = host
    const { verbs } = host
    this.#clock = verbs.clock
    this.#follower = new KeyFollower(this.#clock, prefix, (changes) => this.#changed(changes))
    this.#verbs = {
      ...verbs,
      // After the controller's own write to a CRD, only update the cached CRD. The reconcile that made the write is
      // still running, so no new one is needed.
      afterWrite: (resource, object, deleted) =>
        isCrdResource(resource) ? this.#observeOwnWrite(object, deleted) : verbs.afterWrite(resource, object, deleted),
    }
    this.#served = new ServedCrds(host.registry, !verbs.skipsConversion, (key) => this.#retire(key))
    this.#finalizer = new CrdFinalizer({
      clock: this.#clock,
      find: (name) => this.#crds.get(name),
      resourceOf: (name) => this.#served.find(name),
      write: (crd) => this.#write(crd),
      listStored: (resource) => host.listStored(resource, ''),
      deleteCollection: (resource, namespace) => {
        const path = `/apis/${resource.group}/${resource.version}/${resource.resource}`
        return deleteCollection(this.#scope(resource, { method: 'DELETE', path, name: '', namespace }))
      },
    })
    this.#apiServices = new ApiServices({
      registry: host.registry,
      listStored: (resource, namespace) => host.listStored(resource, namespace),
      create: (resource, path, body) => create(this.#scope(resource, { method: 'POST', path, name: '', body })),
      remove: (resource, name) =>
        deleteFromStore(this.#scope(resource, { method: 'DELETE', path: '', name }), name, plainDeleteOptions(false)),
    })
  }

  /** Lists and watches the stored CRDs. Resolves when the existing ones are served. */
  async start(kv: KV): Promise<void> {
    this.stop()
    await this.#follower.start(kv)
    await Promise.all([...this.#crds.keys()].map((name) => this.#process(name)))
  }

  #changed(changes: readonly KeyChange[]): void {
    for (const { name, revision, value } of changes) {
      if (value === undefined) this.#forget(name, revision)
      else this.#observeStored(value, revision)
    }
    for (const { name } of changes) {
      const crd = this.#crds.get(name)
      const delayMs = crd === undefined || crd.status?.conditions?.length ? 0 : this.#host.establishDelayMs()
      if (delayMs > 0) this.#runAfter(delayMs, () => void this.#process(name))
      else void this.#process(name)
    }
  }

  /** Decodes and caches a stored CRD. A value that cannot be decoded is ignored. */
  #observeStored(value: StoredValue, revision: number): void {
    const resource = this.#host.registry.find(group, 'v1', plural)!
    let object
    try {
      object = storedObjectDecoder(resource, this.#host.registry)(value)
    } catch {
      return
    }
    this.#observe(withVersion(object, revision))
  }

  /** Called after each write to this server. Finalizes a terminating CRD once its last custom resource is deleted. */
  async afterWrite(resource: Resource, _object: KubeObject, deleted: boolean): Promise<void> {
    if (!deleted || resource.builtIn) return
    const name = `${resource.resource}.${resource.group}`
    if (this.#finalizer.isCleaning(name) && !this.#running.has(name)) await this.#process(name)
  }

  /** Reconciles a CRD that was just stored, without waiting for its watch event. */
  async settle(definition: KubeObject): Promise<void> {
    const { name = '' } = definition.metadata
    this.#observe(definition)
    await this.#process(name)
    // Reconcile again if the status is still out of date. The call above may have joined a reconcile that read the CRD
    // before this write.
    const crd = this.#crds.get(name)
    if (crd !== undefined && this.#nextStatus(crd) !== crd) await this.#process(name)
  }

  /** Caches the result of the controller's own write, unless the controller has stopped in the meantime. */
  #observeOwnWrite(object: KubeObject, deleted: boolean): void {
    const { name = '' } = object.metadata
    if (!this.#crds.has(name)) return
    if (deleted) this.#forget(name, versionOf(object))
    else this.#observe(object)
  }

  /** Stops watching, cancels timers and clears all state. Idempotent. */
  stop(): void {
    this.#epoch++
    this.#apiServices.forget()
    this.#follower.stop()
    for (const timer of this.#timers) this.#clock.clearTimeout(timer)
    this.#timers.clear()
    this.#crds.clear()
    this.#served.clear()
    this.#running.clear()
    this.#finalizer.clear()
  }

  #observe(crd: CustomResourceDefinition): void {
    const { name = '' } = crd.metadata
    const known = this.#crds.get(name)
    if (known !== undefined && versionOf(known) >= versionOf(crd)) return
    const spec = known?.spec
    // If the spec is unchanged, keep the previous spec object. Values that are computed from a spec are cached by
    // object identity, so a new object would force them to be computed again.
    const cached = spec !== undefined && deepEqual(spec, crd.spec) ? { ...crd, spec } : crd
    this.#crds.set(name, cached)
    this.#served.update(name, cached)
  }

  #forget(name: string, revision: number): void {
    const known = this.#crds.get(name)
    if (known === undefined || versionOf(known) > revision) return
    this.#crds.delete(name)
    this.#served.update(name, undefined)
  }

  #retire(storageKey: string): void {
    const end = this.#host.retireStorage(storageKey)
    if (end !== undefined) this.#runAfter(drainMs, () => void end())
  }

  #runAfter(ms: number, run: () => void): void {
    const timer = this.#clock.setTimeout(() => {
      this.#timers.delete(timer)
      run()
    }, ms)
    this.#timers.add(timer)
  }

  /**
   * Reconciles one CRD until it stops changing. If the CRD is already being reconciled, returns the running reconcile's
   * promise.
   */
  #process(name: string): Promise<void> {
    if (this.#host.isPassive) return Promise.resolve()
    const running = this.#running.get(name)
    if (running !== undefined) return running
    const epoch = this.#epoch
    const run = this.#settle(name)
      .then(() => this.#apiServices.sync(() => (epoch === this.#epoch ? this.#crds.values() : undefined)))
      .catch(() => {
        // The storage may be temporarily unreachable, so retry.
        if (epoch === this.#epoch) this.#runAfter(retryMs, () => void this.#process(name))
      })
      .finally(() => {
        if (this.#running.get(name) === run) this.#running.delete(name)
      })
    this.#running.set(name, run)
    return run
  }

  async #settle(name: string): Promise<void> {
    const epoch = this.#epoch
    for (let attempt = 0; attempt < MAX_ATTEMPTS && epoch === this.#epoch;) {
      const known = this.#crds.get(name)
      if (known !== undefined && isLarge(known)) await yieldMacrotask()
      const crd = this.#crds.get(name)
      if (crd === undefined) {
        await this.#processSiblings(name)
        return
      }
      const next = this.#nextStatus(crd)
      if (next === crd) break
      if (!(await this.#write(next))) attempt++
      else if (!deepEqual(next.status?.acceptedNames, crd.status?.acceptedNames)) await this.#processSiblings(name)
    }
    const crd = this.#crds.get(name)
    if (epoch !== this.#epoch || crd?.metadata.deletionTimestamp == null) return
    const hasInstances = await this.#finalizer.cleanUp(name)
    if (epoch !== this.#epoch) return
    if (hasInstances) this.#runAfter(cleanupPollMs, () => void this.#process(name))
    else if (!this.#crds.has(name)) await this.#processSiblings(name)
  }

  /** Returns the CRD with its next status, or the same object if the status needs no change. */
  #nextStatus(crd: CustomResourceDefinition): CustomResourceDefinition {
    const now = timestamp(this.#clock)
    let next = withNames(crd, this.#crds.values(), now)
    next = withApproval(withNonStructural(next, now), now)
    return next === crd ? withEstablished(crd, now) : next
  }

  /** Reconciles the other CRDs of the group, which may be waiting for a name that this CRD has released. */
  async #processSiblings(name: string): Promise<void> {
    const suffix = name.slice(name.indexOf('.'))
    for (const [other, crd] of this.#crds) {
      if (other === name || !other.endsWith(suffix) || this.#running.has(other)) continue
      if (this.#nextStatus(crd) !== crd) await this.#process(other)
    }
  }

  /** Writes a CRD's status. Returns false if the CRD has changed or been deleted in the meantime. */
  async #write(crd: CustomResourceDefinition): Promise<boolean> {
    const resource = this.#host.registry.find(group, 'v1', plural)!
    const { name = '' } = crd.metadata
    const path = `/apis/${group}/v1/${plural}/${name}/status`
    if (isLarge(crd)) await yieldMacrotask()
    try {
      await update({ ...this.#scope(resource, { method: 'PUT', path, name, subresource: 'status' }), own: crd })
      return true
    } catch (error) {
      if (isConflict(error) || isNotFound(error)) return false
      throw error
    }
  }

  #scope(
    resource: Resource,
    call: {
      readonly method: string
      readonly path: string
      readonly name: string
      readonly namespace?: string
      readonly subresource?: string
      readonly body?: unknown
    },
  ): RequestScope {
    const request = loopbackRequest(userAgent, call.method, call.path, call.body)
    return {
      host: this.#verbs,
      request,
      query: new Map(),
      resource,
      subresource: call.subresource === undefined ? undefined : resource.subresources.get(call.subresource),
      namespace: call.namespace ?? '',
      name: call.name,
      watchPath: false,
      user: API_SERVER,
      trace: {},
      warnings: new WarningRecorder(),
      signal: request.signal,
    }
  }
}

function isCrdResource(resource: Resource): boolean {
  return resource.group === group && resource.resource === plural
}

/**
 * Whether a CRD is large enough to be slow to process. The controller yields to the event loop before it checks such a
 * CRD or writes its status.
 */
function isLarge(crd: CustomResourceDefinition): boolean {
  return !isSmall(crd)
}

function versionOf(object: KubeObject): number {
  return Number(object.metadata.resourceVersion ?? 0)
}

function withVersion(object: KubeObject, revision: number): CustomResourceDefinition {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } }
}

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
import { DefinitionFinalizer, MAX_ATTEMPTS } from './definition-finalizer.ts'
import { KeyFollower, type KeyChange } from './key-follower.ts'
import { ServedDefinitions } from './served-definitions.ts'
import { withEstablished, withNames } from '../../apiserver/apiextensions/naming.ts'
import { withApproval, withNonStructural } from '../../apiserver/apiextensions/policy-conditions.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'

/** What the controller needs of the server it works in. */
export interface DefinitionControllerHost {
  readonly registry: MutableRegistry
  /** What verbs run in: the controller writes as any client does, but for the request. */
  readonly verbs: VerbHost
  /** Whether to serve CRDs without ever writing. */
  readonly isPassive: boolean
  /** Objects straight from the storage. */
  listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]>
  /** How long a new CRD waits to be established. */
  establishDelayMs(): number
  /** Takes the storage of objects out of use; the function returned ends it, with its watches. */
  retireStorage(storageKey: string): (() => Promise<void>) | undefined
}

const group = 'apiextensions.k8s.io'
const plural = 'customresourcedefinitions'
const prefix = `/registry/${group}/${plural}/`
const userAgent = 'kube-apiserver'
/** How long requests have to come to their end before watches of a changed resource are ended (`tearDown`). */
const drainMs = 1000
/** How often it is looked whether the objects of a deleted definition have gone. */
const cleanupPollMs = 5000
const retryMs = 1000

/** Keeps what is served in step with the CustomResourceDefinitions there are. */
export class DefinitionController {
  readonly #host: DefinitionControllerHost
  readonly #clock: Clock
  readonly #verbs: VerbHost
  readonly #apiServices: ApiServices
  readonly #crds = new Map<string, CustomResourceDefinition>()
  readonly #served: ServedDefinitions
  readonly #finalizer: DefinitionFinalizer
  readonly #running = new Map<string, Promise<void>>()
  readonly #timers = new Set<TimerHandle>()
  readonly #follower: KeyFollower
  /** Work that began before the last stop has no say any more. */
  #epoch = 0

  constructor(host: DefinitionControllerHost) {
    this.#host = host
    const { verbs } = host
    this.#clock = verbs.clock
    this.#follower = new KeyFollower(this.#clock, prefix, (changes) => this.#changed(changes))
    this.#verbs = {
      ...verbs,
      // Whoever writes a definition's status here goes on from there without being told.
      afterWrite: (resource, object, deleted) =>
        isDefinition(resource) ? this.#note(object, deleted) : verbs.afterWrite(resource, object, deleted),
    }
    this.#served = new ServedDefinitions(host.registry, verbs.webhooks !== undefined, (key) => this.#retire(key))
    this.#finalizer = new DefinitionFinalizer({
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

  /** Begins to follow a storage, with the definitions that it holds. Resolves when those are served. */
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
      if (delayMs > 0) this.#later(delayMs, () => void this.#process(name))
      else void this.#process(name)
    }
  }

  /** What is no definition defines nothing. */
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

  /** Sees every write of this server: the last object of a definition that goes lets it go. */
  async afterWrite(resource: Resource, _object: KubeObject, deleted: boolean): Promise<void> {
    if (!deleted || resource.builtIn) return
    const name = `${resource.resource}.${resource.group}`
    if (this.#finalizer.isCleaning(name) && !this.#running.has(name)) await this.#process(name)
  }

  /** Deals with a definition that has been stored, without waiting for the storage to tell of it. */
  async settle(definition: KubeObject): Promise<void> {
    const { name = '' } = definition.metadata
    this.#observe(definition)
    await this.#process(name)
    // What ran already may have looked before this write.
    const crd = this.#crds.get(name)
    if (crd !== undefined && this.#nextStatus(crd) !== crd) await this.#process(name)
  }

  /** Notes what the controller has written itself, unless it has been stopped meanwhile. */
  #note(object: KubeObject, deleted: boolean): void {
    const { name = '' } = object.metadata
    if (!this.#crds.has(name)) return
    if (deleted) this.#forget(name, versionOf(object))
    else this.#observe(object)
  }

  /** Forgets everything and follows nothing. Idempotent. */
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
    // What was found of a spec goes by its identity.
    const noted = spec !== undefined && deepEqual(spec, crd.spec) ? { ...crd, spec } : crd
    this.#crds.set(name, noted)
    this.#served.update(name, noted)
  }

  #forget(name: string, revision: number): void {
    const known = this.#crds.get(name)
    if (known === undefined || versionOf(known) > revision) return
    this.#crds.delete(name)
    this.#served.update(name, undefined)
  }

  #retire(storageKey: string): void {
    const end = this.#host.retireStorage(storageKey)
    if (end !== undefined) this.#later(drainMs, () => void end())
  }

  #later(ms: number, run: () => void): void {
    const timer = this.#clock.setTimeout(() => {
      this.#timers.delete(timer)
      run()
    }, ms)
    this.#timers.add(timer)
  }

  /** Reconciles one CRD until it stops changing. Concurrent calls share one pass. */
  #process(name: string): Promise<void> {
    if (this.#host.isPassive) return Promise.resolve()
    const running = this.#running.get(name)
    if (running !== undefined) return running
    const epoch = this.#epoch
    const run = this.#settle(name)
      .then(() => this.#apiServices.sync(() => (epoch === this.#epoch ? this.#crds.values() : undefined)))
      .catch(() => {
        // The storage may be out of reach for the moment.
        if (epoch === this.#epoch) this.#later(retryMs, () => void this.#process(name))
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
      if (known !== undefined && takesLong(known)) await yieldMacrotask()
      const crd = this.#crds.get(name)
      if (crd === undefined) {
        await this.#othersOf(name)
        return
      }
      const next = this.#nextStatus(crd)
      if (next === crd) break
      if (!(await this.#write(next))) attempt++
      else if (!deepEqual(next.status?.acceptedNames, crd.status?.acceptedNames)) await this.#othersOf(name)
    }
    const crd = this.#crds.get(name)
    if (epoch !== this.#epoch || crd?.metadata.deletionTimestamp == null) return
    const areLeft = await this.#finalizer.cleanUp(name)
    if (epoch !== this.#epoch) return
    if (areLeft) this.#later(cleanupPollMs, () => void this.#process(name))
    else if (!this.#crds.has(name)) await this.#othersOf(name)
  }

  /** What a definition's status should become next; the definition itself when it is as it should be. */
  #nextStatus(crd: CustomResourceDefinition): CustomResourceDefinition {
    const now = timestamp(this.#clock)
    let next = withNames(crd, this.#crds.values(), now)
    next = withApproval(withNonStructural(next, now), now)
    return next === crd ? withEstablished(crd, now) : next
  }

  /** A name that has become free may be wanted by another definition of the group. */
  async #othersOf(name: string): Promise<void> {
    const suffix = name.slice(name.indexOf('.'))
    for (const [other, crd] of this.#crds) {
      if (other === name || !other.endsWith(suffix) || this.#running.has(other)) continue
      if (this.#nextStatus(crd) !== crd) await this.#process(other)
    }
  }

  /** Writes a definition's status; false when it has changed meanwhile. */
  async #write(crd: CustomResourceDefinition): Promise<boolean> {
    const resource = this.#host.registry.find(group, 'v1', plural)!
    const { name = '' } = crd.metadata
    const path = `/apis/${group}/v1/${plural}/${name}/status`
    if (takesLong(crd)) await yieldMacrotask()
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

function isDefinition(resource: Resource): boolean {
  return resource.group === group && resource.resource === plural
}

/** Whether others are to get a turn before a definition is looked through, or its status written. */
function takesLong(crd: CustomResourceDefinition): boolean {
  return !isSmall(crd)
}

function versionOf(object: KubeObject): number {
  return Number(object.metadata.resourceVersion ?? 0)
}

function withVersion(object: KubeObject, revision: number): CustomResourceDefinition {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } }
}

import type { Instant } from '../lib/instant.ts'
import { clusterKey, resourceKey } from '../protocol/cluster.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { CacheLag } from './cache-lag.ts'

/** A resource in a cluster, optionally narrowed to a namespace or an object. */
export interface Address {
  readonly cluster: string
  /** `resource.group`. */
  readonly resource: string
  readonly namespace?: string | undefined
  readonly name?: string | undefined
}

export function addressOf(request: RequestInfo): Address {
  const { namespace, name } = request
  return { cluster: clusterKey(request), resource: resourceKey(request), namespace, name }
}

/** A version that the session wrote. A read pinned at it reflects every change to its scope before `at`. */
export interface OwnWrite {
  readonly version: string
  readonly at: Instant
}

/** A node in the tree of cluster, API group, resource, namespace and object. Ticks are the tree's logical time. */
export class Scope {
  readonly children: Map<string, Scope> = new Map()
  /** The newest version seen of this object, or of a list of this scope without a selector. */
  version: string | undefined
  /** The newest version of a list with a selector, which may or may not have included a given object. */
  filteredVersion: string | undefined
  uid: unknown
  ownWrite: OwnWrite | undefined
  /** When the newest version seen of this object or resource was last known to be current. */
  currentAt: Instant | undefined
  /** The last change whose version is unknown, such as a delete. */
  changedTick = 0
  /** When the last consistent read was sent. It supplied a version that covers all earlier changes. */
  confirmedTick = 0
  /** When this scope was last emptied. Versions from requests sent earlier may belong to another history. */
  resetTick = 0
}

export class ResourceScope extends Scope {
  /** The newest version seen anywhere in this resource. */
  pin: string | undefined
  /** The newest version of an object. Unlike a list's version, every healthy cache reaches it. */
  newestObjectVersion: string | undefined
  /** The newest version from a token that may lack its holder's latest write. */
  outdatedVersion: string | undefined
  /** The server rejected a pinned read and accepted the same read without the pin. */
  rejectsPins = false
  readonly lag: CacheLag = new CacheLag()
}

/** The scopes that lead to an address. */
export interface ScopePath {
  readonly cluster: Scope
  readonly group: Scope
  readonly resource: ResourceScope
  /** The innermost scope. */
  readonly target: Scope
  /** Every scope from the root to the target. */
  readonly all: readonly Scope[]
}

/** The cluster, group, resource and namespace of the first object do not count towards the limit. */
const FREE_SCOPES = 4

/** Stores scopes in bounded memory. When full it starts over with everything marked as changed, which is always safe. */
export class ScopeTree {
  /** Advances with every event that later reads must reflect. */
  tick = 1
  /** Versions have been discarded for lack of space, here or in an imported session. */
  isIncomplete = false
  readonly #root = new Scope()
  readonly #maxSize: number
  #size = 0
  /** The `changedTick` of clusters that are not in the tree yet. */
  #unseenChangedTick = 0

  constructor(maxObjects: number) {
    this.#maxSize = maxObjects + FREE_SCOPES
  }

  /** Finds or creates the scopes of an address. */
  resolve(address: Address): ScopePath {
    if (this.#size > this.#maxSize) {
      this.clear()
      this.markIncomplete()
    }
    const cluster = this.#cluster(address.cluster)
    const group = this.#child(cluster, storageGroup(address.resource), Scope)
    const resource = this.#child(group, address.resource, ResourceScope)
    const all = [this.#root, cluster, group, resource]
    let target: Scope = resource
    for (const key of keysBelowResource(address)) {
      target = this.#child(target, key, Scope)
      all.push(target)
    }
    return { cluster, group, resource, target, all }
  }

  /** The address of every tracked resource. */
  resources(): Address[] {
    return [...this.#root.children].flatMap(([cluster, { children: groups }]) =>
      [...groups.values()].flatMap((group) => [...group.children.keys()].map((resource) => ({ cluster, resource }))),
    )
  }

  markChanged(scope: Scope): void {
    scope.changedTick = ++this.tick
  }

  /** Marks every cluster as changed, including those not seen yet, except the given ones. */
  markClustersChanged(except: ReadonlySet<string>): void {
    for (const key of except) this.#cluster(key)
    this.#unseenChangedTick = ++this.tick
    for (const [key, cluster] of this.#root.children) if (!except.has(key)) this.markChanged(cluster)
  }

  markIncomplete(): void {
    this.isIncomplete = true
    this.markClustersChanged(new Set())
  }

  /** Drops everything below `scope`. */
  reset(scope: Scope): void {
    this.#size -= countDescendants(scope)
    scope.children.clear()
    scope.resetTick = ++this.tick
  }

  /** Drops the clusters behind one server, or everything. */
  clear(server?: string): void {
    if (server === undefined) {
      this.isIncomplete = false
      return this.reset(this.#root)
    }
    for (const [key, cluster] of this.#root.children) {
      if (key === server || key.startsWith(`${server}#`)) this.reset(cluster)
    }
  }

  #cluster(key: string): Scope {
    const isNew = !this.#root.children.has(key)
    const cluster = this.#child(this.#root, key, Scope)
    if (isNew) cluster.changedTick = this.#unseenChangedTick
    return cluster
  }

  #child<Child extends Scope>(parent: Scope, key: string, Kind: new () => Child): Child {
    let child = parent.children.get(key)
    if (!child) {
      child = new Kind()
      parent.children.set(key, child)
      this.#size++
    }
    return child as Child
  }
}

export const CORE_GROUP = ''

/** The API group whose storage holds a resource. Events are not core here, since they often have their own etcd. */
export function storageGroup(resource: string): string {
  if (resource === 'events') return 'events.k8s.io'
  const dot = resource.indexOf('.')
  return dot === -1 ? CORE_GROUP : resource.slice(dot + 1)
}

/** Whether the target, or a scope above or below it, has a change that no consistent read has covered yet. */
export function hasUnconfirmedChange({ all, target }: ScopePath): boolean {
  const confirmedTick = Math.max(...all.map((scope) => scope.confirmedTick))
  return all.some((scope) => scope.changedTick > confirmedTick) || hasChangedDescendant(target, confirmedTick)
}

function hasChangedDescendant(scope: Scope, inheritedTick: number): boolean {
  for (const child of scope.children.values()) {
    const confirmedTick = Math.max(inheritedTick, child.confirmedTick)
    if (child.changedTick > confirmedTick || hasChangedDescendant(child, confirmedTick)) return true
  }
  return false
}

function keysBelowResource({ namespace = '', name }: Address): string[] {
  if (name) return [namespace, name]
  return namespace ? [namespace] : []
}

function countDescendants(scope: Scope): number {
  let count = scope.children.size
  for (const child of scope.children.values()) count += countDescendants(child)
  return count
}

import type { AggregatedGroup, ApiGroup, ResourceRegistry } from './registry.ts'
import type { Resource } from './resource.ts'

interface Version {
  readonly resources: Map<string, Resource>
}

interface Group {
  readonly builtIn: boolean
  /** The group's versions by name, with the preferred version first. */
  readonly versions: Map<string, Version>
}

const NONE: readonly Resource[] = []

/**
 * A server's resource registry. Built-in resources are permanent. Custom resources are added and removed as their CRDs
 * change.
 */
export class MutableRegistry implements ResourceRegistry {
  readonly #groups = new Map<string, Group>()
  readonly #listeners = new Set<() => void>()
  #generation = 0
  #list: readonly ApiGroup[] | undefined
  #aggregated: readonly AggregatedGroup[] | undefined

  /** @param builtIn the built-in resources, in discovery order */
  constructor(builtIn: Iterable<Resource>) {
    for (const resource of builtIn) this.#put(resource, true)
    this.#changed()
  }

  readonly generation = (): number => this.#generation

  readonly groups = (): readonly ApiGroup[] =>
    (this.#list ??= [...this.#groups].map(([name, group]) => ({
      name,
      versions: [...group.versions.keys()],
      builtIn: group.builtIn,
    })))

  readonly resources = (group: string, version: string): readonly Resource[] => {
    const resources = this.#groups.get(group)?.versions.get(version)?.resources
    return resources === undefined ? NONE : [...resources.values()]
  }

  readonly aggregated = (): readonly AggregatedGroup[] | undefined => this.#aggregated

  readonly isRemote = (group: string, version: string): boolean =>
    this.#aggregated?.some(
      ({ name, versions }) => name === group && versions.some((one) => one.remote && one.name === version),
    ) === true

  readonly find = (group: string, version: string, resource: string): Resource | undefined =>
    this.#groups.get(group)?.versions.get(version)?.resources.get(resource)

  /** Finds a resource by name. If several versions of the group serve the resource, returns the most preferred one. */
  preferred(group: string, resource: string): Resource | undefined {
    for (const version of this.#groups.get(group)?.versions.values() ?? []) {
      const found = version.resources.get(resource)
      if (found !== undefined) return found
    }
    return undefined
  }

  /** Finds the resource that serves a kind. */
  findKind(group: string, version: string, kind: string): Resource | undefined {
    for (const resource of this.#groups.get(group)?.versions.get(version)?.resources.values() ?? NONE) {
      if (resource.kind === kind) return resource
    }
    return undefined
  }

  /** Every resource in every version. */
  all(): Resource[] {
    const out: Resource[] = []
    for (const group of this.#groups.values()) {
      for (const version of group.versions.values()) out.push(...version.resources.values())
    }
    return out
  }

  /** Replaces all custom resources. `resources` must be in discovery order, with each group's preferred version first. */
  replaceCustom(resources: Iterable<Resource>): void {
    for (const [name, group] of this.#groups) {
      if (!group.builtIn) this.#groups.delete(name)
      else {
        for (const version of group.versions.values()) {
          for (const [key, resource] of version.resources) if (!resource.builtIn) version.resources.delete(key)
        }
      }
    }
    for (const resource of resources) this.#put(resource, false)
    this.#changed()
  }

  /**
   * Sets the API groups that APIServices declare. Pass `undefined` if every APIService is local and names a group
   * version that this server already serves.
   */
  aggregate(groups: readonly AggregatedGroup[] | undefined): void {
    this.#aggregated = groups
    this.#changed()
  }

  /** Calls `listener` after every change. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  #put(resource: Resource, builtIn: boolean): void {
    const group = this.#groups.getOrInsertComputed(resource.group, () => ({ builtIn, versions: new Map() }))
    const version = group.versions.getOrInsertComputed(resource.version, () => ({ resources: new Map() }))
    version.resources.set(resource.resource, resource)
  }

  #changed(): void {
    this.#generation++
    this.#list = undefined
    for (const listener of this.#listeners) listener()
  }
}

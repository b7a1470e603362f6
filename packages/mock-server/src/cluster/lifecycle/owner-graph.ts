import type { ApiObject } from '../framework/objects.ts'
import type { CatalogResource } from './resource-catalog.ts'

export interface GraphNode {
  readonly object: ApiObject
  readonly resource: CatalogResource
}

/**
 * Returns an object's key in the graph. The key uses the kind and name rather than the uid, because restored objects
 * may share a uid.
 */
export function nodeKey({ apiVersion, kind, metadata }: ApiObject): string {
  return `${kind}.${apiVersion} ${metadata.namespace ?? ''}/${metadata.name}`
}

/**
 * The garbage collector's index of all watched objects. It finds an object by key or uid, and an owner's dependents.
 */
export class OwnerGraph {
  readonly #nodes = new Map<string, GraphNode>()
  readonly #byUid = new Map<string, ApiObject>()
  readonly #dependents = new Map<string, Set<GraphNode>>()

  get(key: string): GraphNode | undefined {
    return this.#nodes.get(key)
  }

  byUid(uid: string): ApiObject | undefined {
    return this.#byUid.get(uid)
  }

  dependentsOf({ metadata }: ApiObject): GraphNode[] {
    return [...(this.#dependents.get(metadata.uid) ?? [])]
  }

  /** Adds or replaces an object, and returns its previous version. */
  set(node: GraphNode): ApiObject | undefined {
    const { object } = node
    const before = this.delete(object)
    this.#nodes.set(nodeKey(object), node)
    this.#byUid.set(object.metadata.uid, object)
    for (const { uid } of object.metadata.ownerReferences ?? []) {
      this.#dependents.set(uid, (this.#dependents.get(uid) ?? new Set<GraphNode>()).add(node))
    }
    return before
  }

  /** Removes an object, and returns the version that was in the graph. */
  delete(object: ApiObject): ApiObject | undefined {
    const key = nodeKey(object)
    const node = this.#nodes.get(key)
    if (!node) return undefined
    this.#nodes.delete(key)
    this.#byUid.delete(node.object.metadata.uid)
    for (const { uid } of node.object.metadata.ownerReferences ?? []) {
      const dependents = this.#dependents.get(uid)
      if (dependents?.delete(node) && dependents.size === 0) this.#dependents.delete(uid)
    }
    return node.object
  }
}

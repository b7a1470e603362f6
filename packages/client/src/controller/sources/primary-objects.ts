import { groupOf } from '../../api/resource/object-type.ts'
import { storeKey } from '../../cache/store/object-key.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { controllerOf } from '../objects/owner-references.ts'
import { type ControllerSource, parseKey } from '../source.ts'

/** Tracks the keys and uids of the objects that a controller reconciles, as a view has no synchronous lookup. */
export class PrimaryObjects {
  readonly #resource: ControllerSource['resource']
  readonly #uids = new Map<string, string | undefined>()
  /** The objects' kind. It is unknown if they are metadata-only, or a transform drops the field. */
  #kind: string | undefined

  constructor(resource: ControllerSource['resource']) {
    this.#resource = resource
  }

  get size(): number {
    return this.#uids.size
  }

  has(key: string): boolean {
    return this.#uids.has(key)
  }

  /** The key of the object that `key` refers to, such as `default/a` for `a`. Other keys are returned unchanged. */
  canonicalKey(key: string): string {
    if (this.has(key)) return key
    const { name, namespace } = parseKey(key)
    const canonical = `${namespace || this.#resource.namespace}/${name}`
    return this.has(canonical) ? canonical : key
  }

  record(object: KubeObject | undefined, before: KubeObject | undefined): void {
    if (object) this.#uids.set(storeKey(object), object.metadata?.uid)
    else if (before) this.#uids.delete(storeKey(before))
    if (object?.kind !== 'PartialObjectMetadata') this.#kind ??= object?.kind
  }

  clear(): void {
    this.#uids.clear()
  }

  /**
   * Returns the key of the object that controls `child`, even if the owner reference has another uid. An owner may have
   * been recreated, and must still be reconciled when a child of the old owner is deleted.
   */
  ownerKeys(child: KubeObject): readonly string[] | Promise<readonly string[]> {
    const reference = controllerOf(child)
    if (!reference) return []
    // An owner is in the same namespace, or cluster-scoped.
    const key = [`${child.metadata?.namespace ?? ''}/${reference.name}`, `/${reference.name}`].find((candidate) =>
      this.has(candidate),
    )
    if (key === undefined) return []
    if (this.#uids.get(key) === reference.uid) return [key]
    if (groupOf(reference) !== groupOf(this.#resource)) return []
    const keysFor = (kind: string): string[] => (kind === reference.kind ? [key] : [])
    const { client, apiVersion, name } = this.#resource
    return this.#kind ? keysFor(this.#kind) : client.kindOf(apiVersion, name).then(keysFor)
  }
}

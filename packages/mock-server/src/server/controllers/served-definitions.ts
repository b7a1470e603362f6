import { compareUtf8, deepEqual } from '@freshread/core/apiserver'
import { isConditionTrue } from '../../apiserver/apiextensions/definition/conditions.ts'
import { compareKubeVersions } from '../../apiserver/apiextensions/kube-version.ts'
import { customResources, storageKeyOf } from '../../apiserver/apiextensions/resource.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'

interface Served {
  readonly crd: CustomResourceDefinition
  readonly resources: readonly Resource[]
}

/** What is served of the definitions there are (upstream's `crdHandler`). */
export class ServedDefinitions {
  readonly #registry: MutableRegistry
  readonly #converts: boolean
  readonly #retire: (storageKey: string) => void
  readonly #served = new Map<string, Served>()

  /**
   * @param converts whether webhooks can be asked to convert objects
   * @param retire is told of storages whose objects are not served any more, or not as before
   */
  constructor(registry: MutableRegistry, converts: boolean, retire: (storageKey: string) => void) {
    this.#registry = registry
    this.#converts = converts
    this.#retire = retire
  }

  /** The first version that is served of a definition. */
  find(name: string): Resource | undefined {
    return this.#served.get(name)?.resources[0]
  }

  /** Brings what is served in step with a definition; `undefined` when that has gone. */
  update(name: string, crd: CustomResourceDefinition | undefined): void {
    const before = this.#served.get(name)
    if (before !== undefined && crd !== undefined && servesTheSame(before.crd, crd)) return
    const resources = crd === undefined ? [] : customResources(crd, this.#converts)
    if (before === undefined && resources.length === 0) return
    if (resources.length === 0) this.#served.delete(name)
    else this.#served.set(name, { crd: crd!, resources })
    if (before !== undefined && (crd === undefined || !storesTheSame(before.crd, crd)))
      this.#retire(storageKeyOf(before.crd))
    const all = [...this.#served.values()].flatMap((served) => served.resources)
    this.#registry.replaceCustom(all.sort(compareResources))
  }

  /** Forgets everything; the registry stays as it is. */
  clear(): void {
    this.#served.clear()
  }
}

/** Whether the same objects are stored in the same way. */
function storesTheSame(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  return (
    a.metadata.uid === b.metadata.uid &&
    deepEqual(a.spec, b.spec) &&
    deepEqual(a.status?.acceptedNames, b.status?.acceptedNames) &&
    isConditionTrue(b, 'Established')
  )
}

function servesTheSame(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  const terminating = (crd: CustomResourceDefinition): boolean =>
    crd.metadata.deletionTimestamp != null || isConditionTrue(crd, 'Terminating')
  return storesTheSame(a, b) && terminating(a) === terminating(b)
}

/** The order of discovery: a group's best version first. */
function compareResources(a: Resource, b: Resource): number {
  return (
    compareUtf8(a.group, b.group) || compareKubeVersions(a.version, b.version) || compareUtf8(a.resource, b.resource)
  )
}

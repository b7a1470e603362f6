import { compareUtf8, deepEqual } from '@freshread/core/apiserver'
import { isConditionTrue } from '../../apiserver/apiextensions/definition/conditions.ts'
import { compareKubeVersions } from '../../apiserver/apiextensions/kube-version.ts'
import { customResources, storageKeyOf } from '../../apiserver/apiextensions/resource.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import { isStorageVersion } from '../../apiserver/resources/group-version.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'

interface Served {
  readonly crd: CustomResourceDefinition
  readonly resources: readonly Resource[]
}

/** Keeps the registry's custom resources in sync with the CRDs (upstream's `crdHandler`). */
export class ServedCrds {
  readonly #registry: MutableRegistry
  readonly #converts: boolean
  readonly #retire: (storageKey: string) => void
  readonly #served = new Map<string, Served>()

  /**
   * @param converts whether conversion webhooks are enabled
   * @param retire called with `<group>/<plural>` when a CRD is deleted, or when a change to it requires a new storage
   */
  constructor(registry: MutableRegistry, converts: boolean, retire: (storageKey: string) => void) {
    this.#registry = registry
    this.#converts = converts
    this.#retire = retire
  }

  /** Returns the resource for a CRD's storage version, which needs no conversion, or else for its first served version. */
  find(name: string): Resource | undefined {
    const resources = this.#served.get(name)?.resources
    return resources?.find(isStorageVersion) ?? resources?.[0]
  }

  /** Updates the resources that are served for a CRD. Pass `undefined` if the CRD was deleted. */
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

  /** Forgets which CRDs are served, but leaves their resources in the registry. */
  clear(): void {
    this.#served.clear()
  }
}

/** Whether a CRD's storage can be kept when the CRD changes from `a` to `b`. */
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

/** Discovery order: by group, with the preferred version first. */
function compareResources(a: Resource, b: Resource): number {
  return (
    compareUtf8(a.group, b.group) || compareKubeVersions(a.version, b.version) || compareUtf8(a.resource, b.resource)
  )
}

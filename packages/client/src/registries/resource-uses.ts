// Records the `defineResource` resources that each webhook and client uses. `runOperator`, which is in another entry
// point, reads them to compare their versions with the installed CRDs.

/** The part of `defineResource`'s result that says which versions a program can convert. */
export interface UsedResource {
  readonly group: string
  readonly plural: string
  readonly versions: Readonly<Record<string, object>>
}

const uses = new WeakMap<object, Map<string, UsedResource>>()

/** @param user a webhook or a KubeClient */
export function declareUse(user: object, resource: UsedResource): void {
  uses.set(user, (uses.get(user) ?? new Map()).set(`${resource.plural}.${resource.group}`, resource))
}

/** Returns the resources by the names of their CRDs. */
export function resourcesUsedBy(user: object): ReadonlyMap<string, UsedResource> {
  return uses.get(user) ?? new Map()
}

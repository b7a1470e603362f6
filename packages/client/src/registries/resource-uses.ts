// Records which results of `defineResource` each webhook and client uses. `runOperator`, in another entry point,
// compares the versions of these resources with the installed CRDs.

/** The part of `defineResource`'s result that says which versions a program can convert. */
export interface UsedResource {
  readonly group: string
  readonly plural: string
  readonly versions: Readonly<Record<string, object>>
}

const uses = new WeakMap<object, Map<string, UsedResource>>()

/** Records that `user`, a webhook or a KubeClient, uses `resource`. */
export function declareUse(user: object, resource: UsedResource): void {
  uses.set(user, (uses.get(user) ?? new Map()).set(`${resource.plural}.${resource.group}`, resource))
}

/** Returns the resources that a webhook or a KubeClient uses, keyed by CRD name. */
export function resourcesUsedBy(user: object): ReadonlyMap<string, UsedResource> {
  return uses.get(user) ?? new Map()
}

import type { Clock, KubeObject, KV } from '@freshread/core'
import { alwaysAllow, functionAuthorizer, type Authorizer } from '../../apiserver/authorization/authorizer.ts'
import { EscalationCheck } from '../../apiserver/authorization/escalation.ts'
import { RBACAuthorizer } from '../../apiserver/authorization/rbac-authorizer.ts'
import { RBAC_GROUP, RuleResolver, type RbacResource } from '../../apiserver/authorization/rule-resolver.ts'
import type { KubeServerOptions } from '../options.ts'
import { storeMissing } from '../../apiserver/resources/bootstrap.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import { ObjectFollower, type Followed } from './object-follower.ts'

const RBAC_RESOURCES: Readonly<Record<RbacResource, Followed>> = {
  roles: { group: RBAC_GROUP },
  clusterroles: { group: RBAC_GROUP },
  rolebindings: { group: RBAC_GROUP },
  clusterrolebindings: { group: RBAC_GROUP },
}

/** Caches the roles and their bindings. */
export class RbacFollower extends ObjectFollower<RbacResource> {
  readonly #registry: MutableRegistry
  readonly #policy: () => readonly KubeObject[]

  /** @param policy returns the default roles and bindings. Missing ones are created each time the server starts */
  constructor(clock: Clock, registry: MutableRegistry, policy: () => readonly KubeObject[]) {
    super(clock, registry, RBAC_RESOURCES)
    this.#registry = registry
    this.#policy = policy
  }

  override async start(kv: KV): Promise<void> {
    await storeMissing(kv, this.#registry, this.#policy())
    await super.start(kv)
  }
}

/** A server's authorizer and its privilege escalation check. */
export interface Authorization {
  readonly authorizer: Authorizer
  /** Prevents users from granting permissions that they do not have. Undefined unless the server uses RBAC. */
  readonly escalation?: EscalationCheck
}

/** Creates the authorizer that the option `authorize` selects. */
export function createAuthorization(authorize: KubeServerOptions['authorize'], objects: RbacFollower): Authorization {
  if (authorize === undefined) return { authorizer: alwaysAllow }
  if (authorize !== 'rbac') return { authorizer: functionAuthorizer(authorize) }
  const resolver = new RuleResolver(objects)
  const authorizer = new RBACAuthorizer(resolver)
  return { authorizer, escalation: new EscalationCheck(authorizer, resolver) }
}

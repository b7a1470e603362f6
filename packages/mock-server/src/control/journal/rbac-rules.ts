import { checkOptionNames, type OptionNames } from '@freshread/core/apiserver'
import { defaultPolicy } from '../../apiserver/authorization/default-policy.ts'
import { ruleAllows, type PolicyRule } from '../../apiserver/authorization/policy-rule.ts'
import { PROBE_NAME, permissionsOf, type Permission } from './implied-permissions.ts'
import { accessOf } from './entry.ts'
import type { Journal, JournalEntry } from './journal.ts'

interface RbacRulesOptions {
  /**
   * The user's name, such as `system:serviceaccount:ops:website`. A request with impersonation belongs to the
   * impersonated user.
   */
  readonly user: string
  /**
   * Limits the result to requests in this namespace, so that you can put the rules in a Role. Pass `''` for the rules that
   * need a ClusterRole: requests for cluster-scoped objects, and requests across all namespaces. Default: all rules.
   */
  readonly namespace?: string
}

const OPTION_NAMES: OptionNames<RbacRulesOptions> = { user: true, namespace: true }

/** A `PolicyRule` of `rbac.authorization.k8s.io/v1`. */
export interface RbacRule {
  apiGroups?: string[]
  resources?: string[]
  resourceNames?: string[]
  nonResourceURLs?: string[]
  verbs: string[]
}

/**
 * Returns the least-privilege rules of a Role or ClusterRole for a user's requests. The rules are merged and sorted, so
 * a snapshot test can compare them with a file.
 *
 * The rules cover the user's requests in the journal, even requests that failed or were denied. There are three exceptions:
 *
 * - Requests that every authenticated user may make, such as discovery, need no rule.
 * - FreshRead's client sends optional reads only to add detail to an error or a warning. These reads need no rule.
 * - Injected faults apply before authentication, so the server does not know who sent a request that a fault ended. Such a
 *   request is covered only if its `Impersonate-User` header names the user.
 *
 * A test may not reach every branch of the code that sends a request. So some requests add verbs for the other branches:
 *
 * | Request | Also allows |
 * |---|---|
 * | A watch | `list` and `get` |
 * | A server-side apply, or an update that creates its object | `create` |
 * | A `get` that finds nothing, and then a `create` of that object | `update`, for `createOrUpdate` |
 * | A `delete`, and then a `get` that does not find that object | `list` and `watch`, for `waitForDeletion` |
 * | A JSON patch of finalizers | `get` |
 * | A write of an Event | `create` and `patch` |
 * | A write of a Lease | `get`, `create` and `update`. With `shards`, also `patch` |
 * | Exec, attach or port-forward | `create` |
 * | Setting `blockOwnerDeletion` | `update` on the owner's `finalizers` |
 * | Changing the owners of an existing object | `delete` |
 *
 * The rules can still be incomplete:
 *
 * - They do not cover code that never ran, or requests that were sent before `journal.clear()`.
 * - If `createOrUpdate` only finds existing objects, the rules lack `create`.
 * - A call that waits for a condition sends only a `get` if the condition already holds. The rules then lack `list` and
 *   `watch`, so make the call really wait in at least one test.
 *
 * The probes of a session are granted `get` and `list` only for the name `freshread-probe`, and only if the
 * test has caused them. No other rule has `resourceNames`.
 *
 * Some verbs grant another identity's rights: `impersonate`, `bind`, `escalate`, and
 * the verbs on certificate signers. Add those yourself, restricted with `resourceNames`.
 *
 * @throws Error if the journal has dropped entries, or has no request by the user in the namespace
 * @example
 * ```ts
 * const operatorKube = kube.with({ impersonate: { user: 'website' } })
 * // Run the operator with operatorKube, and the test's own requests with kube.
 * const rules = rbacRules(server.journal, { user: 'website' })
 * ```
 */
export function rbacRules(journal: Journal, options: RbacRulesOptions): RbacRule[] {
  checkArguments(journal, options)
  const { user, namespace } = options
  const permissions = permissionsOf(requestsOf(journal, user))
  const selected = permissions.filter((permission) => namespace === undefined || permission.namespace === namespace)
  if (selected.length === 0) {
    throw new Error(
      `rbacRules: user "${user}" made no request in the namespace "${namespace}". ` +
        `Namespaces seen ("" is the cluster scope): ${quotedList(permissions.map((one) => one.namespace))}.`,
    )
  }
  const publicRules = rulesForEveryone()
  const needed = selected.filter((permission) => !publicRules.some((rule) => allows(rule, permission)))
  const rules = mergeRules(needed.filter(({ isProbe }) => !isProbe))
  const probes = needed.filter((permission) => permission.isProbe && !rules.some((rule) => allows(rule, permission)))
  return [...rules, ...mergeRules(probes).map((rule) => ({ ...rule, resourceNames: [PROBE_NAME] }))]
}

function checkArguments(journal: Journal, options: RbacRulesOptions): void {
  if (typeof journal?.entries !== 'function' || typeof journal.dropped !== 'number')
    throw new TypeError('rbacRules: the first argument must be server.journal')
  checkOptionNames('rbacRules', options, OPTION_NAMES)
  const { user, namespace = '' } = options ?? {}
  if (typeof user !== 'string')
    throw new TypeError(`rbacRules: option user must be a user's name. ${usersSeen(journal)}`)
  if (typeof namespace !== 'string') throw new TypeError('rbacRules: option namespace must be a string')
}

function userOf(entry: JournalEntry): string | undefined {
  const { trace, impersonated } = accessOf(entry) ?? {}
  return trace?.user ?? impersonated
}

function requestsOf(journal: Journal, user: string): readonly JournalEntry[] {
  if (journal.dropped > 0) {
    throw new Error(
      `rbacRules: the journal has dropped its oldest ${journal.dropped} requests, so rules could be missing. ` +
        "Raise the server's option journalLimit.",
    )
  }
  const entries = journal.entries((entry) => userOf(entry) === user)
  if (entries.length > 0) return entries
  throw new Error(
    `rbacRules: the journal has no request by user "${user}". ${usersSeen(journal)} ` +
      `To send requests as that user, use kube.with({ impersonate: { user: '${user}' } }).`,
  )
}

function usersSeen(journal: Journal): string {
  return `Users seen: ${quotedList(journal.entries().flatMap((entry) => userOf(entry) ?? [])) || 'none'}.`
}

const sortedUnique = (values: readonly string[]): string[] => [...new Set(values)].sort()

const quotedList = (values: readonly string[]): string => sortedUnique(values.map((value) => `"${value}"`)).join(', ')

/** The rules that the default ClusterRoleBindings give to all authenticated users. */
function rulesForEveryone(): readonly PolicyRule[] {
  const objects = defaultPolicy()
  const bindings = objects.filter(({ subjects }) => subjects?.some(({ name }) => name === 'system:authenticated'))
  const names = new Set(bindings.map(({ roleRef }) => roleRef?.name))
  return objects.flatMap(({ metadata, rules }) => (names.has(metadata.name) && rules) || [])
}

function allows(rule: PolicyRule, permission: Permission): boolean {
  return ruleAllows(rule, { ...permission, name: '' })
}

/**
 * Merges permissions into rules. Resources of one API group that need the same verbs share a rule. The rules for
 * non-resource URLs come last.
 */
function mergeRules(permissions: readonly Permission[]): RbacRule[] {
  const groups = sortedUnique(permissions.map(({ group }) => group))
  const forResources = groups.flatMap((group) =>
    targetsByVerbs(
      permissions.filter((permission) => permission.group === group && permission.path === ''),
      ({ resource, subresource }) => (subresource === '' ? resource : `${resource}/${subresource}`),
    ).map(({ targets, verbs }) => ({ apiGroups: [group], resources: targets, verbs })),
  )
  const forPaths = targetsByVerbs(
    permissions.filter(({ path }) => path !== ''),
    ({ path }) => path,
  ).map(({ targets, verbs }) => ({ nonResourceURLs: targets, verbs }))
  return [...forResources, ...forPaths]
}

function targetsByVerbs(
  permissions: readonly Permission[],
  targetOf: (permission: Permission) => string,
): { readonly targets: string[]; readonly verbs: string[] }[] {
  const byTarget = Map.groupBy(permissions, targetOf)
  const verbsOf = (target: string): string[] => sortedUnique(byTarget.get(target)!.map(({ verb }) => verb))
  const merged = Map.groupBy([...byTarget.keys()].sort(), (target) => verbsOf(target).join())
  return [...merged.values()].map((targets) => ({ targets, verbs: verbsOf(targets[0]!) }))
}

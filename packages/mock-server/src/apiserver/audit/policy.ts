import {
  checkOptionNames,
  invalid,
  notSupported,
  required,
  type FieldError,
  type OptionNames,
} from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'
import { urlMatches } from '../authorization/policy-rule.ts'
import { listAt, stringAt, stringsAt, type Fields } from '../resources/fields.ts'
import { isDNSSubdomain } from '../../lib/validation/names.ts'
import { LEVELS, STAGES, type AuditLevel, type AuditStage } from './event.ts'

/** A rule of an audit policy. An empty or missing list matches everything. */
export interface AuditPolicyRule {
  readonly level: AuditLevel
  readonly users?: readonly string[]
  readonly userGroups?: readonly string[]
  readonly verbs?: readonly string[]
  readonly resources?: readonly AuditResources[]
  /** The namespaces that the rule matches. The entry `''` matches cluster-scoped resources. */
  readonly namespaces?: readonly string[]
  /** Non-resource paths. A trailing `*` matches any suffix. */
  readonly nonResourceURLs?: readonly string[]
  readonly omitStages?: readonly AuditStage[]
  readonly omitManagedFields?: boolean
}

/** Selects resources of one API group, such as `pods`, `pods/log` or `pods/*`. The entry `*` selects all of them. */
export interface AuditResources {
  readonly group?: string
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
}

/** An audit policy (`audit.k8s.io/v1: Policy`). The first matching rule applies. */
export interface AuditPolicy {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: object
  readonly rules: readonly AuditPolicyRule[]
  readonly omitStages?: readonly AuditStage[]
  readonly omitManagedFields?: boolean
}

/** The audit settings that apply to one request. */
export interface AuditConfig {
  readonly level: AuditLevel
  readonly omitStages: readonly AuditStage[]
  readonly omitManagedFields: boolean
}

/**
 * Returns the settings of the first matching rule (`apiserver: pkg/audit/policy: checker.go`); undefined if the request
 * is not audited.
 */
export function evaluatePolicyRule(policy: AuditPolicy, attributes: AuthorizationAttributes): AuditConfig | undefined {
  const rule = policy.rules.find((one) => ruleMatches(one, attributes))
  if (rule === undefined || rule.level === 'None') return undefined
  return {
    level: rule.level,
    omitStages: [...(policy.omitStages ?? []), ...(rule.omitStages ?? [])],
    omitManagedFields: rule.omitManagedFields ?? policy.omitManagedFields ?? false,
  }
}

function ruleMatches(rule: AuditPolicyRule, attributes: AuthorizationAttributes): boolean {
  const { users = [], userGroups = [], verbs = [], namespaces = [], resources = [], nonResourceURLs = [] } = rule
  const { user, verb, path, namespace } = attributes
  if (users.length > 0 && !users.includes(user.username)) return false
  if (userGroups.length > 0 && !user.groups.some((group) => userGroups.includes(group))) return false
  if (verbs.length > 0 && !verbs.includes(verb)) return false
  if (namespaces.length > 0 || resources.length > 0) {
    if (path !== '' || (namespaces.length > 0 && !namespaces.includes(namespace))) return false
    return resources.length === 0 || resources.some((one) => resourcesMatch(one, attributes))
  }
  return nonResourceURLs.length === 0 || (path !== '' && nonResourceURLs.some((url) => urlMatches(url, path)))
}

function resourcesMatch(wanted: AuditResources, attributes: AuthorizationAttributes): boolean {
  const { group = '', resources = [], resourceNames = [] } = wanted
  const { resource, subresource, name } = attributes
  if (group !== '*' && group !== attributes.group) return false
  if (resources.length === 0) return true
  if (resourceNames.length > 0 && !resourceNames.includes(name)) return false
  const full = subresource === '' ? resource : `${resource}/${subresource}`
  return resources.some(
    (one) =>
      one === '*' || one === full || one === `${resource}/*` || (subresource !== '' && one === `*/${subresource}`),
  )
}

const POLICY_NAMES: OptionNames<AuditPolicy> = {
  apiVersion: true,
  kind: true,
  metadata: true,
  rules: true,
  omitStages: true,
  omitManagedFields: true,
}
const RULE_NAMES: OptionNames<AuditPolicyRule> = {
  level: true,
  users: true,
  userGroups: true,
  verbs: true,
  resources: true,
  namespaces: true,
  nonResourceURLs: true,
  omitStages: true,
  omitManagedFields: true,
}
const RESOURCES_NAMES: OptionNames<AuditResources> = { group: true, resources: true, resourceNames: true }

/** Throws a TypeError for an unknown field, because a rule with a misspelt selector would match every request. */
export function checkPolicyFields(owner: string, policy: Fields): void {
  checkOptionNames(owner, policy, POLICY_NAMES)
  for (const [i, rule] of listAt(policy, 'rules').entries()) {
    checkOptionNames(`${owner}.rules[${i}]`, rule, RULE_NAMES)
    for (const [j, resources] of listAt(rule, 'resources').entries())
      checkOptionNames(`${owner}.rules[${i}].resources[${j}]`, resources, RESOURCES_NAMES)
  }
}

/** Validates an audit policy (`apiserver: pkg/apis/audit/validation`). */
export function validatePolicy(policy: Fields): readonly FieldError[] {
  const errors = [...validateStages('omitStages', policy)]
  const rules = listAt(policy, 'rules')
  if (rules.length === 0) errors.push(required('rules', 'a policy has at least one'))
  for (const [i, rule] of rules.entries()) {
    const path = `rules[${i}]`
    const level = stringAt(rule, 'level')
    if (level === '') errors.push(required(`${path}.level`, ''))
    else if (!(LEVELS as readonly string[]).includes(level)) errors.push(notSupported(`${path}.level`, level, LEVELS))
    const urls = stringsAt(rule, 'nonResourceURLs')
    errors.push(...validateUrls(`${path}.nonResourceURLs`, urls), ...validateResources(`${path}.resources`, rule))
    errors.push(...validateStages(`${path}.omitStages`, rule))
    if (urls.length > 0 && (listAt(rule, 'resources').length > 0 || stringsAt(rule, 'namespaces').length > 0)) {
      const text = 'rules cannot apply to both regular resources and non-resource URLs'
      errors.push(invalid(`${path}.nonResourceURLs`, urls, text))
    }
  }
  return errors
}

function validateStages(path: string, parent: Fields): FieldError[] {
  return stringsAt(parent, 'omitStages').flatMap((stage, i) =>
    (STAGES as readonly string[]).includes(stage)
      ? []
      : [invalid(`${path}[${i}]`, stage, `allowed stages are ${STAGES.join(',')}`)],
  )
}

function validateUrls(path: string, urls: readonly string[]): FieldError[] {
  return urls.flatMap((url, i) => {
    if (url === '*') return []
    const at = `${path}[${i}]`
    return [
      ...(url.startsWith('/') ? [] : [invalid(at, url, "non-resource URL rules must begin with a '/' character")]),
      ...(url.slice(0, -1).includes('*')
        ? [invalid(at, url, "non-resource URL wildcards '*' must be the final character of the rule")]
        : []),
    ]
  })
}

function validateResources(path: string, rule: Fields): FieldError[] {
  return listAt(rule, 'resources').flatMap((one) => {
    const group = stringAt(one, 'group')
    const names = stringsAt(one, 'resourceNames')
    const wrong = group === '' || group === '*' ? [] : isDNSSubdomain(group)
    return [
      ...(wrong.length > 0 ? [invalid(`${path}.group`, group, wrong.join(','))] : []),
      ...(names.length > 0 && stringsAt(one, 'resources').length === 0
        ? [invalid(`${path}.resourceNames`, names, 'using resourceNames requires at least one resource')]
        : []),
    ]
  })
}

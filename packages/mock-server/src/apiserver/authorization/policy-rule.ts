import { trimRight } from '../../lib/go/text.ts'
import type { NonResourceRule, ResourceRule } from './authorizer.ts'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'

type Names = readonly string[]

/** A rule of a role (`rbac.authorization.k8s.io/v1: PolicyRule`). It covers either resources or non-resource URLs. */
export type PolicyRule = Partial<ResourceRule & NonResourceRule>

/** Whether a rule allows a request (`pkg/apis/rbac/v1: evaluation_helpers.go`). */
export function ruleAllows(rule: PolicyRule, attributes: Omit<AuthorizationAttributes, 'user' | 'version'>): boolean {
  const { verb, path, group, resource, subresource, name } = attributes
  if (!hasOrAll(rule.verbs, verb)) return false
  if (path !== '') return (rule.nonResourceURLs ?? []).some((pattern) => urlMatches(pattern, path))
  return (
    hasOrAll(rule.apiGroups, group) && resourceMatches(rule.resources, resource, subresource) && nameMatches(rule, name)
  )
}

/** Matches a path against a non-resource URL pattern. A trailing `*` matches any suffix. */
export function urlMatches(pattern: string, path: string): boolean {
  return pattern === path || (pattern.endsWith('*') && path.startsWith(trimRight(pattern, '*')))
}

function hasOrAll(names: Names = [], name: string): boolean {
  return names.includes('*') || names.includes(name)
}

function resourceMatches(resources: Names = [], resource: string, subresource: string): boolean {
  if (subresource === '') return hasOrAll(resources, resource)
  return hasOrAll(resources, `${resource}/${subresource}`) || resources.includes(`*/${subresource}`)
}

function nameMatches({ resourceNames }: PolicyRule, name: string): boolean {
  return resourceNames == null || resourceNames.length === 0 || resourceNames.includes(name)
}

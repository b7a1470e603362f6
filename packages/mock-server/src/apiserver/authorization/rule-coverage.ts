import { goQuote } from '@freshread/core/apiserver'
import { urlMatches, type PolicyRule } from './policy-rule.ts'

type Names = readonly string[]

/**
 * The maximum number of subrules (see {@link breakdownRule}) that {@link uncovered} checks. Upstream has no limit, but
 * a role of a few kilobytes can expand into enough subrules to exhaust memory.
 */
const MAX_PARTS = 50_000

/**
 * Returns the subrules of `wanted` that `owned` does not cover (`component-helpers: auth/rbac/validation: Covers`), or
 * undefined if there are too many subrules to check.
 */
export function uncovered(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): readonly PolicyRule[] | undefined {
  const open = wanted.filter((whole) => !owned.some((rule) => covers(rule, whole)))
  if (open.reduce((sum, rule) => sum + partsOf(rule), 0) > MAX_PARTS) return undefined
  return open.flatMap(breakdownRule).filter((part) => !owned.some((rule) => covers(rule, part)))
}

/** The number of subrules that {@link breakdownRule} would return. */
function partsOf(rule: PolicyRule): number {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = withoutNulls(rule)
  return verbs.length * (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)
}

/** Splits a rule into subrules that each have at most one verb, API group, resource and name. */
function breakdownRule(rule: PolicyRule): PolicyRule[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = withoutNulls(rule)
  const parts: PolicyRule[] = []
  for (const group of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const part = { apiGroups: [group], resources: [resource], verbs: [verb] }
        if (resourceNames.length === 0) parts.push(part)
        else parts.push(...resourceNames.map((name) => ({ ...part, resourceNames: [name] })))
      }
    }
  }
  for (const url of nonResourceURLs) for (const verb of verbs) parts.push({ nonResourceURLs: [url], verbs: [verb] })
  return parts
}

function withoutNulls(rule: PolicyRule): PolicyRule {
  return Object.fromEntries(Object.entries(rule).filter(([, names]) => names !== null))
}

/** Whether `rule` allows everything that `wanted` allows. */
function covers(rule: PolicyRule, wanted: PolicyRule): boolean {
  const [owned, part] = [withoutNulls(rule), withoutNulls(wanted)]
  const all = (names: Names | undefined, of: Names = []): boolean =>
    of.every((name) => names?.includes(name) || names?.includes('*') === true)
  const { resourceNames = [] } = owned
  return (
    all(owned.verbs, part.verbs) &&
    all(owned.apiGroups, part.apiGroups) &&
    (part.resources ?? []).every((resource) => coversResource(owned.resources, resource)) &&
    (part.nonResourceURLs ?? []).every((url) => owned.nonResourceURLs?.some((own) => urlMatches(own, url)) === true) &&
    (resourceNames.length === 0 ||
      (part.resourceNames !== undefined &&
        part.resourceNames.length > 0 &&
        part.resourceNames.every((name) => resourceNames.includes(name))))
  )
}

function coversResource(owned: Names = [], resource: string): boolean {
  if (owned.includes('*') || owned.includes(resource)) return true
  const slash = resource.indexOf('/')
  return slash >= 0 && owned.includes(`*${resource.slice(slash)}`)
}

/** Merges subrules that differ only in their verbs (`pkg/registry/rbac/validation: CompactRules`). */
export function compactRules(parts: readonly PolicyRule[]): PolicyRule[] {
  const joined = new Map<string, PolicyRule>()
  for (const part of parts) {
    const { verbs = [], ...rest } = part
    const key = rest.nonResourceURLs === undefined ? JSON.stringify(rest) : JSON.stringify(part)
    const known = joined.get(key)
    joined.set(key, known === undefined ? part : { ...rest, verbs: [...(known.verbs ?? []), ...verbs] })
  }
  return [...joined.values()]
}

const SHOWN = [
  ['APIGroups', 'apiGroups'],
  ['Resources', 'resources'],
  ['NonResourceURLs', 'nonResourceURLs'],
  ['ResourceNames', 'resourceNames'],
  ['Verbs', 'verbs'],
] as const

/** Formats a rule for an error message (`pkg/apis/rbac/v1: CompactString`). */
export function ruleText(rule: PolicyRule): string {
  const parts = SHOWN.flatMap(([name, field]) => {
    const names = rule[field] ?? []
    return names.length === 0 ? [] : [`${name}:${namesText(names)}`]
  })
  return `{${parts.join(', ')}}`
}

/** Formats a list of strings like Go's `%q`. */
export function namesText(names: Names): string {
  return `[${names.map(goQuote).join(' ')}]`
}

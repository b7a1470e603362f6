import { goQuote } from '@freshread/core/apiserver'
import { urlMatches, type PolicyRule } from './policy-rule.ts'

type Names = readonly string[]

/** Most parts that rules are broken into. Upstream has no limit: there a role of some kilobytes takes all memory. */
const MAX_PARTS = 50_000

/**
 * What of `wanted` the rules of somebody do not cover, in the smallest parts (`component-helpers: auth/rbac/validation:
 * Covers`); undefined for rules that combine too much to tell.
 */
export function uncovered(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): readonly PolicyRule[] | undefined {
  const open = wanted.filter((whole) => !owned.some((rule) => covers(rule, whole)))
  if (open.reduce((sum, rule) => sum + partsOf(rule), 0) > MAX_PARTS) return undefined
  return open.flatMap(breakdownRule).filter((part) => !owned.some((rule) => covers(rule, part)))
}

/** How many of the smallest parts there are. */
function partsOf(rule: PolicyRule): number {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = withoutNulls(rule)
  return verbs.length * (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)
}

/** Rules of at most one verb, resource and name each that say the same together. */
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

/** Whether a rule covers all of another. */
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

/** Joins parts that differ in their verbs only (`pkg/registry/rbac/validation: CompactRules`). */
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

/** A rule as errors show it (`pkg/apis/rbac/v1: CompactString`). */
export function ruleText(rule: PolicyRule): string {
  const parts = SHOWN.flatMap(([name, field]) => {
    const names = rule[field] ?? []
    return names.length === 0 ? [] : [`${name}:${namesText(names)}`]
  })
  return `{${parts.join(', ')}}`
}

/** A list of texts as Go's `%q` prints it. */
export function namesText(names: Names): string {
  return `[${names.map(goQuote).join(' ')}]`
}

import type { KubeObject } from '@freshread/core'
import { readableMeta } from '../metadata/decode-meta.ts'
import { matchesSelector } from '../resources/label-selector.ts'
import { fieldsAt, listAt, stringAt, stringsAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { isEmptySelector, labelsOf } from '../metadata/labels.ts'
import { isNamespaces, type Attributes } from './attributes.ts'

/*
 * Matches writes against the rules and selectors of a policy, a binding or a webhook (`apiserver:
 * pkg/admission/plugin/policy/matching, pkg/admission/plugin/webhook/predicates`).
 */

/** Resources that admission policies never apply to, so that a broken policy can always be fixed. */
const EXEMPT: ReadonlySet<string> = new Set([
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
])

/** Whether a resource is exempt from admission policies. */
export function isExempt({ group, resource }: Resource): boolean {
  return group === 'admissionregistration.k8s.io' && EXEMPT.has(resource)
}

/**
 * Matches a write against the selectors and rules in `match`. Returns the request's resource in the API version that
 * matched, or `undefined` if the write does not match.
 *
 * @param match the rules, selectors and `matchPolicy`; `undefined` matches everything
 */
export function matchResources(attributes: Attributes, match: Fields | undefined): Resource | undefined {
  if (!matchesSelectors(attributes, match)) return undefined
  const exact = stringAt(match, 'matchPolicy') === 'Exact'
  if (matchRules(attributes, listAt(match, 'excludeResourceRules'), exact) !== undefined) return undefined
  const rules = listAt(match, 'resourceRules')
  return rules.length === 0 ? attributes.scope.resource : matchRules(attributes, rules, exact)
}

/** Whether a write matches both the `namespaceSelector` and the `objectSelector`. */
export function matchesSelectors(attributes: Attributes, match: Fields | undefined): boolean {
  const [ofNamespace, ofObject] = [fieldsAt(match, 'namespaceSelector'), fieldsAt(match, 'objectSelector')]
  return matchesNamespace(attributes, ofNamespace) && matchesObject(attributes, ofObject)
}

function matchesNamespace(attributes: Attributes, selector: Fields | undefined): boolean {
  const { scope, object, current, namespace, subresource, namespaceObject } = attributes
  if (isEmptySelector(selector) || namespace === '') return true
  if (!isNamespaces(scope.resource)) return matchesSelector(selector, labelsOf(namespaceObject))
  return matchesSelector(selector, labelsOf(subresource === '' ? (object ?? current) : current))
}

function matchesObject({ operation, object, current }: Attributes, selector: Fields | undefined): boolean {
  if (isEmptySelector(selector)) return true
  // The object of a CONNECT request is its options, which cannot have labels. No non-empty selector matches them, not
  // even `DoesNotExist`.
  if (operation === 'CONNECT') return false
  // Decode the labels before matching, because an earlier webhook may have left a null or an invalid value in them.
  const matches = (one: KubeObject | undefined): boolean =>
    one !== undefined && matchesSelector(selector, readableMeta({ labels: labelsOf(one) }).labels ?? {})
  return matches(object) || matches(current)
}

/**
 * Returns the written resource in an API version that one of the rules matches, or `undefined` if no rule matches. With
 * `exact` (`matchPolicy: Exact`), only the request's version is tried.
 */
export function matchRules(attributes: Attributes, rules: readonly Fields[], exact: boolean): Resource | undefined {
  const { scope, subresource } = attributes
  if (rules.some((rule) => matchesRule(attributes, rule, scope.resource))) return scope.resource
  if (rules.length === 0 || exact) return undefined
  const { storageKey, allVersions } = scope.resource
  const versions = allVersions?.() ?? scope.host.registry.all().filter((other) => other.storageKey === storageKey)
  const equivalents = versions.filter((other) => subresource === '' || other.subresources.has(subresource))
  return rules.flatMap((rule) => equivalents.filter((other) => matchesRule(attributes, rule, other)))[0]
}

function matchesRule({ operation, name, namespace, subresource }: Attributes, rule: Fields, of: Resource): boolean {
  const any = (list: string, value: string): boolean => {
    const values = stringsAt(rule, list)
    return values.includes('*') || values.includes(value)
  }
  if (!any('operations', operation) || !any('apiGroups', of.group) || !any('apiVersions', of.version)) return false
  const scope = stringAt(rule, 'scope')
  const inNamespace = namespace !== '' && !isNamespaces(of)
  if ((scope === 'Namespaced' && !inNamespace) || (scope === 'Cluster' && inNamespace)) return false
  const names = stringsAt(rule, 'resourceNames')
  if (names.length > 0 && !names.includes(name)) return false
  return stringsAt(rule, 'resources').some((entry) => {
    const [resource, sub = ''] = entry.split('/')
    return (resource === '*' || resource === of.resource) && (sub === '*' || sub === subresource)
  })
}

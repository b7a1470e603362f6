import type { KubeObject } from '@freshread/core'
import { readableMeta } from '../metadata/decode-meta.ts'
import { matchesSelector } from '../resources/label-selector.ts'
import { fieldsAt, listAt, stringAt, stringsAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { isEmptySelector, labelsOf } from '../metadata/labels.ts'
import { isNamespaces, type Attributes } from './attributes.ts'

/*
 * Which writes a policy, a binding or a webhook is about (`apiserver: pkg/admission/plugin/policy/matching,
 * pkg/admission/plugin/webhook/predicates`).
 */

/** Objects that no policy has a say in, so that a bad one can be mended. */
const EXEMPT: ReadonlySet<string> = new Set([
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
])

/** Whether policies do not get to see a resource's objects. */
export function isExempt({ group, resource }: Resource): boolean {
  return group === 'admissionregistration.k8s.io' && EXEMPT.has(resource)
}

/**
 * The resource, in the version that the rules name, when a write is one that `match` is about.
 *
 * @param match rules, selectors and `matchPolicy`; none matches everything
 */
export function matchResources(attributes: Attributes, match: Fields | undefined): Resource | undefined {
  if (!matchesSelectors(attributes, match)) return undefined
  const exact = stringAt(match, 'matchPolicy') === 'Exact'
  if (matchRules(attributes, listAt(match, 'excludeResourceRules'), exact) !== undefined) return undefined
  const rules = listAt(match, 'resourceRules')
  return rules.length === 0 ? attributes.scope.resource : matchRules(attributes, rules, exact)
}

/** Whether the labels of a write's object and of its namespace are those that are asked for. */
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
  // Options cannot have labels, so not even `DoesNotExist` selects them.
  if (operation === 'CONNECT') return false
  // An earlier webhook may have left a null or an invalid value in the labels.
  const matches = (one: KubeObject | undefined): boolean =>
    one !== undefined && matchesSelector(selector, readableMeta({ labels: labelsOf(one) }).labels ?? {})
  return matches(object) || matches(current)
}

/** The resource that one of the rules is about, be it in another version than that of the request. */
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

import type { KubeObject } from '@freshread/core'
import { duplicate, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, listAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isPathSegmentName } from '../../../lib/validation/names.ts'
import { duplicateIndexes } from './duplicate-indexes.ts'

/* Validates the match rules of admission webhooks and policies (`pkg/apis/admissionregistration/validation`). */

export const FAILURE_POLICIES: readonly string[] = ['Fail', 'Ignore']
export const MATCH_POLICIES: readonly string[] = ['Equivalent', 'Exact']
const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']
const SCOPES = ['*', 'Cluster', 'Namespaced']

/** The name suffix reserved for configurations that the server loads from static manifests (`static_suffix.go`). */
const RESERVED = '.static.k8s.io'

/** Rejects a new admission configuration whose name ends with the reserved suffix. */
export function validateNameNotReserved({ metadata: { name = '' } }: KubeObject): FieldError[] {
  if (!name.endsWith(RESERVED)) return []
  const text = `names ending with "${RESERVED}" are reserved for static manifest-based configurations and cannot be managed via the API`
  return [invalid('metadata.name', name, text)]
}

/** The review resources, which are never sent to admission webhooks (`pkg/kubeapiserver/admission/exclusion`). */
const EXCLUDED: readonly string[] = [
  'selfsubjectreviews.authentication.k8s.io',
  'tokenreviews.authentication.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
]

/** Warns when a webhook rule names a resource that is excluded from admission. */
export function excludedWarnings(path: string, rule: Fields): string[] {
  const [groups, resources] = [stringsAt(rule, 'apiGroups'), stringsAt(rule, 'resources')]
  if (groups.includes('*') || resources.includes('*')) return []
  const named = new Set(groups.flatMap((group) => resources.map((resource) => `${resource}.${group}`)))
  return [...named]
    .filter((resource) => EXCLUDED.includes(resource))
    .map((resource) => `${path}: ${resource} is excluded from admission webhooks; this rule will have no effect`)
}

/** Validates an optional enum field. */
export function supported(path: string, parent: Fields, name: string, values: readonly string[]): FieldError[] {
  if (!isSet(parent, name)) return []
  const value = stringAt(parent, name)
  return values.includes(value) ? [] : [notSupported(`${path}.${name}`, value, values)]
}

/** Validates a `RuleWithOperations`. */
export function validateOperationRule(path: string, rule: Fields): FieldError[] {
  const errors: FieldError[] = []
  const operations = stringsAt(rule, 'operations')
  if (operations.length === 0) errors.push(required(`${path}.operations`, ''))
  if (operations.length > 1 && operations.includes('*')) {
    errors.push(invalid(`${path}.operations`, operations, "if '*' is present, must not specify other operations"))
  }
  operations.forEach((operation, i) => {
    if (!OPERATIONS.includes(operation)) errors.push(notSupported(`${path}.operations[${i}]`, operation, OPERATIONS))
  })
  for (const [name, what] of [
    ['apiGroups', 'API groups'],
    ['apiVersions', 'API versions'],
  ] as const) {
    const values = stringsAt(rule, name)
    if (values.length === 0) errors.push(required(`${path}.${name}`, ''))
    if (values.length > 1 && values.includes('*')) {
      errors.push(invalid(`${path}.${name}`, values, `if '*' is present, must not specify other ${what}`))
    }
  }
  stringsAt(rule, 'apiVersions').forEach((version, i) => {
    if (version === '') errors.push(required(`${path}.apiVersions[${i}]`, ''))
  })
  errors.push(...validateResources(`${path}.resources`, stringsAt(rule, 'resources')))
  return [...errors, ...supported(path, rule, 'scope', SCOPES)]
}

function validateResources(path: string, resources: readonly string[]): FieldError[] {
  const errors = resources.length === 0 ? [required(path, '')] : []
  const [allOf, allAt] = [new Set<string>(), new Set<string>()]
  let plain = false
  for (const [i, entry] of resources.entries()) {
    const at = `${path}[${i}]`
    if (entry === '') {
      errors.push(required(at, ''))
      continue
    }
    const slash = entry.indexOf('/')
    if (slash < 0) {
      plain = entry !== '*'
      continue
    }
    const [resource, subresource] = [entry.slice(0, slash), entry.slice(slash + 1)]
    if (allOf.has(resource)) errors.push(invalid(at, entry, `if '${resource}/*' is present, must not specify ${entry}`))
    if (allAt.has(subresource))
      errors.push(invalid(at, entry, `if '*/${subresource}' is present, must not specify ${entry}`))
    if (subresource === '*') allOf.add(resource)
    if (resource === '*') allAt.add(subresource)
  }
  if (resources.length > 1 && resources.includes('*/*')) {
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"))
  }
  if (resources.includes('*') && plain) {
    errors.push(invalid(path, resources, "if '*' is present, must not specify other resources without subresources"))
  }
  return errors
}

/** Validates the `MatchResources` of a policy or a binding. */
export function validateMatchResources(path: string, match: Fields | undefined): FieldError[] {
  if (match === undefined) return []
  const errors: FieldError[] = []
  if (!isSet(match, 'matchPolicy')) errors.push(required(`${path}.matchPolicy`, ''))
  errors.push(...supported(path, match, 'matchPolicy', MATCH_POLICIES))
  for (const name of ['namespaceSelector', 'objectSelector']) {
    if (!isSet(match, name)) errors.push(required(`${path}.${name}`, ''))
    errors.push(...validateLabelSelector(`${path}.${name}`, fieldsAt(match, name)))
  }
  for (const list of ['resourceRules', 'excludeResourceRules']) {
    listAt(match, list).forEach((rule, i) => errors.push(...validateNamedRule(`${path}.${list}[${i}]`, rule)))
  }
  return errors
}

function validateNamedRule(path: string, rule: Fields): FieldError[] {
  const names = stringsAt(rule, 'resourceNames')
  const repeated = duplicateIndexes(names)
  const errors = names.flatMap((name, i) => {
    const at = `${path}.resourceNames[${i}]`
    const own = checked(at, name, isPathSegmentName)
    return repeated.has(i) ? [...own, duplicate(at, name)] : own
  })
  return [...errors, ...validateOperationRule(path, rule)]
}

import type { KubeObject } from '@freshread/core'
import { invalid, notSupported, required, type FieldError, declared } from '@freshread/core/apiserver'
import {
  defaultZero,
  ensureFields,
  fieldsAt,
  isSet,
  listAt,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { declaredImmutable } from '../validation/common.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isDNSSubdomain, isPathSegmentName } from '../../../lib/validation/names.ts'
import type { KindRecord } from '../kind.ts'

const GROUP = 'rbac.authorization.k8s.io'

/** Roles (`pkg/registry/rbac/role/strategy.go`). */
export const role: KindRecord = {
  group: 'rbac.authorization.k8s.io',
  resource: 'roles',
  validateName: isPathSegmentName,
  allowCreateOnUpdate: true,
  validate: (object) => validateRules(object, true),
  validateUpdate: (object) => validateRules(object, true),
}

export const clusterRole: KindRecord = {
  group: 'rbac.authorization.k8s.io',
  resource: 'clusterroles',
  validateName: isPathSegmentName,
  allowCreateOnUpdate: true,
  validate: validateClusterRole,
  validateUpdate: validateClusterRole,
}

export const roleBinding: KindRecord = {
  group: 'rbac.authorization.k8s.io',
  resource: 'rolebindings',
  defaults: {
    'api.rbac.v1.RoleBinding': defaultRoleRef,
    'api.rbac.v1.Subject': (subject) => {
      if (subject['kind'] === 'User' || subject['kind'] === 'Group') defaultZero(subject, 'apiGroup', GROUP)
    },
  },
  table: { cells: bindingCells },
  validateName: isPathSegmentName,
  allowCreateOnUpdate: true,
  validate: (object) => validateBinding(object, true),
  validateUpdate: (object, current) => [...validateBinding(object, true), ...sameRole(object, current)],
}

export const clusterRoleBinding: KindRecord = {
  group: 'rbac.authorization.k8s.io',
  resource: 'clusterrolebindings',
  defaults: {
    'api.rbac.v1.ClusterRoleBinding': defaultRoleRef,
    'api.rbac.v1.Subject': (subject) => {
      if (subject['kind'] === 'User' || subject['kind'] === 'Group') defaultZero(subject, 'apiGroup', GROUP)
    },
  },
  table: { cells: bindingCells },
  validateName: isPathSegmentName,
  allowCreateOnUpdate: true,
  validate: (object) => validateBinding(object, false),
  validateUpdate: (object, current) => [...validateBinding(object, false), ...sameRole(object, current)],
}

function sameRole(object: KubeObject, current: KubeObject): FieldError[] {
  return declaredImmutable('roleRef', object['roleRef'], current['roleRef'])
}

function validateRules(object: KubeObject, namespaced: boolean): FieldError[] {
  return listAt(object, 'rules').flatMap((rule, i) => validateRule(`rules[${i}]`, rule, namespaced))
}

function validateRule(path: string, rule: Fields, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = []
  const has = (name: string): boolean => stringsAt(rule, name).length > 0
  if (!has('verbs')) errors.push(declared(required(`${path}.verbs`, '')))
  if (has('nonResourceURLs')) {
    const urls = rule['nonResourceURLs']
    const at = `${path}.nonResourceURLs`
    if (namespaced) errors.push(invalid(at, urls, 'namespaced rules cannot apply to non-resource URLs'))
    if (['apiGroups', 'resources', 'resourceNames'].some(has)) {
      errors.push(invalid(at, urls, 'rules cannot apply to both regular resources and non-resource URLs'))
    }
    return errors
  }
  if (!has('apiGroups')) errors.push(required(`${path}.apiGroups`, 'resource rules must supply at least one api group'))
  if (!has('resources')) errors.push(required(`${path}.resources`, 'resource rules must supply at least one resource'))
  return errors
}

function validateClusterRole(object: KubeObject): FieldError[] {
  const errors = validateRules(object, false)
  const aggregation = fieldsAt(object, 'aggregationRule')
  if (aggregation === undefined) return errors
  const path = 'aggregationRule.clusterRoleSelectors'
  const selectors = listAt(aggregation, 'clusterRoleSelectors')
  if (selectors.length === 0)
    errors.push(required(path, 'at least one clusterRoleSelector required if aggregationRule is non-nil'))
  selectors.forEach((selector, i) => {
    const wrong = validateLabelSelector(`${path}[${i}]`, selector)
    errors.push(...wrong)
    if (wrong.length > 0) errors.push(invalid(`${path}[${i}]`, null, 'invalid label selector.'))
  })
  return errors
}

function validateBinding(object: KubeObject, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = []
  const ref = fieldsAt(object, 'roleRef')
  const group = stringAt(ref, 'apiGroup')
  const kind = stringAt(ref, 'kind')
  const name = stringAt(ref, 'name')
  const kinds = namespaced ? ['Role', 'ClusterRole'] : ['ClusterRole']
  if (group !== GROUP) errors.push(notSupported('roleRef.apiGroup', group, [GROUP]))
  if (!kinds.includes(kind)) errors.push(notSupported('roleRef.kind', kind, kinds))
  errors.push(
    ...(name === '' ? [declared(required('roleRef.name', ''))] : checked('roleRef.name', name, isPathSegmentName)),
  )
  listAt(object, 'subjects').forEach((subject, i) =>
    errors.push(...validateSubject(`subjects[${i}]`, subject, namespaced)),
  )
  return errors
}

function validateSubject(path: string, subject: Fields, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = []
  const name = stringAt(subject, 'name')
  const kind = stringAt(subject, 'kind')
  const group = stringAt(subject, 'apiGroup')
  if (name === '') errors.push(declared(required(`${path}.name`, '')))
  if (kind === 'ServiceAccount') {
    if (name !== '') errors.push(...checked(`${path}.name`, name, isDNSSubdomain))
    if (group !== '') errors.push(notSupported(`${path}.apiGroup`, group, ['']))
    if (!namespaced && !isSet(subject, 'namespace')) errors.push(required(`${path}.namespace`, ''))
  } else if (kind === 'User' || kind === 'Group') {
    if (group !== GROUP) errors.push(notSupported(`${path}.apiGroup`, group, [GROUP]))
  } else errors.push(notSupported(`${path}.kind`, kind, ['ServiceAccount', 'User', 'Group']))
  return errors
}

function bindingCells(binding: View, now: number): readonly unknown[] {
  const subjects = binding.at('subjects').list()
  const of = (kind: string): readonly View[] => subjects.filter((subject) => subject.at('kind').string() === kind)
  const names = (kind: string): string =>
    of(kind)
      .map((subject) => subject.at('name').string())
      .join(', ')
  return [
    nameOf(binding),
    `${binding.at('roleRef', 'kind').string()}/${binding.at('roleRef', 'name').string()}`,
    ageOf(binding, now),
    names('User'),
    names('Group'),
    of('ServiceAccount')
      .map((subject) => `${subject.at('namespace').string()}/${subject.at('name').string()}`)
      .join(', '),
  ]
}

function defaultRoleRef(binding: Fields): void {
  defaultZero(ensureFields(binding, 'roleRef'), 'apiGroup', GROUP)
}

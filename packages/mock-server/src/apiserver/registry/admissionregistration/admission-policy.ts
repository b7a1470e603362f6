import type { KubeObject } from '@freshread/core'
import {
  declared,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldError,
} from '@freshread/core/apiserver'
import { parseJsonPath } from '../../apiextensions/json-path.ts'
import { ExpressionCompiler } from '../../expressions/compiler.ts'
import { PolicyExpressions } from './policy-expressions.ts'
import { validateMatchConditions } from './expression-validation.ts'
import {
  defaultTo,
  fieldsAt,
  isSet,
  listAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf, type CellMaker } from '../tables/cell-parts.ts'
import { goLabelSelector } from '../tables/selectors.ts'
import type { View } from '../../printers/view.ts'
import {
  FAILURE_POLICIES,
  supported,
  validateMatchResources,
  validateNameNotReserved,
} from '../validation/admission-rules.ts'
import { validateConditions } from '../validation/conditions.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isDNS1035Label, isDNSSubdomain, isPathSegmentName } from '../../../lib/validation/names.ts'
import { isMain, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const ACTIONS = ['Audit', 'Deny', 'Warn']
const MAX_ANNOTATIONS = 20
const NO_VALIDATIONS = 'validations or auditAnnotations must contain at least one item'
const BOTH_ACTIONS =
  'must not contain both Deny and Warn (repeating the same validation failure information in the API response ' +
  'and headers serves no purpose)'

/** ValidatingAdmissionPolicies (`pkg/registry/admissionregistration`). */
export const validatingAdmissionPolicy: KindRecord = {
  group: 'admissionregistration.k8s.io',
  resource: 'validatingadmissionpolicies',
  plainMetadata: true,
  statusKeepsMetadata: true,
  defaults: {
    'api.admissionregistration.v1.ValidatingAdmissionPolicySpec': (spec) => defaultTo(spec, 'failurePolicy', 'Fail'),
  },
  table: { cells: policyCells('validations') },
  generation: specChanged,
  allowUnconditionalUpdate: false,
  prepareForCreate(object) {
    object['status'] = {}
  },
  validate: (object) => [...validatePolicy(object), ...validateNameNotReserved(object)],
  validateUpdate: (object, current, context) =>
    isMain(context) ? validatePolicy(object, current) : validatePolicyStatus(statusOf(object)),
}

function validatePolicyStatus(status: Fields): FieldError[] {
  const warnings = listAt(fieldsAt(status, 'typeChecking'), 'expressionWarnings')
  return [
    ...warnings.flatMap((warning, i) => validateWarning(`status.typeChecking.expressionWarnings[${i}]`, warning)),
    ...validateConditions('status.conditions', status),
  ]
}

function validateWarning(path: string, warning: Fields): FieldError[] {
  const errors = stringAt(warning, 'warning') === '' ? [required(`${path}.warning`, '')] : []
  const field = stringAt(warning, 'fieldRef').trim()
  if (field === '') return [...errors, required(`${path}.fieldRef`, '')]
  try {
    parseJsonPath(field)
    return errors
  } catch (error) {
    return [...errors, invalid(`${path}.fieldRef`, field, `invalid JSONPath: ${(error as Error).message}`)]
  }
}

export const validatingAdmissionPolicyBinding: KindRecord = {
  group: 'admissionregistration.k8s.io',
  resource: 'validatingadmissionpolicybindings',
  plainMetadata: true,
  table: { cells: policyBindingCells },
  generation: specChanged,
  allowUnconditionalUpdate: false,
  validate: (object) => [...validateBinding(object), ...validateNameNotReserved(object)],
  validateUpdate: validateBinding,
}

/**
 * The result of `checkPolicy`. The caller uses `expressions` to validate the CEL expressions that `checkPolicy` does not
 * cover.
 */
interface PolicyChecks {
  readonly errors: FieldError[]
  readonly expressions: PolicyExpressions
}

/**
 * Validates the fields that validating and mutating policies share.
 *
 * @param current the stored policy, on an update. An expression that is already stored may use CEL functions that are not
 *   allowed in new expressions.
 * @param composed whether the expressions may use `variables`
 * @param matching a function that runs extra checks on `spec.matchConstraints`
 */
export function checkPolicy(
  object: KubeObject,
  current: KubeObject | undefined,
  { composed, matching = () => [] }: { composed: boolean; matching?: (match: Fields) => readonly FieldError[] },
): PolicyChecks {
  const spec = specOf(object)
  const errors = isSet(spec, 'failurePolicy') ? [] : [required('spec.failurePolicy', '')]
  errors.push(...supported('spec', spec, 'failurePolicy', FAILURE_POLICIES))
  const kind = fieldsAt(spec, 'paramKind')
  if (kind !== undefined) errors.push(...validateParamKind('spec.paramKind', kind))
  const match = fieldsAt(spec, 'matchConstraints')
  if (match === undefined) errors.push(required('spec.matchConstraints', ''))
  else {
    errors.push(...validateMatchResources('spec.matchConstraints', match))
    if (listAt(match, 'resourceRules').length === 0) errors.push(required('spec.matchConstraints.resourceRules', ''))
    errors.push(...matching(match))
  }
  const stored = current === undefined ? new Set<string>() : expressionsOf(specOf(current))
  const params = kind !== undefined
  const sameConditions = ['paramKind', 'matchConditions'].every((name) =>
    semanticEqual(spec[name], current && specOf(current)[name]),
  )
  if (current === undefined || !sameConditions) {
    const conditions = listAt(spec, 'matchConditions')
    errors.push(...validateMatchConditions('spec.matchConditions', conditions, params, stored))
  }
  const expressions = new PolicyExpressions(new ExpressionCompiler({ params, composed }), stored)
  const variables = listAt(spec, 'variables')
  variables.forEach((variable, i) => errors.push(...expressions.variable(`spec.variables[${i}]`, variable)))
  return { errors, expressions }
}

function validatePolicy(object: KubeObject, current?: KubeObject): FieldError[] {
  const spec = specOf(object)
  const composed = listAt(spec, 'variables').length > 0
  const { errors, expressions: checks } = checkPolicy(object, current, { composed })
  const [validations, annotations] = [listAt(spec, 'validations'), listAt(spec, 'auditAnnotations')]
  if (validations.length === 0 && annotations.length === 0) {
    return [...errors, required('spec.validations', NO_VALIDATIONS), required('spec.auditAnnotations', NO_VALIDATIONS)]
  }
  validations.forEach((validation, i) => errors.push(...checks.validation(`spec.validations[${i}]`, validation)))
  if (annotations.length > MAX_ANNOTATIONS) {
    const text = `must not have more than ${MAX_ANNOTATIONS} auditAnnotations`
    errors.push(invalid('spec.auditAnnotations', annotations, text))
  }
  const keys = annotations.map((annotation) => stringAt(annotation, 'key'))
  const repeated = duplicateIndexes(keys)
  annotations.forEach((annotation, i) => {
    const path = `spec.auditAnnotations[${i}]`
    errors.push(...checks.annotation(path, annotation, object.metadata.name ?? ''))
    if (repeated.has(i)) errors.push(duplicate(`${path}.key`, keys[i]))
  })
  return errors
}

function expressionsOf(spec: Fields): Set<string> {
  const mutations = listAt(spec, 'mutations').flatMap((one) =>
    ['applyConfiguration', 'jsonPatch'].map((name) => fieldsAt(one, name) ?? {}),
  )
  const lists = ['matchConditions', 'variables', 'validations', 'auditAnnotations'].flatMap((name) =>
    listAt(spec, name),
  )
  const names = ['expression', 'messageExpression', 'valueExpression']
  return new Set([...lists, ...mutations].flatMap((part) => names.map((name) => stringAt(part, name))))
}

function validateParamKind(path: string, kind: Fields): FieldError[] {
  const [apiVersion, name] = [stringAt(kind, 'apiVersion'), stringAt(kind, 'kind')]
  const errors = apiVersion === '' ? [required(`${path}.apiVersion`, '')] : validateApiVersion(path, apiVersion)
  if (name === '') return [...errors, required(`${path}.kind`, '')]
  const texts = isDNS1035Label(name.toLowerCase())
  if (texts.length === 0) return errors
  const text = `may have mixed case, but should otherwise match: ${texts.join(',')}`
  return [...errors, invalid(`${path}.kind`, name, text)]
}

function validateApiVersion(kindPath: string, apiVersion: string): FieldError[] {
  const path = `${kindPath}.apiVersion`
  const parts = apiVersion === '/' ? [''] : apiVersion.split('/')
  if (parts.length > 2) return [invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)]
  const [group, version] = parts.length === 2 ? (parts as [string, string]) : ['', parts[0]!]
  const joined = (value: string, texts: readonly string[]): FieldError[] =>
    texts.length === 0 ? [] : [invalid(path, value, texts.join(','))]
  return [
    ...(group === '' ? [] : joined(group, isDNSSubdomain(group))),
    ...(version === ''
      ? [invalid(path, apiVersion, 'version must be specified')]
      : joined(version, isDNS1035Label(version))),
  ]
}

/** Validates the fields that validating and mutating policy bindings share. */
export function validateBindingSpec(spec: Fields): FieldError[] {
  const policy = stringAt(spec, 'policyName')
  const errors =
    policy === '' ? [declared(required('spec.policyName', ''))] : checked('spec.policyName', policy, isDNSSubdomain)
  const params = fieldsAt(spec, 'paramRef')
  if (params !== undefined) errors.push(...validateParams('spec.paramRef', params))
  return [...errors, ...validateMatchResources('spec.matchResources', fieldsAt(spec, 'matchResources'))]
}

function validateBinding(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors = validateBindingSpec(spec)
  const actions = stringsAt(spec, 'validationActions')
  const path = 'spec.validationActions'
  const repeated = duplicateIndexes(actions)
  actions.forEach((action, i) => {
    if (!ACTIONS.includes(action)) errors.push(notSupported(`${path}[${i}]`, action, ACTIONS))
    if (repeated.has(i)) errors.push(duplicate(`${path}[${i}]`, action))
  })
  if (actions.includes('Deny') && actions.includes('Warn')) errors.push(invalid(path, actions, BOTH_ACTIONS))
  return actions.length === 0 ? [...errors, declared(required(path, ''))] : errors
}

function validateParams(path: string, params: Fields): FieldError[] {
  const errors: FieldError[] = []
  const name = stringAt(params, 'name')
  const selector = fieldsAt(params, 'selector')
  if (name !== '') errors.push(...checked(`${path}.name`, name, isPathSegmentName))
  errors.push(...validateLabelSelector(`${path}.selector`, selector))
  if (name !== '' && selector !== undefined) {
    const text = 'name and selector are mutually exclusive'
    errors.push(forbidden(`${path}.name`, text), forbidden(`${path}.selector`, text))
  }
  if (name === '' && selector === undefined) errors.push(required(path, 'one of name or selector must be specified'))
  if (stringAt(params, 'parameterNotFoundAction') === '')
    return [...errors, required(`${path}.parameterNotFoundAction`, '')]
  return [...errors, ...supported(path, params, 'parameterNotFoundAction', ['Deny', 'Allow'])]
}

export function policyCells(list: string): CellMaker {
  return (policy, now) => {
    const kind = policy.at('spec', 'paramKind')
    const paramKind = kind.exists ? `${kind.at('apiVersion').string()}/${kind.at('kind').string()}` : '<unset>'
    return [nameOf(policy), policy.at('spec', list).list().length, paramKind, ageOf(policy, now)]
  }
}

function policyParam(binding: View): string {
  const param = binding.at('spec', 'paramRef')
  if (!param.exists) return '<unset>'
  const paramName = param.at('name').string()
  if (paramName !== '') return `${param.at('namespace').nonEmpty('*')}/${paramName}`
  return param.at('selector').exists ? goLabelSelector(param.at('selector')) : '<unset>'
}

export function policyBindingCells(binding: View, now: number): readonly unknown[] {
  return [nameOf(binding), binding.at('spec', 'policyName').string(), policyParam(binding), ageOf(binding, now)]
}

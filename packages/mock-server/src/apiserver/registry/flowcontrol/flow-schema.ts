import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import {
  defaultZero,
  fieldsAt,
  isTrueAt,
  listAt,
  numberAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { mandatorySpec } from '../../resources/bootstrap.ts'
import { ageOf, conditionOf, nameOf } from '../tables/cell-parts.ts'
import { validateConditionTypes } from '../validation/conditions.ts'
import { checked, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { isMain, resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const MAX_PRECEDENCE = 10_000
const DISTINGUISHERS = ['ByNamespace', 'ByUser']
const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch']
/** Maps each subject kind to the field that identifies the subject. */
const SUBJECTS: ReadonlyMap<string, string> = new Map([
  ['ServiceAccount', 'serviceAccount'],
  ['User', 'user'],
  ['Group', 'group'],
])

/** FlowSchemas (`pkg/registry/flowcontrol/flowschema/strategy.go`). The mock does not use them to throttle requests. */
export const flowSchema: KindRecord = {
  group: 'flowcontrol.apiserver.k8s.io',
  resource: 'flowschemas',
  statusKeepsMetadata: true,
  generation: specChanged,
  defaults: {
    'api.flowcontrol.v1.FlowSchemaSpec': (spec) => defaultZero(spec, 'matchingPrecedence', 1000),
  },
  prepareForCreate: resetStatus('api.flowcontrol.v1.FlowSchemaStatus'),
  validate: validateFlowSchema,
  validateUpdate: (object, _current, context) =>
    isMain(context) ? validateFlowSchema(object) : validateConditionTypes('status.conditions', statusOf(object)),
  table: {
    order: byPrecedence,
    cells: (schema, now) => [
      nameOf(schema),
      schema.at('spec', 'priorityLevelConfiguration', 'name').string(),
      schema.at('spec', 'matchingPrecedence').number(),
      schema.at('spec', 'distinguisherMethod', 'type').string('<none>'),
      ageOf(schema, now),
      conditionOf(schema, 'Dangling')?.at('status').string() ?? '?',
    ],
  },
}

/** Sorts FlowSchemas in the order in which requests are matched against them (`printers.go: printFlowSchemaList`). */
function byPrecedence(a: KubeObject, b: KubeObject): number {
  const precedence = (object: KubeObject): number =>
    (object['spec'] as { readonly matchingPrecedence?: number } | undefined)?.matchingPrecedence ?? 0
  return precedence(a) - precedence(b) || ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1)
}

function validateFlowSchema(object: KubeObject): FieldError[] {
  const { name = '' } = object.metadata
  const spec = specOf(object)
  const errors = validatePrecedence(name, numberAt(spec, 'matchingPrecedence') ?? 0)
  const method = fieldsAt(spec, 'distinguisherMethod')
  const type = stringAt(method, 'type')
  if (method !== undefined && !DISTINGUISHERS.includes(type)) {
    errors.push(notSupported('spec.distinguisherMethod.type', { Type: type }, DISTINGUISHERS))
  }
  const level = stringAt(fieldsAt(spec, 'priorityLevelConfiguration'), 'name')
  const levelPath = 'spec.priorityLevelConfiguration.name'
  if (level === '') errors.push(required(levelPath, 'must reference a priority level'))
  else errors.push(...checked(levelPath, level, isDNSSubdomain))
  listAt(spec, 'rules').forEach((rule, i) => errors.push(...validateRule(`spec.rules[${i}]`, rule)))
  const fixed = mandatorySpec('FlowSchema', name)
  if (fixed !== undefined && !semanticEqual(spec, fixed)) {
    const shown = internalValue('flowcontrol.FlowSchemaSpec', spec)
    errors.push(invalid('spec', shown, `spec of '${name}' must equal the fixed value`))
  }
  return [...errors, ...validateConditionTypes('status.conditions', statusOf(object))]
}

function validatePrecedence(name: string, precedence: number): FieldError[] {
  const path = 'spec.matchingPrecedence'
  if (precedence <= 0) return [invalid(path, precedence, 'must be a positive value')]
  if (precedence > MAX_PRECEDENCE) return [invalid(path, precedence, `must not be greater than ${MAX_PRECEDENCE}`)]
  if (precedence !== 1 || name === 'exempt') return []
  return [invalid(path, precedence, "only the schema named 'exempt' may have matchingPrecedence 1")]
}

function validateRule(path: string, rule: Fields): FieldError[] {
  const subjects = listAt(rule, 'subjects')
  const [resourceRules, pathRules] = [listAt(rule, 'resourceRules'), listAt(rule, 'nonResourceRules')]
  const errors = subjects.flatMap((subject, i) => validateSubject(`${path}.subjects[${i}]`, subject))
  if (subjects.length === 0) errors.push(required(`${path}.subjects`, 'subjects must contain at least one value'))
  if (resourceRules.length === 0 && pathRules.length === 0) {
    errors.push(required(path, 'at least one of resourceRules and nonResourceRules has to be non-empty'))
  }
  resourceRules.forEach((each, i) => errors.push(...validateResourceRule(`${path}.resourceRules[${i}]`, each)))
  pathRules.forEach((each, i) => errors.push(...validatePathRule(`${path}.nonResourceRules[${i}]`, each)))
  return errors
}

function validateSubject(path: string, subject: Fields): FieldError[] {
  const kind = stringAt(subject, 'kind')
  const own = SUBJECTS.get(kind)
  if (own === undefined) return [notSupported(`${path}.kind`, kind, [...SUBJECTS.keys()].sort())]
  const identity = fieldsAt(subject, own)
  const errors =
    identity === undefined
      ? [required(`${path}.${own}`, `${own} is required when subject kind is '${kind}'`)]
      : validateIdentity(`${path}.${own}`, kind, identity)
  const others = [...SUBJECTS].filter(([, field]) => field !== own && fieldsAt(subject, field) !== undefined)
  return [
    ...errors,
    ...others.map(([other, field]) =>
      forbidden(`${path}.${field}`, `${field} is forbidden when subject kind is not '${other}'`),
    ),
  ]
}

function validateIdentity(path: string, kind: string, identity: Fields): FieldError[] {
  const [name, namespace] = [stringAt(identity, 'name'), stringAt(identity, 'namespace')]
  const errors = name === '' ? [required(`${path}.name`, '')] : []
  if (kind !== 'ServiceAccount') return errors
  if (name !== '' && name !== '*') errors.push(...checked(`${path}.name`, name, isDNSSubdomain))
  if (namespace !== '') return [...errors, ...checked(`${path}.namespace`, namespace, isDNSLabel)]
  return [...errors, required(`${path}.namespace`, 'must specify namespace for service account')]
}

function validateResourceRule(path: string, rule: Fields): FieldError[] {
  const [groups, resources, namespaces] = ['apiGroups', 'resources', 'namespaces'].map((name) => stringsAt(rule, name))
  const errors = validateVerbs(path, rule)
  if (groups!.length === 0) {
    errors.push(required(`${path}.apiGroups`, 'resource rules must supply at least one api group'))
  }
  errors.push(...validateWildcard(`${path}.apiGroups`, groups!, 'api groups'))
  if (resources!.length === 0) {
    errors.push(required(`${path}.resources`, 'resource rules must supply at least one resource'))
  }
  errors.push(...validateWildcard(`${path}.resources`, resources!, 'resources'))
  const at = `${path}.namespaces`
  if (namespaces!.length === 0 && !isTrueAt(rule, 'clusterScope')) {
    errors.push(required(at, 'resource rules that are not cluster scoped must supply at least one namespace'))
  }
  if (namespaces!.includes('*')) return [...errors, ...validateWildcard(at, namespaces!, 'namespaces')]
  const member = "each member of this list must be '*' or a DNS-1123 label; "
  return [
    ...errors,
    ...namespaces!.flatMap((name, i) => isDNSLabel(name).map((text) => invalid(`${at}[${i}]`, name, member + text))),
  ]
}

function validatePathRule(path: string, rule: Fields): FieldError[] {
  const errors = validateVerbs(path, rule)
  const at = `${path}.nonResourceURLs`
  const paths = stringsAt(rule, 'nonResourceURLs')
  if (paths.length === 0) return [...errors, required(at, 'nonResourceURLs must contain at least one value')]
  if (paths.includes('*')) return [...errors, ...validateWildcard(at, paths, 'non-resource URLs')]
  return [...errors, ...paths.flatMap((url, i) => urlPathErrors(url).map((text) => invalid(`${at}[${i}]`, url, text)))]
}

/** Returns the error messages for a non-resource URL path (`ValidateNonResourceURLPath`). */
function urlPathErrors(path: string): string[] {
  if (path === '') return ['must not be empty']
  if (path === '/') return []
  if (!path.startsWith('/')) return ['must start with slash']
  if (path.includes(' ')) return ['must not contain white-space']
  if (path.includes('//')) return ['must not contain double slash']
  const stars = path.split('*').length - 1
  return stars > 1 || (stars === 1 && !path.endsWith('/*')) ? ['wildcard can only do suffix matching'] : []
}

function validateVerbs(path: string, rule: Fields): FieldError[] {
  const verbs = stringsAt(rule, 'verbs')
  const at = `${path}.verbs`
  if (verbs.length === 0) return [required(at, 'verbs must contain at least one value')]
  if (verbs.includes('*')) return validateWildcard(at, verbs, 'verbs')
  return verbs.every((verb) => VERBS.includes(verb)) ? [] : [notSupported(at, verbs, VERBS)]
}

/** Rejects a list that contains `*` together with other values. */
function validateWildcard(path: string, values: readonly string[], what: string): FieldError[] {
  if (values.length < 2 || !values.includes('*')) return []
  return [invalid(path, values, `if '*' is present, must not specify other ${what}`)]
}

import {
  type Rule,
  type Rules,
  checkOption,
  isRecord,
  matching,
  ofType,
  oneOf,
  validateOptions,
} from '../../lib/validate.ts'
import type { ResourceOptions, Version } from './resource-types.ts'

export type ValidResource = ResourceOptions & Required<Pick<ResourceOptions, 'scope' | 'storage'>>

const OWNER = 'defineResource'

function listOf({ expected, test }: Rule): Rule {
  return {
    expected: `an array in which each item is ${expected}`,
    test: (list) => Array.isArray(list) && list.every(test),
  }
}

const text = ofType('string')
const record: Rule = { expected: 'an object', test: isRecord }
const label = matching(/^[a-z]([-a-z\d]{0,61}[a-z\d])?$/, 'a name of lower-case letters, digits and hyphens')
const jsonPath = matching(/^\./, 'a JSONPath that starts with a dot, such as ".spec.replicas"')
/** Accepts anything, because `readSchema` checks schemas later with better messages. */
const schema: Rule = { expected: 'a schema', test: () => true }

const RESOURCE: Rules<ResourceOptions> = {
  group: matching(/^[a-z\d]([-a-z\d]*[a-z\d])?(\.[a-z\d]([-a-z\d]*[a-z\d])?)+$/, 'a domain name such as "example.com"'),
  // A kind may have 59 characters, because the limit of 63 also applies with the suffix "List".
  kind: matching(/^[a-z]([-a-z\d]{0,57}[a-z\d])?$/i, 'a name such as "CronJob"'),
  plural: label,
  singular: label,
  shortNames: listOf(label),
  categories: listOf(label),
  scope: oneOf('Namespaced', 'Cluster'),
  storage: text,
  versions: {
    expected: 'an object with at least one version, such as { v1: { spec } }',
    test: (value) => isRecord(value) && Object.keys(value).length > 0,
  },
}

const FUNCTIONS = { toStorage: ofType('function'), fromStorage: ofType('function') }

const VERSION: Rules<Version> = {
  spec: schema,
  status: schema,
  columns: listOf(record),
  validations: listOf(record),
  scale: record,
  selectableFields: listOf(jsonPath),
  served: ofType('boolean'),
  deprecated: { expected: 'a boolean or a warning', test: (value) => typeof value === 'boolean' || text.test(value) },
  convert: { expected: 'an object with toStorage and fromStorage', test: isRecord },
}

const COLUMN = {
  name: text,
  type: oneOf('string', 'integer', 'number', 'boolean', 'date'),
  jsonPath,
  description: text,
  format: text,
  priority: { expected: 'an integer', test: Number.isInteger },
}

const SCALE = { specReplicasPath: jsonPath, statusReplicasPath: jsonPath, labelSelectorPath: jsonPath }

const VALIDATION = {
  rule: text,
  message: text,
  messageExpression: text,
  reason: text,
  fieldPath: text,
  optionalOldSelf: ofType('boolean'),
}

/** Checks the options of `defineResource`, apart from its schemas, and fills in the defaults. */
export function validateResource(options: ResourceOptions): ValidResource {
  const given = validateObject(OWNER, options, RESOURCE, ['group', 'kind', 'plural', 'versions'])
  const names = Object.keys(given.versions)
  for (const name of names) validateVersion(name, given.versions[name]!)
  const { scope = 'Namespaced', storage = names.length === 1 ? names[0] : undefined } = given
  if (storage === undefined) {
    throw new TypeError(`${OWNER}: there are several versions, so set "storage" to ${oneOf(...names).expected}`)
  }
  checkOption(OWNER, 'storage', storage, oneOf(...names))
  return { ...given, scope, storage }
}

/** Checks a list of CEL rules. The server would ignore a misspelled field. */
export function validateCelRules(path: string, rules: unknown): void {
  if (!Array.isArray(rules) || !rules.every(isRecord)) {
    throw new TypeError(`${OWNER}: ${path} must be an array of CEL rules, such as [{ rule: 'self.min <= self.max' }]`)
  }
  rules.forEach((rule, index) => validateObject(`${OWNER}: ${path}[${index}]`, rule, VALIDATION, ['rule']))
}

function validateVersion(name: string, version: Version): void {
  if (!label.test(name)) throw new TypeError(`${OWNER}: invalid version "${name}"; use a name such as v1 or v2beta1`)
  const owner = `${OWNER}: versions.${name}`
  const { columns = [], validations = [], scale, status, convert } = validateObject(owner, version, VERSION, ['spec'])
  if (convert) validateObject(`${owner}.convert`, convert, FUNCTIONS, ['toStorage', 'fromStorage'])
  for (const [index, column] of columns.entries()) {
    validateObject(`${owner}.columns[${index}]`, column, COLUMN, ['name', 'type', 'jsonPath'])
  }
  validateCelRules(`versions.${name}.validations`, validations)
  if (!scale) return
  validateObject(`${owner}.scale`, scale, SCALE, ['specReplicasPath', 'statusReplicasPath'])
  if (!status) throw new TypeError(`${owner}: "scale" reads the replicas from the status, so add a "status" schema`)
}

function validateObject<T extends object>(owner: string, value: T, rules: Rules<T>, required: readonly string[]): T {
  const given = validateOptions(owner, value, rules)
  const missing = required.find((name) => !(name in given))
  if (missing) throw new TypeError(`${owner}: option "${missing}" is required: ${rules[missing as keyof T].expected}`)
  return given
}

import type { KubeObject } from '@freshread/core'
import { duplicate, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { validateWebhookService, validateWebhookUrl } from '../../apiextensions/definition/validate-client-config.ts'
import { validateMatchConditions } from './expression-validation.ts'
import {
  defaultTo,
  fieldsAt,
  isSet,
  listAt,
  numberAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import {
  excludedWarnings,
  FAILURE_POLICIES,
  MATCH_POLICIES,
  supported,
  validateOperationRule,
  validateNameNotReserved,
} from '../validation/admission-rules.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { isDNS1035Label, isDNSSubdomain } from '../../../lib/validation/names.ts'
import type { KindRecord } from '../kind.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const SIDE_EFFECTS = ['None', 'NoneOnDryRun']
const REVIEW_VERSIONS = ['v1', 'v1beta1']

/** The behavior that validating and mutating webhook configurations share. */
const webhookConfiguration = {
  group: 'admissionregistration.k8s.io',
  plainMetadata: true,
  table: { cells: (config, now) => [nameOf(config), config.at('webhooks').list().length, ageOf(config, now)] },
  allowUnconditionalUpdate: false,
  generation: (object, current, context) =>
    context.givesEmpty('webhooks') || !semanticEqual(object['webhooks'], current['webhooks']),
  validate: (object) => [...validateHooks(object), ...validateNameNotReserved(object)],
  validateUpdate: (object, current) => validateHooks(object, current),
  warnings: (object) =>
    listAt(object, 'webhooks').flatMap((hook, i) =>
      listAt(hook, 'rules').flatMap((rule, j) => excludedWarnings(`webhooks[${i}].rules[${j}]`, rule)),
    ),
} satisfies Partial<KindRecord>

export const validatingWebhookConfiguration: KindRecord = {
  ...webhookConfiguration,
  resource: 'validatingwebhookconfigurations',
  defaults: { 'api.admissionregistration.v1.ValidatingWebhook': defaultWebhook },
}

export const mutatingWebhookConfiguration: KindRecord = {
  ...webhookConfiguration,
  resource: 'mutatingwebhookconfigurations',
  defaults: {
    'api.admissionregistration.v1.MutatingWebhook': (webhook) => {
      defaultWebhook(webhook)
      defaultTo(webhook, 'reinvocationPolicy', 'Never')
    },
  },
}

function defaultWebhook(webhook: Fields): void {
  defaultTo(webhook, 'failurePolicy', 'Fail')
  defaultTo(webhook, 'matchPolicy', 'Equivalent')
  defaultTo(webhook, 'namespaceSelector', {})
  defaultTo(webhook, 'objectSelector', {})
  defaultTo(webhook, 'timeoutSeconds', 10)
}

function validateHooks(object: KubeObject, current?: KubeObject): FieldError[] {
  const hooks = listAt(object, 'webhooks')
  const [conditions, before] = [hooks, listAt(current, 'webhooks')].map((list) =>
    list.map((hook) => listAt(hook, 'matchConditions')),
  )
  const unchanged = current !== undefined && semanticEqual(conditions, before)
  const stored = new Set(before!.flat().map((condition) => stringAt(condition, 'expression')))
  const names = hooks.map((hook) => stringAt(hook, 'name'))
  const repeated = duplicateIndexes(names)
  return hooks.flatMap((hook, i) => {
    const path = `webhooks[${i}]`
    const errors = [...validateHook(path, hook), ...validateVersions(path, stringsAt(hook, 'admissionReviewVersions'))]
    if (!unchanged) errors.push(...validateMatchConditions(`${path}.matchConditions`, conditions![i]!, false, stored))
    if (names[i] !== '' && repeated.has(i)) errors.push(duplicate(`${path}.name`, names[i]))
    return errors
  })
}

function validateHook(path: string, hook: Fields): FieldError[] {
  const errors = validateFullName(`${path}.name`, stringAt(hook, 'name'))
  listAt(hook, 'rules').forEach((rule, i) => errors.push(...validateOperationRule(`${path}.rules[${i}]`, rule)))
  errors.push(
    ...supported(path, hook, 'failurePolicy', FAILURE_POLICIES),
    ...supported(path, hook, 'matchPolicy', MATCH_POLICIES),
  )
  const effects = hook['sideEffects']
  if (effects == null) errors.push(required(`${path}.sideEffects`, `must specify one of ${SIDE_EFFECTS.join(', ')}`))
  else if (!SIDE_EFFECTS.includes(String(effects)))
    errors.push(notSupported(`${path}.sideEffects`, effects, SIDE_EFFECTS))
  const timeout = numberAt(hook, 'timeoutSeconds')
  if (timeout !== undefined && (timeout > 30 || timeout < 1)) {
    errors.push(invalid(`${path}.timeoutSeconds`, timeout, 'the timeout value must be between 1 and 30 seconds'))
  }
  for (const name of ['namespaceSelector', 'objectSelector']) {
    errors.push(...validateLabelSelector(`${path}.${name}`, fieldsAt(hook, name)))
  }
  errors.push(...supported(path, hook, 'reinvocationPolicy', ['IfNeeded', 'Never']))
  errors.push(...validateClient(`${path}.clientConfig`, fieldsAt(hook, 'clientConfig') ?? {}))
  return errors
}

function validateFullName(path: string, name: string): FieldError[] {
  if (name === '') return [required(path, '')]
  const texts = isDNSSubdomain(name)
  if (texts.length > 0) return [invalid(path, name, texts.join(','))]
  if (name.split('.').length >= 3) return []
  return [invalid(path, name, 'should be a domain with at least three segments separated by dots')]
}

function validateVersions(hookPath: string, versions: readonly string[]): FieldError[] {
  const path = `${hookPath}.admissionReviewVersions`
  const accepted = REVIEW_VERSIONS.join(', ')
  if (versions.length === 0) return [required(path, `must specify one of ${accepted}`)]
  const repeated = duplicateIndexes(versions)
  const errors = versions.flatMap((version, i) => {
    const at = `${path}[${i}]`
    if (repeated.has(i)) return [invalid(at, version, 'duplicate version')]
    return isDNS1035Label(version).map((text) => invalid(at, version, text))
  })
  if (versions.some((version) => REVIEW_VERSIONS.includes(version))) return errors
  return [...errors, invalid(path, versions, `must include at least one of ${accepted}`)]
}

function validateClient(path: string, client: Fields): FieldError[] {
  if (isSet(client, 'url') === isSet(client, 'service'))
    return [required(path, 'exactly one of url or service is required')]
  if (isSet(client, 'url')) return validateWebhookUrl(`${path}.url`, stringAt(client, 'url'))
  return validateWebhookService(`${path}.service`, fieldsAt(client, 'service') ?? {})
}

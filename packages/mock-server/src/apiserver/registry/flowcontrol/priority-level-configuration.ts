import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { mandatorySpec } from '../../resources/bootstrap.ts'
import {
  defaultTo,
  defaultZero,
  fieldsAt,
  isSet,
  numberAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { validateConditionTypes } from '../validation/conditions.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { isMain, resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const MAX_QUEUES = 10_000_000
/** The number of hash bits available for shuffle sharding (`apiserver: pkg/util/shufflesharding`). */
const MAX_HASH_BITS = 60
const NOT_NEGATIVE = 'must be a non-negative integer'

/** PriorityLevelConfigurations (`pkg/registry/flowcontrol/prioritylevelconfiguration/strategy.go`). */
export const priorityLevelConfiguration: KindRecord = {
  group: 'flowcontrol.apiserver.k8s.io',
  resource: 'prioritylevelconfigurations',
  statusKeepsMetadata: true,
  generation: specChanged,
  defaults: {
    'api.flowcontrol.v1.ExemptPriorityLevelConfiguration': (level) => {
      defaultTo(level, 'nominalConcurrencyShares', 0)
      defaultTo(level, 'lendablePercent', 0)
    },
    'api.flowcontrol.v1.LimitedPriorityLevelConfiguration': (level) => {
      defaultTo(level, 'nominalConcurrencyShares', 30)
      defaultTo(level, 'lendablePercent', 0)
    },
    'api.flowcontrol.v1.QueuingConfiguration': (queuing) => {
      defaultZero(queuing, 'handSize', 8)
      defaultZero(queuing, 'queues', 64)
      defaultZero(queuing, 'queueLengthLimit', 50)
    },
  },
  prepareForCreate: resetStatus('api.flowcontrol.v1.PriorityLevelConfigurationStatus'),
  validate: validateLevel,
  validateUpdate: (object, _current, context) =>
    isMain(context) ? validateLevel(object) : validateConditionTypes('status.conditions', statusOf(object)),
  table: {
    cells: (level, now) => {
      const limited = level.at('spec', 'limited')
      const queuing = limited.at('limitResponse', 'queuing')
      const number = (of: View, field: string): unknown => (of.exists ? of.at(field).number() : '<none>')
      return [
        nameOf(level),
        level.at('spec', 'type').string(),
        number(limited, 'nominalConcurrencyShares'),
        number(queuing, 'queues'),
        number(queuing, 'handSize'),
        number(queuing, 'queueLengthLimit'),
        ageOf(level, now),
      ]
    },
  },
}

function validateLevel(object: KubeObject): FieldError[] {
  const { name = '' } = object.metadata
  const spec = specOf(object)
  const type = stringAt(spec, 'type')
  const errors = new OrderedErrors()
  if ((name === 'exempt') !== (type === 'Exempt')) {
    errors.add(invalid('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"))
  }
  const limited = fieldsAt(spec, 'limited')
  if (type !== 'Exempt' && isSet(spec, 'exempt')) errors.declared(forbidden('spec.exempt', ''))
  validateUnionMember('spec.limited', limited, type === 'Limited', errors)
  if (type === 'Exempt') errors.add(...validateShares('spec.exempt', fieldsAt(spec, 'exempt')))
  else if (type !== 'Limited') refuseType('spec.type', type, ['Exempt', 'Limited'], errors)
  else if (limited !== undefined) validateLimited(limited, errors)
  errors.add(...validateMandatory(name, spec), ...validateConditionTypes('status.conditions', statusOf(object)))
  return errors.all
}

/** Validates one member of a union. The member is required if the union's `type` selects it, and forbidden otherwise. */
function validateUnionMember(path: string, value: Fields | undefined, isNeeded: boolean, errors: OrderedErrors): void {
  if (isNeeded === (value !== undefined)) return
  errors.declared(isNeeded ? required(path, '') : forbidden(path, ''))
}

function refuseType(path: string, type: string, types: readonly string[], errors: OrderedErrors): void {
  if (type === '') errors.declared(required(path, ''))
  else errors.add(notSupported(path, type, types))
}

function validateShares(path: string, level: Fields | undefined): FieldError[] {
  const shares = numberAt(level, 'nominalConcurrencyShares') ?? 0
  const errors = shares < 0 ? [invalid(`${path}.nominalConcurrencyShares`, shares, NOT_NEGATIVE)] : []
  return [...errors, ...validateLendable(path, level)]
}

function validateLendable(path: string, level: Fields | undefined): FieldError[] {
  const percent = numberAt(level, 'lendablePercent') ?? 0
  if (percent >= 0 && percent <= 100) return []
  return [invalid(`${path}.lendablePercent`, percent, 'must be between 0 and 100, inclusive')]
}

function validateLimited(limited: Fields, errors: OrderedErrors): void {
  const path = 'spec.limited'
  const shares = numberAt(limited, 'nominalConcurrencyShares') ?? 0
  if (shares < 0) errors.add(invalid(`${path}.nominalConcurrencyShares`, shares, NOT_NEGATIVE))
  validateResponse(`${path}.limitResponse`, fieldsAt(limited, 'limitResponse'), errors)
  errors.add(...validateLendable(path, limited))
  const borrowed = numberAt(limited, 'borrowingLimitPercent') ?? 0
  if (borrowed < 0) {
    errors.add(invalid(`${path}.borrowingLimitPercent`, borrowed, `if specified, ${NOT_NEGATIVE}`))
  }
}

function validateResponse(path: string, response: Fields | undefined, errors: OrderedErrors): void {
  const type = stringAt(response, 'type')
  const queuing = fieldsAt(response, 'queuing')
  validateUnionMember(`${path}.queuing`, queuing, type === 'Queue', errors)
  if (type === 'Queue') errors.add(...(queuing === undefined ? [] : validateQueuing(`${path}.queuing`, queuing)))
  else if (type !== 'Reject') refuseType(`${path}.type`, type, ['Queue', 'Reject'], errors)
}

function validateQueuing(path: string, queuing: Fields): FieldError[] {
  const [length, queues, hand] = ['queueLengthLimit', 'queues', 'handSize'].map((name) => numberAt(queuing, name) ?? 0)
  const errors = length! <= 0 ? [invalid(`${path}.queueLengthLimit`, length, 'must be positive')] : []
  if (queues! <= 0) errors.push(invalid(`${path}.queues`, queues, 'must be positive'))
  else if (queues! > MAX_QUEUES)
    errors.push(invalid(`${path}.queues`, queues, `must not be greater than ${MAX_QUEUES}`))
  const wrong = handSizeError(hand!, queues!)
  return wrong === undefined ? errors : [...errors, invalid(`${path}.handSize`, hand, wrong)]
}

function handSizeError(hand: number, queues: number): string | undefined {
  if (hand <= 0) return 'must be positive'
  if (hand > queues) return `should not be greater than queues (${queues})`
  if (Math.ceil(Math.log2(queues) * hand) <= MAX_HASH_BITS) return undefined
  return `required entropy bits of deckSize ${queues} and handSize ${hand} should not be greater than ${MAX_HASH_BITS}`
}

/**
 * Rejects changes to the specs of the two mandatory priority levels, `exempt` and `catch-all`. Only `spec.exempt` of the
 * `exempt` level may change.
 */
function validateMandatory(name: string, spec: Fields): FieldError[] {
  const fixed = mandatorySpec('PriorityLevelConfiguration', name)
  if (fixed === undefined) return []
  const without = (of: Fields): Fields => (name === 'exempt' ? { ...of, exempt: undefined } : of)
  if (semanticEqual(without(spec), without(fixed))) return []
  const but = name === 'exempt' ? " except the 'spec.exempt' field" : ''
  const shown = internalValue('flowcontrol.PriorityLevelConfigurationSpec', spec)
  return [invalid('spec', shown, `spec of '${name}'${but} must equal the fixed value`)]
}

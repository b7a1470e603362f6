import type { KubeObject } from '@freshread/core'
import { forbidden, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { defaultTo, isTrueAt, numberAt, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { immutable } from '../validation/common.ts'
import type { KindRecord } from '../kind.ts'

const SYSTEM_PREFIX = 'system-'
const SYSTEM_VALUES: Readonly<Record<string, number>> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
}
const HIGHEST_VALUE = 1_000_000_000
const PREEMPTION_POLICIES = ['Never', 'PreemptLowerPriority']

/** PriorityClasses (`pkg/registry/scheduling/priorityclass/strategy.go`). */
export const priorityClass: KindRecord = {
  group: 'scheduling.k8s.io',
  resource: 'priorityclasses',
  defaults: {
    'api.scheduling.v1.PriorityClass': (object) => defaultTo(object, 'preemptionPolicy', 'PreemptLowerPriority'),
  },
  table: {
    cells: (object, now) => [
      nameOf(object),
      object.at('value').number(),
      object.at('globalDefault').bool(),
      ageOf(object, now),
      object.at('preemptionPolicy').string(),
    ],
  },
  refuseDeletion: (name) =>
    Object.hasOwn(SYSTEM_VALUES, name) ? 'this is a system priority class and cannot be deleted' : undefined,
  // The generation is set on creation and never increases.
  generation: () => false,
  validate(object) {
    const { name = '' } = object.metadata
    const value = numberAt(object, 'value') ?? 0
    const errors: FieldError[] = []
    if (name.startsWith(SYSTEM_PREFIX)) {
      const problem = systemClassProblem(object)
      if (problem !== undefined) {
        const text = `priority class names with '${SYSTEM_PREFIX}' prefix are reserved for system use only. error: ${problem}`
        errors.push(forbidden('metadata.name', text))
      }
    } else if (value > HIGHEST_VALUE) {
      errors.push(forbidden('value', `maximum allowed value of a user defined priority is ${HIGHEST_VALUE}`))
    }
    const policy = object['preemptionPolicy']
    if (policy === '') errors.push(required('preemptionPolicy', ''))
    else if (typeof policy === 'string' && !PREEMPTION_POLICIES.includes(policy)) {
      errors.push(notSupported('preemptionPolicy', policy, ['PreemptLowerPriority', 'Never']))
    }
    return errors
  },
  validateUpdate(object, current) {
    const errors = immutable('value', numberAt(object, 'value') ?? 0, numberAt(current, 'value') ?? 0)
    return [...errors, ...immutable('preemptionPolicy', object['preemptionPolicy'], current['preemptionPolicy'])]
  },
}

function systemClassProblem(object: KubeObject): string | undefined {
  const name = stringAt(object.metadata, 'name')
  const value = SYSTEM_VALUES[name]
  if (value === undefined) return `${name} is not a known system priority class`
  if (numberAt(object, 'value') !== value) return `value of ${name} PriorityClass must be ${value}`
  return isTrueAt(object, 'globalDefault') ? `globalDefault of ${name} PriorityClass must be false` : undefined
}

import type { KubeObject } from '@freshread/core'
import { invalid, notSupported, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { fieldsAt, isSet, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { intOrPercent, notAboveHundredPercent } from '../validation/common.ts'
import { validateConditions } from '../validation/conditions.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { isPathSegmentName } from '../../../lib/validation/names.ts'
import { counts } from '../validation/status.ts'
import { resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const EVICTION_POLICIES = ['AlwaysAllow', 'IfHealthyBudget']
const COUNTS = ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods']

/** PodDisruptionBudgets (`pkg/registry/policy/poddisruptionbudget/strategy.go`). */
export const podDisruptionBudget: KindRecord = {
  group: 'policy',
  resource: 'poddisruptionbudgets',
  plainMetadata: true,
  table: {
    cells: (budget, now) => [
      nameOf(budget),
      budget.at('spec', 'minAvailable').string('N/A'),
      budget.at('spec', 'maxUnavailable').string('N/A'),
      budget.at('status', 'disruptionsAllowed').number(),
      ageOf(budget, now),
    ],
  },
  allowUnconditionalUpdate: false,
  // A PodDisruptionBudget's name need not be a DNS subdomain. Any valid URL path segment is accepted.
  validateName: isPathSegmentName,
  prepareForCreate: resetStatus('api.policy.v1.PodDisruptionBudgetStatus'),
  generation: specChanged,
  validate: validateSpec,
  validateUpdate(object, _current, context) {
    if (context.subresource !== 'status') return validateSpec(object)
    const status = statusOf(object)
    return [...counts(status, COUNTS), ...validateConditions('status.conditions', status)]
  },
}

function validateSpec(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors: FieldError[] = []
  if (isSet(spec, 'minAvailable') && isSet(spec, 'maxUnavailable')) {
    errors.push(
      invalid(
        'spec',
        internalValue('policy.PodDisruptionBudgetSpec', spec),
        'minAvailable and maxUnavailable cannot be both set',
      ),
    )
  }
  for (const name of ['minAvailable', 'maxUnavailable']) {
    errors.push(...intOrPercent(`spec.${name}`, spec[name]), ...notAboveHundredPercent(`spec.${name}`, spec[name]))
  }
  errors.push(...validateLabelSelector('spec.selector', fieldsAt(spec, 'selector')))
  if (isSet(spec, 'unhealthyPodEvictionPolicy')) {
    const policy = stringAt(spec, 'unhealthyPodEvictionPolicy')
    if (!EVICTION_POLICIES.includes(policy))
      errors.push(notSupported('spec.unhealthyPodEvictionPolicy', policy, EVICTION_POLICIES))
  }
  return errors
}

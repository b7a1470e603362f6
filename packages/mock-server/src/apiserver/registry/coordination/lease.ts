import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, type FieldError } from '@freshread/core/apiserver'
import { numberAt, stringAt, type Fields } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { nonNegative } from '../validation/common.ts'
import { specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

/** Leases (`pkg/registry/coordination/lease/strategy.go`). */
export const lease: KindRecord = {
  group: 'coordination.k8s.io',
  resource: 'leases',
  plainMetadata: true,
  table: { cells: (lease, now) => [nameOf(lease), lease.at('spec', 'holderIdentity').string(), ageOf(lease, now)] },
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  prepareForCreate: (object) => dropCoordination(object, {}),
  prepareForUpdate: (object, current) => dropCoordination(object, specOf(current)),
  validate: validateSpec,
  validateUpdate: validateSpec,
}

/**
 * Drops `strategy` and `preferredHolder`, because the feature gate for coordinated leader election is disabled. A field
 * is kept if the stored Lease already has it.
 */
function dropCoordination(object: KubeObject, before: Fields): void {
  const spec = specOf(object)
  for (const name of ['strategy', 'preferredHolder']) if (before[name] == null) delete spec[name]
}

function validateSpec(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors: FieldError[] = []
  const duration = numberAt(spec, 'leaseDurationSeconds')
  if (duration !== undefined && duration <= 0)
    errors.push(invalid('spec.leaseDurationSeconds', duration, 'must be greater than 0'))
  errors.push(...nonNegative('spec.leaseTransitions', numberAt(spec, 'leaseTransitions')))
  const strategy = stringAt(spec, 'strategy')
  if (strategy !== '' && strategy !== 'OldestEmulationVersion' && !strategy.includes('/')) {
    errors.push(notSupported('spec.strategy', strategy, ['OldestEmulationVersion']))
  }
  if (stringAt(spec, 'preferredHolder') !== '' && strategy === '') {
    errors.push(forbidden('spec.preferredHolder', 'may only be specified if `strategy` is defined'))
  }
  return errors
}

import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, listAt, stringAt } from '../../resources/fields.ts'
import { nameOf } from '../tables/cell-parts.ts'
import { IMMUTABLE, immutableInternal } from '../validation/common.ts'
import { validateConditions } from '../validation/conditions.ts'
import { isDNS1035Label, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { isMain, resetStatus, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const STATES = new Set(['Running', 'Failed', 'Succeeded'])

/** StorageVersionMigrations. The mock stores them but does not run the migration. */
export const storageVersionMigration: KindRecord = {
  group: 'storagemigration.k8s.io',
  resource: 'storageversionmigrations',
  allowUnconditionalUpdate: false,
  statusKeepsMetadata: true,
  prepareForCreate: resetStatus('api.storagemigration.v1.StorageVersionMigrationStatus'),
  validate: validateMigration,
  validateUpdate: (object, current, context) =>
    isMain(context)
      ? [
          ...validateMigration(object),
          ...immutableInternal('spec', 'storagemigration.StorageVersionMigrationSpec', object['spec'], current['spec']),
        ]
      : validateProgress(object, current),
  table: {
    cells: (migration) => {
      const group = migration.at('spec', 'resource', 'group').string()
      const resource = migration.at('spec', 'resource', 'resource').string()
      const state = migration
        .at('status', 'conditions')
        .list()
        .findLast(
          (condition) => condition.at('status').string() === 'True' && STATES.has(condition.at('type').string()),
        )
      return [
        nameOf(migration),
        group === '' ? resource : `${resource}.${group}`,
        state?.at('type').string() ?? 'Unknown',
      ]
    },
  },
}

function validateMigration(object: KubeObject): FieldError[] {
  const resource = fieldsAt(specOf(object), 'resource')
  const [name, group] = [stringAt(resource, 'resource'), stringAt(resource, 'group')]
  const path = 'spec.resource'
  const errors = name === '' ? [required(`${path}.resource`, 'resource is required to be set')] : []
  const wrongName = name === '' ? [] : isDNS1035Label(name)
  const wrongGroup = group === '' ? [] : isDNSSubdomain(group)
  if (wrongName.length > 0) errors.push(invalid(`${path}.resource`, name, wrongName.join(',')))
  if (wrongGroup.length > 0) errors.push(invalid(`${path}.group`, group, wrongGroup.join(',')))
  return errors
}

/**
 * Validates a status update. `status.resourceVersion` cannot change once it is set. A Succeeded or Failed condition that
 * is true must stay true.
 */
function validateProgress(object: KubeObject, current: KubeObject): FieldError[] {
  const [status, before] = [statusOf(object), statusOf(current)]
  const [version, versionBefore] = [stringAt(status, 'resourceVersion'), stringAt(before, 'resourceVersion')]
  const path = 'status.resourceVersion'
  const errors: FieldError[] = []
  if (version !== '' && !/^[1-9][0-9]*$/.test(version)) {
    errors.push(invalid(path, version, `resource version is not well formed: ${version}`))
  }
  errors.push(...validateConditions('status.conditions', status))
  if (versionBefore !== '' && version !== versionBefore) errors.push(invalid(path, version, IMMUTABLE))
  const refuse = (text: string): void => {
    errors.push(invalid('status.conditions', status['conditions'] ?? null, text))
  }
  if (isTrue(object, 'Succeeded') && isTrue(object, 'Failed')) {
    refuse('Both success and failed conditions cannot be true at the same time')
  }
  if (isTrue(current, 'Succeeded') && !isTrue(object, 'Succeeded')) {
    refuse('Success condition cannot be set to false once it is true')
  }
  if (isTrue(current, 'Failed') && !isTrue(object, 'Failed')) {
    refuse('Failed condition cannot be set to false once it is true')
  }
  return errors
}

function isTrue(migration: KubeObject, type: string): boolean {
  return listAt(statusOf(migration), 'conditions').some(
    (condition) => condition['type'] === type && condition['status'] === 'True',
  )
}

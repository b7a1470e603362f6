import type { KubeObject } from '@freshread/core'
import type { FieldError } from '@freshread/core/apiserver'
import { defaultTo, ensureFields, numberAt } from '../../resources/fields.ts'
import { ageOf, containerCells, nameOf, type CellMaker } from '../tables/cell-parts.ts'
import { formatLabelSelector } from '../tables/selectors.ts'
import type { View } from '../../printers/view.ts'
import { immutable, nonNegative } from '../validation/common.ts'
import { counts, notAbove } from '../validation/status.ts'
import { resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { podNameWarning, templateWarnings, validateSelectorAndTemplate } from '../workload.ts'
import { validateDelegation, validateDelegationUpdate } from '../validation/scheduling-annotations.ts'

// `emptySelector` is "deployment" on purpose: upstream uses that word in the error for a ReplicaSet's empty selector.
const ERROR_NAMES = { emptySelector: 'deployment', kind: 'ReplicaSet' }

/** ReplicaSets (`pkg/registry/apps/replicaset/strategy.go`). */
export const replicaSet: KindRecord = {
  group: 'apps',
  resource: 'replicasets',
  podSpec: ['spec', 'template', 'spec'],
  countsReplicas: true,
  defaults: {
    'api.apps.v1.ReplicaSet': (object) => defaultTo(ensureFields(object, 'spec'), 'replicas', 1),
  },
  table: { cells: replicaCells((set) => formatLabelSelector(set.at('spec', 'selector'))) },
  prepareForCreate: resetStatus('api.apps.v1.ReplicaSetStatus'),
  generation: specChanged,
  validate: (object) => [...validateSpec(object), ...validateDelegation('metadata', object)],
  validateUpdate(object, current, context) {
    const delegation = validateDelegationUpdate(object, current)
    if (context.subresource === 'status') return [...delegation, ...validateReplicaStatus(object)]
    return [
      ...delegation,
      ...validateSpec(object, current),
      ...immutable('spec.selector', specOf(object)['selector'], specOf(current)['selector']),
    ]
  },
  warnings(object, current) {
    return [...podNameWarning(object, current), ...templateWarnings(object, current)]
  },
}

function validateSpec(object: KubeObject, current?: KubeObject): FieldError[] {
  const spec = specOf(object)
  return [
    ...nonNegative('spec.replicas', numberAt(spec, 'replicas')),
    ...nonNegative('spec.minReadySeconds', numberAt(spec, 'minReadySeconds')),
    ...validateSelectorAndTemplate(spec, ERROR_NAMES, current),
  ]
}

/** Validates the status of a ReplicaSet or a ReplicationController. */
export function validateReplicaStatus(object: KubeObject): FieldError[] {
  const status = statusOf(object)
  const replicas = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas']
  return [
    ...counts(status, ['replicas', ...replicas, 'observedGeneration', 'terminatingReplicas']),
    ...notAbove(status, replicas, 'replicas', 'cannot be greater than status.replicas'),
    ...notAbove(status, ['availableReplicas'], 'readyReplicas', 'cannot be greater than readyReplicas'),
  ]
}

/** Returns the Table cell builder for ReplicaSets or ReplicationControllers. `selector` formats the Selector column. */
export function replicaCells(selector: (object: View) => string): CellMaker {
  return (set, now) => [
    nameOf(set),
    set.at('spec', 'replicas').number(),
    set.at('status', 'replicas').number(),
    set.at('status', 'readyReplicas').number(),
    ageOf(set, now),
    ...containerCells(set.at('spec', 'template')),
    selector(set),
  ]
}

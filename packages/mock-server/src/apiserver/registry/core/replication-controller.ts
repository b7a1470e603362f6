import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError, declared } from '@freshread/core/apiserver'
import { defaultTo, ensureFields, fieldsAt, isSet, mapAt, numberAt, semanticEqual } from '../../resources/fields.ts'
import { formatLabels } from '../tables/selectors.ts'
import { nonNegative } from '../validation/common.ts'
import { labelsOf } from '../../metadata/labels.ts'
import { declaredName } from '../../../lib/validation/names.ts'
import { validatePodTemplate } from '../validation/pod-spec.ts'
import { podWarnings } from '../validation/pod-warnings.ts'
import { resetStatus, selectable, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { countedAs } from '../quota.ts'
import { replicaCells, validateReplicaStatus } from '../apps/replica-set.ts'
import { validateAlwaysRestarts } from '../workload.ts'

/** ReplicationControllers (`pkg/registry/core/replicationcontroller/strategy.go`). */
export const replicationController: KindRecord = {
  group: '',
  resource: 'replicationcontrollers',
  quota: countedAs('replicationcontrollers'),
  podSpec: ['spec', 'template', 'spec'],
  storagePrefix: '/controllers',
  defaults: {
    'api.core.v1.ReplicationController': (object) => {
      const spec = ensureFields(object, 'spec')
      const labels = fieldsAt(fieldsAt(fieldsAt(spec, 'template'), 'metadata'), 'labels')
      defaultTo(spec, 'replicas', 1)
      if (labels === undefined) return
      if (!isSet(spec, 'selector')) spec['selector'] = { ...labels }
      const metadata = ensureFields(object, 'metadata')
      if (!isSet(metadata, 'labels')) metadata['labels'] = { ...labels }
    },
  },
  table: { cells: replicaCells((set) => formatLabels(set.at('spec', 'selector'))) },
  prepareForCreate: resetStatus('api.core.v1.ReplicationControllerStatus'),
  generation: specChanged,
  selectsByMap: true,
  defaultPropagation: 'Orphan',
  validateName: () => [],
  validate: (object) => [...declaredName(object), ...validateSpec(object)],
  validateUpdate: (object, _current, context) =>
    context.subresource === 'status' ? validateReplicaStatus(object) : validateSpec(object),
  warnings(object, current) {
    const template = fieldsAt(specOf(object), 'template')
    if (template === undefined || (current !== undefined && semanticEqual(object['spec'], current['spec']))) return []
    return podWarnings(template, 'spec.template')
  },
  ...selectable(
    (object) => ({ 'status.replicas': String(numberAt(statusOf(object), 'replicas') ?? 0) }),
    ['status.replicas'],
  ),
}

function validateSpec(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors = nonNegative('spec.minReadySeconds', numberAt(spec, 'minReadySeconds')).map(declared)
  const selector = mapAt(spec, 'selector')
  if (Object.keys(selector).length === 0) errors.push(required('spec.selector', ''))
  errors.push(...nonNegative('spec.replicas', numberAt(spec, 'replicas')).map(declared))
  const template = fieldsAt(spec, 'template')
  if (template === undefined) return [...errors, required('spec.template', '')]
  const labels = labelsOf(template)
  if (Object.entries(selector).some(([key, value]) => labels[key] !== value)) {
    const shown = Object.keys(labels).length === 0 ? null : labels
    errors.push(invalid('spec.template.metadata.labels', shown, '`selector` does not match template `labels`'))
  }
  return [
    ...errors,
    ...validatePodTemplate('spec.template', template),
    ...validateAlwaysRestarts(template, 'ReplicationController'),
  ]
}

import type { KubeObject } from '@freshread/core'
import { fieldsAt, semanticEqual } from '../../resources/fields.ts'
import { containerCells, nameOf } from '../tables/cell-parts.ts'
import { formatLabels } from '../tables/selectors.ts'
import { validatePodTemplate } from '../validation/pod-spec.ts'
import { podWarnings } from '../validation/pod-warnings.ts'
import type { KindRecord } from '../kind.ts'

/** PodTemplates (`pkg/registry/core/podtemplate/strategy.go`). */
export const podTemplate: KindRecord = {
  group: '',
  resource: 'podtemplates',
  podSpec: ['template', 'spec'],
  answersDeleted: true,
  table: {
    cells: (object) => [
      nameOf(object),
      ...containerCells(object.at('template')),
      formatLabels(object.at('template', 'metadata', 'labels')),
    ],
  },
  generation: (object: KubeObject, current: KubeObject) => !semanticEqual(object['template'], current['template']),
  validate: (object) => validatePodTemplate('template', fieldsAt(object, 'template') ?? {}),
  validateUpdate: (object) => validatePodTemplate('template', fieldsAt(object, 'template') ?? {}),
  warnings: (object, current) =>
    object.metadata.generation === current?.metadata.generation
      ? []
      : podWarnings(fieldsAt(object, 'template') ?? {}, 'template'),
}

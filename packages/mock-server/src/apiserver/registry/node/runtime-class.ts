import type { KubeObject } from '@freshread/core'
import { declared, duplicate, required, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { fieldsAt, listAt, mapAt, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { declaredImmutable, withImmutable } from '../validation/common.ts'
import { validateResourceRequirements } from '../validation/container-resources.ts'
import { validateLabels } from '../../metadata/labels.ts'
import { declaredForm, isDNSLabel } from '../../../lib/validation/names.ts'
import { nodeLabelWarnings } from '../validation/node-label-warnings.ts'
import { validateTolerations } from '../validation/scheduling.ts'
import type { KindRecord } from '../kind.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

/** RuntimeClasses (`pkg/registry/node/runtimeclass/strategy.go`). */
export const runtimeClass: KindRecord = {
  group: 'node.k8s.io',
  resource: 'runtimeclasses',
  plainMetadata: true,
  table: { cells: (object, now) => [nameOf(object), object.at('handler').string(), ageOf(object, now)] },
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  validate: validateClass,
  validateUpdate(object, current) {
    const changed = declaredImmutable('handler', object['handler'], current['handler'])
    return withImmutable(changed, validateClass(object))
  },
  warnings: (object) =>
    Object.keys(mapAt(fieldsAt(object, 'scheduling'), 'nodeSelector')).flatMap((label) =>
      nodeLabelWarnings('scheduling.nodeSelector', label),
    ),
}

function validateClass(object: KubeObject): FieldError[] {
  const handler = stringAt(object, 'handler')
  const errors = (handler === '' ? [required('handler', '')] : declaredForm('handler', handler, isDNSLabel)).map(
    declared,
  )
  const overhead = fieldsAt(object, 'overhead')
  if (overhead !== undefined)
    errors.push(...validateResourceRequirements('overhead', { limits: mapAt(overhead, 'podFixed') }, new Set()))
  const scheduling = fieldsAt(object, 'scheduling')
  if (scheduling === undefined) return errors
  errors.push(...validateLabels('scheduling.nodeSelector', mapAt(scheduling, 'nodeSelector')))
  const tolerations = listAt(scheduling, 'tolerations')
  errors.push(...validateTolerations('scheduling.tolerations', tolerations))
  const keys = tolerations.map((entry) =>
    ['key', 'operator', 'value', 'effect'].map((name) => stringAt(entry, name)).join(' '),
  )
  const repeated = duplicateIndexes(keys)
  tolerations.forEach((entry, i) => {
    if (repeated.has(i)) errors.push(duplicate(`scheduling.tolerations[${i}]`, internalValue('core.Toleration', entry)))
  })
  return errors
}

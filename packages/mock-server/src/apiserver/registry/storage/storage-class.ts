import type { KubeObject } from '@freshread/core'
import {
  duplicate,
  invalid,
  isLabelKey,
  notSupported,
  required,
  tooLong,
  utf8Length,
  type FieldError,
  declared,
} from '@freshread/core/apiserver'
import { defaultTo, isSet, listAt, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { goMapJSON } from '../../../lib/go/text.ts'
import { ageOf, nameOf, type CellMaker } from '../tables/cell-parts.ts'
import { declaredImmutable, withImmutable } from '../validation/common.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'
import { nodeLabelWarnings } from '../validation/node-label-warnings.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'
import type { KindRecord } from '../kind.ts'

const RECLAIM_POLICIES = ['Delete', 'Retain']
const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer']
const IMMUTABLE_FIELDS = ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode']
const MAX_PARAMETERS = 512
const MAX_PARAMETERS_SIZE = 256 * 1024

/** StorageClasses (`pkg/registry/storage/storageclass/strategy.go`). */
export const storageClass: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'storageclasses',
  answersDeleted: true,
  defaults: {
    'api.storage.v1.StorageClass': (object) => {
      defaultTo(object, 'reclaimPolicy', 'Delete')
      defaultTo(object, 'volumeBindingMode', 'Immediate')
    },
  },
  table: { cells: (object, now) => classCells(object, now), forList: cellsOfList },
  validate: validateClass,
  validateUpdate(object, current) {
    const changed = IMMUTABLE_FIELDS.flatMap((name) => declaredImmutable(name, object[name], current[name]))
    return withImmutable(changed, validateClass(object))
  },
  warnings: (object) =>
    listAt(object, 'allowedTopologies').flatMap((term, i) =>
      listAt(term, 'matchLabelExpressions').flatMap((expression, j) =>
        nodeLabelWarnings(`allowedTopologies[${i}].matchLabelExpressions[${j}].key`, stringAt(expression, 'key')),
      ),
    ),
}

function validateClass(object: KubeObject): FieldError[] {
  const errors = validateProvisioner('provisioner', stringAt(object, 'provisioner'))
  errors.push(...validateParameters(object))
  const reclaim = stringAt(object, 'reclaimPolicy')
  if (reclaim !== '' && !RECLAIM_POLICIES.includes(reclaim))
    errors.push(notSupported('reclaimPolicy', reclaim, RECLAIM_POLICIES))
  const mode = stringAt(object, 'volumeBindingMode')
  if (!isSet(object, 'volumeBindingMode')) errors.push(required('volumeBindingMode', ''))
  else if (!BINDING_MODES.includes(mode)) errors.push(notSupported('volumeBindingMode', mode, BINDING_MODES))
  return [...errors, ...validateTopologies(object)]
}

/** Validates the name of a volume provisioner. */
export function validateProvisioner(path: string, name: string): FieldError[] {
  return name === '' ? [declared(required(path, ''))] : qualifiedName(path, name.toLowerCase())
}

export function validateParameters(object: KubeObject): FieldError[] {
  const parameters = Object.entries(mapAt(object, 'parameters'))
  if (parameters.length > MAX_PARAMETERS) return [tooLong('parameters', MAX_PARAMETERS)]
  const errors = parameters
    .filter(([key]) => key === '')
    .map(([key]) => invalid('parameters', key, 'field can not be empty.'))
  const size = parameters.reduce((sum, [key, value]) => sum + utf8Length(key) + utf8Length(value), 0)
  if (size > MAX_PARAMETERS_SIZE) errors.push(tooLong('parameters', MAX_PARAMETERS_SIZE))
  return errors
}

function validateTopologies(object: KubeObject): FieldError[] {
  const errors: FieldError[] = []
  const seen = new Set<string>()
  for (const [i, term] of listAt(object, 'allowedTopologies').entries()) {
    const expressions = listAt(term, 'matchLabelExpressions')
    const keys = expressions.map((expression) => stringAt(expression, 'key'))
    for (const j of duplicateIndexes(keys)) {
      errors.push(duplicate(`allowedTopologies[${i}].matchLabelExpressions[${j}].key`, keys[j]))
    }
    const sets = termSets(term)
    // Upstream reports an empty term as a duplicate even if it occurs only once. It keeps the earlier terms in a
    // preallocated list, and an empty term equals that list's unused entries.
    if (keys.length === 0 || seen.has(sets)) {
      errors.push(duplicate(`allowedTopologies[${i}].matchLabelExpressions`, ''))
    }
    seen.add(sets)
    for (const [j, expression] of expressions.entries()) {
      const path = `allowedTopologies[${i}].matchLabelExpressions[${j}]`
      const key = stringAt(expression, 'key')
      const values = stringsAt(expression, 'values')
      if (values.length === 0) errors.push(required(`${path}.values`, ''))
      for (const k of duplicateIndexes(values)) errors.push(duplicate(`${path}.values[${k}]`, values[k]))
      errors.push(...isLabelKey(key).map((text) => invalid(`${path}.key`, key, text)))
    }
  }
  return errors
}

/** Returns a canonical string for a term, so that terms that differ only in order compare equal. */
function termSets(term: Fields): string {
  const entries = listAt(term, 'matchLabelExpressions').map((expression) => {
    const values = [...new Set(stringsAt(expression, 'values'))].sort()
    return [stringAt(expression, 'key'), values] as const
  })
  return goMapJSON(Object.fromEntries(entries))
}

/** Annotations that mark a class as the default. */
const DEFAULT_CLASS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
]

const classCells: CellMaker = (object, now) => [
  nameOf(object),
  object.at('provisioner').string(),
  object.at('reclaimPolicy').string('Delete'),
  object.at('volumeBindingMode').string('Immediate'),
  object.at('allowVolumeExpansion').bool(),
  ageOf(object, now),
]

/**
 * Returns the cell builder for a list of StorageClasses. If several are annotated as the default, only the newest is
 * shown as "(default)" (`printers.go: getEffectiveDefaultStorageClass`).
 */
function cellsOfList(objects: readonly KubeObject[]): CellMaker {
  const marked = objects.filter((object) => DEFAULT_CLASS.some((key) => object.metadata.annotations?.[key] === 'true'))
  const [effective] = marked.toSorted((a, b) => {
    const [timeA, timeB] = [a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? '']
    if (timeA !== timeB) return timeA > timeB ? -1 : 1
    return (a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1
  })
  return (object, now) => {
    const [name, ...cells] = classCells(object, now)
    return [nameOf(object) === effective?.metadata.name ? `${String(name)} (default)` : name, ...cells]
  }
}

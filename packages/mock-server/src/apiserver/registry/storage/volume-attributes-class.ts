import type { KubeObject } from '@freshread/core'
import { forbidden, required, type FieldError } from '@freshread/core/apiserver'
import { mapAt, semanticEqual, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { KindRecord } from '../kind.ts'
import { validateParameters, validateProvisioner } from './storage-class.ts'

/** VolumeAttributesClasses, which are immutable except for their metadata. */
export const volumeAttributesClass: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'volumeattributesclasses',
  answersDeleted: true,
  table: { cells: (object, now) => [nameOf(object), object.at('driverName').string(), ageOf(object, now)] },
  validate: validateClass,
  validateUpdate: (object, current) => [
    ...(stringAt(object, 'driverName') === stringAt(current, 'driverName') ? [] : [frozen('driverName')]),
    ...(semanticEqual(parameters(object), parameters(current)) ? [] : [frozen('parameters')]),
    ...validateClass(object),
  ],
}

function validateClass(object: KubeObject): FieldError[] {
  const empty = Object.keys(parameters(object)).length === 0
  return [
    ...validateProvisioner('driverName', stringAt(object, 'driverName')),
    ...validateParameters(object),
    ...(empty ? [required('parameters', 'must contain at least one key/value pair')] : []),
  ]
}

function parameters(object: KubeObject): Readonly<Record<string, string>> {
  return mapAt(object, 'parameters')
}

function frozen(name: string): ReturnType<typeof forbidden> {
  return forbidden(name, `updates to ${name} are forbidden.`)
}

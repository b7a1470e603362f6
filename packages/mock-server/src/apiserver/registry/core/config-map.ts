import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, setOwn, tooLong, utf8Length, type FieldError } from '@freshread/core/apiserver'
import { isTrueAt, mapAt, semanticEqual } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { checked, isConfigMapKey } from '../../../lib/validation/names.ts'
import type { KindRecord } from '../kind.ts'
import { countedAs } from '../quota.ts'

/** The maximum total size of the values in a ConfigMap or Secret, in bytes. */
export const MAX_DATA_SIZE: number = 1024 * 1024
const IMMUTABLE_WHEN_SET = 'field is immutable when `immutable` is set'

/** ConfigMaps (`pkg/registry/core/configmap/strategy.go`). */
export const configMap: KindRecord = {
  group: '',
  resource: 'configmaps',
  quota: countedAs('configmaps'),
  table: {
    cells: (map, now) => [
      nameOf(map),
      map.at('data').keys().length + map.at('binaryData').keys().length,
      ageOf(map, now),
    ],
  },
  setDefaults: (object) => replaceNullWithEmpty(object, 'binaryData'),
  validate: validateData,
  validateUpdate: (object, current, context) => [
    // Sending `data: {}` does not count as a change from unset `data`, because upstream defaults unset `data` to `{}`.
    ...immutableData(object, current, { data: false, binaryData: context.givesEmpty('binaryData') }),
    ...validateData(object),
  ],
}

function validateData(object: KubeObject): FieldError[] {
  const errors: FieldError[] = []
  const [data, binary] = [mapAt(object, 'data'), mapAt(object, 'binaryData')]
  let size = 0
  for (const key in data) {
    errors.push(...checked(`data[${key}]`, key, isConfigMapKey))
    if (Object.hasOwn(binary, key)) errors.push(invalid(`data[${key}]`, key, 'duplicate of key present in binaryData'))
    size += utf8Length(data[key]!)
  }
  for (const key in binary) {
    errors.push(...checked(`binaryData[${key}]`, key, isConfigMapKey))
    size += decodedLength(binary[key]!)
  }
  if (size > MAX_DATA_SIZE) errors.push(tooLong('[]', MAX_DATA_SIZE))
  return errors
}

/** Replaces the `null` values in a map of bytes with empty strings. */
export function replaceNullWithEmpty(object: KubeObject, name: string): void {
  const map = object[name] as Record<string, string | null> | null | undefined
  if (map == null) return
  for (const key in map) if (map[key] === null) setOwn(map, key, '')
}

/** The decoded length of a base64 string, in bytes. */
export function decodedLength(base64: string): number {
  const padding = base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0
  return (base64.length / 4) * 3 - padding
}

/**
 * If the stored object has `immutable: true`, rejects changes to that flag and to the data.
 *
 * @param fields maps the name of each data field to a flag. If the flag is true, the field counts as changed without a
 *   comparison. Set the flag if the request sends `{}` for a field where upstream distinguishes empty from unset.
 */
export function immutableData(
  object: KubeObject,
  current: KubeObject,
  fields: Readonly<Record<string, boolean>>,
): FieldError[] {
  if (!isTrueAt(current, 'immutable')) return []
  const errors = isTrueAt(object, 'immutable') ? [] : [forbidden('immutable', IMMUTABLE_WHEN_SET)]
  for (const [name, isEmptied] of Object.entries(fields)) {
    if (isEmptied || !semanticEqual(mapAt(object, name), mapAt(current, name))) {
      errors.push(forbidden(name, IMMUTABLE_WHEN_SET))
    }
  }
  return errors
}

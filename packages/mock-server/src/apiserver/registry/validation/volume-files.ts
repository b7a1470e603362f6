import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, int64At, numberAt, stringAt, type Fields } from '../../resources/fields.ts'
import { validateFieldRef, validateResourceFieldRef, VOLUME_FIELDS } from './env.ts'
import { isUnixId } from '../../../lib/validation/names.ts'
import { fileMode, nonReservedPath } from './paths.ts'

/** Returns a Required error for each of the named fields that is unset or empty. */
export function requiredFields(path: string, source: Fields, names: readonly string[]): FieldError[] {
  const isMissing = (value: unknown): boolean =>
    value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0)
  return names.filter((name) => isMissing(source[name])).map((name) => required(`${path}.${name}`, ''))
}

/** Validates an item that maps a Secret or ConfigMap key to a file. */
export function validateKeyToPath(path: string, item: Fields): FieldError[] {
  return [
    ...requiredFields(path, item, ['key', 'path']),
    ...nonReservedPath(`${path}.path`, stringAt(item, 'path')),
    ...fileMode(`${path}.mode`, numberAt(item, 'mode')),
    ...userId(`${path}.user`, int64At(item, 'user')),
  ]
}

/** Validates the mode and the owner that a volume gives its files by default. */
export function validateFileDefaults(path: string, source: Fields): FieldError[] {
  return [
    ...fileMode(`${path}.defaultMode`, numberAt(source, 'defaultMode')),
    ...userId(`${path}.defaultUser`, int64At(source, 'defaultUser')),
  ]
}

export function userId(path: string, user: number | bigint | undefined): FieldError[] {
  return user === undefined ? [] : isUnixId(user).map((text) => invalid(path, user, text))
}

/** Validates one file of a downward API volume. */
export function validateDownwardFile(path: string, file: Fields): FieldError[] {
  const errors = [...requiredFields(path, file, ['path']), ...nonReservedPath(`${path}.path`, stringAt(file, 'path'))]
  const field = fieldsAt(file, 'fieldRef')
  const resource = fieldsAt(file, 'resourceFieldRef')
  if (field !== undefined) {
    errors.push(...validateFieldRef(`${path}.fieldRef`, field, VOLUME_FIELDS))
    if (resource !== undefined) {
      errors.push(invalid(path, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'))
    }
  } else if (resource !== undefined)
    errors.push(...validateResourceFieldRef(`${path}.resourceFieldRef`, resource, true))
  else errors.push(required(path, 'one of fieldRef and resourceFieldRef is required'))
  return [
    ...errors,
    ...fileMode(`${path}.mode`, numberAt(file, 'mode')),
    ...userId(`${path}.user`, int64At(file, 'user')),
  ]
}

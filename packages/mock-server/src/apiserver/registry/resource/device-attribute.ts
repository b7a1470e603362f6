import { invalid, tooLong, utf8Length, type FieldError } from '@freshread/core/apiserver'
import { isSet, listAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { OrderedErrors } from '../validation/ordered-errors.ts'
import type { StrategyContext } from '../../resources/strategy.ts'

/** The maximum length of a string or version, in bytes. */
const MAX_VALUE_LENGTH = 64
const LISTS = ['ints', 'bools', 'strings', 'versions']
/** The value fields of an attribute, of which exactly one must be set. */
const VALUES = ['int', 'bool', 'string', 'version', ...LISTS]
const ANY_VALUE = VALUES.map((name) => `\`${name}\``).join(', ')
const NUMBER = String.raw`(0|[1-9]\d{0,17})`
const PRERELEASE = String.raw`(${NUMBER}|\d*[a-zA-Z-][0-9a-zA-Z-]*)`
const SEMVER = new RegExp(
  String.raw`^${NUMBER}\.${NUMBER}\.${NUMBER}(-${PRERELEASE}(\.${PRERELEASE})*)?(\+[0-9a-zA-Z-]+(\.[0-9a-zA-Z-]+)*)?$`,
)

export function hasListValue(attribute: Fields): boolean {
  return LISTS.some((name) => isSet(attribute, name))
}

/** Counts an attribute's values. Each item of a list is one value. */
export function countValues(attribute: Fields): number {
  return LISTS.reduce((sum, name) => sum + listAt(attribute, name).length, 0) || 1
}

/** Validates an attribute of a device in a ResourceSlice (`validateDeviceAttribute`). */
export function validateAttribute(
  path: string,
  attribute: Fields,
  context: StrategyContext,
  errors: OrderedErrors,
): void {
  errors.add(...validateLength(`${path}.string`, stringAt(attribute, 'string')))
  if (isSet(attribute, 'version')) errors.add(...validateVersion(`${path}.version`, stringAt(attribute, 'version')))
  // Decoding joins a map's key to the path with a dot.
  const decoded = path.replace(/\.attributes\[(.*)\]$/s, '.attributes.$1')
  const isEmpty = (name: string): boolean =>
    context.enabled('DRAListTypeAttributes') && context.givesEmpty(`${decoded}.${name}`)
  errors.add(...LISTS.filter(isEmpty).map((name) => invalid(`${path}.${name}`, [], 'must not be empty if specified')))
  errors.add(...stringsAt(attribute, 'versions').flatMap((one, i) => validateVersion(`${path}.versions[${i}]`, one)))
  const given = VALUES.filter((name) => isSet(attribute, name))
  if (given.length === 0) errors.declared(invalid(path, '', `must specify one of: ${ANY_VALUE}`))
  if (given.length > 1) {
    errors.declared(invalid(path, `{${given.join(', ')}}`, `must specify exactly one of: ${ANY_VALUE}`))
  }
  errors.declared(...stringsAt(attribute, 'strings').flatMap((one, i) => validateLength(`${path}.strings[${i}]`, one)))
}

function validateLength(path: string, text: string): FieldError[] {
  return utf8Length(text) > MAX_VALUE_LENGTH ? [tooLong(path, MAX_VALUE_LENGTH)] : []
}

function validateVersion(path: string, version: string): FieldError[] {
  const text = 'must be a string compatible with semver.org spec 2.0.0, with at most 18 digits in numbers'
  return [...(SEMVER.test(version) ? [] : [invalid(path, version, text)]), ...validateLength(path, version)]
}

import { deepEqual, goQuote, type FieldError } from '@freshread/core/apiserver'
import { compileRegexp, matchString } from '../../lib/go/regexp.ts'
import { goValue, runeCount } from '../../lib/go/text.ts'
import { matchesFormat, supportedFormat } from '../../lib/validation/formats.ts'
import type { CorrelatedObject } from './correlated-object.ts'
import type { FieldPath } from './field-errors.ts'
import { validateNumber } from './schema-number.ts'
import { Result, toFieldError } from './schema-problems.ts'
import { types, validateType, wrongType } from './schema-type-check.ts'
import type { JsonSchemaProps } from './types.ts'

/**
 * Validates a value against an OpenAPI v3 schema, with the messages of `kube-openapi: pkg/validation/validate`. If
 * `correlation` is given, errors in unchanged values are ignored
 * (`pkg/apiserver/validation: ValidateCustomResourceUpdate`).
 */
export function validateSchema(
  path: FieldPath,
  value: unknown,
  schema: JsonSchemaProps | undefined,
  correlation?: CorrelatedObject,
): FieldError[] {
  if (schema === undefined) return []
  const result =
    correlation === undefined ? validateNode(schema, '', value, undefined) : validateRatcheting(schema, '', correlation)
  return result.errors.map((problem) => toFieldError(path, problem))
}

function validateRatcheting(schema: JsonSchemaProps, path: string, correlation: CorrelatedObject): Result {
  const result = validateNode(schema, path, correlation.value, correlation)
  if (result.valid || !correlation.unchanged()) return result
  const passed = new Result()
  passed.matches = result.matches
  return passed
}

function validateField(
  name: string,
  schema: JsonSchemaProps,
  path: string,
  value: unknown,
  parentPath: string,
  parent: CorrelatedObject | undefined,
): Result {
  const node = parent?.key(name)
  if (node === undefined || (parentPath === '' && (name === 'kind' || name === 'apiVersion'))) {
    return validateNode(schema, path, value, undefined)
  }
  return validateRatcheting(schema, path, node)
}

function validateNode(
  schema: JsonSchemaProps,
  path: string,
  value: unknown,
  correlation: CorrelatedObject | undefined,
): Result {
  const result = new Result()
  if (value === null || value === undefined) {
    const known = types(schema)
    if (known.length > 0 && schema.nullable !== true) result.add(wrongType(path, known.join(','), 'null'))
    else result.matches++
    validateEnum(schema, path, null, result)
    return result
  }
  const format = supportedFormat(schema)
  const run = (check: () => void): void => {
    check()
    result.matches++
  }
  if (types(schema).length > 0 || format !== '') run(() => validateType(schema, path, value, format, result))
  run(() => validateCombined(schema, path, value, correlation, result))
  if (typeof value === 'string') {
    run(() => validateString(schema, path, value, result))
    if (format !== '') {
      const matches = matchesFormat(format, value)
      if (matches !== undefined) {
        run(() => {
          if (!matches) result.add(wrongType(path, format, value))
        })
      }
    }
  }
  if (typeof value === 'number' || typeof value === 'bigint')
    run(() => validateNumber(schema, path, value, format, result))
  if (Array.isArray(value)) run(() => validateArray(schema, path, value, correlation, result))
  run(() => validateEnum(schema, path, value, result))
  if (typeof value === 'object' && !Array.isArray(value)) {
    run(() => validateObject(schema, path, value as Record<string, unknown>, correlation, result))
  }
  result.matches++
  return result
}

function validateString(schema: JsonSchemaProps, path: string, value: string, result: Result): void {
  const { maxLength, minLength, pattern } = schema
  if (maxLength !== undefined && runeCount(value) > maxLength) {
    const message = `${path} in body should be at most ${maxLength} chars long`
    return result.add({ name: path, code: 'tooLong', message, value, valid: maxLength })
  }
  if (minLength !== undefined && runeCount(value) < minLength) {
    const message = `${path} in body should be at least ${minLength} chars long`
    return result.add({ name: path, code: 'tooShort', message, value, valid: minLength })
  }
  if (pattern !== undefined && pattern !== '') {
    const compiled = compileRegexp(pattern)
    if ('error' in compiled) {
      const message = `${path} in body should match '${pattern}, but pattern is invalid: ${compiled.error}'`
      result.add({ name: path, code: 'other', message, value })
    } else if (!matchString(compiled.pattern, value)) {
      result.add({ name: path, code: 'other', message: `${path} in body should match '${pattern}'`, value })
    }
  }
}

function validateArray(
  schema: JsonSchemaProps,
  path: string,
  value: readonly unknown[],
  correlation: CorrelatedObject | undefined,
  result: Result,
): void {
  const { items, minItems, maxItems } = schema
  if (items !== undefined) {
    value.forEach((item, i) => {
      if (result.full) return
      const at = `${path}[${i}]`
      const node = correlation?.index(i)
      result.merge(node === undefined ? validateNode(items, at, item, undefined) : validateRatcheting(items, at, node))
    })
  }
  const size = value.length
  if (minItems !== undefined && size < minItems) {
    const message = `${path} in body should have at least ${minItems} items`
    result.add({ name: path, code: 'tooFew', message, value: size, valid: minItems })
  }
  if (maxItems !== undefined && size > maxItems) {
    const message = `${path} in body should have at most ${maxItems} items`
    result.add({ name: path, code: 'maxItems', message, value: size, valid: maxItems })
  }
  if (
    schema.uniqueItems === true &&
    value.some((item, i) => value.slice(0, i).some((other) => deepEqual(item, other)))
  ) {
    result.add({ name: path, code: 'other', message: `${path} in body shouldn't contain duplicates` })
  }
  result.matches++
}

function validateEnum(schema: JsonSchemaProps, path: string, value: unknown, result: Result): void {
  const allowed = schema.enum
  if (allowed === undefined || allowed.length === 0) return
  if (value !== null && allowed.some((candidate) => equalsConverted(value, candidate))) return
  const message = `${path} in body should be one of [${allowed.map(goValue).join(' ')}]`
  result.add({ name: path, code: 'enum', message, value, valid: allowed })
}

/**
 * Compares a value with an `enum` candidate. Upstream first converts the value to the candidate's numeric type, so 1.5
 * matches the integer 1.
 */
function equalsConverted(value: unknown, candidate: unknown): boolean {
  if (candidate === null) return false
  if (typeof value === 'number' && typeof candidate === 'number' && Number.isInteger(candidate)) {
    return Math.trunc(value) === candidate
  }
  return deepEqual(value, candidate)
}

function validateObject(
  schema: JsonSchemaProps,
  path: string,
  value: Record<string, unknown>,
  correlation: CorrelatedObject | undefined,
  result: Result,
): void {
  const { minProperties, maxProperties, properties = {}, additionalProperties } = schema
  const names = Object.keys(value)
  if (minProperties !== undefined && names.length < minProperties) {
    const message = `${path} in body should have at least ${minProperties} properties`
    result.add({ name: path, code: 'tooFew', message, value: names.length, valid: minProperties })
  }
  if (maxProperties !== undefined && names.length > maxProperties) {
    const message = `${path} in body should have at most ${maxProperties} properties`
    result.add({ name: path, code: 'maxProperties', message, value: names.length, valid: maxProperties })
  }
  for (const name of names) {
    if (Object.hasOwn(properties, name)) continue
    if (additionalProperties === false) {
      const message = `${path}.${name} in body is a forbidden property`
      result.add({ name: path, code: 'other', message, value: name })
    } else if (typeof additionalProperties === 'object') {
      result.merge(validateField(name, additionalProperties, `${path}.${name}`, value[name], path, correlation))
    }
  }
  for (const [name, property] of Object.entries(properties)) {
    if (!Object.hasOwn(value, name)) continue
    const at = path === '' ? name : `${path}.${name}`
    result.merge(validateField(name, property, at, value[name], path, correlation))
  }
  for (const name of schema.required ?? []) {
    if (Object.hasOwn(value, name)) continue
    const at = `${path}.${name}`
    result.add({ name: at, code: 'required', message: `${at} in body is required` })
  }
}

function validateCombined(
  schema: JsonSchemaProps,
  path: string,
  value: unknown,
  correlation: CorrelatedObject | undefined,
  result: Result,
): void {
  const { anyOf, oneOf, allOf, not } = schema
  const quoted = goQuote(path)
  const addPlain = (message: string): void => result.add({ name: undefined, code: 'other', message })
  if (anyOf !== undefined && anyOf.length > 0) {
    let best: Result | undefined
    let success: Result | undefined
    for (const alternative of anyOf) {
      const outcome = validateNode(alternative, path, value, correlation)
      if (outcome.valid) {
        success = outcome
        break
      }
      if (best === undefined || outcome.matches > best.matches) best = outcome
    }
    if (success === undefined) addPlain(`${quoted} must validate at least one schema (anyOf)`)
    result.merge(success ?? best!)
  }
  if (oneOf !== undefined && oneOf.length > 0) {
    let best: Result | undefined
    let success: Result | undefined
    let valid = 0
    for (const alternative of oneOf) {
      const outcome = validateNode(alternative, path, value, correlation)
      if (outcome.valid) {
        valid++
        best = undefined
        success ??= outcome
      } else if (valid === 0 && (best === undefined || outcome.matches > best.matches)) best = outcome
    }
    if (valid === 1) result.merge(success!)
    else {
      const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`
      addPlain(`${quoted} must validate one and only one schema (oneOf). ${found}`)
      if (best !== undefined) result.merge(best)
    }
  }
  if (allOf !== undefined && allOf.length > 0) {
    let valid = 0
    for (const part of allOf) {
      const outcome = validateNode(part, path, value, correlation)
      if (outcome.valid) valid++
      result.merge(outcome)
    }
    if (valid !== allOf.length) {
      addPlain(`${quoted} must validate all the schemas (allOf)${valid === 0 ? '. None validated' : ''}`)
    }
  }
  if (not !== undefined && validateNode(not, path, value, correlation).valid) {
    addPlain(`${quoted} must not validate the schema (not)`)
  }
  result.matches++
}

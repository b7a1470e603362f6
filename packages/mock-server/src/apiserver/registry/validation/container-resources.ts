import { duplicate, forbidden, invalid, notFound, required, type FieldError } from '@freshread/core/apiserver'
import { listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { checked, isDNSLabel } from '../../../lib/validation/names.ts'
import {
  isHugePages,
  isLimitOnly,
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceQuantity,
} from './resource-names.ts'

/**
 * Validates requests and limits (`ValidateContainerResourceRequirements`).
 *
 * @param checkName validates each resource name. The allowed names differ between pod-level and container resources.
 */
export function validateResourceRequirements(
  path: string,
  requirements: Fields | undefined,
  claimNames: ReadonlySet<string>,
  checkName: (path: string, name: string) => FieldError[] = validateContainerResourceName,
): FieldError[] {
  if (requirements === undefined) return []
  const errors: FieldError[] = []
  const limits = mapAt(requirements, 'limits')
  const requests = mapAt(requirements, 'requests')
  for (const [name, text] of Object.entries(limits))
    errors.push(...validateAmount(`${path}.limits[${name}]`, name, text, checkName))
  for (const [name, text] of Object.entries(requests)) {
    errors.push(...validateAmount(`${path}.requests[${name}]`, name, text, checkName))
    if (isLimitOnly(name)) {
      const at = `${path}.requests[${name}]`
      if (checkName(at, name).length === 0)
        errors.push(forbidden(at, `${name} may only be specified in limits, not requests`))
      continue
    }
    const limit = limits[name]
    if (limit === undefined) {
      if (!isOvercommitAllowed(name)) {
        errors.push(required(`${path}.limits`, 'Limit must be set for non overcommitable resources'))
      }
      continue
    }
    const order = Quantity.parse(text).compare(Quantity.parse(limit))
    if (order !== 0 && !isOvercommitAllowed(name)) {
      errors.push(invalid(`${path}.requests`, text, `must be equal to ${name} limit of ${limit}`))
    } else if (order > 0)
      errors.push(invalid(`${path}.requests`, text, `must be less than or equal to ${name} limit of ${limit}`))
  }
  const names = [...Object.keys(limits), ...Object.keys(requests)]
  if (names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory')) {
    errors.push(forbidden(path, 'HugePages require cpu or memory'))
  }
  errors.push(...validateClaims(`${path}.claims`, listAt(requirements, 'claims'), claimNames))
  return errors
}

function validateAmount(
  path: string,
  name: string,
  text: string,
  checkName: (path: string, name: string) => FieldError[],
): FieldError[] {
  const errors = [...checkName(path, name), ...validateResourceQuantity(path, name, text)]
  if (!isHugePages(name)) return errors
  const page = Quantity.tryParse(name.slice('hugepages-'.length))
  const whole = page !== undefined && page.nano > 0n && page.isInteger && Quantity.parse(text).value % page.value === 0n
  if (!whole) errors.push(invalid(path, text, `${text} is not positive integer multiple of ${name}`))
  return errors
}

function validateClaims(path: string, claims: readonly Fields[], claimNames: ReadonlySet<string>): FieldError[] {
  if (claims.length === 0) return []
  const errors: FieldError[] = []
  const seen = new Set<string>()
  /** The names of the claims that an earlier entry references with a specific `request`. */
  const inPart = new Set<string>()
  const known = claimNames.size === 0 ? ' which is empty' : `: ${[...claimNames].sort().join(', ')}`
  for (const [index, claim] of claims.entries()) {
    const at = `${path}[${index}]`
    const name = stringAt(claim, 'name')
    if (name === '') {
      errors.push(required(at, ''))
      continue
    }
    const request = stringAt(claim, 'request')
    if (seen.has(name)) errors.push(duplicate(at, name))
    else {
      if (request !== '') errors.push(...checked(`${at}.request`, request, isDNSLabel))
      const key = request === '' ? name : `${name}/${request}`
      if (seen.has(key)) errors.push(duplicate(at, key))
      else if (request === '' && inPart.has(name)) errors.push(duplicate(at, name))
      seen.add(key)
      if (request !== '') inPart.add(name)
    }
    if (claimNames.has(name)) continue
    const error = notFound(at, name)
    const detail = `: must be one of the names in pod.spec.resourceClaims${known}`
    errors.push({ ...error, body: error.body + detail, message: error.message + detail })
  }
  return errors
}

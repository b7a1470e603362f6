import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, stringAt, type Fields } from '../../resources/fields.ts'
import { digestProblem } from '../defaults/image-tag.ts'
import { oneOf } from './common.ts'

/**
 * Validates the `oci` of a seccomp profile (`pkg/apis/core/v1: validation.go`). The type `OCI` needs a feature gate
 * that is off, so every profile with this field has another error too.
 */
export function validateOCIProfile(path: string, profile: Fields): FieldError[] {
  const errors = unionMember(path, profile, 'oci', 'OCI')
  const oci = fieldsAt(profile, 'oci')
  if (oci === undefined) return errors
  const ref = stringAt(oci, 'ref')
  const problem = digestProblem(ref)
  if (ref === '') errors.push(required(`${path}.oci.ref`, ''))
  else if (problem !== undefined) errors.push(invalid(`${path}.oci.ref`, ref, problem))
  const base = fieldsAt(oci, 'baseProfile')
  return base === undefined ? errors : [...errors, ...validateBase(`${path}.oci.baseProfile`, base)]
}

function validateBase(path: string, base: Fields): FieldError[] {
  const errors = [
    ...unionMember(path, base, 'localhostProfile', 'Localhost'),
    ...oneOf(`${path}.type`, stringAt(base, 'type'), ['Localhost', 'RuntimeDefault']),
  ]
  const [at, file] = [`${path}.localhostProfile`, stringAt(base, 'localhostProfile')]
  if (file === '' && isSet(base, 'localhostProfile')) errors.push(required(at, 'must not be empty'))
  if (file.startsWith('/')) errors.push(invalid(at, file, 'must be a relative path'))
  if (file.split('/').includes('..')) errors.push(invalid(at, file, "must not contain '..'"))
  return errors
}

/** Requires the field `name` to be set exactly if the union has the given `type`. */
function unionMember(path: string, union: Fields, name: string, type: string): FieldError[] {
  if (isSet(union, name) === (union['type'] === type)) return []
  const rule = isSet(union, name) ? 'may only be specified' : 'must be specified'
  return [invalid(`${path}.${name}`, '', `${rule} when \`type\` is "${type}"`)]
}

import { goQuote } from '@freshread/core/apiserver'
import { DecodeError, type BodyKind } from './decode-body.ts'
import type { Resource } from '../resources/resource.ts'

export function missingKind(text: string): DecodeError {
  return new DecodeError(`Object 'Kind' is missing in '${text}'`)
}

/** The error for a kind that is not registered in the scheme. */
export function notRegistered(kind: string, apiVersion: string): DecodeError {
  return new DecodeError(
    `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/runtime/scheme.go:110"`,
  )
}

/** The error for a registered kind that is not the resource's kind. */
export function unknownConversion({ version, kind }: BodyKind, resource: Resource): DecodeError {
  const goPackage = internalPackage(resource.group)
  return new DecodeError(`converting (${version}.${kind}) to (${goPackage}.${resource.kind}): unknown conversion`)
}

/** The Go package of a built-in group's internal types, as upstream's errors name it. */
export function internalPackage(group: string): string {
  return group === '' ? 'core' : group.split('.')[0]!
}

import type { StatusError } from '@freshread/core'
import { newBadRequest, newGenericServerResponse } from '@freshread/core/apiserver'
import { goTypeName, goValue } from '../../../lib/go/text.ts'
import { plainError } from '../plain-error.ts'

/*
 * The directives of a strategic merge patch (`apimachinery: pkg/util/strategicpatch/patch.go`), and its errors
 * (`pkg/util/mergepatch/errors.go`).
 */

/** The key of `$patch: replace | delete | merge`, which applies to the map that contains it. */
export const directiveMarker = '$patch'
/** The key of the directive that lists the fields to keep. All other fields of the map are removed. */
export const retainKeysDirective = '$retainKeys'
export const deleteFromPrimitiveListPrefix = '$deleteFromPrimitiveList'
export const setElementOrderPrefix = '$setElementOrder'

export const badRetainKeys = (): StatusError => newBadRequest('invalid patch format of retainKeys')
export const badPrimitiveList = (): StatusError => newBadRequest('invalid patch format of primitive list')
export const badSetElementOrder = (): StatusError => newBadRequest('invalid patch format of setElementOrder list')
export const noListOfLists = (): StatusError => newGenericServerResponse(422)

export const noMergeKey = (item: unknown, mergeKey: string): StatusError =>
  plainError(`map: ${goValue(item)} does not contain declared merge key: ${mergeKey}`)

export const badArgType = (expected: unknown, actual: unknown): StatusError =>
  plainError(`expected a ${typeText(expected)}, but received a ${typeText(actual)}`)

/** Formats a value's Go type with `%s`, which prints `%!s(<nil>)` for nil. */
function typeText(value: unknown): string {
  return value === null || value === undefined ? '%!s(<nil>)' : goTypeName(value)
}

export const badPatchType = (directive: unknown, item: unknown): StatusError => {
  const text = typeof directive === 'string' ? directive : `%!s(${typeAndValue(directive)})`
  return plainError(`unknown patch type: ${text} in map: ${goValue(item)}`)
}

function typeAndValue(value: unknown): string {
  return value === null ? '<nil>' : `${goTypeName(value)}=${goValue(value)}`
}

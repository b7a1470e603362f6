// These exports moved from the package's root to `@freshread/core/apiserver`. Each is declared again here, because a
// plain re-export cannot have its own deprecation tag.
import * as apiErrors from '../apimachinery/api-errors.ts'
import * as fieldError from '../apimachinery/field-error.ts'
import * as goText from '../apimachinery/go-text.ts'
import * as guards from '../apimachinery/guards.ts'
import * as json from '../apimachinery/json.ts'
import * as listOptions from '../apimachinery/list-options.ts'
import * as names from '../apimachinery/names.ts'
import * as integers from '../apimachinery/parse-int.ts'
import * as apiserver from '../metrics/apiserver.ts'
import * as key from '../storage/key.ts'
import * as storageError from '../storage/storage-error.ts'

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newBadRequest: typeof apiErrors.newBadRequest = apiErrors.newBadRequest
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newUnauthorized: typeof apiErrors.newUnauthorized = apiErrors.newUnauthorized
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newForbidden: typeof apiErrors.newForbidden = apiErrors.newForbidden
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newNotFound: typeof apiErrors.newNotFound = apiErrors.newNotFound
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newMethodNotSupported: typeof apiErrors.newMethodNotSupported = apiErrors.newMethodNotSupported
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newNotAcceptable: typeof apiErrors.newNotAcceptable = apiErrors.newNotAcceptable
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newGenerateNameConflict: typeof apiErrors.newGenerateNameConflict = apiErrors.newGenerateNameConflict
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newConflict: typeof apiErrors.newConflict = apiErrors.newConflict
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newApplyConflict: typeof apiErrors.newApplyConflict = apiErrors.newApplyConflict
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newResourceExpired: typeof apiErrors.newResourceExpired = apiErrors.newResourceExpired
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newRequestEntityTooLarge: typeof apiErrors.newRequestEntityTooLarge = apiErrors.newRequestEntityTooLarge
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newUnsupportedMediaType: typeof apiErrors.newUnsupportedMediaType = apiErrors.newUnsupportedMediaType
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newInvalid: typeof apiErrors.newInvalid = apiErrors.newInvalid
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newTooManyRequests: typeof apiErrors.newTooManyRequests = apiErrors.newTooManyRequests
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newInternalError: typeof apiErrors.newInternalError = apiErrors.newInternalError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newServiceUnavailable: typeof apiErrors.newServiceUnavailable = apiErrors.newServiceUnavailable
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newTimeoutError: typeof apiErrors.newTimeoutError = apiErrors.newTimeoutError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newTooLargeResourceVersionError: typeof apiErrors.newTooLargeResourceVersionError =
  apiErrors.newTooLargeResourceVersionError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newGenericServerResponse: typeof apiErrors.newGenericServerResponse = apiErrors.newGenericServerResponse
/** @deprecated Import it from `@freshread/core/apiserver`. */
export type GroupKind = apiErrors.GroupKind

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const required: typeof fieldError.required = fieldError.required
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const invalid: typeof fieldError.invalid = fieldError.invalid
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const typeInvalid: typeof fieldError.typeInvalid = fieldError.typeInvalid
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const notSupported: typeof fieldError.notSupported = fieldError.notSupported
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const forbidden: typeof fieldError.forbidden = fieldError.forbidden
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const duplicate: typeof fieldError.duplicate = fieldError.duplicate
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const notFound: typeof fieldError.notFound = fieldError.notFound
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const tooLong: typeof fieldError.tooLong = fieldError.tooLong
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const tooLongCharacters: typeof fieldError.tooLongCharacters = fieldError.tooLongCharacters
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const tooMany: typeof fieldError.tooMany = fieldError.tooMany
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const internalFieldError: typeof fieldError.internalFieldError = fieldError.internalFieldError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const aggregateMessage: typeof fieldError.aggregateMessage = fieldError.aggregateMessage
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const omitValue: typeof fieldError.omitValue = fieldError.omitValue
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const PrintedValue: typeof fieldError.PrintedValue = fieldError.PrintedValue
/** @deprecated Import it from `@freshread/core/apiserver`. */
export type PrintedValue = fieldError.PrintedValue
/** @deprecated Import it from `@freshread/core/apiserver`. */
export type FieldError = fieldError.FieldError

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const goQuote: typeof goText.goQuote = goText.goQuote
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const goNumber: typeof goText.goNumber = goText.goNumber

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isNotFound: typeof guards.isNotFound = guards.isNotFound
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isAlreadyExists: typeof guards.isAlreadyExists = guards.isAlreadyExists
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isConflict: typeof guards.isConflict = guards.isConflict

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const goJSON: typeof json.goJSON = json.goJSON

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const listOptionsFromQuery: typeof listOptions.listOptionsFromQuery = listOptions.listOptionsFromQuery
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const defaultFieldLabelConversion: typeof listOptions.defaultFieldLabelConversion =
  listOptions.defaultFieldLabelConversion
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isListWatchRequest: typeof listOptions.isListWatchRequest = listOptions.isListWatchRequest
/** @deprecated Import it from `@freshread/core/apiserver`. */
export type RequestListOptions = listOptions.RequestListOptions

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const utf8Length: typeof names.utf8Length = names.utf8Length
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const regexError: typeof names.regexError = names.regexError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isLabelKey: typeof names.isLabelKey = names.isLabelKey
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const isLabelValue: typeof names.isLabelValue = names.isLabelValue

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const parseInt64: typeof integers.parseInt64 = integers.parseInt64

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const watchMetrics: typeof apiserver.watchMetrics = apiserver.watchMetrics
/** @deprecated Import it from `@freshread/core/apiserver`. */
export type WatchMetrics = apiserver.WatchMetrics

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const prefixEnd: typeof key.prefixEnd = key.prefixEnd

/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newKeyNotFoundError: typeof storageError.newKeyNotFoundError = storageError.newKeyNotFoundError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newKeyExistsError: typeof storageError.newKeyExistsError = storageError.newKeyExistsError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newInvalidObjectError: typeof storageError.newInvalidObjectError = storageError.newInvalidObjectError
/** @deprecated Import it from `@freshread/core/apiserver`. */
export const newCorruptObjectError: typeof storageError.newCorruptObjectError = storageError.newCorruptObjectError

/**
 * Helpers for an API server on top of `@freshread/core`: kube-apiserver's errors, list options, and Go-compatible JSON
 * and YAML.
 *
 * Create error responses with constructors such as {@link newNotFound}, and report invalid fields with {@link invalid}.
 * {@link listOptionsFromQuery} parses the query of a list or watch request.
 *
 * @see [The package's README](../README.md)
 *
 * @module
 */

// API errors.
export {
  MAX_ERROR_TEXT,
  newApplyConflict,
  newBadRequest,
  newConflict,
  newForbidden,
  newGenerateNameConflict,
  newGenericServerResponse,
  newInternalError,
  newInvalid,
  newMethodNotSupported,
  newNotAcceptable,
  newNotFound,
  newRequestEntityTooLarge,
  newResourceExpired,
  newServiceUnavailable,
  newTimeoutError,
  newTooLargeResourceVersionError,
  newTooManyRequests,
  newUnauthorized,
  newUnsupportedMediaType,
  type GroupKind,
} from './apimachinery/api-errors.ts'

// Field errors.
export {
  aggregateMessage,
  declared,
  duplicate,
  errorsOf,
  forbidden,
  invalid,
  notFound,
  notSupported,
  omitValue,
  PrintedValue,
  required,
  tooLong,
  tooLongCharacters,
  tooMany,
  typeInvalid,
  internalFieldError,
  type FieldError,
} from './apimachinery/field-error.ts'

// JSON and YAML values, parsed and printed as in Go.
export { deepEqual, withPartsOf } from './apimachinery/deep-equal.ts'
export { goFloat, goNumber, goQuote } from './apimachinery/go-text.ts'
export { LETTER_ESCAPES } from './apimachinery/escapes.ts'
export { parseYAML, readDocuments, YAMLSyntaxError, type ParsedYAML } from './apimachinery/yaml/index.ts'
export { readManifestDocuments, scanManifestDocuments } from './apimachinery/manifest-documents.ts'
export {
  copyJSON,
  copyMap,
  endOfString,
  goJSON,
  indentJSON,
  int64,
  isInteger,
  JSONNumber,
  OrderedObject,
  parseJSON,
  readJSON,
  setOwn,
  stringifyJSON,
  TooLargeNumber,
  untypedJSON,
  untypedNumber,
} from './apimachinery/json.ts'

// API errors.
export { isAlreadyExists, isConflict, isNotFound } from './apimachinery/guards.ts'

// Timers and cancellation.
export { untilAborted } from './storage/etcd/until-aborted.ts'

// Storage: keys, size limits and errors.
export { prefixEnd } from './storage/key.ts'
export { exceeds, fitsInto } from './storage/value.ts'
export { maxSendBytes } from './storage/request-size.ts'
export { CorruptObjectCollector, CorruptObjectError } from './storage/corrupt-objects.ts'
export {
  newCorruptObjectError,
  newInvalidObjectError,
  newKeyExistsError,
  newKeyNotFoundError,
} from './storage/storage-error.ts'

// List options.
export {
  defaultFieldLabelConversion,
  isListWatchRequest,
  listOptionsFromQuery,
  type RequestListOptions,
} from './apimachinery/list-options.ts'

// Timers and cancellation.
export {
  monotonicNow,
  onAbort,
  pause,
  pauseRealTime,
  realTimeoutSignal,
  setBackgroundTimer,
  startTimer,
  yieldMacrotask,
} from './clock.ts'

// Names and strings.
export { isLabelKey, isLabelValue, regexError, utf8Length } from './apimachinery/names.ts'

// Thrown values.
export { isError, isErrorNamed, isStackOverflow, messageOf, toError } from './apimachinery/thrown.ts'

// Names and strings.
export { compareUtf8 } from './apimachinery/utf8-order.ts'

// List options.
export { hexLess, ShardSelector, type ShardKey, type ShardRange } from './apimachinery/shard-selector.ts'

// Names and strings.
export { parseInt64, parseUint64 } from './apimachinery/parse-int.ts'

// Metrics.
export {
  requestMetrics,
  watchMetrics,
  type RequestMetricLabels,
  type RequestMetrics,
  type WatchMetrics,
} from './metrics/apiserver.ts'
export type { CounterSeries, GaugeSeries, HistogramSeries, Metric, Series } from './metrics/registry.ts'

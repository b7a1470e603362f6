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
export { isAlreadyExists, isConflict, isNotFound } from './apimachinery/guards.ts'
export { untilAborted } from './storage/etcd/until-aborted.ts'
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
export {
  defaultFieldLabelConversion,
  isListWatchRequest,
  listOptionsFromQuery,
  type RequestListOptions,
} from './apimachinery/list-options.ts'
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
export { isLabelKey, isLabelValue, regexError, utf8Length } from './apimachinery/names.ts'
export { isError, isErrorNamed, isStackOverflow, messageOf, toError } from './apimachinery/thrown.ts'
export { compareUtf8 } from './apimachinery/utf8-order.ts'
export { hexLess, ShardSelector, type ShardKey, type ShardRange } from './apimachinery/shard-selector.ts'
export { parseInt64, parseUint64 } from './apimachinery/parse-int.ts'
export {
  requestMetrics,
  watchMetrics,
  type RequestMetricLabels,
  type RequestMetrics,
  type WatchMetrics,
} from './metrics/apiserver.ts'

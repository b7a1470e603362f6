/**
 * This entry point is internal. It exists so that the client and the mock server can share code with core, and any
 * release may change or remove its exports.
 *
 * It has kube-apiserver's errors, list options, timers, and Go-compatible JSON and YAML.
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
export { isAlreadyExists, isConflict, isNotFound } from './apimachinery/guards.ts'
export {
  interpretCreateError,
  interpretDeleteError,
  interpretGetError,
  interpretListError,
  interpretUpdateError,
} from './storage/interpret.ts'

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
  tooFew,
  tooLong,
  tooLongCharacters,
  tooMany,
  tooShort,
  typeInvalid,
  internalFieldError,
  type FieldError,
} from './apimachinery/field-error.ts'

// JSON and YAML values, parsed and printed as in Go.
export { deepEqual, withPartsOf } from './apimachinery/deep-equal.ts'
export { goFloat, goNumber, goQuote } from './apimachinery/go-text.ts'
export { LETTER_ESCAPES } from './apimachinery/escapes.ts'
export { parseYAML, readDocuments, YAMLSyntaxError, type ParsedYAML } from './apimachinery/yaml/index.ts'
export { scanManifestDocuments } from './apimachinery/manifest-documents.ts'
export { contains, describeRepeat, losesData, type RepeatedKey } from './apimachinery/repeated-keys.ts'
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

// Storage: keys, indexes, compaction, size limits and errors.
export { Compactor, ensureCompacted } from './storage/compactor.ts'
export { fieldIndex } from './storage/selection-predicate.ts'
export { prefixEnd } from './storage/key.ts'
export { fitsInto } from './storage/value.ts'
export { maxSendBytes } from './storage/request-size.ts'
export { CorruptObjectCollector, CorruptObjectError } from './storage/corrupt-objects.ts'
export {
  isStorageError,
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
export { hexLess, ShardSelector, type ShardKey, type ShardRange } from './apimachinery/shard-selector.ts'

// The options of public functions.
export { checkOptionNames, type OptionNames } from './apimachinery/options.ts'

// Timers and cancellation.
export {
  isDateFaked,
  isFakeTimer,
  nextTask,
  pauseRealTime,
  realClock,
  realTimeoutSignal,
  yieldMacrotask,
} from './lib/real-time.ts'
export { anySignal, onAbort, type LinkedSignal } from './lib/signal.ts'
export { delay, MAX_TIMER_MS, monotonicNow, pause, setBackgroundTimer, startTimer } from './lib/timers.ts'
export { untilAborted } from './storage/etcd/until-aborted.ts'

// Names and strings.
export { isLabelKey, isLabelValue, regexError, utf8Length } from './apimachinery/names.ts'
export { compareUtf8 } from './apimachinery/utf8-order.ts'
export { parseInt64, parseUint64 } from './apimachinery/parse-int.ts'

// Text from files, and text for terminals.
export { decodeLossyText, decodeText, getBOMEncoding } from './lib/decode-text.ts'
export { escapeControls } from './lib/escape-controls.ts'

// Thrown values.
export { isError, isErrorNamed, isStackOverflow, messageOf, toError } from './apimachinery/thrown.ts'

// Feature gates.
export { parseFeatureGates } from './features/feature-gates.ts'

// Metrics.
export {
  requestMetrics,
  watchMetrics,
  type RequestMetricLabels,
  type RequestMetrics,
  type WatchMetrics,
} from './metrics/apiserver.ts'

// Implementation details that the first release exported.
import * as apiErrors from '../apimachinery/api-errors.ts'
import * as fieldError from '../apimachinery/field-error.ts'
import * as fieldSelector from '../apimachinery/field-selector.ts'
import * as guards from '../apimachinery/guards.ts'
import * as listOptions from '../apimachinery/list-options.ts'
import * as names from '../apimachinery/names.ts'
import * as types from '../apimachinery/types.ts'
import * as utf8Order from '../apimachinery/utf8-order.ts'
import * as freshness from '../cacher/freshness.ts'
import * as history from '../cacher/history.ts'
import * as cacheMetrics from '../cacher/metrics.ts'
import * as consistency from '../delegator/consistency.ts'
import * as shouldDelegate from '../delegator/should-delegate.ts'
import * as features from '../features/known-features.ts'
import type * as apiserver from '../metrics/apiserver.ts'
import * as registry from '../metrics/registry.ts'
import * as compactor from '../storage/compactor.ts'
import * as continueToken from '../storage/continue-token.ts'
import * as key from '../storage/key.ts'
import * as listMetrics from '../storage/list-metrics.ts'
import * as storageMetrics from '../storage/metrics.ts'
import * as orderedMap from '../storage/ordered-map.ts'
import * as prepareObject from '../storage/prepare-object.ts'
import * as resourceVersion from '../storage/resource-version.ts'
import * as storageError from '../storage/storage-error.ts'
import * as storageListOptions from '../storage/validate-list-options.ts'

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const groupKindText: typeof apiErrors.groupKindText = apiErrors.groupKindText
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const newAlreadyExists: typeof apiErrors.newAlreadyExists = apiErrors.newAlreadyExists
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const newServerTimeout: typeof apiErrors.newServerTimeout = apiErrors.newServerTimeout

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const tooShort: typeof fieldError.tooShort = fieldError.tooShort
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const tooFew: typeof fieldError.tooFew = fieldError.tooFew
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type FieldErrorType = fieldError.FieldErrorType

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const escapeValue: typeof fieldSelector.escapeValue = fieldSelector.escapeValue

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const findStatusError: typeof guards.findStatusError = guards.findStatusError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const isTimeout: typeof guards.isTimeout = guards.isTimeout
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const statusCause: typeof guards.statusCause = guards.statusCause

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const decodeListOptions: typeof listOptions.decodeListOptions = listOptions.decodeListOptions
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const setListOptionsDefaults: typeof listOptions.setListOptionsDefaults = listOptions.setListOptionsDefaults
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const validateListOptions: typeof listOptions.validateListOptions = listOptions.validateListOptions
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ListOptionsContext = listOptions.ListOptionsContext

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const maxLengthError: typeof names.maxLengthError = names.maxLengthError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const isDNS1123Label: typeof names.isDNS1123Label = names.isDNS1123Label
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const isDNS1123Subdomain: typeof names.isDNS1123Subdomain = names.isDNS1123Subdomain

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const groupResourceText: typeof types.groupResourceText = types.groupResourceText

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const orderKey: typeof utf8Order.orderKey = utf8Order.orderKey

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const Freshness: typeof freshness.Freshness = freshness.Freshness
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type Freshness = freshness.Freshness
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type FreshnessOptions = freshness.FreshnessOptions

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const WatchCacheHistory: typeof history.WatchCacheHistory = history.WatchCacheHistory
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type WatchCacheHistory<E extends history.HistoryEvent> = history.WatchCacheHistory<E>
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type HistoryOptions = history.HistoryOptions
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type HistoryRange = history.HistoryRange

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const cacherMetrics: typeof cacheMetrics.cacherMetrics = cacheMetrics.cacherMetrics
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type CacherMetrics = cacheMetrics.CacherMetrics

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const ConsistencyChecker: typeof consistency.ConsistencyChecker = consistency.ConsistencyChecker
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ConsistencyChecker<T extends types.KubeObject = types.KubeObject> = consistency.ConsistencyChecker<T>
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ConsistencyDifference = consistency.ConsistencyDifference
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ConsistencyDigest = consistency.ConsistencyDigest

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const shouldDelegateList: typeof shouldDelegate.shouldDelegateList = shouldDelegate.shouldDelegateList
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type DelegateDecision = shouldDelegate.DelegateDecision

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const knownFeatures: typeof features.knownFeatures = features.knownFeatures
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type VersionedFeature = features.VersionedFeature

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type WatchMetricLabels = apiserver.WatchMetricLabels

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const Metric: typeof registry.Metric = registry.Metric
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type Metric<S extends registry.Series> = registry.Metric<S>
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const CounterSeries: typeof registry.CounterSeries = registry.CounterSeries
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type CounterSeries = registry.CounterSeries
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const GaugeSeries: typeof registry.GaugeSeries = registry.GaugeSeries
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type GaugeSeries = registry.GaugeSeries
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const HistogramSeries: typeof registry.HistogramSeries = registry.HistogramSeries
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type HistogramSeries = registry.HistogramSeries

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const compactRevisionKey: typeof compactor.compactRevisionKey = compactor.compactRevisionKey
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const defaultCompactInterval: typeof compactor.defaultCompactInterval = compactor.defaultCompactInterval

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const encodeContinue: typeof continueToken.encodeContinue = continueToken.encodeContinue
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const decodeContinue: typeof continueToken.decodeContinue = continueToken.decodeContinue
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const prepareContinueToken: typeof continueToken.prepareContinueToken = continueToken.prepareContinueToken
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ContinuePosition = continueToken.ContinuePosition
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ListContinuation = continueToken.ListContinuation

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const hasPathPrefix: typeof key.hasPathPrefix = key.hasPathPrefix
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const prepareKey: typeof key.prepareKey = key.prepareKey

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const storageListMetrics: typeof listMetrics.storageListMetrics = listMetrics.storageListMetrics
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type StorageListMetrics = listMetrics.StorageListMetrics

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const storageObserver: typeof storageMetrics.storageObserver = storageMetrics.storageObserver

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const OrderedMap: typeof orderedMap.OrderedMap = orderedMap.OrderedMap
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type OrderedMap<E extends orderedMap.Keyed> = orderedMap.OrderedMap<E>

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const prepareObjectForStorage: typeof prepareObject.prepareObjectForStorage =
  prepareObject.prepareObjectForStorage
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const sameStoredForm: typeof prepareObject.sameStoredForm = prepareObject.sameStoredForm

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const parseResourceVersion: typeof resourceVersion.parseResourceVersion = resourceVersion.parseResourceVersion
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const printResourceVersion: typeof resourceVersion.printResourceVersion = resourceVersion.printResourceVersion
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const printListResourceVersion: typeof resourceVersion.printListResourceVersion =
  resourceVersion.printListResourceVersion

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const newResourceVersionConflictsError: typeof storageError.newResourceVersionConflictsError =
  storageError.newResourceVersionConflictsError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const newUnreachableError: typeof storageError.newUnreachableError = storageError.newUnreachableError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const newStorageTimeoutError: typeof storageError.newStorageTimeoutError = storageError.newStorageTimeoutError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const InvalidStorageRequestError: typeof storageError.InvalidStorageRequestError =
  storageError.InvalidStorageRequestError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type InvalidStorageRequestError = storageError.InvalidStorageRequestError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const InternalStorageError: typeof storageError.InternalStorageError = storageError.InternalStorageError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type InternalStorageError = storageError.InternalStorageError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const StorageNotReadyError: typeof storageError.StorageNotReadyError = storageError.StorageNotReadyError
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type StorageNotReadyError = storageError.StorageNotReadyError

/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const validateStorageListOptions: typeof storageListOptions.validateStorageListOptions =
  storageListOptions.validateStorageListOptions
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export const parseRequestedVersion: typeof storageListOptions.parseRequestedVersion =
  storageListOptions.parseRequestedVersion
/** @deprecated Internal; see `docs/reference/compatibility.md` for alternatives. */
export type ListPosition = storageListOptions.ListPosition

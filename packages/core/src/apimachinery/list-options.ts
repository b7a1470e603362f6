import { newBadRequest, newInvalid } from './api-errors.ts'
import { forbidden, notSupported, type FieldError } from './field-error.ts'
import { FieldSelector } from './field-selector.ts'
import { LabelSelector } from './label-selector.ts'
import { parseInt64 } from './parse-int.ts'

/** The parameters of a list or watch request (`apimachinery: pkg/apis/meta/internalversion: ListOptions`). */
export interface RequestListOptions {
  readonly labelSelector: LabelSelector
  readonly fieldSelector: FieldSelector
  readonly watch: boolean
  readonly allowWatchBookmarks: boolean
  /**
   * The resourceVersion exactly as the client sent it. It stays a string because `'0'` means "any version", whereas
   * `'00'`, which parses to the same number, does not.
   */
  readonly resourceVersion: string
  readonly resourceVersionMatch: string
  readonly timeoutSeconds: number | undefined
  /** Page size; 0 or less means no limit. */
  readonly limit: number
  readonly continue: string
  /** `undefined` if the request has no `sendInitialEvents` parameter. */
  readonly sendInitialEvents: boolean | undefined
  readonly shardSelector: string
}

/** The inputs that {@link listOptionsFromQuery} needs besides the query string. */
export interface ListOptionsContext {
  /** The WatchList feature gate. */
  readonly watchList: boolean
  /**
   * Converts a field name in a field selector to its internal name. Throws if the resource does not support selecting
   * by that field.
   */
  readonly convertFieldLabel: (label: string, value: string) => readonly [label: string, value: string]
  /** The object name from the request's path or field selector, or `''` if there is none. */
  readonly name: string
}

/**
 * Reads list options from a query (`pkg/endpoints/handlers/get.go: listOpts`). It decodes, defaults and validates them,
 * converts field labels, and restricts the field selector to `context.name`. Throws a 400 or 422 StatusError.
 */
export function listOptionsFromQuery(query: URLSearchParams, context: ListOptionsContext): RequestListOptions {
  const options = setListOptionsDefaults(decodeListOptions(query), context.watchList)
  const errors = validateListOptions(options, context.watchList)
  if (errors.length > 0) throw newInvalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors)
  const fieldSelector = asBadRequest(() => options.fieldSelector.transform(context.convertFieldLabel))
  return { ...options, fieldSelector: selectName(fieldSelector, context.name) }
}

/** Decodes list options from a query, using the first value of a repeated parameter. Throws a 400 for invalid values. */
export function decodeListOptions(query: URLSearchParams): RequestListOptions {
  const text = (name: string): string => query.get(name) ?? ''
  return asBadRequest(() => {
    // Parse the integers first: if an integer and a selector are both invalid, the integer's error must be returned.
    const timeoutSeconds = integer(query, 'timeoutSeconds')
    const limit = integer(query, 'limit') ?? 0
    return {
      labelSelector: LabelSelector.parse(text('labelSelector')),
      fieldSelector: FieldSelector.parse(text('fieldSelector')),
      watch: boolean(query, 'watch') ?? false,
      allowWatchBookmarks: boolean(query, 'allowWatchBookmarks') ?? false,
      resourceVersion: text('resourceVersion'),
      resourceVersionMatch: text('resourceVersionMatch'),
      timeoutSeconds,
      limit,
      continue: text('continue'),
      sendInitialEvents: boolean(query, 'sendInitialEvents'),
      shardSelector: text('shardSelector'),
    }
  })
}

/**
 * Reads a boolean query parameter, or returns `undefined` if it is absent. Every value except `0` and `false` means
 * true.
 */
function boolean(query: URLSearchParams, name: string): boolean | undefined {
  const value = query.get(name)
  return value === null ? undefined : value !== '0' && value.toLowerCase() !== 'false'
}

function integer(query: URLSearchParams, name: string): number | undefined {
  const value = query.get(name)
  return value === null ? undefined : Number(parseInt64(value))
}

function asBadRequest<R>(read: () => R): R {
  try {
    return read()
  } catch (error) {
    throw newBadRequest((error as Error).message)
  }
}

/**
 * If the WatchList feature gate is enabled, `sendInitialEvents` defaults to true for a watch from resourceVersion `''`
 * or `'0'`. This function applies that default (`SetListOptionsDefaults`).
 */
export function setListOptionsDefaults(options: RequestListOptions, watchList: boolean): RequestListOptions {
  const unspecified = options.sendInitialEvents === undefined && options.resourceVersionMatch === ''
  const legacy = options.resourceVersion === '' || options.resourceVersion === '0'
  if (!watchList || !options.watch || !legacy || !unspecified) return options
  return { ...options, sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan' }
}

/** Returns the errors for invalid combinations of options (`internalversion/validation: ValidateListOptions`). */
export function validateListOptions(options: RequestListOptions, watchList: boolean): FieldError[] {
  return options.watch ? validateWatch(options, watchList) : validateList(options)
}

const matchField = 'resourceVersionMatch'

function validateList(options: RequestListOptions): FieldError[] {
  const errors: FieldError[] = []
  const { resourceVersion, resourceVersionMatch: match } = options
  if (match !== '') {
    if (resourceVersion === '') {
      errors.push(forbidden(matchField, 'resourceVersionMatch is forbidden unless resourceVersion is provided'))
    }
    if (options.continue !== '') {
      errors.push(forbidden(matchField, 'resourceVersionMatch is forbidden when continue is provided'))
    }
    if (match !== 'Exact' && match !== 'NotOlderThan') {
      errors.push(notSupported(matchField, match, ['Exact', 'NotOlderThan', '']))
    }
    if (match === 'Exact' && resourceVersion === '0') {
      errors.push(forbidden(matchField, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'))
    }
  }
  if (options.sendInitialEvents !== undefined) {
    errors.push(forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list'))
  }
  return errors
}

function validateWatch(options: RequestListOptions, watchList: boolean): FieldError[] {
  const errors: FieldError[] = []
  const { sendInitialEvents, resourceVersionMatch: match } = options
  if (sendInitialEvents !== undefined) {
    if (match !== 'NotOlderThan') {
      errors.push(forbidden(matchField, 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'))
    }
    if (!watchList) {
      const detail = 'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled'
      errors.push(forbidden('sendInitialEvents', detail))
    }
  }
  if (match !== '') {
    if (sendInitialEvents === undefined) {
      const detail = 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'
      errors.push(forbidden(matchField, detail))
    }
    if (match !== 'NotOlderThan') errors.push(notSupported(matchField, match, ['NotOlderThan']))
    if (options.continue !== '') {
      errors.push(forbidden(matchField, 'resourceVersionMatch is forbidden when continue is provided'))
    }
  }
  return errors
}

function selectName(fieldSelector: FieldSelector, name: string): FieldSelector {
  if (name === '') return fieldSelector
  if (fieldSelector.empty) return FieldSelector.oneTermEqual('metadata.name', name)
  if (fieldSelector.requiresExactMatch('metadata.name') !== name) {
    throw newBadRequest("fieldSelector metadata.name doesn't match requested name")
  }
  return fieldSelector
}

/**
 * The default `convertFieldLabel`, which allows only `metadata.name` and `metadata.namespace` in a field selector
 * (`DefaultMetaV1FieldSelectorConversion`).
 */
export function defaultFieldLabelConversion(label: string, value: string): readonly [label: string, value: string] {
  if (label === 'metadata.name' || label === 'metadata.namespace') return [label, value]
  throw new SyntaxError(`"${label}" is not a known field selector: only "metadata.name", "metadata.namespace"`)
}

/**
 * Whether a watch is a streaming list: it sends the existing objects first, followed by a bookmark
 * (`isListWatchRequest`).
 */
export function isListWatchRequest(options: {
  readonly sendInitialEvents?: boolean | undefined
  readonly allowWatchBookmarks: boolean
}): boolean {
  return options.sendInitialEvents === true && options.allowWatchBookmarks
}

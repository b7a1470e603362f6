import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, numberAt, semanticEqual, stringAt } from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { nameOf } from '../tables/cell-parts.ts'
import { since } from '../../printers/human-duration.ts'
import type { View } from '../../printers/view.ts'
import { immutable, immutableInternal } from '../validation/common.ts'
import { isDNSSubdomain, isPathSegmentName, qualifiedName } from '../../../lib/validation/names.ts'
import { selectable } from '../common.ts'
import { eventFromStorage, eventToStorage } from '../conversion/event.ts'
import type { KindRecord } from '../kind.ts'

/** How long Event objects are kept (`--event-ttl`). */
const EVENT_TTL_SECONDS = 60 * 60
const MAX_FIELD_LENGTH = 128
const MAX_MESSAGE_LENGTH = 1024
/** The immutable Event fields of type string. If one is unset, an error prints its value as `""` rather than `null`. */
const STRING_FIELDS = new Set(['reason', 'message', 'type', 'action'])
const IMMUTABLE_FIELDS = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'reason',
  'type',
  'eventTime',
  'action',
  'related',
]
/** Maps immutable fields to their internal Go types. Upstream's errors print a changed value in the format of that type. */
const INTERNAL_TYPES: Readonly<Record<string, string>> = {
  involvedObject: 'core.ObjectReference',
  related: '*core.ObjectReference',
  source: 'core.EventSource',
}
const INVOLVED = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath']

/**
 * core/v1 Events (`pkg/registry/core/event/strategy.go`). They get fewer validation checks than events.k8s.io/v1 Events.
 */
export const event: KindRecord = {
  group: '',
  resource: 'events',
  storageApiVersion: 'v1',
  plainMetadata: true,
  ttlSeconds: EVENT_TTL_SECONDS,
  watchCache: false,
  collected: false,
  quota: false,
  table: { cells: eventCells },
  allowCreateOnUpdate: true,
  validateName: isPathSegmentName,
  metadataLast: true,
  validate: (object, context) => legacyValidateEvent(object, 'reportingComponent', context),
  validateUpdate: (object, _current, context) => legacyValidateEvent(object, 'reportingComponent', context),
  ...selectable(
    (object) => {
      const involved = fieldsAt(object, 'involvedObject')
      const reporter = stringAt(object, 'reportingComponent')
      return {
        ...Object.fromEntries(INVOLVED.map((name) => [`involvedObject.${name}`, stringAt(involved, name)])),
        reason: stringAt(object, 'reason'),
        reportingComponent: reporter,
        source: stringAt(fieldsAt(object, 'source'), 'component') || reporter,
        type: stringAt(object, 'type'),
      }
    },
    [...INVOLVED.map((name) => `involvedObject.${name}`), 'reason', 'reportingComponent', 'source', 'type'],
  ),
}

const GROUP_LABELS: Readonly<Record<string, string>> = {
  reason: 'reason',
  'regarding.kind': 'involvedObject.kind',
  'regarding.namespace': 'involvedObject.namespace',
  'regarding.name': 'involvedObject.name',
  'regarding.uid': 'involvedObject.uid',
  'regarding.apiVersion': 'involvedObject.apiVersion',
  'regarding.resourceVersion': 'involvedObject.resourceVersion',
  'regarding.fieldPath': 'involvedObject.fieldPath',
  reportingController: 'reportingComponent',
  type: 'type',
}

/** events.k8s.io/v1 Events. They are stored as core/v1 Events, but get additional validation checks. */
export const groupEvent: KindRecord = {
  ...event,
  group: 'events.k8s.io',
  storedAs: event,
  conversions: { 'events.k8s.io/v1': { fromStorage: eventFromStorage, toStorage: eventToStorage } },
  plainMetadata: false,
  validateName: isDNSSubdomain,
  errorKind: { group: '', kind: 'Event' },
  fieldLabels: GROUP_LABELS,
  validate: (object, context) => [
    ...legacyValidateEvent(object, 'reportingController', context),
    ...validateStrictly(object, context),
  ],
  validateUpdate(object, current, context) {
    const errors = legacyValidateEvent(object, 'reportingController', context)
    if (!semanticEqual(object['series'], current['series'])) errors.push(...validateSeries(object, context))
    for (const name of IMMUTABLE_FIELDS) {
      const unset = STRING_FIELDS.has(name) ? '' : undefined
      const [type, value, before] = [INTERNAL_TYPES[name], object[name] ?? unset, current[name] ?? unset]
      errors.push(
        ...(type === undefined ? immutable(name, value, before) : immutableInternal(name, type, value, before)),
      )
    }
    errors.push(
      ...immutable(
        'reportingController',
        stringAt(object, 'reportingComponent'),
        stringAt(current, 'reportingComponent'),
      ),
    )
    return [
      ...errors,
      ...immutable('reportingInstance', stringAt(object, 'reportingInstance'), stringAt(current, 'reportingInstance')),
    ]
  },
}

/**
 * Whether the timestamp at `path` is set. Go's zero time (`0001-01-01T00:00:00Z`) is decoded as `null`, but counts as
 * set if the request sends it explicitly.
 */
function hasTime(object: object, path: string, context: StrategyContext): boolean {
  return isSet(object, path.slice(path.lastIndexOf('.') + 1)) || context.givesEmpty(path)
}

function legacyValidateEvent(object: KubeObject, reporterField: string, context: StrategyContext): FieldError[] {
  const { namespace = '' } = object.metadata
  const about = stringAt(fieldsAt(object, 'involvedObject'), 'namespace')
  const mismatch = invalid('involvedObject.namespace', about, 'does not match event.namespace')
  if (!hasTime(object, 'eventTime', context)) {
    const matches = about === '' ? namespace === '' || namespace === 'default' : namespace === about
    return matches ? [] : [mismatch]
  }
  const errors: FieldError[] = []
  if (about === '' && namespace !== 'default' && namespace !== 'kube-system') errors.push(mismatch)
  const reporter = stringAt(object, 'reportingComponent')
  if (reporter === '') errors.push(required(reporterField, ''))
  errors.push(...qualifiedName(reporterField, reporter))
  for (const name of ['reportingInstance', 'action', 'reason']) {
    const value = stringAt(object, name)
    if (value === '') errors.push(required(name, ''))
    if (value.length > MAX_FIELD_LENGTH)
      errors.push(invalid(name, '', `can have at most ${MAX_FIELD_LENGTH} characters`))
  }
  if (stringAt(object, 'message').length > MAX_MESSAGE_LENGTH) {
    errors.push(invalid('message', '', `can have at most ${MAX_MESSAGE_LENGTH} characters`))
  }
  return errors
}

function validateStrictly(object: KubeObject, context: StrategyContext): FieldError[] {
  const errors = validateSeries(object, context)
  if (!hasTime(object, 'eventTime', context)) errors.push(required('eventTime', ''))
  const type = stringAt(object, 'type')
  if (type !== 'Normal' && type !== 'Warning') errors.push(invalid('type', '', `has invalid value: ${type}`))
  for (const name of ['firstTimestamp', 'lastTimestamp']) {
    if (object[name] != null) errors.push(invalid(name, '', 'needs to be unset'))
  }
  if ((numberAt(object, 'count') ?? 0) !== 0) errors.push(invalid('count', '', 'needs to be unset'))
  const source = fieldsAt(object, 'source')
  if (stringAt(source, 'component') !== '' || stringAt(source, 'host') !== '')
    errors.push(invalid('source', '', 'needs to be unset'))
  return errors
}

function validateSeries(object: KubeObject, context: StrategyContext): FieldError[] {
  const series = fieldsAt(object, 'series')
  if (series === undefined) return []
  const errors: FieldError[] = []
  if ((numberAt(series, 'count') ?? 0) < 2) errors.push(invalid('series.count', '', 'should be at least 2'))
  if (!hasTime(series, 'series.lastObservedTime', context)) errors.push(required('series.lastObservedTime', ''))
  return errors
}

/** Returns the Table cells of an Event. The Event may have the field names of either core/v1 or events.k8s.io/v1. */
function eventCells(event: View, now: number): readonly unknown[] {
  const either = (...names: readonly string[]): View =>
    names.map((field) => event.at(field)).find((view) => view.exists) ?? event.at(names[0]!)
  const firstTime = either('firstTimestamp', 'deprecatedFirstTimestamp')
  const lastTime = either('lastTimestamp', 'deprecatedLastTimestamp')
  const first = since(firstTime.exists ? firstTime : event.at('eventTime'), now)
  let last = lastTime.exists ? since(lastTime, now) : first
  let count = either('count', 'deprecatedCount').number() || 1
  const series = event.at('series')
  if (series.exists) {
    last = since(series.at('lastObservedTime'), now)
    count = series.at('count').number()
  }
  const target = either('involvedObject', 'regarding')
  const kind = target.at('kind').string().toLowerCase()
  const targetName = target.at('name').string()
  const source = either('source', 'deprecatedSource')
  const component = source.at('component').nonEmpty(either('reportingComponent', 'reportingController').string())
  const instance = source.at('host').nonEmpty(event.at('reportingInstance').string())
  return [
    last,
    event.at('type').string(),
    event.at('reason').string(),
    targetName === '' ? kind : `${kind}/${targetName}`,
    target.at('fieldPath').string(),
    instance === '' ? component : `${component}, ${instance}`,
    either('message', 'note').string().trim(),
    first,
    count,
    nameOf(event),
  ]
}

import { matchFields } from '../../api/resource/selectors.ts'
import type { Event } from '../../api/types/objects.generated.ts'
import { compareResourceVersions } from '../../protocol/resource-version.ts'
import { eventWithoutOutput } from './container-output.ts'
import { quote } from './pod-problem.ts'
import type { Check, Search } from './search.ts'

/**
 * Returns an object's Events, the latest first. Prefer selecting by uid, because a StatefulSet reuses pod names.
 *
 * If several objects share one list request, `among` is its field selector, such as `type=Warning`. It must match every
 * Event that the caller needs.
 */
export async function eventsOf(
  search: Search,
  object: { readonly uid: string } | { readonly kind: string; readonly name?: string },
  { among, limit }: { readonly among?: string; readonly limit?: number },
): Promise<Event[]> {
  const { reads, check, hidesOutput } = search
  const fields = Object.entries(object) as ['uid' | 'kind' | 'name', string][]
  const fieldSelector = matchFields(Object.fromEntries(fields.map(([key, value]) => [`involvedObject.${key}`, value])))
  const matches = ({ involvedObject }: Event): boolean =>
    fields.every(([key, value]) => involvedObject?.[key] === value)
  const sharedSelectors = among ? { fieldSelector: among, ...(limit && { limit }) } : undefined
  const events = check
    ? (await scannedEvents(search, check, fieldSelector))?.filter(matches)
    : await reads.find<Event>('v1', 'events', { selectors: { fieldSelector }, sharedSelectors, matches })
  return (events ?? [])
    .map((event) => (hidesOutput ? eventWithoutOutput(event) : event))
    .sort(
      (a, b) =>
        timeOf(b) - timeOf(a) ||
        (compareResourceVersions(b.metadata?.resourceVersion, a.metadata?.resourceVersion) ?? 0),
    )
}

/** Another wait may have sent the scan, so this records its failure for this search too. */
async function scannedEvents({ reads }: Search, check: Check, selector: string): Promise<readonly Event[] | undefined> {
  const result = reads.forbidden.has('events') ? undefined : await check.scan(selector)
  if (result?.isForbidden) reads.forbidden.add('events')
  reads.isIncomplete ||= !result?.events
  return result?.events
}

/** When an Event last occurred. The kubelet and the scheduler record that in different fields. */
export function timeOf({ series, lastTimestamp, eventTime, metadata }: Event): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata?.creationTimestamp ?? '') || 0
}

export function isWarning({ type }: Event): boolean {
  return type === 'Warning'
}

const LATEST_WARNING = 'latest warning: '

/** Whether a diagnosis includes the result of {@link describeWarnings}. */
export function quotesWarning(diagnosis: string): boolean {
  return diagnosis.includes(LATEST_WARNING)
}

/**
 * Quotes the latest warning Event. If that Event only reports a backoff, also quotes the warning behind the backoff.
 */
export function describeWarnings(events: readonly Event[]): string | undefined {
  const warnings = events.filter(isWarning)
  const [latest] = warnings
  if (!latest) return undefined
  const describe = ({ reason, message }: Event): string => quote(reason, message)
  const cause = warnings.find(
    ({ reason, message = '' }) => reason !== 'BackOff' && !/^Error: (ErrImagePull|ImagePullBackOff)$/.test(message),
  )
  return `${LATEST_WARNING}${describe(latest)}${cause && cause !== latest ? `; earlier: ${describe(cause)}` : ''}`
}

/** Quotes the latest Event if it is no warning. Many causes of a slow start are Events of the type `Normal`. */
export function describeNormalEvent([latest]: readonly Event[]): string | undefined {
  return latest && !isWarning(latest) ? `latest Event: ${quote(latest.reason, latest.message)}` : undefined
}

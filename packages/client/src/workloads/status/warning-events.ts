import { matchFields } from '../../api/resource/selectors.ts'
import type { Event } from '../../api/types/objects.generated.ts'
import { compareResourceVersions } from '../../protocol/resource-version.ts'
import type { BriefReads } from './brief-reads.ts'
import { quote } from './pod-problem.ts'

/**
 * Returns an object's Events, the latest first. Prefer selecting by uid, because a StatefulSet reuses pod names.
 *
 * If several objects share one list request, `among` is its field selector, such as `type=Warning`. It must match every
 * Event that the caller needs.
 */
export async function eventsOf(
  reads: BriefReads,
  object: { readonly uid: string } | { readonly kind: string; readonly name: string },
  { isProbe, among }: { readonly isProbe?: boolean; readonly among?: string },
): Promise<Event[]> {
  const fields = Object.entries(object) as ['uid' | 'kind' | 'name', string][]
  const fieldSelector = matchFields(Object.fromEntries(fields.map(([key, value]) => [`involvedObject.${key}`, value])))
  const events = await reads.find<Event>('v1', 'events', {
    selectors: { fieldSelector },
    sharedSelectors: among ? { fieldSelector: among } : undefined,
    matches: ({ involvedObject }) => fields.every(([key, value]) => involvedObject?.[key] === value),
    isProbe,
  })
  return (events ?? []).sort(
    (a, b) =>
      timeOf(b) - timeOf(a) || (compareResourceVersions(b.metadata?.resourceVersion, a.metadata?.resourceVersion) ?? 0),
  )
}

/** When an Event last occurred. The kubelet and the scheduler record that in different fields. */
export function timeOf({ series, lastTimestamp, eventTime, metadata }: Event): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata?.creationTimestamp ?? '') || 0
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
  const warnings = events.filter(({ type }) => type === 'Warning')
  const [latest] = warnings
  if (!latest) return undefined
  const describe = ({ reason, message }: Event): string => quote(reason, message)
  const cause = warnings.find(
    ({ reason, message = '' }) => reason !== 'BackOff' && !/^Error: (ErrImagePull|ImagePullBackOff)$/.test(message),
  )
  return `${LATEST_WARNING}${describe(latest)}${cause && cause !== latest ? `; earlier: ${describe(cause)}` : ''}`
}

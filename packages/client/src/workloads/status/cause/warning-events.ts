import type { Event } from '../../../api/types/objects.generated.ts'
import type { KubeObject } from '../../../protocol/kube-types.ts'
import { compareResourceVersions } from '../../../protocol/resource-version.ts'
import { quote } from '../pod-problem.ts'

/** Identifies the object of an Event. Prefer the uid, because a StatefulSet reuses pod names. */
export type Involved = { readonly uid: string } | { readonly kind: string; readonly name?: string }

/** One sentence of a verdict, and the latest warning that it quotes. The text may be empty. */
export interface Finding {
  readonly text: string
  readonly warning?: Event | undefined
}

/** Describes an object by its `problem`, the warnings among its `events`, and a last `detail`. */
export function finding(
  kind: string,
  { metadata }: KubeObject,
  events: readonly Event[],
  problem?: string,
  detail?: string,
): Finding {
  const text = [problem, describeWarnings(events), detail].filter(Boolean).join('; ')
  return { text: text && `${kind} ${metadata?.namespace}/${metadata?.name}: ${text}`, warning: events.find(isWarning) }
}

export function involves(object: Involved): (event: Event) => boolean {
  const fields = Object.entries(object) as ['uid' | 'kind' | 'name', string][]
  return ({ involvedObject }) => fields.every(([key, value]) => involvedObject?.[key] === value)
}

/** Selects an object's Events, the latest first. */
export function eventsOf(all: readonly Event[], object: Involved): Event[] {
  const byVersion = (a: Event, b: Event): number =>
    compareResourceVersions(b.metadata?.resourceVersion, a.metadata?.resourceVersion) ?? 0
  return all.filter(involves(object)).sort((a, b) => timeOf(b) - timeOf(a) || byVersion(a, b))
}

/** When an Event last occurred. The kubelet and the scheduler record that in different fields. */
export function timeOf({ series, lastTimestamp, eventTime, metadata }: Event): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata?.creationTimestamp ?? '') || 0
}

export function isWarning({ type }: Event): boolean {
  return type === 'Warning'
}

/** Quotes the latest warning Event. If that only reports a backoff, also quotes the warning behind the backoff. */
function describeWarnings(events: readonly Event[]): string | undefined {
  const warnings = events.filter(isWarning)
  const [latest] = warnings
  if (!latest) return undefined
  const describe = ({ reason, message }: Event): string => quote(reason, message)
  const cause = warnings.find(
    ({ reason, message = '' }) => reason !== 'BackOff' && !/^Error: (ErrImagePull|ImagePullBackOff)$/.test(message),
  )
  return `latest warning: ${describe(latest)}${cause && cause !== latest ? `; earlier: ${describe(cause)}` : ''}`
}

/** Quotes the latest Event if it is no warning. Many causes of a slow start are Events of the type `Normal`. */
export function describeNormalEvent([latest]: readonly Event[]): string | undefined {
  return latest && !isWarning(latest) ? `latest Event: ${quote(latest.reason, latest.message)}` : undefined
}

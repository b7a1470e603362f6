import type { Event } from '@freshread/client/types'

/** An Event of either API group. `events.k8s.io` has another name for `lastTimestamp`. */
type AnyEvent = Pick<Event, 'series' | 'lastTimestamp' | 'eventTime' | 'metadata'> & {
  readonly deprecatedLastTimestamp?: string | null
}

export function lastSeen({ series, lastTimestamp, deprecatedLastTimestamp, eventTime, metadata }: AnyEvent): string {
  return (
    series?.lastObservedTime ?? lastTimestamp ?? deprecatedLastTimestamp ?? eventTime ?? metadata.creationTimestamp!
  )
}

/** Sorts Events by time. Most timestamps have whole seconds, so the resourceVersion decides within a second. */
export function latestFirst(a: AnyEvent, b: AnyEvent): number {
  const secondOf = (event: AnyEvent): number => Math.floor(Date.parse(lastSeen(event)) / 1000)
  return secondOf(b) - secondOf(a) || Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion)
}

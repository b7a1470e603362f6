import { matchFields, type KubeClient } from '@freshread/client'
import type { Event, ObjectReference } from '@freshread/client/types'

type Target = ObjectReference & { apiVersion: string; kind: string; name: string }

/** `kubectl events --for`, oldest first. It includes the Events of earlier objects with the same name. */
export async function eventsFor(kube: KubeClient, target: Target): Promise<Event[]> {
  // The Events of a cluster-scoped object, such as a Node, are in `default`.
  const events = kube.resource('v1', 'events', { namespace: target.namespace ?? 'default' })
  const fieldSelector = matchFields({
    'involvedObject.apiVersion': target.apiVersion,
    'involvedObject.kind': target.kind,
    'involvedObject.name': target.name,
  })
  const { items } = await events.list({ fieldSelector }).all()
  return items.sort((a, b) => lastSeen(a).localeCompare(lastSeen(b)))
}

/** The field depends on the API that recorded the Event. It stays a string, because a Date loses the microseconds. */
function lastSeen({ series, lastTimestamp, eventTime }: Event): string {
  return series?.lastObservedTime ?? lastTimestamp?.replace('Z', '.000000Z') ?? eventTime ?? ''
}

import { type KubeObject, matchFields } from '@freshread/client'
import type { Event } from '@freshread/client/types'
import type { JSX } from 'preact'
// Ages are formatted as in the server's Tables.
import { formatAge } from '../../../client/src/api/resource/format-age.ts'
import type { Cluster } from '../cluster.ts'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'
import { clientOf } from './client.ts'
import { namedOf } from './resources.ts'

/** The Events about one object, kept up to date, with the latest first. */
export function ObjectEvents({ object }: { readonly object: KubeObject }): JSX.Element {
  const { cluster, live } = usePage()
  const { value: events, error } = useReloaded(() => listEvents(cluster, object), [object.metadata!.uid], 'each-second')
  if (error) return <p class="bad">Could not list the Events: {error}</p>
  if (!events?.length) return <p class="weak">{events ? 'No Events.' : 'Loading…'}</p>
  return (
    <ul class="events" aria-label="Events" tabIndex={0}>
      {events.map((event) => {
        const time = lastSeen(event)
        return (
          <li key={event.metadata.uid}>
            <b class={event.type === 'Warning' ? 'bad' : ''}>{event.reason}</b>{' '}
            <span class="weak">
              {event.type} ×{event.series?.count ?? event.count ?? 1},{' '}
              <time dateTime={time} title={time}>
                {formatAge(Math.max(0, live.now() - Date.parse(time)))} ago
              </time>
            </span>
            <p>{event.message}</p>
          </li>
        )
      })}
    </ul>
  )
}

async function listEvents(cluster: Cluster, object: KubeObject): Promise<readonly Event[]> {
  const { namespace, name } = namedOf(object)
  const fieldSelector = matchFields({
    'involvedObject.kind': object.kind!,
    'involvedObject.namespace': namespace,
    'involvedObject.name': name,
  })
  const events = clientOf(cluster).resource('v1', 'events', { namespace: '' })
  const { items } = await events.list({ fieldSelector, resourceVersion: '0' }).all()
  // The resourceVersion orders Events more precisely than their timestamps, which have whole seconds.
  const versionOf = ({ metadata }: Event): number => Number(metadata.resourceVersion)
  return items.filter((event) => isAbout(event, object)).sort((a, b) => versionOf(b) - versionOf(a))
}

/** Tells an object from a predecessor with its name. The uid is optional, and a kubelet puts the node's name there. */
function isAbout(event: Event, { metadata }: KubeObject): boolean {
  const { uid, name } = event.involvedObject
  if (uid && uid !== name) return uid === metadata!.uid
  return Date.parse(lastSeen(event)) >= Date.parse(String(metadata!.creationTimestamp))
}

function lastSeen({ series, lastTimestamp, eventTime, metadata }: Event): string {
  return series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp!
}

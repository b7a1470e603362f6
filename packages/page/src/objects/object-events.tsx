import { type KubeObject, matchFields } from '@freshread/client'
import type { Event } from '@freshread/client/types'
import type { JSX } from 'preact'
// Ages are formatted as in the server's Tables.
import { formatAge } from '../../../client/src/api/resource/format-age.ts'
import type { Cluster } from '../cluster.ts'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'
import { listMembers } from '../workloads/cached-lists.ts'
import { dependentsOf, WORKLOAD_RESOURCES } from '../workloads/ownership.ts'
import { clientOf } from './client.ts'
import { lastSeen, latestFirst } from './event-time.ts'
import { namedOf } from './resources.ts'

const OWNED_KINDS: readonly string[] = ['ReplicaSet', 'Job', 'Pod']

/** The Events about one object and the warnings about its dependents, kept up to date, with the latest first. */
export function ObjectEvents({ object }: { readonly object: KubeObject }): JSX.Element {
  const { cluster, live } = usePage()
  const { value: events, error } = useReloaded(() => listEvents(cluster, object), [object.metadata!.uid], 'each-second')
  if (error) return <p class="bad">Could not list the Events: {error}</p>
  if (!events?.length) return <p class="weak">{events ? 'No Events.' : 'Loading…'}</p>
  return (
    <ul class="events" aria-label="Events" tabIndex={0}>
      {events.map((event) => {
        const time = lastSeen(event)
        const { kind, name } = event.involvedObject
        return (
          <li key={event.metadata.uid}>
            <b class={event.type === 'Warning' ? 'bad' : ''}>{event.reason}</b>{' '}
            <span class="weak">
              {event.type} ×{event.series?.count ?? event.count ?? 1},{' '}
              <time dateTime={time} title={time}>
                {formatAge(Math.max(0, live.now() - Date.parse(time)))} ago
              </time>
              {kind !== object.kind && `, ${kind} ${name}`}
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
  const list = async (fields: Record<string, string>): Promise<Event[]> => {
    const fieldSelector = matchFields({ 'involvedObject.namespace': namespace, ...fields })
    const events = clientOf(cluster).resource('v1', 'events', { namespace: '' })
    return (await events.list({ fieldSelector, resourceVersion: '0' }).all()).items
  }
  const [own, uids] = await Promise.all([
    list({ 'involvedObject.kind': object.kind!, 'involvedObject.name': name }),
    dependentUids(cluster, object),
  ])
  const warnings = uids.size > 0 ? await list({ type: 'Warning' }) : []
  return [
    ...own.filter((event) => isAbout(event, object)),
    ...warnings.filter(({ involvedObject }) => uids.has(involvedObject.uid)),
  ].sort(latestFirst)
}

/** A workload's own Events rarely say why it fails. Those of its pods, ReplicaSets and Jobs do. */
async function dependentUids(cluster: Cluster, object: KubeObject): Promise<ReadonlySet<string | undefined>> {
  const rank = WORKLOAD_RESOURCES.findIndex(
    ({ apiVersion, kind }) => apiVersion === object.apiVersion && kind === object.kind,
  )
  const owned = rank < 0 ? [] : WORKLOAD_RESOURCES.slice(rank + 1).filter(({ kind }) => OWNED_KINDS.includes(kind))
  const members = await listMembers(cluster, owned, object.metadata!.namespace)
  return new Set(dependentsOf(object, members).map((each) => each.object.metadata.uid))
}

/** Tells an object from a predecessor with its name. The uid is optional, and a kubelet puts the node's name there. */
function isAbout(event: Event, { metadata }: KubeObject): boolean {
  const { uid, name } = event.involvedObject
  if (uid && uid !== name) return uid === metadata!.uid
  return Date.parse(lastSeen(event)) >= Date.parse(String(metadata!.creationTimestamp))
}

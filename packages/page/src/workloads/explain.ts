import { explainReadiness, KubeClient } from '@freshread/client'
import type { Event, Pod } from '@freshread/client/types'
import type { Workload } from './ownership.ts'

/** Resolves to the reason why a workload is not ready, or to an empty string. */
export type Explain = (workload: Workload) => Promise<string>

/**
 * Runs `explainReadiness` on the objects that the tab has already listed, so that the cause describes the pods in view.
 * Its own lists would wait for a frozen cache, and would make the server read all Events twice for each workload.
 *
 * @param listEvents is called at most once
 */
export function explainer(listEvents: () => Promise<readonly Event[]>): Explain {
  let events: Promise<readonly Event[]> | undefined
  return async (workload) => {
    const lists = listsOf(workload, await (events ??= listEvents()))
    const kube = new KubeClient({
      baseURL: 'https://listed.invalid',
      fetch: async (url) => Response.json({ items: lists[new URL(url).pathname.split('/').at(-1)!] }),
    })
    const { resource, object } = workload.root
    const { namespace } = object.metadata
    return explainReadiness(kube.resource(resource.apiVersion, resource.plural, { namespace }), object)
  }
}

/** The objects that can explain a workload, by resource. `explainReadiness` selects among them by owner and uid. */
function listsOf(
  { root, dependents }: Workload,
  events: readonly Event[],
): Readonly<Record<string, readonly object[]>> {
  const uids = new Set([root, ...dependents].map(({ object }) => object.metadata.uid))
  const objectsOf = (kind: string): readonly object[] =>
    dependents.filter(({ resource }) => resource.kind === kind).map(({ object }) => object)
  return {
    replicasets: objectsOf('ReplicaSet'),
    pods: objectsOf('Pod').filter(
      ({ metadata, status }: Pod) => status?.phase !== 'Succeeded' || metadata?.deletionTimestamp,
    ),
    events: events.filter(
      ({ involvedObject: { uid, kind, namespace } }) =>
        uids.has(uid) || (kind === 'PersistentVolumeClaim' && namespace === root.object.metadata.namespace),
    ),
  }
}

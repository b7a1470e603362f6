import type { Event } from '@freshread/client/types'
import type { Cluster } from '../cluster.ts'
import type { Difference } from '../dashboard-routes.ts'
import { listCached, listMembers } from './cached-lists.ts'
import { explainer } from './explain.ts'
import { healthOf, type Health } from './health.ts'
import { groupByOwner, WORKLOAD_RESOURCES, type Member, type Workload } from './ownership.ts'

export interface WorkloadRow extends Workload, Health {
  /** `Deployment default/web` */
  readonly key: string
  /** Set if the caches show the workload or one of its dependents in an older state. */
  readonly difference: Difference | undefined
}

export interface WorkloadList {
  readonly rows: readonly WorkloadRow[]
  readonly differences: readonly Difference[]
}

/**
 * Lists the workloads from the caches. A watch for each resource would use up the browser's six connections.
 *
 * @param now the server's time
 */
export async function loadWorkloads(cluster: Cluster, now: number): Promise<WorkloadList> {
  const [members, differences] = await Promise.all([
    listMembers(cluster, WORKLOAD_RESOURCES),
    cluster.differences(WORKLOAD_RESOURCES.map(({ name }) => name)),
  ])
  const explain = explainer(() => listCached<Event>(cluster, { apiVersion: 'v1', plural: 'events' }))
  const differenceOf = ({ resource, object }: Member): Difference | undefined =>
    differences[WORKLOAD_RESOURCES.indexOf(resource)]!.get(`${object.metadata.namespace}/${object.metadata.name}`)
  const rows: WorkloadRow[] = []
  // One at a time, because each explanation has a time limit.
  for (const workload of groupByOwner(members)) {
    const { root, dependents } = workload
    rows.push({
      ...workload,
      ...(await healthOf(workload, explain, now)),
      key: `${root.resource.kind} ${root.object.metadata.namespace}/${root.object.metadata.name}`,
      difference: differenceOf(root) ?? (dependents.some(differenceOf) ? 'changed' : undefined),
    })
  }
  return { rows: rows.sort(compare), differences: differences.flatMap((each) => [...each.values()]) }
}

/** Whether a workload is failing, or may be between two crashes. */
export function needsAttention({ state }: Health): boolean {
  return state === 'failing' || state === 'unstable'
}

/** Whether the cluster itself runs a workload. */
export function isSystem({ root }: Workload): boolean {
  return root.object.metadata.namespace === 'kube-system'
}

/** The user's workloads come first, and those that need attention lead each group. */
function compare(a: WorkloadRow, b: WorkloadRow): number {
  const rank = (row: WorkloadRow): number => (isSystem(row) ? 2 : 0) + (needsAttention(row) ? 0 : 1)
  const [first, second] = [a.root.object.metadata, b.root.object.metadata]
  return rank(a) - rank(b) || first.namespace.localeCompare(second.namespace) || first.name.localeCompare(second.name)
}

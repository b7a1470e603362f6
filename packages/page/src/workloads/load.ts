import type { Event } from '@freshread/client/types'
import type { Cluster } from '../cluster.ts'
import type { Difference } from '../dashboard-routes.ts'
import type { ListedResource } from '../objects/resources.ts'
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

/** Lists the workloads from the caches. A watch for each resource would use up the browser's six connections. */
export async function loadWorkloads(cluster: Cluster): Promise<WorkloadList> {
  const list = async <T>(path: string, query = ''): Promise<T[]> =>
    ((await (await cluster.unseen(`${path}?resourceVersion=0${query}`)).json()) as { items: T[] }).items
  const [lists, failedCreates, differences] = await Promise.all([
    Promise.all(
      WORKLOAD_RESOURCES.map(async (resource) =>
        (await list<Member['object']>(pathOf(resource))).map((object) => ({ resource, object })),
      ),
    ),
    list<Event>('/api/v1/events', '&fieldSelector=reason%3DFailedCreate'),
    cluster.differences(WORKLOAD_RESOURCES.map(({ name }) => name)),
  ])
  const differenceOf = ({ resource, object }: Member): Difference | undefined =>
    differences[WORKLOAD_RESOURCES.indexOf(resource)]!.get(`${object.metadata.namespace}/${object.metadata.name}`)
  const rows = groupByOwner(lists.flat()).map((workload): WorkloadRow => {
    const { root, dependents } = workload
    return {
      ...workload,
      ...healthOf(workload, failedCreates),
      key: `${root.resource.kind} ${root.object.metadata.namespace}/${root.object.metadata.name}`,
      difference: differenceOf(root) ?? (dependents.some(differenceOf) ? 'changed' : undefined),
    }
  })
  return { rows: rows.sort(compare), differences: differences.flatMap((each) => [...each.values()]) }
}

function pathOf({ apiVersion, plural }: ListedResource): string {
  return `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}/${plural}`
}

/** Whether the cluster itself runs a workload. */
export function isSystem({ root }: Workload): boolean {
  return root.object.metadata.namespace === 'kube-system'
}

/** The user's workloads come first, and failing ones lead each group. */
function compare(a: WorkloadRow, b: WorkloadRow): number {
  const rank = (row: WorkloadRow): number => (isSystem(row) ? 2 : 0) + (row.state === 'failing' ? 0 : 1)
  const [first, second] = [a.root.object.metadata, b.root.object.metadata]
  return rank(a) - rank(b) || first.namespace.localeCompare(second.namespace) || first.name.localeCompare(second.name)
}

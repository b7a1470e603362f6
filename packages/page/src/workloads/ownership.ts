import type { ObjectMeta } from '@freshread/client/types'
import { listedResource, type ListedResource } from '../objects/resources.ts'

/** The resources that run pods, and pods themselves. */
export const WORKLOAD_RESOURCES: readonly ListedResource[] = [
  ...['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'].map((kind) => resourceOf(kind, 'apps')),
  ...['CronJob', 'Job'].map((kind) => resourceOf(kind, 'batch')),
  resourceOf('Pod'),
]

function resourceOf(kind: string, group?: string): ListedResource {
  return listedResource(group ? `${group}/v1` : 'v1', `${kind.toLowerCase()}s`, kind, true)
}

export interface Member {
  readonly resource: ListedResource
  readonly object: { readonly metadata: ObjectMeta & { readonly name: string; readonly namespace: string } }
}

/** An object that no other workload controls, with its direct and indirect dependents. */
export interface Workload {
  readonly root: Member
  readonly dependents: readonly Member[]
}

/** Groups objects by their topmost controller. An object that a custom resource or a node controls is its own root. */
export function groupByOwner(members: readonly Member[]): readonly Workload[] {
  const byUid = new Map(members.map((member) => [member.object.metadata.uid, member]))
  const rootOf = (member: Member): Member => {
    const uid = member.object.metadata.ownerReferences?.find(({ controller }) => controller)?.uid
    const owner = uid === undefined ? undefined : byUid.get(uid)
    // Owners come first in the list of resources. Ignoring other references rules out cycles.
    return owner && rankOf(owner) < rankOf(member) ? rootOf(owner) : member
  }
  return [...Map.groupBy(members, rootOf)].map(([root, group]) => ({
    root,
    dependents: group.filter((member) => member !== root),
  }))
}

function rankOf({ resource }: Member): number {
  return WORKLOAD_RESOURCES.indexOf(resource)
}

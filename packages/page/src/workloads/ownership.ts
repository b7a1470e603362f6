import type { KubeObject } from '@freshread/client'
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

/** The members that an object controls, directly or through one other member, as a Deployment controls its pods. */
export function dependentsOf(owner: KubeObject, members: readonly Member[]): readonly Member[] {
  const controlledBy = (owners: readonly KubeObject[]): Member[] => {
    const uids = new Set(owners.map(({ metadata }) => metadata!.uid))
    return members.filter(({ object }) =>
      object.metadata.ownerReferences?.some(({ uid, controller }) => controller && uids.has(uid)),
    )
  }
  const direct = controlledBy([owner])
  return [...direct, ...controlledBy(direct.map(({ object }) => object))]
}

/** A workload's pods, or the workload itself if it is a pod. */
export function podsOf({ root, dependents }: Workload): readonly Member[] {
  return [root, ...dependents].filter(({ resource }) => resource.kind === 'Pod')
}

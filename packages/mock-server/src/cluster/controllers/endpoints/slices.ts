import { controllerReference } from '@freshread/client'
import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../../framework/component.ts'
import type { ApiObject, EndpointSlice } from '../../framework/objects.ts'
import { deleteObject, isDeleting } from '../common/metadata.ts'
import { isEquivalent } from '../common/status.ts'
import type { Port } from './backends.ts'

const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by'
const MAX_ENDPOINTS_PER_SLICE = 100

export type Endpoint = NonNullable<EndpointSlice['endpoints']>[number]

/**
 * Endpoints with the same address type and ports, which can therefore share a slice. A group without endpoints gets an
 * empty slice.
 */
export interface EndpointGroup {
  readonly addressType: string
  readonly ports: Port[]
  readonly endpoints: Endpoint[]
}

interface DesiredSlices {
  readonly owner: ApiObject
  readonly manager: string
  readonly labels: Record<string, string>
  readonly groups: readonly EndpointGroup[]
}

/** Creates, updates and deletes the owner's EndpointSlices. */
export async function syncSlices(context: ClusterContext, desired: DesiredSlices): Promise<void> {
  const { owner, manager, groups } = desired
  const { namespace, name, uid } = owner.metadata
  const api = context.api('endpointslices', namespace)
  const labels = { ...desired.labels, 'kubernetes.io/service-name': name, [MANAGED_BY]: manager }
  const existing = context
    .informer('endpointslices')
    .store.byIndex('owner', uid)
    .filter((slice) => slice.metadata.labels?.[MANAGED_BY] === manager && !isDeleting(slice))
  const assignments = groups.flatMap((group) => distribute(group, existing))
  const unused = new Set(existing.filter((slice) => !assignments.some((assignment) => assignment.slice === slice)))

  for (const {
    content,
    slice = [...unused].find(({ addressType }) => addressType === content.addressType),
  } of assignments) {
    if (slice) {
      unused.delete(slice)
      const changed = { ...slice, ...content, metadata: { ...slice.metadata, labels } }
      if (!isEquivalent(changed, slice) || !deepEqual(labels, slice.metadata.labels)) await api.update(changed)
    } else if (!isDeleting(owner)) {
      await api.create({
        metadata: { generateName: `${name}-`, labels, ownerReferences: [controllerReference(owner)] },
        ...content,
      })
    }
  }
  for (const slice of unused) await deleteObject(context, 'endpointslices', slice)
}

/**
 * Assigns endpoints to slices. An existing endpoint stays in its current slice, so that a change to one pod rewrites
 * only one slice.
 */
function distribute(
  group: EndpointGroup,
  existing: readonly EndpointSlice[],
): { content: EndpointGroup; slice?: EndpointSlice }[] {
  if (group.endpoints.length === 0) return [{ content: group }]
  const idOf = ({ addresses, targetRef }: Endpoint): string => `${addresses[0]}/${targetRef?.uid}`
  const unassigned = new Map(group.endpoints.map((endpoint) => [idOf(endpoint), endpoint]))
  const assignments: ReturnType<typeof distribute> = []
  for (const slice of existing) {
    if (slice.addressType !== group.addressType || !isEquivalent(slice.ports, group.ports)) continue
    const endpoints = (slice.endpoints ?? []).flatMap((endpoint) => unassigned.get(idOf(endpoint)) ?? [])
    for (const endpoint of endpoints) unassigned.delete(idOf(endpoint))
    if (endpoints.length > 0) assignments.push({ slice, content: { ...group, endpoints } })
  }
  const rest = [...unassigned.values()]
  for (const { content } of assignments)
    content.endpoints.push(...rest.splice(0, MAX_ENDPOINTS_PER_SLICE - content.endpoints.length))
  while (rest.length > 0)
    assignments.push({ content: { ...group, endpoints: rest.splice(0, MAX_ENDPOINTS_PER_SLICE) } })
  return assignments
}

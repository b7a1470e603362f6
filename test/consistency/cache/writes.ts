import { type CallLimits, KubeError, type ResourceClient, evictPod } from '@freshread/client'
import type { Write } from './journal.ts'
import type { Subject } from './objects.ts'
import type { WriteStep } from './step.ts'

/**
 * Replaces a write that would fail: a create of an existing object becomes a delete, and a write to a missing one a
 * create.
 */
export function succeeding(step: WriteStep, exists: boolean): WriteStep {
  if (step.how.startsWith('create') !== exists) return step
  return { ...step, how: exists ? 'delete' : 'create' }
}

export function outcomeOf(error: unknown, { how }: WriteStep): Write['outcome'] {
  const code = error instanceof KubeError ? error.code : undefined
  if (code === 404 || code === 409) return 'refused'
  return (code === undefined || code >= 500) && how !== 'dry-run conflict' ? 'unknown' : 'harmless'
}

export async function send(
  resource: ResourceClient<Subject>,
  step: WriteStep,
  limits: CallLimits,
): Promise<Subject | Subject[]> {
  const { name } = step.target
  const isPod = resource.name === 'pods'
  const labels = { app: step.selected ? 'web' : 'db' }
  const spec = isPod ? { spec: { containers: [{ name: 'main', image: 'app' }] } } : {}
  const phase = step.selected ? 'Pending' : 'Running'
  const outdated = { metadata: { resourceVersion: '1' } }
  switch (step.how) {
    case 'create':
      return resource.create({ metadata: { name, labels }, ...spec }, limits)
    case 'create with finalizer':
      return resource.create({ metadata: { name, labels, finalizers: ['example.com/keep'] }, ...spec }, limits)
    case 'relabel':
      return resource.patch(name, { metadata: { labels } }, 'merge', limits)
    case 'set phase':
      return isPod
        ? resource.status.patch(name, { status: { phase } }, 'merge', limits)
        : resource.patch(name, { data: { phase } }, 'merge', limits)
    case 'patch nothing':
      return resource.patch(name, {}, 'merge', limits)
    case 'remove finalizers':
      return resource.patch(name, { metadata: { finalizers: null } }, 'merge', limits)
    case 'conflict':
      return resource.patch(name, outdated)
    case 'dry-run conflict':
      return resource.patch(name, outdated, 'merge', { dryRun: 'All' })
    case 'evict':
      return isPod ? evictPod(resource, name).then(() => ({})) : (resource.delete(name) as Promise<Subject>)
    case 'delete':
      return resource.delete(name, limits) as Promise<Subject>
    case 'delete collection':
      return (await resource.deleteCollection({ labelSelector: `app=${labels.app}` })).items
  }
}

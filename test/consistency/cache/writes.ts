import { KubeError, type ResourceClient, type Status, evictPod } from '@freshread/client'
import { Bounds, type Model } from './model.ts'
import { type Subject, keyOf, keysIn } from './objects.ts'
import type { WriteStep } from './script.ts'

interface WriteResult {
  readonly outcome: string
  readonly bounds: Bounds
  /** The server returned 404 or 409, so it changed nothing. */
  readonly wasRefused: boolean
}

/** Sends a write, and returns the bounds that its outcome sets. */
export async function write(all: ResourceClient<Subject>, step: WriteStep, model: Model): Promise<WriteResult> {
  const sentAt = model.revision
  const keys = step.how === 'delete collection' ? keysIn(step.target) : [keyOf(step.target)]
  try {
    const results = [await send(all.in(step.target.namespace), step)].flat()
    const bounds = results.map((result): [string, number] => {
      const key = result.metadata?.name ? keyOf(result.metadata) : keys[0]!
      return [key, revisionOfEffect(step, result, key, sentAt, model)]
    })
    return { outcome: `ok ${bounds.join(' ')}`, bounds: new Bounds(bounds), wasRefused: false }
  } catch (error) {
    const code = error instanceof KubeError ? error.code : undefined
    const wasRefused = code === 404 || code === 409
    const isUnknown = (code === undefined || code >= 500) && step.how !== 'dry-run conflict'
    const revision = isUnknown ? model.revision : wasRefused ? sentAt : 0
    return { outcome: String(code ?? error), bounds: new Bounds(keys.map((key) => [key, revision])), wasRefused }
  }
}

function revisionOfEffect({ how }: WriteStep, result: Subject, key: string, sentAt: number, model: Model): number {
  const {
    uid = (result as Status).details?.uid,
    resourceVersion,
    deletionTimestamp,
    finalizers,
  } = result.metadata ?? {}
  const isFinalized = how !== 'delete collection' && deletionTimestamp && !finalizers?.length
  if (!isFinalized && !/delete|evict/.test(how)) return Number(resourceVersion)
  const existedAt = model.firstRevision(key, sentAt, (object) => !!object && (!uid || object.metadata?.uid === uid))
  const isDeleted = (object: Subject | undefined): boolean =>
    !object || Boolean(!isFinalized && object.metadata?.deletionTimestamp && object.metadata.finalizers?.length)
  return model.firstRevision(key, existedAt ?? sentAt, isDeleted) ?? sentAt
}

async function send(resource: ResourceClient<Subject>, step: WriteStep): Promise<Subject | Subject[]> {
  const { name } = step.target
  const isPod = resource.name === 'pods'
  const labels = { app: step.selected ? 'web' : 'db' }
  const spec = isPod ? { spec: { containers: [{ name: 'main', image: 'app' }] } } : {}
  const phase = step.selected ? 'Pending' : 'Running'
  const outdated = { metadata: { resourceVersion: '1' } }
  switch (step.how) {
    case 'create':
      return resource.create({ metadata: { name, labels }, ...spec })
    case 'create with finalizer':
      return resource.create({ metadata: { name, labels, finalizers: ['example.com/keep'] }, ...spec })
    case 'relabel':
      return resource.patch(name, { metadata: { labels } })
    case 'set phase':
      return isPod ? resource.status.patch(name, { status: { phase } }) : resource.patch(name, { data: { phase } })
    case 'patch nothing':
      return resource.patch(name, {})
    case 'remove finalizers':
      return resource.patch(name, { metadata: { finalizers: null } })
    case 'conflict':
      return resource.patch(name, outdated)
    case 'dry-run conflict':
      return resource.patch(name, outdated, 'merge', { dryRun: 'All' })
    case 'evict':
      return isPod ? evictPod(resource, name).then(() => ({})) : (resource.delete(name) as Promise<Subject>)
    case 'delete':
      return resource.delete(name) as Promise<Subject>
    case 'delete collection':
      return (await resource.deleteCollection({ labelSelector: `app=${labels.app}` })).items
  }
}

import { controllerReference } from '@freshread/client'
import { deepEqual, parseInt64 } from '@freshread/core/apiserver'
import type { Deployment, Draft, ReplicaSet } from '../../framework/objects.ts'
import { excess } from '../common/counts.ts'
import { isDeleting } from '../common/metadata.ts'
import { nameWithHash, templateHash, type PodTemplate } from '../common/pod-template.ts'
import { DESIRED_REPLICAS, MAX_REPLICAS, maxReplicas, nextCurrentSize, sizeOf, type Rollout } from './strategy.ts'

export const REVISION = 'deployment.kubernetes.io/revision'
const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history'
const MAX_HISTORY_LENGTH = 2000
const HASH_LABEL = 'pod-template-hash'
const NOT_INHERITED = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
])

/** Parses the revision annotation as an int64. A missing or invalid annotation counts as 0. */
export function revisionOf(object: Deployment | ReplicaSet | undefined): bigint {
  try {
    return parseInt64(object?.metadata.annotations?.[REVISION] ?? '0')
  } catch {
    return 0n
  }
}

export function hasTemplateOf(deployment: Deployment, replicaSet: ReplicaSet): boolean {
  return deepEqual(withHash(deployment.spec.template, ''), withHash(replicaSet.spec.template!, ''))
}

function withHash(template: PodTemplate, hash: string): PodTemplate {
  return {
    ...template,
    metadata: { ...template.metadata, labels: { ...template.metadata?.labels, [HASH_LABEL]: hash } },
  }
}

export function sizeAnnotations(deployment: Deployment): Record<string, string> {
  return { [DESIRED_REPLICAS]: String(sizeOf(deployment)), [MAX_REPLICAS]: String(maxReplicas(deployment)) }
}

/**
 * Returns the annotations for the current ReplicaSet. The ReplicaSet inherits the Deployment's annotations, and always
 * gets the highest revision number, even after a rollback.
 */
export function currentAnnotations({ deployment, current, old }: Rollout): Record<string, string> {
  const inherited = Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => !NOT_INHERITED.has(key))
  const annotations = { ...current?.metadata.annotations, ...Object.fromEntries(inherited) }
  const previous = revisionOf(current)
  const highest = old.map(revisionOf).reduce((a, b) => (a > b ? a : b), 0n)
  const next = BigInt.asIntN(64, highest + 1n)
  if (previous >= next) return annotations
  const history = [...(annotations[REVISION_HISTORY]?.split(',') ?? []), previous]
  while (history.join().length > MAX_HISTORY_LENGTH) history.shift()
  return { ...annotations, [REVISION]: String(next), ...(previous > 0 && { [REVISION_HISTORY]: history.join() }) }
}

export function newReplicaSet(rollout: Rollout): Draft<ReplicaSet> {
  const { deployment } = rollout
  const { selector, minReadySeconds = 0 } = deployment.spec
  const hash = templateHash(deployment.spec.template, deployment.status.collisionCount)
  const template = withHash(deployment.spec.template, hash)
  return {
    metadata: {
      name: nameWithHash(deployment, hash),
      labels: { ...template.metadata?.labels },
      annotations: { ...currentAnnotations(rollout), ...sizeAnnotations(deployment) },
      ownerReferences: [controllerReference(deployment)],
    },
    spec: {
      replicas: nextCurrentSize(rollout),
      minReadySeconds,
      selector: { ...selector, matchLabels: { ...selector.matchLabels, [HASH_LABEL]: hash } },
      template,
    },
  }
}

/** Whether the ReplicaSet is scaled to zero, and its status is up to date and reports no active pods. */
export function isScaledToZero({ metadata, spec, status }: ReplicaSet): boolean {
  return !spec.replicas && !status.replicas && status.observedGeneration === metadata.generation
}

/** Returns the old ReplicaSets that exceed `revisionHistoryLimit` and are scaled to zero. */
export function expiredReplicaSets({ deployment, old }: Rollout): ReplicaSet[] {
  const history = old.filter((replicaSet) => !isDeleting(replicaSet))
  return excess(history, deployment.spec.revisionHistoryLimit ?? Infinity).filter(isScaledToZero)
}

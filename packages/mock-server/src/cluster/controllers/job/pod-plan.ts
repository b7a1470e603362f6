import type { Container, Job, Pod } from '../../framework/objects.ts'
import { excess } from '../common/counts.ts'
import { BURST_REPLICAS } from '../common/pod-control.ts'
import { podFromTemplate, type PodDraft } from '../common/pod-template.ts'
import { inDeletionOrder, isPodActive, isPodTerminating } from '../common/pods.ts'
import { indexRetryTime, type Backoff } from './backoff.ts'
import { isFailureIgnored } from './failure-policy.ts'
import { IndexSet } from './index-set.ts'
import {
  COMPLETION_INDEX,
  completionIndex,
  earlierFailures,
  FAILURE_COUNT,
  IGNORED_FAILURE_COUNT,
  isIndexed,
  TRACKING_FINALIZER,
} from './job-state.ts'
import type { Tally } from './tally.ts'

const MAX_GENERATE_NAME_LENGTH = 58

function desiredActive({ spec }: Job, { succeeded }: Tally, active: number): number {
  const { suspend, parallelism = 1, completions } = spec
  if (suspend) return 0
  // A Job without `completions` processes a work queue. Once a pod succeeds, the queue is empty, so start no more pods.
  if (completions === undefined) return succeeded > 0 ? active : parallelism
  return Math.max(0, Math.min(parallelism, completions - succeeded))
}

/** Returns the active pods to delete, because they exceed the parallelism or have an invalid or duplicate index. */
export function surplusPods(job: Job, pods: readonly Pod[], tally: Tally): Pod[] {
  const active = inDeletionOrder(pods.filter(isPodActive))
  if (isIndexed(job)) {
    const byIndex = Map.groupBy(active, (pod) => completionIndex(job, pod))
    const invalid = [...byIndex].flatMap(([index, group]) => excess(group, index === undefined ? 0 : 1))
    if (invalid.length > 0) return invalid
  }
  return excess(active, desiredActive(job, tally, active.length))
}

/** Returns the pods to create, each with the time at which its backoff ends. */
export function missingPods(
  job: Job,
  pods: readonly Pod[],
  tally: Tally,
  backoff: Backoff,
): { draft: PodDraft; notBefore: number }[] {
  const { podReplacementPolicy, backoffLimitPerIndex, completions = 0 } = job.spec
  const active = pods.filter(isPodActive)
  const occupying = podReplacementPolicy === 'Failed' ? [...active, ...pods.filter(isPodTerminating)] : active
  const count = Math.min(BURST_REPLICAS, desiredActive(job, tally, active.length) - occupying.length)
  if (!isIndexed(job)) return Array.from({ length: count }, () => ({ draft: newPod(job), notBefore: backoff.retryAt }))

  const used = [
    String(tally.completedIndexes),
    String(tally.failedIndexes),
    ...occupying.map((pod) => completionIndex(job, pod)),
  ]
  const indexes = new IndexSet(used, completions).firstMissing(count).filter((index) => index < completions)
  return indexes.map((index) => {
    const draft = newIndexedPod(job, index)
    if (backoffLimitPerIndex === undefined) return { draft, notBefore: backoff.retryAt }
    const replaced = tally.awaitingRetry.get(index)
    Object.assign(draft.metadata.annotations, failureAnnotations(job, replaced))
    return { draft, notBefore: indexRetryTime(replaced) }
  })
}

function newPod(job: Job): PodDraft {
  const pod = podFromTemplate(job, job.spec.template)
  if (!pod.metadata.finalizers.includes(TRACKING_FINALIZER)) pod.metadata.finalizers.push(TRACKING_FINALIZER)
  return pod
}

function newIndexedPod(job: Job, index: number): PodDraft {
  const { metadata, spec } = newPod(job)
  const suffix = `-${index}-`
  metadata.generateName = job.metadata.name.slice(0, MAX_GENERATE_NAME_LENGTH - suffix.length) + suffix
  metadata.labels[COMPLETION_INDEX] = String(index)
  metadata.annotations[COMPLETION_INDEX] = String(index)
  spec.hostname = `${job.metadata.name}-${index}`
  spec.containers = spec.containers.map(withIndexVariable)
  if (spec.initContainers) spec.initContainers = spec.initContainers.map(withIndexVariable)
  return { metadata, spec }
}

function withIndexVariable(container: Container): Container {
  const { env = [] } = container
  const variable = {
    name: 'JOB_COMPLETION_INDEX',
    valueFrom: { fieldRef: { fieldPath: `metadata.labels['${COMPLETION_INDEX}']` } },
  }
  return env.some(({ name }) => name === variable.name) ? container : { ...container, env: [...env, variable] }
}

function failureAnnotations(job: Job, replaced: Pod | undefined): Record<string, string> {
  if (!replaced) return { [FAILURE_COUNT]: '0' }
  let { counted, ignored } = earlierFailures(replaced)
  if (isFailureIgnored(job, replaced)) ignored++
  else counted++
  return { [FAILURE_COUNT]: String(counted), ...(ignored > 0 && { [IGNORED_FAILURE_COUNT]: String(ignored) }) }
}

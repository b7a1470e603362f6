import { isPodTerminal, type Job, type Pod } from '../../framework/objects.ts'
import { sumOf } from '../common/counts.ts'
import { isPodActive } from '../common/pods.ts'
import { matchFailurePolicy } from './failure-policy.ts'
import { IndexSet } from './index-set.ts'
import { hasFailed } from './job-state.ts'
import type { Tally } from './tally.ts'

/** How a Job will end once its pods have stopped. */
export interface Outcome {
  readonly type: 'SuccessCriteriaMet' | 'FailureTarget'
  readonly reason: string
  readonly message: string
}

const failure = (reason: string, message: string): Outcome => ({ type: 'FailureTarget', reason, message })
const success = (reason: string, message: string): Outcome => ({ type: 'SuccessCriteriaMet', reason, message })

export function outcomeOf(job: Job, pods: readonly Pod[], tally: Tally, now: number): Outcome | undefined {
  for (const { type, status, reason = '', message = '' } of job.status.conditions ?? []) {
    if (status === 'True' && (type === 'SuccessCriteriaMet' || type === 'FailureTarget'))
      return { type, reason, message }
  }
  return failureOf(job, pods, tally, now) ?? successOf(job, pods, tally)
}

/** Returns the time at which `activeDeadlineSeconds` expires, or `Infinity`. */
export function activeDeadline({ spec, status }: Job): number {
  if (spec.suspend || !status.startTime) return Infinity
  return Date.parse(status.startTime) + (spec.activeDeadlineSeconds ?? Infinity) * 1000
}

function failureOf(job: Job, pods: readonly Pod[], tally: Tally, now: number): Outcome | undefined {
  const { backoffLimit = Infinity, maxFailedIndexes = Infinity, completions = 0 } = job.spec
  for (const pod of pods) {
    const match = hasFailed(job, pod) ? matchFailurePolicy(job, pod) : undefined
    if (match?.action === 'FailJob') return failure('PodFailurePolicy', match.message)
  }
  if (tally.failed > backoffLimit || restartsOf(job, pods) >= Math.max(1, backoffLimit)) {
    return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit')
  }
  if (now >= activeDeadline(job)) return failure('DeadlineExceeded', 'Job was active longer than specified deadline')
  const failedIndexes = tally.failedIndexes.size
  if (failedIndexes > maxFailedIndexes) {
    return failure('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes')
  }
  if (failedIndexes > 0 && failedIndexes + tally.succeeded >= completions)
    return failure('FailedIndexes', 'Job has failed indexes')
  return undefined
}

function restartsOf({ spec }: Job, pods: readonly Pod[]): number {
  if (spec.template.spec?.restartPolicy !== 'OnFailure') return 0
  const containers = pods
    .filter((pod) => !isPodTerminal(pod))
    .flatMap(({ status }) => [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
  return sumOf(containers, ({ restartCount }) => restartCount)
}

function successOf({ spec }: Job, pods: readonly Pod[], { succeeded, completedIndexes }: Tally): Outcome | undefined {
  const { completions = 1, successPolicy } = spec
  const matched = (successPolicy?.rules ?? []).findIndex(
    ({ succeededIndexes = `0-${completions}`, succeededCount }) => {
      const required = new IndexSet([succeededIndexes], completions).size
      const union = new IndexSet([succeededIndexes, String(completedIndexes)], completions).size
      return succeeded > 0 && required + succeeded - union >= (succeededCount ?? required)
    },
  )
  if (matched >= 0) return success('SuccessPolicy', `Matched rules at index ${matched}`)
  if (succeeded < completions || pods.some(isPodActive)) return undefined
  return success('CompletionsReached', 'Reached expected number of succeeded pods')
}

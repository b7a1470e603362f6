import type { PodFailurePolicyRule as Rule } from '@freshread/client/types'
import { keyOf, type Job, type Pod } from '../../framework/objects.ts'

/** Returns the action of the first `podFailurePolicy` rule that matches a failed pod, with a message. */
export function matchFailurePolicy({ spec }: Job, pod: Pod): { action: string; message: string } | undefined {
  for (const [index, rule] of (spec.podFailurePolicy?.rules ?? []).entries()) {
    const cause = matchExitCodes(rule, pod) ?? matchConditions(rule, pod)
    if (cause) return { action: rule.action, message: `${cause} matching ${rule.action} rule at index ${index}` }
  }
  return undefined
}

export function isFailureIgnored(job: Job, pod: Pod): boolean {
  return matchFailurePolicy(job, pod)?.action === 'Ignore'
}

function matchExitCodes({ onExitCodes }: Rule, pod: Pod): string | undefined {
  if (!onExitCodes) return undefined
  const { containerName, operator, values } = onExitCodes
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status
  for (const { name, state } of [...containerStatuses, ...initContainerStatuses]) {
    const exitCode = state?.terminated?.exitCode
    if (exitCode && (containerName ?? name) === name && values.includes(exitCode) === (operator === 'In')) {
      return `Container ${name} for pod ${keyOf(pod)} failed with exit code ${exitCode}`
    }
  }
  return undefined
}

function matchConditions({ onPodConditions }: Rule, pod: Pod): string | undefined {
  const match = pod.status.conditions?.find(({ type, status }) =>
    onPodConditions?.some((pattern) => pattern.type === type && pattern.status === status),
  )
  return match && `Pod ${keyOf(pod)} has condition ${match.type}`
}

import { groupKindOf } from '../../api/apply/identity.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { codedError } from '../../lib/coded-error.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isExpiredJob } from '../status/expired-job.ts'
import { isPods, isWorkloads } from '../status/failure-cause.ts'
import { describeJob, describeState } from '../status/object-state.ts'
import { readinessOf } from '../status/readiness.ts'
import type { RolloutStatus } from '../status/rollout-status.ts'
import type { WaitGoal } from './tracked-object.ts'
import { jobGoal, rolloutGoal } from './wait-for.ts'

export interface ReadyGoal extends WaitGoal<KubeObject> {
  describeProgress(object: KubeObject): string
  /** Once ready, the object stays ready, even if it is then deleted. */
  readonly isFinal: boolean
  /** A controller may well make the object unready again, so it is watched while others are pending. */
  readonly isVolatile: boolean
}

/** The goal of one object of `waitForManifests`. Jobs and rollouts have the goal of their own wait, with its errors. */
export function readyGoal(resource: ResourceClient, manifest: KubeObject, timeoutMs: number | undefined): ReadyGoal {
  const isJob = groupKindOf(manifest) === 'Job.batch'
  const statusOf = readinessOf(manifest)
  const describe = (object: KubeObject): string => statusOf(object).detail
  // A pod's errors get its problem from the diagnosis.
  const goal = isJob
    ? jobGoal()
    : isWorkloads(resource)
      ? rolloutGoal(resource, timeoutMs, statusOf)
      : statusGoal(statusOf, isPods(resource) ? describeState : describe)
  return {
    ...goal,
    describeProgress: isJob ? describeJob : describe,
    isFinal: isJob,
    isVolatile: isPods(resource) || resource.apiVersion === 'apps/v1' || isCustomGroup(resource.apiVersion),
    isMet(object, wait) {
      if (object?.metadata?.deletionTimestamp && !isExpiredJob(object)) {
        const problem = `${wait.diagnosis.subject} cannot become ready, because it is being deleted`
        throw codedError('ERR_OBJECT_DELETED', `${problem}. Apply it again when it is gone`)
      }
      return goal.isMet(object, wait)
    },
  }
}

function statusGoal(
  statusOf: (object: KubeObject) => RolloutStatus,
  describe: (object: KubeObject) => string,
): WaitGoal<KubeObject> {
  return {
    description: 'to be ready',
    mustExist: true,
    isMet(object, { diagnosis }) {
      if (!object) throw codedError('ERR_OBJECT_DELETED', `${diagnosis.subject} was deleted during the wait`)
      const { phase } = statusOf(object)
      if (phase !== 'failed') return phase === 'complete'
      throw diagnosis.explained(codedError('ERR_OBJECT_FAILED', `${diagnosis.subject} failed (${describe(object)})`))
    },
    describeState: describe,
  }
}

function isCustomGroup(apiVersion: string): boolean {
  return /\..*\//.test(apiVersion) && !apiVersion.includes('.k8s.io/')
}

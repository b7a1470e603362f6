import {
  Controller,
  type KubeCache,
  type KubeClient,
  controllerOf,
  findCondition,
  generationChanged,
  isConflict,
  isNotFound,
  setControllerReference,
} from '@freshread/client'
import type { ObjectOf } from '@freshread/client/extension'
import type { Job } from '@freshread/client/types'
import { CronJob } from './cronjob.ts'
import { latestRun, nextRun } from './schedule.ts'

type CronJobObject = ObjectOf<typeof CronJob>

const MANAGED_BY = 'app.kubernetes.io/managed-by'
const MANAGER = 'cronjobs'
const SCHEDULED_AT = 'batch.example.com/scheduled-at'

/** Creates a Job whenever a CronJob is due, and deletes old Jobs. */
export function cronJobController(kube: KubeClient, cache: KubeCache): Controller<CronJobObject> {
  const { clock } = kube.session.options
  const cronJobs = CronJob.client(kube)
  const jobs = kube.resource('batch/v1', 'jobs')
  const owned = cache.of(jobs, {
    labelSelector: `${MANAGED_BY}=${MANAGER}`,
    indexes: { owner: (job) => [controllerOf(job)?.uid ?? ''] },
  })

  async function reconcile(cronJob: CronJobObject, { signal }: { signal: AbortSignal }) {
    const { spec, metadata: { uid = '', namespace = '' } = {} } = cronJob
    async function remove({ metadata: { name = '', uid = '' } = {} }: Job) {
      // The view can be out of date, and someone may have given the name to a new Job.
      const options = { preconditions: { uid }, propagationPolicy: 'Background', signal } as const
      await jobs
        .in(namespace)
        .delete(name, options)
        .catch((error: unknown) => {
          if (!isNotFound(error) && !isConflict(error)) throw error
        })
    }
    // A view can wait for a lagging cache. The signal ends that wait when the operator stops.
    const children = await owned.byIndex('owner', uid, { signal })
    children.sort((a, b) => scheduledAt(b) - scheduledAt(a))
    let active = children.filter((job) => !has(job, 'Complete') && !has(job, 'Failed'))
    // The newest Job may be ahead of the status after a crash, and the history limits may have deleted it.
    let lastRun = Math.max(timeOf(cronJob.status?.lastScheduleTime), ...children.slice(0, 1).map(scheduledAt))

    const now = clock.now()
    const run = latestRun(spec.schedule, now)
    const isPaused = spec.suspend || cronJob.metadata.deletionTimestamp !== undefined
    const isDue = !isPaused && run > Math.max(lastRun, timeOf(cronJob.metadata.creationTimestamp))
    const isTooLate = now - run > (spec.startingDeadlineSeconds ?? Infinity) * 1000
    const isBlocked = spec.concurrencyPolicy === 'Forbid' && active.length > 0
    if (isDue && !isTooLate && !isBlocked) {
      if (spec.concurrencyPolicy === 'Replace') {
        await Promise.all(active.map(remove))
        active = []
      }
      active.unshift(await jobs.create(jobOf(cronJob, run), { signal }))
      lastRun = run
    }

    const status = { active: active.map(nameOf), ...(lastRun > 0 && { lastScheduleTime: timestampOf(lastRun) }) }
    await cronJobs.status.apply({ ...cronJob, status }, { fieldManager: MANAGER, force: true, signal })

    const succeeded = children.filter((job) => has(job, 'Complete')).slice(spec.successfulJobsHistoryLimit)
    const failed = children.filter((job) => has(job, 'Failed')).slice(spec.failedJobsHistoryLimit)
    await Promise.all([...succeeded, ...failed].map(remove))
    return { requeueAfterMs: isPaused ? Infinity : nextRun(spec.schedule, now) - clock.now() }
  }

  return new Controller({ for: cache.of(cronJobs), predicate: generationChanged, reconcile }).owns(owned)
}

function jobOf(cronJob: CronJobObject, run: number): Job {
  const { metadata, spec } = cronJob.spec.jobTemplate
  return setControllerReference(cronJob, {
    metadata: {
      // The same run always gets the same name, so it cannot start twice.
      name: `${nameOf(cronJob)}-${run / 60_000}`,
      namespace: cronJob.metadata.namespace ?? '',
      labels: { ...metadata?.labels, [MANAGED_BY]: MANAGER },
      annotations: { ...metadata?.annotations, [SCHEDULED_AT]: timestampOf(run) },
    },
    ...(spec && { spec }),
  })
}

const nameOf = ({ metadata }: Job | CronJobObject) => metadata?.name ?? ''
const has = (job: Job, condition: string) => findCondition(job, condition)?.status === 'True'
const scheduledAt = (job: Job) => timeOf(job.metadata?.annotations?.[SCHEDULED_AT])
const timeOf = (timestamp: string | null | undefined) => Date.parse(timestamp ?? '') || 0
const timestampOf = (time: number) => new Date(time).toISOString().replace('.000', '')

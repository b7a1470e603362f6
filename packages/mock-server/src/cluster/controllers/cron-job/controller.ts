import { controllerOf, controllerReference, isConditionTrue } from '@freshread/client'
import { parseCron } from '../../../apiserver/registry/validation/cron.ts'
import { formatTime } from '../../../lib/format-time.ts'
import type { ClusterContext } from '../../framework/component.ts'
import { ignoreStatus } from '../../framework/errors.ts'
import type { CronJob, Draft, Job } from '../../framework/objects.ts'
import { excess } from '../common/counts.ts'
import { byCreation, deleteObject, isDeleting, objectReference } from '../common/metadata.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { failureMessage, updateStatus } from '../common/status.ts'
import { isJobFinished } from '../job/job-state.ts'
import { Schedule } from './schedule.ts'

export function cronJobController(context: ClusterContext): void {
  const component = 'cronjob-controller'
  const recorder = context.recorder({ component })
  const jobInformer = context.informer('jobs')
  reconcileEach(context, component, 'cronjobs', sync).owns(jobInformer)

  async function sync(cached: CronJob): Promise<number | void> {
    const { uid } = cached.metadata
    const jobs = jobInformer.store.byIndex('owner', uid).filter((job) => controllerOf(job)?.uid === uid)
    const cronJob = await observeJobs(cached, jobs)
    for (const job of expiredJobs(cronJob, jobs)) await deleteJob(cronJob, job)

    const { spec, status, metadata } = cronJob
    const cron = parseCron(spec.schedule)
    if (spec.suspend || isDeleting(cronJob) || typeof cron === 'string') return
    const schedule = new Schedule(cron, spec.timeZone)
    const now = context.clock.now()
    const previous = Date.parse(status.lastScheduleTime ?? metadata.creationTimestamp)
    const due = schedule.latest(previous, now)
    if (due !== undefined && now - due <= (spec.startingDeadlineSeconds ?? Infinity) * 1000)
      await startJob(cronJob, jobs, due)
    return schedule.next(due ?? previous)
  }

  async function observeJobs(cronJob: CronJob, jobs: readonly Job[]): Promise<CronJob> {
    const byUid = new Map(jobs.map((job) => [job.metadata.uid, job]))
    const active = cronJob.status.active?.filter(({ name, uid = '' }) => {
      const job = byUid.get(uid)
      if (job && !isJobFinished(job)) return true
      const condition = job && isConditionTrue(job, 'Complete') ? 'Complete' : 'Failed'
      if (job) recorder.normal(cronJob, 'SawCompletedJob', `Saw completed job: ${name}, condition: ${condition}`)
      else recorder.normal(cronJob, 'MissingJob', `Active job went missing: ${name}`)
      return false
    })
    const successes = [cronJob.status.lastSuccessfulTime, ...jobs.map(({ status }) => status.completionTime)]
    return updateStatus(context, 'cronjobs', cronJob, {
      active,
      lastSuccessfulTime: successes.filter(Boolean).sort().at(-1),
    })
  }

  async function startJob(cronJob: CronJob, jobs: readonly Job[], due: number): Promise<void> {
    let { active = [] } = cronJob.status
    if (cronJob.spec.concurrencyPolicy === 'Forbid' && active.length > 0) {
      return recorder.normal(
        cronJob,
        'JobAlreadyActive',
        'Not starting job because prior execution is running and concurrency policy is Forbid',
      )
    }
    if (cronJob.spec.concurrencyPolicy === 'Replace') {
      for (const job of jobs) if (active.some(({ uid }) => uid === job.metadata.uid)) await deleteJob(cronJob, job)
      active = []
    }
    const draft = newJob(cronJob, due)
    // Reuse the Job if an earlier reconcile created it but then failed to update the CronJob's status.
    const job = jobs.find(({ metadata }) => metadata.name === draft.metadata.name) ?? (await createJob(cronJob, draft))
    if (!job) return
    await updateStatus(context, 'cronjobs', cronJob, {
      active: [...active.filter(({ uid }) => uid !== job.metadata.uid), objectReference(job)],
      lastScheduleTime: formatTime(due),
    })
  }

  async function createJob(cronJob: CronJob, draft: Draft<Job>): Promise<Job | undefined> {
    try {
      const job = await context.api('jobs', cronJob.metadata.namespace).create(draft).catch(ignoreStatus(409))
      if (job) recorder.normal(cronJob, 'SuccessfulCreate', `Created job ${job.metadata.name}`)
      return job
    } catch (error) {
      recorder.warning(cronJob, 'FailedCreate', `Error creating job: ${failureMessage(error)}`)
      throw error
    }
  }

  async function deleteJob(cronJob: CronJob, job: Job): Promise<void> {
    if (await deleteObject(context, 'jobs', job))
      recorder.normal(cronJob, 'SuccessfulDelete', `Deleted job ${job.metadata.name}`)
  }
}

function expiredJobs({ spec }: CronJob, jobs: readonly Job[]): Job[] {
  const history = (type: string): Job[] =>
    jobs.filter((job) => isConditionTrue(job, type) && !isDeleting(job)).sort(byCreation)
  return [
    ...excess(history('Complete'), spec.successfulJobsHistoryLimit ?? Infinity),
    ...excess(history('Failed'), spec.failedJobsHistoryLimit ?? Infinity),
  ]
}

/**
 * Builds the Job for one run. The Job's name contains the scheduled minute, so that the same run cannot start twice.
 */
function newJob(cronJob: CronJob, due: number): Draft<Job> {
  const { metadata, spec } = cronJob.spec.jobTemplate
  return {
    metadata: {
      name: `${cronJob.metadata.name}-${Math.floor(due / 60_000)}`,
      labels: { ...metadata?.labels },
      annotations: { ...metadata?.annotations, 'batch.kubernetes.io/cronjob-scheduled-timestamp': formatTime(due) },
      ownerReferences: [controllerReference(cronJob)],
    },
    spec: spec!,
  }
}

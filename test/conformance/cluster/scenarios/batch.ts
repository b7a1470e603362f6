import type { ScenarioRun, Scenarios } from '../scenario.ts'
import { job, labels } from './specs.ts'

/** Makes one run of the CronJob overdue, regardless of today's date. */
async function missRun(run: ScenarioRun, month: number): Promise<void> {
  await run.patchSpec('cronjobs', 'task', { schedule: `0 0 2 ${month} *`, suspend: true })
  await run.api('cronjobs').status.patch('task', { status: { lastScheduleTime: '2020-01-01T00:00:00Z' } })
  await run.patchSpec('cronjobs', 'task', { suspend: false })
}

function cronJob(script: string, spec: object): object {
  return { schedule: '0 0 2 1 *', jobTemplate: { metadata: { labels }, spec: job(script) }, ...spec }
}

const INDEXED = { completionMode: 'Indexed', completions: 2, parallelism: 2 }

export const batch: Scenarios = {
  async 'job-parallel'(run) {
    await run.create('jobs', 'task', job('exit 0', { completions: 3, parallelism: 2 }))
    await run.check('complete')
  },

  async 'job-work-queue'(run) {
    await run.create('jobs', 'task', job('exit 0', { parallelism: 2 }))
    await run.check('complete')
  },

  async 'job-indexed'(run) {
    await run.create('jobs', 'task', job('exit 0', { ...INDEXED, completions: 3 }))
    await run.check('complete')
  },

  async 'job-backoff-limit'(run) {
    await run.create('jobs', 'task', job('exit 3', { backoffLimit: 1 }))
    await run.check('failed', { afterSeconds: 14 })
  },

  async 'job-restart-on-failure'(run) {
    await run.create('jobs', 'task', job('exit 3', { backoffLimit: 1 }, 'OnFailure'))
    await run.check('failed', { afterSeconds: 14 })
  },

  async 'job-deadline'(run) {
    await run.create('jobs', 'task', job('sleep 3000', { activeDeadlineSeconds: 5 }))
    await run.check('failed', { afterSeconds: 6 })
  },

  async 'job-suspend'(run) {
    await run.create('jobs', 'task', job('sleep 3000', { suspend: true, parallelism: 2 }))
    await run.check('created suspended')
    await run.patchSpec('jobs', 'task', { suspend: false })
    await run.check('resumed')
    await run.patchSpec('jobs', 'task', { parallelism: 1 })
    await run.check('scaled down')
    await run.patchSpec('jobs', 'task', { suspend: true })
    await run.check('suspended')
  },

  async 'job-ttl'(run) {
    await run.create('jobs', 'task', job('exit 0', { ttlSecondsAfterFinished: 25 }))
    await run.check('complete')
    await run.check('deleted', { afterSeconds: 25 })
  },

  async 'job-pod-deleted'(run) {
    await run.create('jobs', 'task', job('sleep 3000'))
    await run.settle()
    await run.api('pods').delete(await run.firstPod())
    await run.check('replaced', { afterSeconds: 12 })
  },

  async 'job-failure-policy'(run) {
    await run.create(
      'jobs',
      'task',
      job('exit 42', {
        podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } }] },
      }),
    )
    await run.check('failed')
  },

  async 'job-backoff-per-index'(run) {
    await run.create('jobs', 'task', job('exit $JOB_COMPLETION_INDEX', { ...INDEXED, backoffLimitPerIndex: 1 }))
    await run.check('failed', { afterSeconds: 14 })
  },

  async 'job-success-policy'(run) {
    await run.create(
      'jobs',
      'task',
      job('sleep ${JOB_COMPLETION_INDEX}000', { ...INDEXED, successPolicy: { rules: [{ succeededIndexes: '0' }] } }),
    )
    await run.check('complete')
  },

  async 'job-deleted'(run) {
    await run.create('jobs', 'task', job('sleep 3000'))
    await run.settle()
    // A resource client would send a propagation policy, and this scenario records the server's default.
    await run
      .api('jobs')
      .client.request({ method: 'DELETE', path: `/apis/batch/v1/namespaces/${run.namespace}/jobs/task` })
    await run.check('pod orphaned by default')
  },

  async 'cronjob-history'(run) {
    await run.create('cronjobs', 'task', cronJob('exit 0', { successfulJobsHistoryLimit: 1 }))
    await missRun(run, 1)
    await run.check('first run')
    await missRun(run, 2)
    await run.check('first run deleted')
  },

  async 'cronjob-concurrency'(run) {
    await run.create('cronjobs', 'task', cronJob('sleep 3000', { concurrencyPolicy: 'Forbid' }))
    await missRun(run, 1)
    await run.settle()
    await missRun(run, 2)
    await run.check('forbidden')
    await run.patchSpec('cronjobs', 'task', { concurrencyPolicy: 'Replace' })
    await run.check('replaced')
  },

  async 'cronjob-starting-deadline'(run) {
    await run.create('cronjobs', 'task', cronJob('exit 0', { startingDeadlineSeconds: 10 }))
    await missRun(run, 1)
    await run.check('skipped')
  },
}

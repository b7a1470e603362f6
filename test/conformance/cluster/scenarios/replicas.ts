import type { Scenarios } from '../scenario.ts'
import { labels, LONG_GRACE, NEVER_READY, podSpec, SLOW_STOP, template, workload } from './specs.ts'

export const replicas: Scenarios = {
  async 'replicaset-scale'(run) {
    await run.create('replicasets', 'web', workload(2))
    await run.check('created')
    await run.patchSpec('replicasets', 'web', { replicas: 3 })
    await run.check('scaled up')
    await run.api('pods').delete(await run.firstPod())
    await run.check('pod replaced')
    await run.patchSpec('replicasets', 'web', { replicas: 0 })
    await run.check('scaled to zero')
  },

  async 'replicaset-adoption'(run) {
    await run.create('pods', 'stray', podSpec(), { labels })
    await run.settle()
    await run.create('replicasets', 'web', workload(2))
    await run.check('adopted')
    await run.api('pods').patch('stray', { metadata: { labels: { app: 'other' } } })
    await run.check('released')
  },

  async 'replicaset-deletion-order'(run) {
    await run.create('pods', 'unready', podSpec(NEVER_READY), { labels })
    await run.create('pods', 'cheap', podSpec(), {
      labels,
      annotations: { 'controller.kubernetes.io/pod-deletion-cost': '-1' },
    })
    await run.settle()
    await run.create('replicasets', 'web', workload(3))
    await run.settle()
    await run.patchSpec('replicasets', 'web', { replicas: 2 })
    await run.check('unready pod deleted')
    await run.patchSpec('replicasets', 'web', { replicas: 1 })
    await run.check('cheap pod deleted')
  },

  async replicationcontroller(run) {
    await run.create('replicationcontrollers', 'web', workload(2, { selector: labels }))
    await run.check('created')
    await run.patchSpec('replicationcontrollers', 'web', { replicas: 1 })
    await run.check('scaled down')
  },

  async 'deployment-rolling-undo'(run) {
    await run.create('deployments', 'web', workload(2), { annotations: { 'kubernetes.io/change-cause': 'first' } })
    await run.check('created')
    await run.patchSpec('deployments', 'web', template('v2'))
    await run.check('updated')
    await run.patchSpec('deployments', 'web', template('v1'))
    await run.check('undone')
  },

  async 'deployment-recreate'(run) {
    await run.create(
      'deployments',
      'web',
      workload(1, { strategy: { type: 'Recreate' }, ...template('v1', LONG_GRACE, SLOW_STOP) }),
    )
    await run.settle()
    await run.patchSpec('deployments', 'web', template('v2'))
    await run.check('waiting for the old pod')
    await run.api('pods').delete(await run.firstPod(), { gracePeriodSeconds: 0 })
    await run.check('recreated')
  },

  async 'deployment-pause'(run) {
    await run.create('deployments', 'web', workload(1))
    await run.settle()
    await run.patchSpec('deployments', 'web', { paused: true, replicas: 2, ...template('v2') })
    await run.check('scaled while paused')
    await run.patchSpec('deployments', 'web', { paused: false })
    await run.check('resumed')
  },

  async 'deployment-progress-deadline'(run) {
    await run.create('deployments', 'web', workload(2))
    await run.settle()
    await run.patchSpec('deployments', 'web', { progressDeadlineSeconds: 5, ...template('v2', NEVER_READY) })
    await run.check('timed out', { afterSeconds: 8 })
    await run.patchSpec('deployments', 'web', template('v1', { readinessGates: null }))
    await run.check('rolled back')
  },

  async 'deployment-proportional-scaling'(run) {
    await run.create('deployments', 'web', workload(4))
    await run.settle()
    await run.patchSpec('deployments', 'web', template('v2', NEVER_READY))
    await run.check('stuck')
    await run.patchSpec('deployments', 'web', { replicas: 7 })
    await run.check('scaled up')
    await run.patchSpec('deployments', 'web', { replicas: 2 })
    await run.check('scaled down')
  },

  async 'deployment-rollover'(run) {
    await run.create(
      'deployments',
      'web',
      workload(2, { revisionHistoryLimit: 1, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }),
    )
    await run.settle()
    await run.patchSpec('deployments', 'web', template('v2', NEVER_READY))
    await run.check('stuck')
    await run.patchSpec('deployments', 'web', template('v3', { readinessGates: null }))
    await run.check('history truncated')
  },

  async 'deployment-min-ready'(run) {
    await run.create('deployments', 'web', workload(1, { minReadySeconds: 25 }))
    await run.check('ready')
    await run.check('available', { afterSeconds: 25 })
  },

  async 'deployment-replica-failure'(run) {
    await run.create('deployments', 'web', workload(1, template('v1', { serviceAccountName: 'late' })))
    await run.check('forbidden')
    await run.create('serviceaccounts', 'late')
    await run.check('recovered', { afterSeconds: 20 })
  },

  async 'deployment-zero-replicas'(run) {
    await run.create('deployments', 'web', workload(0))
    await run.check('created')
    await run.patchSpec('deployments', 'web', { replicas: 1, ...template('v2') })
    await run.check('scaled and updated')
  },
}

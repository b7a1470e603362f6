import type { Scenarios } from '../scenario.ts'
import {
  ANY_NODE,
  claim,
  HELD,
  LONG_GRACE,
  NEVER_READY,
  RELEASE,
  selector,
  SLOW_STOP,
  template,
  workload,
} from './specs.ts'

export const stateful: Scenarios = {
  async 'statefulset-rolling-undo'(run) {
    await run.create('statefulsets', 'web', workload(2, { serviceName: 'peers' }))
    await run.check('created')
    await run.patchSpec('statefulsets', 'web', template('v2'))
    await run.check('updated')
    await run.patchSpec('statefulsets', 'web', { replicas: 1, ...template('v1') })
    await run.check('undone and scaled down')
  },

  async 'statefulset-ordered'(run) {
    await run.create('statefulsets', 'web', workload(3, { ordinals: { start: 5 }, ...template('v1', NEVER_READY) }))
    await run.check('waiting for the first pod')
    await run.patchSpec('statefulsets', 'web', template('v2', { readinessGates: null }))
    await run.check('still waiting')
  },

  async 'statefulset-parallel'(run) {
    await run.create(
      'statefulsets',
      'web',
      workload(3, { podManagementPolicy: 'Parallel', updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } }),
    )
    await run.settle()
    await run.patchSpec('statefulsets', 'web', template('v2', NEVER_READY))
    await run.check('two unavailable')
    await run.patchSpec('statefulsets', 'web', { revisionHistoryLimit: 0, ...template('v3', { readinessGates: null }) })
    await run.check('recovered')
  },

  async 'statefulset-partition'(run) {
    await run.create('statefulsets', 'web', workload(2, { updateStrategy: { rollingUpdate: { partition: 1 } } }))
    await run.settle()
    await run.patchSpec('statefulsets', 'web', template('v2'))
    await run.check('canary')
    await run.api('pods').delete('web-0')
    await run.check('recreated at the old revision')
  },

  async 'statefulset-partition-unavailable'(run) {
    await run.create(
      'statefulsets',
      'web',
      workload(4, { podManagementPolicy: 'Parallel', ...template('v1', NEVER_READY) }),
    )
    await run.settle()
    const rolling = (maxUnavailable: number | string): object => ({
      updateStrategy: { rollingUpdate: { partition: 2, maxUnavailable } },
    })
    await run.patchSpec('statefulsets', 'web', { ...rolling(1), ...template('v2', { readinessGates: null }) })
    await run.settle()
    await run.patchSpec('statefulsets', 'web', template('v3'))
    await run.check('updated, although the pods below the partition are unavailable')
    await run.patchSpec('statefulsets', 'web', { ...rolling('50%'), ...template('v4', NEVER_READY) })
    await run.check('half of the pods above the partition unavailable')
  },

  async 'statefulset-recreate'(run) {
    await run.create('statefulsets', 'web', workload(2, { updateStrategy: { type: 'Recreate' } }))
    await run.check('created')
    await run.api('pods').patch('web-1', { metadata: HELD }, 'merge')
    await run.patchSpec('statefulsets', 'web', template('v2', NEVER_READY))
    await run.check('waiting for the last old pod')
    await run.api('pods').patch('web-1', RELEASE, 'strategic')
    await run.check('waiting for the first new pod')
    await run.patchSpec('statefulsets', 'web', template('v3', { readinessGates: null }))
    await run.check('recovered')
    await run.patchSpec('statefulsets', 'web', { replicas: 3 })
    await run.check('scaled up')
  },

  async 'statefulset-recreate-undo'(run) {
    const slow = (image: string): object => template(image, LONG_GRACE, SLOW_STOP)
    const strategy = { podManagementPolicy: 'Parallel', updateStrategy: { type: 'Recreate' } }
    await run.create('statefulsets', 'web', workload(2, { ...strategy, ...slow('v1') }))
    await run.settle()
    await run.patchSpec('statefulsets', 'web', slow('v2'))
    await run.check('all pods terminating')
    await run.patchSpec('statefulsets', 'web', slow('v1'))
    await run.check('undone')
    for (const pod of ['web-0', 'web-1']) await run.api('pods').delete(pod, { gracePeriodSeconds: 0 })
    await run.check('recreated at the first revision')
  },

  async 'statefulset-on-delete'(run) {
    await run.create('statefulsets', 'web', workload(1, { updateStrategy: { type: 'OnDelete' } }))
    await run.settle()
    await run.patchSpec('statefulsets', 'web', template('v2'))
    await run.check('unchanged')
    await run.api('pods').delete('web-0')
    await run.check('updated')
  },

  async 'statefulset-claim-retention'(run) {
    await run.create(
      'statefulsets',
      'web',
      workload(3, { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim() }] }),
    )
    await run.settle(20)
    await run.patchSpec('statefulsets', 'web', { replicas: 2 })
    await run.check('retained')
    await run.patchSpec('statefulsets', 'web', {
      replicas: 1,
      persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete', whenDeleted: 'Delete' },
    })
    await run.check('deleted with the pod')
    await run.api('statefulsets').delete('web')
    await run.check('deleted with the set')
  },

  async 'daemonset-placement'(run) {
    await run.create('daemonsets', 'web', { selector, ...template('v1') })
    await run.check('untainted nodes')
    await run.patchSpec('daemonsets', 'web', template('v2', { ...ANY_NODE, nodeSelector: { zone: 'b' } }))
    await run.check('moved')
  },

  async 'daemonset-rolling-undo'(run) {
    await run.create('daemonsets', 'web', { selector, ...template('v1', ANY_NODE) })
    await run.settle()
    await run.patchSpec('daemonsets', 'web', template('v2'))
    await run.check('updated')
    await run.patchSpec('daemonsets', 'web', template('v1'))
    await run.check('undone')
  },

  async 'daemonset-surge'(run) {
    await run.create('daemonsets', 'web', {
      selector,
      ...template('v1'),
      updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
    })
    await run.settle()
    await run.patchSpec('daemonsets', 'web', template('v2', NEVER_READY))
    await run.check('old pod kept')
    await run.patchSpec('daemonsets', 'web', template('v3', { readinessGates: null }))
    await run.check('updated')
  },

  async 'daemonset-on-delete'(run) {
    await run.create('daemonsets', 'web', { selector, ...template('v1'), updateStrategy: { type: 'OnDelete' } })
    await run.settle()
    await run.patchSpec('daemonsets', 'web', template('v2'))
    await run.check('unchanged')
    await run.api('pods').delete(await run.firstPod())
    await run.check('updated')
  },
}

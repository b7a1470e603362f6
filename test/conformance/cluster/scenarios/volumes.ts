import type { ScenarioRun, Scenarios } from '../scenario.ts'
import { claim, podSpec } from './specs.ts'

const USES_CLAIM = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }

async function createVolume(run: ScenarioRun, name: string, storage: string): Promise<void> {
  await run.create('persistentvolumes', `${run.namespace}.${name}`, {
    storageClassName: run.namespace,
    capacity: { storage },
    accessModes: ['ReadWriteOnce'],
    hostPath: { path: '/data' },
  })
}

export const volumes: Scenarios = {
  async 'volume-claim-protection'(run) {
    await run.create('persistentvolumeclaims', 'data', claim())
    await run.check('provisioned')
    await run.create('pods', 'user', podSpec(USES_CLAIM))
    await run.settle()
    await run.api('persistentvolumeclaims').delete('data')
    await run.check('protected')
    await run.api('pods').delete('user')
    await run.check('reclaimed')
  },

  async 'volume-static-binding'(run) {
    await createVolume(run, 'small', '1Gi')
    await createVolume(run, 'medium', '5Gi')
    await createVolume(run, 'large', '9Gi')
    await run.settle()
    await run.create('persistentvolumeclaims', 'data', claim({ storageClassName: run.namespace }, '2Gi'))
    await run.check('smallest fit')
    await run.api('persistentvolumeclaims').delete('data')
    await run.check('released')
  },

  async 'volume-lost'(run) {
    await createVolume(run, 'disk', '1Gi')
    await run.settle()
    await run.create(
      'persistentvolumeclaims',
      'data',
      claim({ storageClassName: run.namespace, volumeName: `${run.namespace}.disk` }),
    )
    await run.settle()
    await run.api('persistentvolumes').delete(`${run.namespace}.disk`)
    await run.check('protected')
    await run.api('persistentvolumes').patch(`${run.namespace}.disk`, { metadata: { finalizers: null } })
    await run.check('lost')
  },

  async 'volume-unbound'(run) {
    await createVolume(run, 'disk', '1Gi')
    await run.settle()
    await run.create('persistentvolumeclaims', 'data', claim({ storageClassName: '' }))
    await run.create('persistentvolumeclaims', 'unknown', claim({ storageClassName: 'unknown' }))
    await run.create('persistentvolumeclaims', 'large', claim({ volumeName: `${run.namespace}.disk` }, '2Gi'))
    await run.settle()
    await run.create('pods', 'user', podSpec(USES_CLAIM))
    await run.check('pending')
  },

  async 'volume-first-consumer'(run) {
    await run.api('storageclasses').create({
      metadata: { name: run.namespace },
      provisioner: 'freshread.dev/memory',
      volumeBindingMode: 'WaitForFirstConsumer',
    })
    await run.settle()
    await run.create('persistentvolumeclaims', 'data', claim({ storageClassName: run.namespace }))
    await run.check('waiting')
    await run.create('pods', 'user', podSpec(USES_CLAIM))
    await run.check('bound')
  },

  async 'volume-ephemeral'(run) {
    await run.create(
      'pods',
      'user',
      podSpec({ volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claim() } } }] }),
    )
    await run.check('created', { afterSeconds: 10 })
    await run.api('pods').delete('user')
    await run.check('deleted')
  },
}

import type { KubeObject } from '../../../../packages/client/src/index.ts'
import type { Scenarios } from '../scenario.ts'
import { claim, HELD, job, RELEASE, workload } from './specs.ts'

function ownedBy(...owners: KubeObject[]): object {
  return {
    ownerReferences: owners.map(({ apiVersion, kind, metadata }) => ({
      apiVersion,
      kind,
      name: metadata?.name,
      uid: metadata?.uid,
      blockOwnerDeletion: true,
    })),
  }
}

export const deletion: Scenarios = {
  async 'gc-background'(run) {
    await run.create('deployments', 'web', workload(2))
    await run.check('created')
    await run.api('deployments').delete('web')
    await run.check('deleted')
  },

  async 'gc-foreground'(run) {
    await run.create('deployments', 'web', workload(1))
    await run.settle()
    await run.api('pods').patch(await run.firstPod(), { metadata: HELD }, 'merge')
    await run.api('deployments').delete('web', { propagationPolicy: 'Foreground' })
    await run.check('blocked')
    await run.api('pods').patch(await run.firstPod(), RELEASE, 'strategic')
    await run.check('deleted')
  },

  async 'gc-orphan'(run) {
    await run.create('deployments', 'web', workload(1))
    await run.settle()
    await run.api('deployments').delete('web', { propagationPolicy: 'Orphan' })
    await run.check('orphaned')
    await run.create('deployments', 'web', workload(1))
    await run.check('adopted')
  },

  async 'gc-two-owners'(run) {
    await run.create(
      'configmaps',
      'child',
      undefined,
      ownedBy(await run.create('configmaps', 'a'), await run.create('configmaps', 'b')),
    )
    await run.api('configmaps').delete('a')
    await run.check('one owner left')
    await run.api('configmaps').delete('b')
    await run.check('deleted')
  },

  async 'gc-custom-resource'(run) {
    await run.create('customresourcedefinitions', 'widgets.example.com', {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'widgets', kind: 'Widget' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    })
    // The real garbage collector repeats discovery every 30 seconds.
    await run.settle(35)
    await run.create(
      'configmaps',
      'leaf',
      undefined,
      ownedBy(await run.create('widgets', 'middle', undefined, ownedBy(await run.create('configmaps', 'root')))),
    )
    await run.check('owned')
    await run.api('configmaps').delete('root')
    await run.check('deleted')
  },

  async 'namespace-deletion'(run) {
    await run.create('deployments', 'web', workload(1))
    await run.create('jobs', 'task', job('sleep 3000'))
    await run.create('persistentvolumeclaims', 'data', claim())
    await run.settle()
    await run.api('namespaces').delete(run.namespace)
    await run.check('deleted', { afterSeconds: 45 })
  },

  async 'namespace-finalizer'(run) {
    await run.create('configmaps', 'held', undefined, HELD)
    await run.api('namespaces').delete(run.namespace)
    await run.check('blocked', { afterSeconds: 15 })
    await run.api('configmaps').patch('held', RELEASE, 'strategic')
    await run.check('deleted', { afterSeconds: 30 })
  },
}

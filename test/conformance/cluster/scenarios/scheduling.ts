import type { Scenarios } from '../scenario.ts'
import { ANY_NODE, labels, podSpec, selector, template, workload } from './specs.ts'

const GPU = { resources: { limits: { 'example.com/gpu': 1 } } }

function required(kind: string, rule: object): object {
  return { affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: rule } } }
}

export const scheduling: Scenarios = {
  async 'scheduler-resources'(run) {
    await run.create('pods', 'huge', podSpec({}, { resources: { requests: { cpu: '100', memory: '1Ti' } } }))
    await run.create('pods', 'first', podSpec(ANY_NODE, GPU))
    await run.settle()
    await run.create('pods', 'second', podSpec(ANY_NODE, GPU))
    await run.check('insufficient')
    await run.api('pods').delete('first')
    await run.check('freed', { afterSeconds: 5 })
  },

  async 'scheduler-node-affinity'(run) {
    await run.create('pods', 'nowhere', podSpec({ ...ANY_NODE, nodeSelector: { zone: 'c' } }))
    await run.create('pods', 'untolerated', podSpec({ nodeSelector: { zone: 'b' } }))
    await run.create(
      'pods',
      'placed',
      podSpec({
        ...ANY_NODE,
        ...required('nodeAffinity', {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'NotIn', values: ['node-1', 'node-3'] }] },
          ],
        }),
      }),
    )
    await run.check('filtered')
  },

  async 'scheduler-pod-affinity'(run) {
    await run.create(
      'pods',
      'follower',
      podSpec({ ...ANY_NODE, ...required('podAffinity', [{ labelSelector: selector, topologyKey: 'zone' }]) }),
    )
    await run.check('no leader')
    await run.create('pods', 'leader', podSpec(), { labels })
    await run.check('together', { afterSeconds: 5 })
  },

  async 'scheduler-pod-anti-affinity'(run) {
    await run.create(
      'replicasets',
      'web',
      workload(
        4,
        template('v1', {
          ...ANY_NODE,
          ...required('podAntiAffinity', [{ labelSelector: selector, topologyKey: 'kubernetes.io/hostname' }]),
        }),
      ),
    )
    await run.check('one on each node')
  },

  async 'scheduler-host-ports'(run) {
    await run.create(
      'replicasets',
      'web',
      workload(2, template('v1', {}, { ports: [{ containerPort: 80, hostPort: 8080 }] })),
    )
    await run.check('conflict')
  },

  async 'scheduler-gates'(run) {
    await run.create('pods', 'gated', podSpec({ schedulingGates: [{ name: 'example.com/gate' }] }))
    await run.check('gated')
    await run.patchSpec('pods', 'gated', { schedulingGates: null })
    await run.check('scheduled')
  },
}

import type { Scenarios } from '../scenario.ts'
import { ANY_NODE, HELD, podSpec, selector, template } from './specs.ts'

export const nodes: Scenarios = {
  async 'node-cordon'(run) {
    await run.patchSpec('nodes', 'node-1', { unschedulable: true })
    await run.settle()
    await run.create('pods', 'plain', podSpec())
    await run.create('daemonsets', 'web', { selector, ...template('v1') })
    await run.check('cordoned')
    await run.patchSpec('nodes', 'node-1', { unschedulable: false })
    await run.check('uncordoned', { afterSeconds: 5 })
  },

  async 'node-taint-eviction'(run) {
    await run.create('pods', 'evicted', podSpec({ nodeName: 'node-2' }), HELD)
    await run.create('pods', 'tolerant', podSpec({ nodeName: 'node-2', ...ANY_NODE }))
    await run.settle()
    await run.patchSpec('nodes', 'node-2', { taints: [{ key: 'dedicated', effect: 'NoExecute' }] })
    await run.check('tainted')
    await run.patchSpec('nodes', 'node-2', { taints: [{ key: 'dedicated', effect: 'NoSchedule' }] })
  },
}

import { ensureFields, listAt } from '../../resources/fields.ts'
import type { AdmissionPlugin } from '../plugin.ts'

export const NOT_READY = 'node.kubernetes.io/not-ready'

/** Adds the `not-ready` taint to new nodes (`plugin/pkg/admission/nodetaint`). */
export const taintNodesByCondition: AdmissionPlugin = {
  resources: ['nodes'],
  subresources: [''],
  operations: ['CREATE'],
  admit({ object }) {
    const spec = ensureFields(object!, 'spec')
    const taints = listAt(spec, 'taints')
    if (taints.some((taint) => taint['key'] === NOT_READY && taint['effect'] === 'NoSchedule')) return
    spec['taints'] = [...taints, { key: NOT_READY, effect: 'NoSchedule' }]
  },
}

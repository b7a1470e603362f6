import { specOf } from '../../registry/common.ts'
import { fieldsAt, stringAt } from '../../resources/fields.ts'
import { labelsOf } from '../../metadata/labels.ts'
import { subresourceOf, type AdmissionPlugin } from '../plugin.ts'

export const TOPOLOGY_LABELS: readonly string[] = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region']

/** Copies a node's zone and region labels to the pods that are bound to it (`plugin/pkg/admission/podtopologylabels`). */
export const podTopologyLabels: AdmissionPlugin = {
  resources: ['pods'],
  subresources: ['', 'binding'],
  operations: ['CREATE'],
  admit(write) {
    const object = write.object!
    const target = fieldsAt(object, 'target')
    const isBinding = subresourceOf(write) === 'binding'
    // Ignore a Binding whose target is not a Node.
    if (isBinding && stringAt(target, 'kind') !== 'Node') return undefined
    const node = isBinding ? stringAt(target, 'name') : stringAt(specOf(object), 'nodeName')
    if (node === '') return undefined
    return write.scope.host.lookup('', 'nodes', '', node).then((found) => {
      const labels = labelsOf(found)
      const copied = TOPOLOGY_LABELS.filter((name) => labels[name] !== undefined).map(
        (name) => [name, labels[name]!] as const,
      )
      if (copied.length > 0) object.metadata.labels = { ...object.metadata.labels, ...Object.fromEntries(copied) }
    })
  },
}

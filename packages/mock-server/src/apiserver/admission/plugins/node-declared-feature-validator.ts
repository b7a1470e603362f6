import type { KubeObject } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { specOf, statusOf } from '../../registry/common.ts'
import { fieldsAt, listAt, semanticEqual, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'

/**
 * The features that a node can list in `status.declaredFeatures`. Each has a predicate that is true if a pod update needs
 * the feature (`component-helpers: nodedeclaredfeatures`).
 */
const FEATURES: readonly (readonly [string, (spec: Fields, before: Fields) => boolean])[] = [
  ['InPlacePodLevelResourcesVerticalScaling', (spec, before) => !semanticEqual(spec['resources'], before['resources'])],
  [
    'InPlacePodVerticalScalingInitContainers',
    (spec, before) =>
      listAt(before, 'initContainers').some(
        (container, i) =>
          stringAt(container, 'restartPolicy') !== 'Always' &&
          !semanticEqual(container['resources'], listAt(spec, 'initContainers')[i]?.['resources']),
      ),
  ],
  [
    'InPlacePodVerticalScalingMemoryBackedVolumes',
    (spec, before) =>
      listAt(before, 'volumes').some((volume, i) => {
        const [old, now] = [volume, listAt(spec, 'volumes')[i]].map((one) => fieldsAt(one, 'emptyDir'))
        const isInMemory = [old, now].every((one) => stringAt(one, 'medium') === 'Memory')
        return isInMemory && stringAt(old, 'sizeLimit') !== stringAt(now, 'sizeLimit')
      }),
  ],
]

/**
 * Nodes declare their features by default from this Kubernetes minor version on. For older versions, the plugin does
 * nothing.
 */
const SINCE = 36

/**
 * Rejects pod updates that need a feature that the pod's node does not declare
 * (`plugin/pkg/admission/nodedeclaredfeatures`).
 */
export const nodeDeclaredFeatureValidator: AdmissionPlugin = {
  resources: ['pods'],
  subresources: ['', 'resize'],
  operations: ['UPDATE'],
  validate(write) {
    const { host } = write.scope
    if (host.emulatedMinor < SINCE) return undefined
    const [object, current] = [write.object!, write.current!]
    const name = stringAt(specOf(object), 'nodeName')
    if (name === '' || object.metadata.generation === current.metadata.generation) return undefined
    const needed = FEATURES.flatMap(([feature, isNeeded]) =>
      isNeeded(specOf(object), specOf(current)) ? [feature] : [],
    )
    if (needed.length === 0) return undefined
    return host.lookup('', 'nodes', '', name).then((node: KubeObject | undefined) => {
      if (node === undefined) throw refusal(write, `node ${goQuote(name)} not found`)
      const declared = stringsAt(statusOf(node), 'declaredFeatures')
      const lacking = needed.filter((feature) => !declared.includes(feature))
      if (lacking.length === 0) return
      const text = `pod update requires features ${lacking.join(', ')} which are not available on node ${goQuote(name)}`
      throw refusal(write, text)
    })
  },
}

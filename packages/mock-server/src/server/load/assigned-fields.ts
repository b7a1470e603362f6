import type { KubeObject } from '@freshread/core'
import { TOPOLOGY_LABELS } from '../../apiserver/admission/plugins/pod-topology-labels.ts'
import { tokenVolumeName } from '../../apiserver/admission/plugins/service-account.ts'
import { NOT_READY } from '../../apiserver/admission/plugins/taint-nodes-by-condition.ts'
import { labelsOf } from '../../apiserver/metadata/labels.ts'
import { specOf, statusOf } from '../../apiserver/registry/common.ts'
import { assign, listAt, stringAt, type Fields } from '../../apiserver/resources/fields.ts'

/**
 * Gives `object` the values that the cluster assigned to `current`. A manifest omits them, so it could otherwise never
 * be a valid update. The values that `manifest` sets are left alone.
 *
 * @param object the manifest after admission as a create
 */
export function keepAssignedFields(object: KubeObject, current: KubeObject, manifest: KubeObject): void {
  if (object.kind === 'Node') keepNodeFields(object, current, manifest)
  if (object.kind !== 'Pod' || hasForcedPhase(current) || hasUnusedImage(object, current)) return
  if (!specOf(manifest)['nodeName']) keepBinding(object, current)
  if (tokenVolumeName(manifest) === undefined) keepTokenVolume(object, current)
}

/**
 * Whether a pod cannot have reached its phase by itself: it has no node, or its restart policy would have kept it
 * running. A test that has set such a phase loads the manifest again to get a running pod back.
 */
function hasForcedPhase(pod: KubeObject): boolean {
  const { nodeName, restartPolicy } = specOf(pod)
  const { phase, reason } = statusOf(pod)
  if (!nodeName) return phase !== 'Pending'
  if (phase === 'Succeeded') return restartPolicy === 'Always'
  return phase === 'Failed' && restartPolicy !== 'Never' && reason !== 'DeadlineExceeded'
}

/** Whether a finished pod gets a new image. An update would be valid, but would never run that image. */
function hasUnusedImage(pod: KubeObject, current: KubeObject): boolean {
  const { phase } = statusOf(current)
  const imagesOf = (one: KubeObject): string =>
    containersOf(one)
      .map(({ image }) => image)
      .join(' ')
  return (phase === 'Succeeded' || phase === 'Failed') && imagesOf(pod) !== imagesOf(current)
}

function containersOf(pod: KubeObject): Fields[] {
  return [...listAt(specOf(pod), 'initContainers'), ...listAt(specOf(pod), 'containers')]
}

function keepNodeFields(node: KubeObject, current: KubeObject, manifest: KubeObject): void {
  const spec = specOf(node)
  if (!spec['podCIDR']) for (const name of ['podCIDR', 'podCIDRs']) assign(spec, name, specOf(current)[name])
  // Admission taints a new node as not ready, but this node keeps its conditions. Keep only a taint that it already has.
  const known = new Set([manifest, current].flatMap((one) => listAt(specOf(one), 'taints')).map(({ key }) => key))
  const taints = listAt(spec, 'taints').filter(({ key }) => key !== NOT_READY || known.has(key))
  assign(spec, 'taints', taints.length > 0 ? taints : undefined)
}

function keepBinding(pod: KubeObject, current: KubeObject): void {
  if (!specOf(current)['nodeName']) return
  specOf(pod)['nodeName'] = specOf(current)['nodeName']
  const topology = Object.entries(labelsOf(current)).filter(([name]) => TOPOLOGY_LABELS.includes(name))
  if (topology.length > 0) pod.metadata.labels = { ...Object.fromEntries(topology), ...pod.metadata.labels }
}

/** Admission gives the token's volume a new random name each time. */
function keepTokenVolume(pod: KubeObject, current: KubeObject): void {
  const [generated, kept] = [tokenVolumeName(pod), tokenVolumeName(current)]
  if (generated === undefined || kept === undefined) return
  const mounts = containersOf(pod).flatMap((container) => listAt(container, 'volumeMounts'))
  for (const entry of [...listAt(specOf(pod), 'volumes'), ...mounts]) {
    if (stringAt(entry, 'name') === generated) entry['name'] = kept
  }
}

import { fieldsAt, type Fields } from '../resources/fields.ts'
import { dropGatedFields, findFields, type GatedFields } from './gated-fields.ts'

const CONTAINERS = 'containers|initContainers|ephemeralContainers'
const PROBES = `${CONTAINERS}.livenessProbe|readinessProbe|startupProbe`

/** The paths of a pod spec's HTTP probes and hooks. */
export const HTTP_ACTIONS: readonly string[] = [
  `${PROBES}.httpGet`,
  `${CONTAINERS}.lifecycle.postStart|preStop.httpGet`,
]

/** The gated fields of a pod spec (`pkg/api/pod/util.go: dropDisabledFields`). */
const POD_SPEC: GatedFields = {
  AtomicWriteVolumeUserFields: [
    'volumes.secret|configMap|downwardAPI|projected.defaultUser',
    'volumes.secret|configMap|downwardAPI.items.user',
    'volumes.projected.sources.*.user',
    'volumes.projected.sources.*.items.user',
  ],
  CgroupNamespacesSupport: [`${CONTAINERS}.hostCgroupNamespace`],
  CgroupOptions: [`${CONTAINERS}.securityContext.cgroupOptions`],
  ContainerStopSignals: [`${CONTAINERS}.lifecycle.stopSignal`],
  EmptyDirVolumeMode: ['volumes.emptyDir.mode'],
  EvictionRequestAPI: ['evictionResponders'],
  GenericWorkload: ['schedulingGroup'],
  GRPCContainerProbeTLS: [`${PROBES}.grpc.mode`],
  H2CContainerProbe: HTTP_ACTIONS.map((path) => `${path}.protocol`),
  VolumeBindMountOptions: [`${CONTAINERS}.volumeMounts.bindMountOptions`],
}

/** The gated fields of a pod's status (`dropDisabledPodStatusFields`). */
export const POD_STATUS: GatedFields = {
  CSIVolumeHealth: ['volumeStatuses'],
  DRANodeAllocatableResources: ['extraNodeAllocatableResources'],
  ImageVolumeWithDigest: [
    'containerStatuses|initContainerStatuses|ephemeralContainerStatuses.volumeMounts.volumeStatus',
  ],
}

const LIFECYCLES = [`${CONTAINERS}.lifecycle`]

const INIT_CONTAINER_ANNOTATION = /^pod\.(?:alpha|beta)\.kubernetes\.io\/init-container(?:s|-statuses)$/

/**
 * Removes the obsolete alpha and beta init container annotations from a pod or a pod template. `spec.initContainers`
 * replaced them (`DropInitContainerAnnotations`).
 */
export function dropInitContainerAnnotations(pod: object | undefined): void {
  const metadata = fieldsAt(pod, 'metadata')
  const annotations = fieldsAt(metadata, 'annotations')
  if (metadata === undefined || annotations === undefined) return
  const entries = Object.entries(annotations)
  const kept = entries.filter(([key]) => !INIT_CONTAINER_ANNOTATION.test(key))
  if (kept.length === entries.length) return
  if (kept.length === 0) delete metadata['annotations']
  else metadata['annotations'] = Object.fromEntries(kept)
}

/** Returns the object at a path of field names. */
export function fieldsAtPath(object: object | undefined, path: readonly string[]): Fields | undefined {
  return path.reduce<Fields | undefined>((parent, name) => fieldsAt(parent, name), object as Fields | undefined)
}

/** Removes the fields of disabled features from the pod spec at `path`. `current` is the stored object, on an update. */
export function dropDisabledPodFields(
  object: object,
  current: object | undefined,
  path: readonly string[],
  enabled: (gate: string) => boolean,
): void {
  dropInitContainerAnnotations(fieldsAtPath(object, path.slice(0, -1)))
  const [spec, stored] = [fieldsAtPath(object, path), fieldsAtPath(current, path)]
  if (spec === undefined || spec === stored) return
  const withSignal = findFields(spec, LIFECYCLES).filter(
    ([container]) => fieldsAt(container, 'lifecycle')!['stopSignal'] != null,
  )
  dropGatedFields(POD_SPEC, spec, stored, enabled)
  for (const [container] of withSignal) {
    if (Object.keys(fieldsAt(container, 'lifecycle')!).length === 0) delete container['lifecycle']
  }
  // Without the gate NetworkIsolatedPods, validation rejects the other values.
  if (spec['podNetwork'] === 'Default' && stored?.['podNetwork'] == null) delete spec['podNetwork']
}

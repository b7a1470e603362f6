import { fieldsAt, isSet, listAt, type Fields } from '../resources/fields.ts'

const CONTAINERS = ['containers', 'initContainers', 'ephemeralContainers']
const CONTAINER_STATUSES = ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses']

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

/** Removes the fields of disabled features from the pod spec at `path` (`pkg/api/pod/util.go: dropDisabledFields`). */
export function dropDisabledPodFields(object: object, path: readonly string[]): void {
  const at = (names: readonly string[]): Fields | undefined =>
    names.reduce<Fields | undefined>((parent, name) => fieldsAt(parent, name), object as Fields)
  dropInitContainerAnnotations(at(path.slice(0, -1)))
  const spec = at(path)
  if (spec === undefined) return
  delete spec['evictionResponders']
  delete spec['schedulingGroup']
  for (const volume of listAt(spec, 'volumes')) {
    delete fieldsAt(volume, 'emptyDir')?.['mode']
    dropFileOwners(volume)
  }
  for (const list of CONTAINERS) for (const container of listAt(spec, list)) dropDisabledContainerFields(container)
}

function dropDisabledContainerFields(container: Fields): void {
  for (const mount of listAt(container, 'volumeMounts')) delete mount['bindMountOptions']
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe']) {
    const probe = fieldsAt(container, name)
    if (probe === undefined) continue
    delete fieldsAt(probe, 'httpGet')?.['protocol']
    delete fieldsAt(probe, 'grpc')?.['mode']
  }
  const lifecycle = fieldsAt(container, 'lifecycle')
  if (lifecycle === undefined) return
  for (const name of ['postStart', 'preStop']) delete fieldsAt(fieldsAt(lifecycle, name), 'httpGet')?.['protocol']
  if (!isSet(lifecycle, 'stopSignal')) return
  delete lifecycle['stopSignal']
  if (Object.keys(lifecycle).length === 0) delete container['lifecycle']
}

/** Drops `defaultUser` and `user`, which set the owner of a volume's files, because their feature gate is disabled. */
function dropFileOwners(volume: Fields): void {
  const projected = fieldsAt(volume, 'projected')
  const sources = ['secret', 'configMap', 'downwardAPI'].map((name) => fieldsAt(volume, name))
  for (const source of [...sources, projected]) {
    delete source?.['defaultUser']
    for (const item of listAt(source, 'items')) delete item['user']
  }
  for (const source of listAt(projected, 'sources')) {
    for (const projection of Object.values(source) as Fields[]) {
      delete projection['user']
      for (const item of listAt(projection, 'items')) delete item['user']
    }
  }
}

/** Removes the fields of disabled features from a pod's status (`dropDisabledPodStatusFields`). */
export function dropDisabledPodStatusFields(status: Fields): void {
  delete status['nodeAllocatableResourceClaimStatuses']
  delete status['volumeHealth']
  for (const list of CONTAINER_STATUSES) {
    for (const container of listAt(status, list)) {
      for (const mount of listAt(container, 'volumeMounts')) delete mount['volumeStatus']
    }
  }
}

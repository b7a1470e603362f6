import type { KubeObject } from '@freshread/core'
import { copyJSON, forbidden, invalid, type FieldError } from '@freshread/core/apiserver'
import { assign, fieldsAt, isSet, listAt, mapAt, semanticEqual, stringAt, type Fields } from '../../resources/fields.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { keepMeta, META_FOR_STATUS, specOf, statusOf } from '../common.ts'
import { qosClass } from './pod-qos.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { defaultPodResources } from './pod-level-defaults.ts'

const CONTAINER_LISTS = ['containers', 'initContainers']

/** Discards all changes except those to `resources`, `resizePolicy` and, with its gate, `volumes` (`dropNonResizeUpdates`). */
export function preparePodResize(object: KubeObject, current: KubeObject, { enabled }: StrategyContext): void {
  const spec = specOf(object)
  const kept = copyJSON(specOf(current))
  for (const list of CONTAINER_LISTS) {
    const wanted = listAt(spec, list)
    const own = listAt(kept, list)
    // If the request adds, removes or reorders containers, keep the spec as sent, so that validation rejects it.
    if (wanted.length !== own.length || own.some((container, i) => container['name'] !== wanted[i]!['name'])) return
    own.forEach((container, i) => {
      for (const name of ['resources', 'resizePolicy']) assign(container, name, wanted[i]![name])
    })
  }
  if (isSet(spec, 'resources')) kept['resources'] = spec['resources']
  defaultPodResources(kept)
  if (enabled('InPlacePodVerticalScalingMemoryBackedVolumes')) assign(kept, 'volumes', spec['volumes'])
  keepMeta(object, current, META_FOR_STATUS)
  object['spec'] = kept
  object['status'] = copyJSON(current['status'])
}

/**
 * Validates a write to the `resize` subresource (`ValidatePodResize`).
 *
 * @param podErrors the errors of the general pod validation, which come first
 */
export function validatePodResize(
  object: KubeObject,
  current: KubeObject,
  podErrors: readonly FieldError[],
): FieldError[] {
  const [spec, before] = [specOf(object), specOf(current)]
  if (annotationsOf(current)['kubernetes.io/config.mirror'] !== undefined)
    return [forbidden('[]', 'static pods cannot be resized')]
  if (stringAt(fieldsAt(before, 'os'), 'name') === 'windows') return [forbidden('[]', 'windows pods cannot be resized')]
  const errors = [...podErrors]
  const oldClass = stringAt(statusOf(current), 'qosClass') || qosClass(before)
  if (qosClass(spec) !== oldClass)
    errors.push(invalid('spec', oldClass, 'Pod QOS Class may not change as a result of resizing'))
  errors.push(...removedAmounts('spec', spec, before, 'pod-level resource'))
  if (!semanticEqual(otherResources(spec), otherResources(before)))
    errors.push(forbidden('spec', 'only cpu and memory resources are mutable at pod-level'))
  const order = CONTAINER_LISTS.flatMap((list) => sameContainers(list, spec, before))
  if (order.length > 0) return [...errors, ...order]
  const containers = CONTAINER_LISTS.flatMap((list) =>
    listAt(spec, list).map((now, i) => ({ list, at: `spec.${list}[${i}]`, now, old: listAt(before, list)[i]! })),
  )
  errors.push(...containers.flatMap(({ at, now, old }) => removedAmounts(at, now, old, 'resource')))
  errors.push(...validateSizeLimits(listAt(spec, 'volumes'), listAt(before, 'volumes')))
  if (errors.length > 0) return errors
  const changed = containers.filter(({ now, old }) => !semanticEqual(withoutCompute(now), withoutCompute(old)))
  return [
    ...changed.map(({ list, at }) =>
      list === 'containers'
        ? forbidden('spec', 'only cpu and memory resources are mutable')
        : forbidden(at, 'only cpu and memory resources for init or sidecar containers are mutable'),
    ),
    ...sameVolumes(listAt(spec, 'volumes'), listAt(before, 'volumes')),
  ]
}

/** Rejects the removal of a request or a limit from a pod spec or a container. */
function removedAmounts(path: string, owner: Fields, before: Fields, what: string): FieldError[] {
  return ['requests', 'limits'].flatMap((kind) => {
    const now = mapAt(fieldsAt(owner, 'resources'), kind)
    const isKept = Object.keys(mapAt(fieldsAt(before, 'resources'), kind)).every((name) => now[name] !== undefined)
    return isKept ? [] : [forbidden(`${path}.resources.${kind}`, `${what} ${kind} cannot be removed`)]
  })
}

function validateSizeLimits(volumes: readonly Fields[], before: readonly Fields[]): FieldError[] {
  if (volumes.length !== before.length) return []
  return volumes.flatMap((volume, i) => {
    const [now, old] = [fieldsAt(volume, 'emptyDir'), fieldsAt(before[i], 'emptyDir')]
    if (now === undefined || old === undefined || volume['name'] !== before[i]!['name']) return []
    const [size, oldSize] = [now, old].map((one) => Quantity.tryParse(stringAt(one, 'sizeLimit'))?.nano)
    if (size === oldSize || now['medium'] === 'Memory') return []
    const text = 'sizeLimit is only mutable for memory-backed emptyDir volumes'
    return [forbidden(`spec.volumes[${i}].emptyDir.sizeLimit`, text)]
  })
}

function sameVolumes(volumes: readonly Fields[], before: readonly Fields[]): FieldError[] {
  if (volumes.length !== before.length)
    return [forbidden('spec.volumes', 'volumes may not be added or removed on resize')]
  const withoutSize = (volume: Fields): Fields =>
    isSet(volume, 'emptyDir') ? { ...volume, emptyDir: { ...fieldsAt(volume, 'emptyDir'), sizeLimit: null } } : volume
  return volumes.flatMap((volume, i) => {
    const at = `spec.volumes[${i}]`
    if (volume['name'] !== before[i]!['name'])
      return [forbidden(`${at}.name`, 'volumes may not be renamed or reordered on resize')]
    if (semanticEqual(withoutSize(volume), withoutSize(before[i]!))) return []
    return [forbidden(at, 'only sizeLimit of memory-backed emptyDir volumes is mutable on resize')]
  })
}

function sameContainers(list: string, spec: Fields, before: Fields): FieldError[] {
  const now = listAt(spec, list)
  const old = listAt(before, list)
  if (now.length !== old.length) return [forbidden(`spec.${list}`, `${list} may not be added or removed on resize`)]
  return old.flatMap((container, i) => {
    const text = `${list} may not be renamed or reordered on resize`
    return container['name'] === now[i]!['name'] ? [] : [forbidden(`spec.${list}[${i}].name`, text)]
  })
}

/** Returns the container without the fields that a resize may change, which are CPU and memory. */
function withoutCompute(container: Fields): Fields {
  return { ...container, resources: otherResources(container) }
}

/** Returns the `resources` of a pod spec or a container, without CPU and memory. */
function otherResources(owner: Fields): Fields {
  const resources = { ...fieldsAt(owner, 'resources') }
  for (const kind of ['requests', 'limits']) {
    const { cpu: _cpu, memory: _memory, ...rest } = mapAt(resources, kind)
    assign(resources, kind, Object.keys(rest).length > 0 ? rest : undefined)
  }
  return resources
}

import type { KubeObject } from '@freshread/core'
import { ensureFields, fieldsAt, listAt, mapAt, semanticEqual, stringAt } from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { APP_ARMOR_ANNOTATION, hasAppArmorAnnotation } from '../validation/pod-annotations.ts'
import { annotatedAppArmor } from '../validation/security-context.ts'
import { specOf } from '../common.ts'

/**
 * Copies the deprecated AppArmor annotations to `appArmorProfile` fields
 * (`pkg/registry/core/pod: applyAppArmorVersionSkew`).
 */
export function syncAppArmor(pod: KubeObject, context: StrategyContext): void {
  const annotations = mapAt(pod.metadata, 'annotations')
  const spec = specOf(pod)
  if (!hasAppArmorAnnotation(annotations) || stringAt(fieldsAt(spec, 'os'), 'name') === 'windows') return
  const ofPod = fieldsAt(fieldsAt(spec, 'securityContext'), 'appArmorProfile')
  for (const container of ['initContainers', 'containers', 'ephemeralContainers'].flatMap((name) =>
    listAt(spec, name),
  )) {
    const key = `${APP_ARMOR_ANNOTATION}${stringAt(container, 'name')}`
    if (!Object.hasOwn(annotations, key)) continue
    if (fieldsAt(fieldsAt(container, 'securityContext'), 'appArmorProfile') !== undefined) continue
    const profile = annotatedAppArmor(annotations[key]!)
    if (profile !== undefined && semanticEqual(profile, ofPod)) continue
    if (profile !== undefined) ensureFields(container, 'securityContext')['appArmorProfile'] = profile
    context.warn(`metadata.annotations[${key}]: deprecated since v1.30; use the "appArmorProfile" field instead`)
  }
}

import { forbidden, goQuote, invalid, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, stringAt, type Fields } from '../../resources/fields.ts'
import { descendingPath } from './paths.ts'
import { containersOf } from './pod-containers.ts'

/** The prefix of AppArmor profile annotations. The container name follows it. */
export const APP_ARMOR_ANNOTATION = 'container.apparmor.security.beta.kubernetes.io/'
export const SECCOMP_ANNOTATION = 'seccomp.security.alpha.kubernetes.io/pod'
/** The prefix of per-container seccomp annotations. The container name follows it. */
export const CONTAINER_SECCOMP_ANNOTATION = 'container.seccomp.security.alpha.kubernetes.io/'

/** Validates the annotations that have a special meaning on pods (`ValidatePodSpecificAnnotations`). */
export function validatePodAnnotations(
  path: string,
  annotations: Readonly<Record<string, string>>,
  spec: Fields,
): FieldError[] {
  const errors: FieldError[] = []
  const mirror = annotations['kubernetes.io/config.mirror']
  if (mirror !== undefined && stringAt(spec, 'nodeName') === '') {
    const text = 'must set spec.nodeName if mirror pod annotation is set'
    errors.push(invalid(`${path}[kubernetes.io/config.mirror]`, mirror, text))
  }
  const cost = annotations['controller.kubernetes.io/pod-deletion-cost']
  if (cost !== undefined && !(/^(0|-?[1-9]\d*)$/.test(cost) && Math.abs(Number(cost)) <= 2 ** 31)) {
    errors.push(invalid(`${path}[controller.kubernetes.io/pod-deletion-cost]`, cost, 'must be a 32bit integer'))
  }
  const names = Object.keys(annotations)
  for (const key of names.filter(
    (name) => name === SECCOMP_ANNOTATION || name.startsWith(CONTAINER_SECCOMP_ANNOTATION),
  ))
    errors.push(...validateSeccomp(`${path}.${key}`, annotations[key]!))
  if (!hasAppArmorAnnotation(annotations)) return errors
  const containers = new Set(containersOf('spec', spec).map(({ container }) => stringAt(container, 'name')))
  for (const key of names.filter((name) => name.startsWith(APP_ARMOR_ANNOTATION))) {
    const [name, profile] = [key.slice(APP_ARMOR_ANNOTATION.length), annotations[key]!]
    if (!containers.has(name)) errors.push(invalid(`${path}[${key}]`, name, 'container not found'))
    if (!/^(|runtime\/default|unconfined|localhost\/.*)$/s.test(profile))
      errors.push(invalid(`${path}[${key}]`, profile, `invalid AppArmor profile name: ${goQuote(profile)}`))
  }
  return errors
}

/** Rejects changes to the annotations that are fixed when a pod is created (`ValidatePodSpecificAnnotationUpdates`). */
export function validatePodAnnotationsUpdate(
  annotations: Readonly<Record<string, string>>,
  before: Readonly<Record<string, string>>,
): FieldError[] {
  return Object.keys({ ...before, ...annotations }).flatMap((key) => {
    const isAppArmor = key.startsWith(APP_ARMOR_ANNOTATION)
    if (annotations[key] === before[key] || (!isAppArmor && key !== 'kubernetes.io/config.mirror')) return []
    const change = before[key] === undefined ? 'add' : 'remove or update'
    const what = isAppArmor ? 'AppArmor annotations' : 'mirror pod annotation'
    return [forbidden(`metadata.annotations[${key}]`, `may not ${change} ${what}`)]
  })
}

/** Whether any annotation sets an AppArmor profile. */
export function hasAppArmorAnnotation(annotations: Readonly<Record<string, string>>): boolean {
  for (const key in annotations) if (key.startsWith(APP_ARMOR_ANNOTATION)) return true
  return false
}

function validateSeccomp(path: string, profile: string): FieldError[] {
  if (['runtime/default', 'docker/default', 'unconfined'].includes(profile)) return []
  if (profile.startsWith('localhost/')) return descendingPath(path, profile.slice('localhost/'.length))
  return [invalid(path, profile, 'must be a valid seccomp profile')]
}

/**
 * Rejects a new pod if a container's AppArmor annotation and its `appArmorProfile` field specify different profiles
 * (`validateAppArmorAnnotationsAndFieldsMatchOnCreate`).
 */
export function validateAppArmorMatch(annotations: Readonly<Record<string, string>>, spec: Fields): FieldError[] {
  if (!hasAppArmorAnnotation(annotations) || stringAt(fieldsAt(spec, 'os'), 'name') === 'windows') return []
  const profileOf = (of: Fields): Fields | undefined => fieldsAt(fieldsAt(of, 'securityContext'), 'appArmorProfile')
  const differs = (path: string, what: string): FieldError[] => [
    forbidden(path, `apparmor ${what} in annotation and field must match`),
  ]
  return containersOf('spec', spec).flatMap(({ container, at }) => {
    const annotation = annotations[APP_ARMOR_ANNOTATION + stringAt(container, 'name')]
    const profile = profileOf(container) ?? profileOf(spec)
    if (annotation === undefined || profile === undefined) return []
    const field = `${at}.securityContext.appArmorProfile`
    const type = stringAt(profile, 'type')
    if (type === 'Localhost' && annotation.startsWith('localhost/')) {
      const same = stringAt(profile, 'localhostProfile') === annotation.slice('localhost/'.length)
      return same ? [] : differs(`${field}.localhostProfile`, 'profile')
    }
    const expected = { Unconfined: 'unconfined', RuntimeDefault: 'runtime/default' }[type]
    return type !== 'Localhost' && (expected === undefined || expected === annotation)
      ? []
      : differs(`${field}.type`, 'type')
  })
}

import { forbidden, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, stringAt, type Fields } from '../../resources/fields.ts'
import { containersOf } from './pod-containers.ts'

/** The pod spec fields that apply only to Linux pods. `LINUX_CONTEXT` lists such fields of a `securityContext`. */
const LINUX_SPEC = ['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace']
const LINUX_CONTEXT = [
  'appArmorProfile',
  'seLinuxOptions',
  'seccompProfile',
  'fsGroup',
  'fsGroupChangePolicy',
  'sysctls',
  'runAsUser',
  'runAsGroup',
  'supplementalGroups',
  'supplementalGroupsPolicy',
  'seLinuxChangePolicy',
  'capabilities',
  'readOnlyRootFilesystem',
  'privileged',
  'allowPrivilegeEscalation',
  'procMount',
]

/**
 * Validates `spec.os`, and rejects fields that do not apply to that operating system (`validateLinux`,
 * `validateWindows`).
 */
export function validateOS(path: string, spec: Fields): FieldError[] {
  const os = fieldsAt(spec, 'os')
  if (os === undefined) return []
  const name = stringAt(os, 'name')
  if (name === '') return [required(`${path}.os.name`, '')]
  if (name !== 'linux' && name !== 'windows') return [notSupported(`${path}.os`, name, ['linux', 'windows'])]
  const contexts = [{ at: path, container: spec }, ...containersOf(path, spec)].map(({ at, container }) => ({
    at: `${at}.securityContext`,
    context: fieldsAt(container, 'securityContext'),
  }))
  if (name === 'linux') {
    return contexts
      .filter(({ context }) => isSet(context, 'windowsOptions'))
      .map(({ at }) => forbidden(`${at}.windowsOptions`, 'windows options cannot be set for a linux pod'))
  }
  const ofPod = LINUX_SPEC.filter((field) => isSet(spec, field)).map((field) => `${path}.${field}`)
  const ofContexts = contexts.flatMap(({ at, context }) =>
    LINUX_CONTEXT.filter((field) => isSet(context, field)).map((field) => `${at}.${field}`),
  )
  const withSwap = [{ at: path, container: spec }, ...containersOf(path, spec)]
    .filter(({ container }) => isSet(fieldsAt(fieldsAt(container, 'resources'), 'limits'), 'swap'))
    .map(({ at }) => `${at}.resources.limits[swap]`)
  return [...ofPod, ...withSwap, ...ofContexts].map((field) => forbidden(field, 'cannot be set for a windows pod'))
}

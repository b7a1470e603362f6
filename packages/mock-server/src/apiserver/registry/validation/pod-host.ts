import { forbidden, invalid, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isTrueAt, listAt, numberAt, type Fields } from '../../resources/fields.ts'
import { allowsPrivileged } from '../../../lib/validation/capabilities.ts'
import { containersOf } from './pod-containers.ts'

/**
 * If `hostNetwork` is set, checks that each port's `hostPort` equals its `containerPort`. A template may omit `hostPort`.
 */
export function validateHostNetworkPorts(path: string, spec: Fields, isPod: boolean): FieldError[] {
  if (!isTrueAt(spec, 'hostNetwork')) return []
  return listAt(spec, 'containers').flatMap((container, i) =>
    listAt(container, 'ports').flatMap((port, j) => {
      const host = numberAt(port, 'hostPort') ?? 0
      if ((!isPod && host === 0) || host === (numberAt(port, 'containerPort') ?? 0)) return []
      const text = 'must match `containerPort` when `hostNetwork` is true'
      return [invalid(`${path}.containers[${i}].ports[${j}].hostPort`, host, text)]
    }),
  )
}

/** If a pod has `hostUsers: false`, rejects `hostNetwork`, `hostPID`, `hostIPC` and `volumeDevices`. */
export function validateHostUsers(path: string, spec: Fields): FieldError[] {
  if (spec['hostUsers'] !== false) return []
  const names = [
    ['hostNetwork', 'hostNetwork'],
    ['hostPID', 'HostPID'],
    ['hostIPC', 'HostIPC'],
  ] as const
  const text = 'when `hostUsers` is false'
  const errors = names.filter(([name]) => isTrueAt(spec, name)).map(([, shown]) => forbidden(`${path}.${shown}`, text))
  const owners = containersOf(path, spec).filter(({ container }) => listAt(container, 'volumeDevices').length > 0)
  return [...errors, ...owners.map(({ at }) => forbidden(`${at}.volumeDevices`, text))]
}

/** Validates Windows HostProcess containers (`validateWindowsHostProcessPod`), which require `--allow-privileged`. */
export function validateHostProcesses(path: string, spec: Fields): FieldError[] {
  const flagOf = (owner: Fields): unknown =>
    fieldsAt(fieldsAt(owner, 'securityContext'), 'windowsOptions')?.['hostProcess'] ?? undefined
  const ofPod = flagOf(spec)
  const errors: FieldError[] = []
  const containers = containersOf(path, spec)
  let count = 0
  for (const { at, container } of containers) {
    const own = flagOf(container)
    if (ofPod !== undefined && own !== undefined && own !== ofPod) {
      const text = `pod hostProcess value must be identical if both are specified, was ${String(ofPod)}`
      errors.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, own, text))
    }
    if ((own ?? ofPod) === true) count++
  }
  if (count === 0) return errors
  if (count !== containers.length) {
    errors.push(
      invalid(
        path,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    )
  }
  if (!isTrueAt(spec, 'hostNetwork')) {
    const text = 'hostNetwork must be true if pod contains any hostProcess containers'
    errors.push(invalid(`${path}.hostNetwork`, false, text))
  }
  if (allowsPrivileged()) return errors
  return [...errors, forbidden(path, 'hostProcess containers are disallowed by cluster policy')]
}

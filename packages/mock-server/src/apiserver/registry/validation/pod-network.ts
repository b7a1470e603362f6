import { declared, forbidden, notSupported, type FieldError } from '@freshread/core/apiserver'
import { capabilities } from '../../../lib/validation/capabilities.ts'
import { fieldsAt, isSet, isTrueAt, listAt, numberAt, stringAt, type Fields } from '../../resources/fields.ts'
import { containersOf } from './pod-containers.ts'

const NETWORKS = ['Default', 'Isolated']

/** Validates `podNetwork`. Its feature gate is off, so only a pod spec that was stored with the field may have it. */
export function validatePodNetwork(path: string, spec: Fields): FieldError[] {
  if (!isSet(spec, 'podNetwork')) return []
  const [at, network] = [`${path}.podNetwork`, stringAt(spec, 'podNetwork')]
  const errors: FieldError[] = []
  if (!isSet(capabilities().storedPodSpec, 'podNetwork'))
    errors.push(forbidden(at, 'the NetworkIsolatedPods feature gate is disabled'))
  if (isTrueAt(spec, 'hostNetwork')) errors.push(forbidden(at, 'may not be set when hostNetwork is true'))
  if (!NETWORKS.includes(network)) errors.push(declared(notSupported(at, network, NETWORKS)))
  if (network !== 'Isolated') return errors
  const needed = containersOf(path, spec).flatMap(({ container, at: where }) => networkFields(where, container))
  return [...errors, ...needed.map((field) => forbidden(field, 'may not be set when podNetwork is "Isolated"'))]
}

/** Returns the paths of a container's fields that need a network. */
function networkFields(path: string, container: Fields): string[] {
  const ofHandlers = (at: string, owner: Fields | undefined, names: readonly string[]): string[] =>
    names.flatMap((name) =>
      ['httpGet', 'tcpSocket', 'grpc']
        .filter((action) => isSet(fieldsAt(owner, name), action))
        .map((action) => `${at}.${name}.${action}`),
    )
  return [
    ...ofHandlers(path, container, ['livenessProbe', 'readinessProbe', 'startupProbe']),
    ...ofHandlers(`${path}.lifecycle`, fieldsAt(container, 'lifecycle'), ['postStart', 'preStop']),
    ...listAt(container, 'ports').flatMap((port, i) =>
      (numberAt(port, 'hostPort') ?? 0) > 0 ? [`${path}.ports[${i}].hostPort`] : [],
    ),
  ]
}

import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, required, tooLong, type FieldError } from '@freshread/core/apiserver'
import {
  defaultTo,
  fieldsAt,
  isSet,
  listAt,
  numberAt,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, loadBalancerAddresses, MAX_LISTED, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { immutable } from '../validation/common.ts'
import { parseIP } from '../../../lib/validation/ip.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import {
  checked,
  domainPrefixedPath,
  isDNSLabel,
  isDNSSubdomain,
  isPathSegmentName,
  isPortName,
  isPortNumber,
  isWildcardSubdomain,
} from '../../../lib/validation/names.ts'
import { validateLoadBalancerStatus } from '../validation/service.ts'
import { isMain, resetStatus, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class'
const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix']

/** Ingresses (`pkg/registry/networking/ingress/strategy.go`). */
export const ingress: KindRecord = {
  group: 'networking.k8s.io',
  resource: 'ingresses',
  storagePrefix: '/ingress',
  table: {
    cells: (ingress, now) => [
      nameOf(ingress),
      ingress.at('spec', 'ingressClassName').string('<none>'),
      ingressHosts(ingress),
      loadBalancerAddresses(ingress).join(','),
      ingress.at('spec', 'tls').list().length > 0 ? '80, 443' : '80',
      ageOf(ingress, now),
    ],
  },
  prepareForCreate: resetStatus('api.networking.v1.IngressStatus'),
  generation: specChanged,
  validate(object) {
    const errors = validateSpec(object)
    const annotation = annotationsOf(object)[CLASS_ANNOTATION]
    const name = specOf(object)['ingressClassName']
    if (annotation !== undefined && typeof name === 'string' && annotation !== name) {
      const text = 'must match `ingressClassName` when both are specified'
      errors.push(invalid(`annotations.${CLASS_ANNOTATION}`, annotation, text))
    }
    return errors
  },
  validateUpdate: (object, current, context) =>
    isMain(context)
      ? validateSpec(object)
      : validateLoadBalancerStatus(statusOf(object), statusOf(current), { modes: false }),
  warnings(object, current) {
    if (current !== undefined || annotationsOf(object)[CLASS_ANNOTATION] === undefined) return []
    if (isSet(specOf(object), 'ingressClassName')) return []
    return [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
  },
}

function validateSpec(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const rules = listAt(spec, 'rules')
  const errors: FieldError[] = []
  const fallback = fieldsAt(spec, 'defaultBackend')
  if (rules.length === 0 && fallback === undefined) {
    errors.push(invalid('spec', null, 'either `defaultBackend` or `rules` must be specified'))
  }
  if (fallback !== undefined) errors.push(...validateBackend('spec.defaultBackend', fallback))
  for (const [i, rule] of rules.entries()) {
    const at = `spec.rules[${i}]`
    const host = stringAt(rule, 'host')
    if (host !== '') {
      if (parseIP(host) !== undefined) errors.push(invalid(`${at}.host`, host, 'must be a DNS name, not an IP address'))
      errors.push(...validateHost(`${at}.host`, host))
    }
    const http = fieldsAt(rule, 'http')
    if (http === undefined) continue
    const paths = listAt(http, 'paths')
    if (paths.length === 0) errors.push(required(`${at}.http.paths`, ''))
    paths.forEach((path, j) => errors.push(...validatePath(`${at}.http.paths[${j}]`, path)))
  }
  for (const [i, tls] of listAt(spec, 'tls').entries()) {
    stringsAt(tls, 'hosts').forEach((host, j) => errors.push(...validateHost(`spec.tls[${i}].hosts[${j}]`, host)))
    const secret = stringAt(tls, 'secretName')
    if (secret !== '') errors.push(...checked(`spec.tls[${i}].secretName`, secret, isDNSSubdomain))
  }
  if (isSet(spec, 'ingressClassName')) {
    errors.push(...checked('spec.ingressClassName', stringAt(spec, 'ingressClassName'), isDNSSubdomain))
  }
  return errors
}

function validateHost(path: string, host: string): FieldError[] {
  return checked(path, host, host.includes('*') ? isWildcardSubdomain : isDNSSubdomain)
}

function validatePath(at: string, entry: Fields): FieldError[] {
  if (!isSet(entry, 'pathType')) return [required(`${at}.pathType`, 'pathType must be specified')]
  const errors: FieldError[] = []
  const type = stringAt(entry, 'pathType')
  const path = stringAt(entry, 'path')
  const bad = (text: string): void => void errors.push(invalid(`${at}.path`, path, text))
  if (type === 'Exact' || type === 'Prefix') {
    if (!path.startsWith('/')) bad('must be an absolute path')
    for (const part of ['//', '/./', '/../', '%2f', '%2F']) if (path.includes(part)) bad(`must not contain '${part}'`)
    for (const end of ['/..', '/.']) if (path.endsWith(end)) bad(`cannot end with '${end}'`)
  } else if (type === 'ImplementationSpecific') {
    if (path !== '' && !path.startsWith('/')) bad('must be an absolute path')
  } else errors.push(notSupported(`${at}.pathType`, type, PATH_TYPES))
  return [...errors, ...validateBackend(`${at}.backend`, fieldsAt(entry, 'backend') ?? {})]
}

function validateBackend(path: string, backend: Fields): FieldError[] {
  const [resource, service] = [fieldsAt(backend, 'resource'), fieldsAt(backend, 'service')]
  if (resource !== undefined && service !== undefined)
    return [invalid(path, '', 'cannot set both resource and service backends')]
  if (resource !== undefined) return validateReference(`${path}.resource`, resource)
  if (service === undefined) return [invalid(path, '', 'resource or service backend is required')]
  const name = stringAt(service, 'name')
  const errors =
    name === '' ? [required(`${path}.service.name`, '')] : checked(`${path}.service.name`, name, isDNSLabel)
  const port = fieldsAt(service, 'port')
  const [portName, number] = [stringAt(port, 'name'), numberAt(port, 'number') ?? 0]
  if (portName !== '' && number !== 0) errors.push(invalid(path, '', 'cannot set both port name & port number'))
  else if (portName !== '') errors.push(...checked(`${path}.service.port.name`, portName, isPortName))
  else if (number === 0) errors.push(required(path, 'port name or number is required'))
  else errors.push(...isPortNumber(number).map((text) => invalid(`${path}.service.port.number`, number, text)))
  return errors
}

function validateReference(path: string, reference: Fields): FieldError[] {
  const errors: FieldError[] = []
  if (isSet(reference, 'apiGroup'))
    errors.push(...checked(`${path}.apiGroup`, stringAt(reference, 'apiGroup'), isDNSSubdomain))
  for (const name of ['kind', 'name']) {
    const value = stringAt(reference, name)
    errors.push(
      ...(value === '' ? [required(`${path}.${name}`, '')] : checked(`${path}.${name}`, value, isPathSegmentName)),
    )
  }
  return errors
}

/** IngressClasses (`pkg/registry/networking/ingressclass/strategy.go`). */
export const ingressClass: KindRecord = {
  group: 'networking.k8s.io',
  resource: 'ingressclasses',
  defaults: {
    'api.networking.v1.IngressClass': (object) => {
      const parameters = fieldsAt(fieldsAt(object, 'spec'), 'parameters')
      if (parameters !== undefined) defaultTo(parameters, 'scope', 'Cluster')
    },
  },
  table: {
    cells: (object, now) => {
      const isDefault =
        object.at('metadata', 'annotations', 'ingressclass.kubernetes.io/is-default-class').string() === 'true'
      const parameters = object.at('spec', 'parameters')
      const group = parameters.at('apiGroup')
      const text = `${parameters.at('kind').string()}${group.exists ? `.${group.string()}` : ''}/${parameters.at('name').string()}`
      return [
        `${nameOf(object)}${isDefault ? ' (default)' : ''}`,
        object.at('spec', 'controller').string(),
        parameters.exists ? text : '<none>',
        ageOf(object, now),
      ]
    },
  },
  generation: specChanged,
  validate: validateClass,
  validateUpdate: (object, current) => [
    ...immutable('spec.controller', stringAt(specOf(object), 'controller'), stringAt(specOf(current), 'controller')),
    ...validateClass(object),
  ],
}

function validateClass(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const controller = stringAt(spec, 'controller')
  const errors = controller.length > 250 ? [tooLong('spec.controller', 250)] : []
  errors.push(...domainPrefixedPath('spec.controller', controller))
  const parameters = fieldsAt(spec, 'parameters')
  if (parameters === undefined) return errors
  const path = 'spec.parameters'
  errors.push(...validateReference(path, parameters))
  const scope = stringAt(parameters, 'scope')
  const namespace = stringAt(parameters, 'namespace')
  if (scope !== 'Cluster' && scope !== 'Namespace')
    errors.push(notSupported(`${path}.scope`, scope, ['Cluster', 'Namespace']))
  if (scope === 'Namespace') {
    if (namespace === '') errors.push(required(`${path}.namespace`, "`parameters.scope` is set to 'Namespace'"))
    else errors.push(...checked(`${path}.namespace`, namespace, isDNSLabel))
  }
  if (scope === 'Cluster' && isSet(parameters, 'namespace')) {
    errors.push(forbidden(`${path}.namespace`, "`parameters.scope` is set to 'Cluster'"))
  }
  return errors
}

function ingressHosts(ingress: View): string {
  const rules = ingress.at('spec', 'rules').list()
  const hosts: string[] = []
  let more = false
  for (const rule of rules) {
    if (hosts.length === MAX_LISTED) more = true
    const host = rule.at('host').string()
    if (!more && host !== '') hosts.push(host)
  }
  if (hosts.length === 0) return '*'
  return more ? `${hosts.join(',')} + ${rules.length - MAX_LISTED} more...` : hosts.join(',')
}

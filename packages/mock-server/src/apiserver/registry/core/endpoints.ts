import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { defaultZero, isSet, listAt, numberAt, semanticEqual, stringAt, type Fields } from '../../resources/fields.ts'
import { ageOf, nameOf, listWithMore } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { oneOf } from '../validation/common.ts'
import { PROTOCOLS } from '../validation/containers.ts'
import { ipWarnings, validateEndpointIP, validateIP } from '../../../lib/validation/ip.ts'
import { checked, isDNSLabel, isDNSSubdomain, isPortNumber, qualifiedName } from '../../../lib/validation/names.ts'
import type { KindRecord } from '../kind.ts'

/** Endpoints, the older form of EndpointSlices (`pkg/registry/core/endpoint/strategy.go`). */
export const endpoints: KindRecord = {
  group: '',
  resource: 'endpoints',
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  storagePrefix: '/services/endpoints',
  defaults: {
    'api.core.v1.EndpointPort': (port) => defaultZero(port, 'protocol', 'TCP'),
  },
  table: { cells: (object, now) => [nameOf(object), addresses(object), ageOf(object, now)] },
  allowCreateOnUpdate: true,
  validate: validateSubsets,
  validateUpdate: (object, current) =>
    semanticEqual(object['subsets'], current['subsets']) ? [] : validateSubsets(object),
  // Skip the IP address warnings for objects that the endpoints controller manages, because it writes canonical IPs.
  warnings: ({ metadata: { labels }, ...object }) =>
    labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller' ? [] : addressWarnings(object),
}

const LISTS = ['addresses', 'notReadyAddresses'] as const

function addressWarnings(object: Fields): string[] {
  return listAt(object, 'subsets').flatMap((subset, i) =>
    LISTS.flatMap((list) =>
      listAt(subset, list).flatMap((address, j) =>
        ipWarnings(`subsets[${i}].${list}[${j}].ip`, stringAt(address, 'ip')),
      ),
    ),
  )
}

function validateSubsets(object: KubeObject): FieldError[] {
  return listAt(object, 'subsets').flatMap((subset, i) => {
    const at = `subsets[${i}]`
    const errors: FieldError[] = []
    if (LISTS.every((list) => listAt(subset, list).length === 0)) {
      errors.push(required(at, 'must specify `addresses` or `notReadyAddresses`'))
    }
    for (const list of LISTS) {
      listAt(subset, list).forEach((address, j) => errors.push(...validateAddress(`${at}.${list}[${j}]`, address)))
    }
    const ports = listAt(subset, 'ports')
    ports.forEach((port, j) => errors.push(...validatePort(`${at}.ports[${j}]`, port, ports.length > 1)))
    return errors
  })
}

function validateAddress(path: string, address: Fields): FieldError[] {
  const ip = stringAt(address, 'ip')
  const errors = validateIP(`${path}.ip`, ip)
  const hostname = stringAt(address, 'hostname')
  if (hostname !== '') errors.push(...checked(`${path}.hostname`, hostname, isDNSLabel))
  if (isSet(address, 'nodeName'))
    errors.push(...checked(`${path}.nodeName`, stringAt(address, 'nodeName'), isDNSSubdomain))
  return [...errors, ...validateEndpointIP(`${path}.ip`, ip)]
}

function validatePort(path: string, port: Fields, needsName: boolean): FieldError[] {
  const errors: FieldError[] = []
  const name = stringAt(port, 'name')
  if (name !== '') errors.push(...checked(`${path}.name`, name, isDNSLabel))
  else if (needsName) errors.push(required(`${path}.name`, ''))
  const number = numberAt(port, 'port') ?? 0
  errors.push(...isPortNumber(number).map((text) => invalid(`${path}.port`, number, text)))
  errors.push(...oneOf(`${path}.protocol`, stringAt(port, 'protocol'), PROTOCOLS))
  if (isSet(port, 'appProtocol')) errors.push(...qualifiedName(`${path}.appProtocol`, stringAt(port, 'appProtocol')))
  return errors
}

function addresses(object: View): string {
  const subsets = object.at('subsets').list()
  if (subsets.length === 0) return '<none>'
  const all = subsets.flatMap((subset) => {
    const addresses = subset
      .at('addresses')
      .list()
      .map((address) => address.at('ip').string())
    const ports = subset.at('ports').list()
    if (ports.length === 0) return addresses
    return ports.flatMap((port) =>
      addresses.map((ip) => `${ip.includes(':') ? `[${ip}]` : ip}:${port.at('port').number()}`),
    )
  })
  return listWithMore(all, '')
}

import type { KubeObject } from '@freshread/core'
import {
  duplicate,
  invalid,
  isLabelValue,
  notSupported,
  required,
  tooMany,
  type FieldError,
  declared,
} from '@freshread/core/apiserver'
import {
  defaultTo,
  fieldsAt,
  isSet,
  listAt,
  mapAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf, listWithMore } from '../tables/cell-parts.ts'
import { declaredImmutable, withImmutable } from '../validation/common.ts'
import { PROTOCOLS } from '../validation/containers.ts'
import { ipWarnings, isIPv6, validateCanonicalIP, validateEndpointIP, validateIP } from '../../../lib/validation/ip.ts'
import { checked, isDNSLabel, isDNSSubdomain, qualifiedName } from '../../../lib/validation/names.ts'
import type { KindRecord } from '../kind.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const MAX_ENDPOINTS = 1000
const MAX_ADDRESSES = 100
const MAX_PORTS = 20000
const ADDRESS_TYPES = ['FQDN', 'IPv4', 'IPv6']

/** EndpointSlices (`pkg/registry/discovery/endpointslice/strategy.go`). */
export const endpointSlice: KindRecord = {
  group: 'discovery.k8s.io',
  resource: 'endpointslices',
  defaults: {
    'api.discovery.v1.EndpointPort': (port) => {
      defaultTo(port, 'name', '')
      defaultTo(port, 'protocol', 'TCP')
    },
  },
  table: {
    cells: (slice, now) => {
      const ports = slice
        .at('ports')
        .list()
        .map((port) => port.at('port').string(port.at('name').string('*')))
      const addresses = slice
        .at('endpoints')
        .list()
        .flatMap((endpoint) => endpoint.at('addresses').strings())
      return [
        nameOf(slice),
        slice.at('addressType').string(),
        listWithMore(ports, '<unset>'),
        listWithMore(addresses, '<unset>'),
        ageOf(slice, now),
      ]
    },
  },
  generation(object, current) {
    const { metadata: meta, ...rest } = object
    const { metadata: oldMeta, ...oldRest } = current
    return !semanticEqual(rest, oldRest) || !semanticEqual(meta.labels, oldMeta.labels)
  },
  prepareForCreate: (object) => dropTopology(object, undefined),
  prepareForUpdate: (object, current) => dropTopology(object, current),
  validate: validateSlice,
  validateUpdate(object, current) {
    const changed = declaredImmutable('addressType', object['addressType'], current['addressType'])
    if (changed.length === 0) return validateSlice(object)
    // The change to `addressType` is already an error, so omit the errors about addresses of the wrong IP family.
    const errors = validateSlice(object).filter(({ body }) => !/: must be an IPv[46] address$/.test(body))
    return withImmutable(changed, errors)
  },
  warnings(object, current) {
    const named = current === undefined && object['addressType'] === 'FQDN'
    const addresses = listAt(object, 'endpoints').flatMap((endpoint, i) =>
      stringsAt(endpoint, 'addresses').flatMap((address, j) => ipWarnings(`endpoints[${i}].addresses[${j}]`, address)),
    )
    return [...(named ? ['spec.addressType: FQDN endpoints are deprecated'] : []), ...addresses]
  },
}

const HOSTNAME = 'kubernetes.io/hostname'

/**
 * Removes `deprecatedTopology` from each endpoint, because v1 clients may not write it (`dropTopologyOnV1`). Does nothing
 * if an update leaves the endpoints unchanged.
 *
 * An endpoint without a `nodeName` gets the hostname from its `deprecatedTopology` as its `nodeName`. This happens only
 * if the same hostname is in the `deprecatedTopology` of an endpoint in the stored slice.
 */
function dropTopology(object: KubeObject, current: KubeObject | undefined): void {
  if (current !== undefined && semanticEqual(object['endpoints'], current['endpoints'])) return
  const known = new Set(listAt(current, 'endpoints').map((endpoint) => mapAt(endpoint, 'deprecatedTopology')[HOSTNAME]))
  for (const endpoint of listAt(object, 'endpoints')) {
    const node = mapAt(endpoint, 'deprecatedTopology')[HOSTNAME]
    if (!isSet(endpoint, 'nodeName') && node !== undefined && known.has(node)) endpoint['nodeName'] = node
    delete endpoint['deprecatedTopology']
  }
}

function validateSlice(object: KubeObject): FieldError[] {
  const errors: FieldError[] = []
  const type = stringAt(object, 'addressType')
  if (type === '') errors.push(declared(required('addressType', '')))
  else if (!ADDRESS_TYPES.includes(type)) errors.push(declared(notSupported('addressType', type, ADDRESS_TYPES)))
  errors.push(...validatePorts(listAt(object, 'ports')))
  const endpoints = listAt(object, 'endpoints')
  if (endpoints.length > MAX_ENDPOINTS) return [...errors, tooMany('endpoints', endpoints.length, MAX_ENDPOINTS)]
  return [...errors, ...endpoints.flatMap((endpoint, i) => validateEndpoint(`endpoints[${i}]`, endpoint, type))]
}

function validatePorts(ports: readonly Fields[]): FieldError[] {
  if (ports.length > MAX_PORTS) return [tooMany('ports', ports.length, MAX_PORTS)]
  const names = new Set<string>()
  return ports.flatMap((port, i) => {
    const at = `ports[${i}]`
    const name = stringAt(port, 'name')
    const errors = name === '' ? [] : checked(`${at}.name`, name, isDNSLabel)
    if (names.has(name)) errors.push(duplicate(`${at}.name`, name))
    names.add(name)
    const protocol = stringAt(port, 'protocol')
    if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(`${at}.protocol`, protocol, PROTOCOLS))
    if (isSet(port, 'appProtocol')) errors.push(...qualifiedName(`${at}.appProtocol`, stringAt(port, 'appProtocol')))
    return errors
  })
}

function validateEndpoint(path: string, endpoint: Fields, type: string): FieldError[] {
  const errors: FieldError[] = []
  const addresses = stringsAt(endpoint, 'addresses')
  if (addresses.length === 0) errors.push(declared(required(`${path}.addresses`, '')))
  if (addresses.length > MAX_ADDRESSES)
    errors.push(declared(tooMany(`${path}.addresses`, addresses.length, MAX_ADDRESSES)))
  addresses.forEach((address, i) => errors.push(...validateAddress(`${path}.addresses`, i, address, type)))
  if (isSet(endpoint, 'nodeName'))
    errors.push(...checked(`${path}.nodeName`, stringAt(endpoint, 'nodeName'), isDNSSubdomain))
  if (isSet(endpoint, 'hostname'))
    errors.push(...checked(`${path}.hostname`, stringAt(endpoint, 'hostname'), isDNSLabel))
  const hints = fieldsAt(endpoint, 'hints')
  for (const [list, check] of [
    ['forZones', isLabelValue],
    ['forNodes', isDNSSubdomain],
  ] as const) {
    const names = listAt(hints, list).map((hint) => stringAt(hint, 'name'))
    const repeated = duplicateIndexes(names)
    names.forEach((name, i) => {
      const at = `${path}.hints.${list}[${i}].name`
      if (repeated.has(i)) errors.push(duplicate(at, name))
      errors.push(...checked(at, name, check))
    })
  }
  return errors
}

function validateAddress(path: string, index: number, address: string, type: string): FieldError[] {
  const at = `${path}[${index}]`
  if (type === 'FQDN') return validateDomain(at, address)
  if (type !== 'IPv4' && type !== 'IPv6') return []
  const bad = type === 'IPv4' ? validateIP(at, address) : validateCanonicalIP(at, address)
  if (bad.length > 0) return bad
  const family = (type === 'IPv6') === isIPv6(address) ? [] : [invalid(path, address, `must be an ${type} address`)]
  return [...family, ...validateEndpointIP(at, address)]
}

/** Validates a domain name, which needs at least two labels (`IsFullyQualifiedDomainName`). */
function validateDomain(path: string, text: string): FieldError[] {
  if (text === '') return [required(path, '')]
  const name = text.replace(/\.$/, '')
  const texts = isDNSSubdomain(name)
  if (texts.length > 0) return [invalid(path, name, texts.join(','))]
  if (!name.includes('.'))
    return [invalid(path, name, 'should be a domain with at least two segments separated by dots')]
  for (const label of name.split('.')) {
    const errors = isDNSLabel(label)
    if (errors.length > 0) return [invalid(path, label, errors.join(','))]
  }
  return []
}

import type { KubeObject } from '@freshread/core'
import { forbidden, invalid, notSupported, required, type FieldError, declared } from '@freshread/core/apiserver'
import {
  defaultTo,
  ensureFields,
  fieldsAt,
  isSet,
  listAt,
  numberAt,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { formatLabelSelector } from '../tables/selectors.ts'
import { isStrictSubnet, networkWarnings, parseCIDR, validateCIDR } from '../../../lib/validation/ip.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isPortName, isPortNumber } from '../../../lib/validation/names.ts'
import { specChanged, specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const PROTOCOLS = ['TCP', 'UDP', 'SCTP']

/** NetworkPolicies (`pkg/registry/networking/networkpolicy/strategy.go`). */
export const networkPolicy: KindRecord = {
  group: 'networking.k8s.io',
  resource: 'networkpolicies',
  defaults: {
    'api.networking.v1.NetworkPolicy': (object) => {
      const spec = ensureFields(object, 'spec')
      if (!isSet(spec, 'policyTypes')) spec['policyTypes'] = isSet(spec, 'egress') ? ['Ingress', 'Egress'] : ['Ingress']
    },
    'api.networking.v1.NetworkPolicyPort': (port) => defaultTo(port, 'protocol', 'TCP'),
  },
  table: {
    cells: (policy, now) => [nameOf(policy), formatLabelSelector(policy.at('spec', 'podSelector')), ageOf(policy, now)],
  },
  // Upstream's spec comparison distinguishes empty from unset, and stored objects have no empty lists or maps. Sending
  // one within `podSelector`, `ingress` or `egress` therefore increments the generation. Sending `policyTypes: []` does
  // not, because that field is defaulted before the comparison.
  generation: (object, current, context) =>
    ['podSelector', 'ingress', 'egress'].some((name) => context.givesEmpty(`spec.${name}`)) ||
    specChanged(object, current),
  validate: (object) => validateSpec(object, []),
  // CIDRs that the stored policy already has are accepted, even if they are invalid.
  validateUpdate: (object, current) => validateSpec(object, [...networksOf(specOf(current)).values()]),
  warnings: (object) => [...networksOf(specOf(object))].flatMap(([path, network]) => networkWarnings(path, network)),
}

const PEERS = [
  ['ingress', 'from'],
  ['egress', 'to'],
] as const

/** Returns the policy's CIDRs, keyed by field path. */
function networksOf(spec: Fields): Map<string, string> {
  const networks = new Map<string, string>()
  for (const [direction, peers] of PEERS) {
    for (const [i, rule] of listAt(spec, direction).entries()) {
      for (const [j, peer] of listAt(rule, peers).entries()) {
        const block = fieldsAt(peer, 'ipBlock')
        if (block === undefined) continue
        const at = `spec.${direction}[${i}].${peers}[${j}].ipBlock`
        networks.set(`${at}.cidr`, stringAt(block, 'cidr'))
        stringsAt(block, 'except').forEach((except, k) => networks.set(`${at}.except[${k}]`, except))
      }
    }
  }
  return networks
}

function validateSpec(object: KubeObject, existing: readonly string[]): FieldError[] {
  const spec = specOf(object)
  const errors = validateLabelSelector('spec.podSelector', fieldsAt(spec, 'podSelector'))
  for (const [direction, peers] of PEERS) {
    for (const [i, rule] of listAt(spec, direction).entries()) {
      const at = `spec.${direction}[${i}]`
      listAt(rule, 'ports').forEach((port, j) => errors.push(...validatePort(`${at}.ports[${j}]`, port)))
      listAt(rule, peers).forEach((peer, j) => errors.push(...validatePeer(`${at}.${peers}[${j}]`, peer, existing)))
    }
  }
  const types = stringsAt(spec, 'policyTypes')
  if (types.length > 2)
    return [...errors, invalid('spec.policyTypes', types, 'may not specify more than two policyTypes')]
  types.forEach((type, i) => {
    if (type !== 'Ingress' && type !== 'Egress')
      errors.push(notSupported(`spec.policyTypes[${i}]`, type, ['Ingress', 'Egress']))
  })
  return errors
}

function validatePort(path: string, entry: Fields): FieldError[] {
  const errors: FieldError[] = []
  const protocol = entry['protocol']
  if (typeof protocol === 'string' && !PROTOCOLS.includes(protocol))
    errors.push(notSupported(`${path}.protocol`, protocol, PROTOCOLS))
  const port = entry['port']
  const end = numberAt(entry, 'endPort')
  const endPath = `${path}.endPort`
  if (typeof port === 'number') {
    errors.push(...isPortNumber(port).map((text) => invalid(`${path}.port`, port, text)))
    if (end === undefined) return errors
    if (end < port) errors.push(invalid(endPath, end, 'must be greater than or equal to `port`'))
    errors.push(...isPortNumber(end).map((text) => invalid(endPath, end, text)))
  } else if (typeof port === 'string') {
    if (end !== undefined) errors.push(invalid(endPath, end, 'may not be specified when `port` is non-numeric'))
    errors.push(...checked(`${path}.port`, port, isPortName))
  } else if (end !== undefined) errors.push(invalid(endPath, end, 'may not be specified when `port` is not specified'))
  return errors
}

function validatePeer(path: string, peer: Fields, existing: readonly string[]): FieldError[] {
  const kinds = ['podSelector', 'namespaceSelector', 'ipBlock'].filter((name) => isSet(peer, name))
  if (kinds.length === 0) return [required(path, 'must specify a peer')]
  const errors = ['podSelector', 'namespaceSelector'].flatMap((name) =>
    validateLabelSelector(`${path}.${name}`, fieldsAt(peer, name)),
  )
  const block = fieldsAt(peer, 'ipBlock')
  if (block === undefined) return errors
  errors.push(...validateBlock(`${path}.ipBlock`, block, existing))
  if (kinds.length > 1) errors.push(forbidden(path, 'may not specify both ipBlock and another peer'))
  return errors
}

function validateBlock(path: string, block: Fields, existing: readonly string[]): FieldError[] {
  const text = stringAt(block, 'cidr')
  if (text === '') return [declared(required(`${path}.cidr`, ''))]
  const errors = validateCIDR(`${path}.cidr`, text, existing)
  const network = parseCIDR(text)
  if (network === undefined) return errors
  for (const [i, except] of stringsAt(block, 'except').entries()) {
    const at = `${path}.except[${i}]`
    errors.push(...validateCIDR(at, except, existing))
    const inner = parseCIDR(except)
    if (inner !== undefined && !isStrictSubnet(inner, network))
      errors.push(invalid(at, except, 'must be a strict subset of `cidr`'))
  }
  return errors
}

import type { KubeObject } from '@freshread/core'
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { stringsAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { IMMUTABLE } from '../validation/common.ts'
import { parseCIDR, validateCanonicalCIDR } from '../../../lib/validation/ip.ts'
import { isMain, resetStatus, specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const PATH = 'spec.cidrs'
const ONE_FAMILY = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'

/** ServiceCIDRs. An update may not change an existing entry of `spec.cidrs`, but may add a CIDR of the other IP family. */
export const serviceCIDR: KindRecord = {
  group: 'networking.k8s.io',
  resource: 'servicecidrs',
  statusKeepsMetadata: true,
  table: {
    cells: (object, now) => [nameOf(object), object.at('spec', 'cidrs').strings().join(','), ageOf(object, now)],
  },
  prepareForCreate: resetStatus('api.networking.v1.ServiceCIDRStatus'),
  validate: (object) => validateNetworks(networksOf(object)),
  validateUpdate: (object, current, context) =>
    isMain(context) ? validateChange(networksOf(object), networksOf(current)) : [],
}

function networksOf(object: KubeObject): readonly string[] {
  return stringsAt(specOf(object), 'cidrs')
}

function validateNetworks(networks: readonly string[]): FieldError[] {
  if (networks.length === 0) return [required(PATH, 'at least one CIDR required')]
  if (networks.length > 2) return [invalid(PATH, { CIDRs: networks }, 'may only hold up to 2 values')]
  const errors = networks.flatMap((network, i) => validateCanonicalCIDR(`${PATH}[${i}]`, network))
  const [first, second] = networks.map((network) => parseCIDR(network)?.address.family)
  return first !== undefined && first === second ? [...errors, invalid(PATH, networks, ONE_FAMILY)] : errors
}

function validateChange(networks: readonly string[], before: readonly string[]): FieldError[] {
  const grows = before.length === 1 && networks.length === 2
  if (networks.length !== before.length && !grows) return [invalid(PATH, networks, IMMUTABLE)]
  const changed = before.flatMap((network, i) =>
    network === networks[i] ? [] : [invalid(`${PATH}[${i}]`, networks[i], IMMUTABLE)],
  )
  return grows ? [...changed, ...validateNetworks(networks)] : changed
}

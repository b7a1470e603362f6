import type { KubeObject } from '@freshread/core'
import { deepEqual, invalid, newInvalid, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isSet, stringsAt, type Fields } from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'
import { isIPv6 } from '../../../lib/validation/ip.ts'
import { validateClusterIPs } from '../validation/service.ts'

/** Throws a 422 if there are errors. */
export function rejectInvalid(object: KubeObject, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw newInvalid({ group: '', kind: 'Service' }, object.metadata.name ?? '', errors)
}

/** Defaults and validates a Service's `ipFamilyPolicy` and `ipFamilies` (`initIPFamilyFields`). */
export function initFamilies(object: KubeObject, current: KubeObject | undefined, context: StrategyContext): void {
  const spec = specOf(object)
  const before = current === undefined ? undefined : specOf(current)
  if (spec['type'] === 'ExternalName' || isUnchangedPreferDualStack(spec, before)) return
  const configured: readonly string[] = context.serviceRanges.map(({ family }) => family)
  const headlessWithoutSelector =
    spec['clusterIP'] === 'None' && Object.keys(fieldsAt(spec, 'selector') ?? {}).length === 0
  if (!isSet(spec, 'ipFamilyPolicy')) {
    spec['ipFamilyPolicy'] =
      before?.['ipFamilyPolicy'] ?? (headlessWithoutSelector ? 'RequireDualStack' : 'SingleStack')
  }
  rejectInvalid(object, validateClusterIPs(spec, before))
  const policy = spec['ipFamilyPolicy']
  const errors = before === undefined ? [] : dropSecondaryFamily(spec, before)
  const families = [...stringsAt(spec, 'ipFamilies')]
  const addresses = stringsAt(spec, 'clusterIPs')
  if (policy === 'SingleStack') {
    const text = (what: string): string =>
      `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`
    if (addresses.length === 2) errors.push(invalid('spec.ipFamilyPolicy', policy, text('cluster IPs')))
    if (families.length === 2) errors.push(invalid('spec.ipFamilyPolicy', policy, text('IP families')))
  }
  for (const [i, ip] of addresses.entries()) {
    if (ip === 'None' || i < families.length) continue
    const family = isIPv6(ip) ? 'IPv6' : 'IPv4'
    if (configured.includes(family)) families.push(family)
    else errors.push(invalid(`spec.clusterIPs[${i}]`, addresses, `${family} is not configured on this cluster`))
  }
  rejectInvalid(object, errors)
  if (families.length === 0) families.push(configured[0]!)
  if (!headlessWithoutSelector) {
    if (policy === 'RequireDualStack' && configured.length < 2) {
      errors.push(invalid('spec.ipFamilyPolicy', policy, 'this cluster is not configured for dual-stack services'))
    }
    families.forEach((family, i) => {
      if (!configured.includes(family))
        errors.push(invalid(`spec.ipFamilies[${i}]`, family, 'not configured on this cluster'))
    })
    rejectInvalid(object, errors)
  }
  if (families.length < 2 && policy !== 'SingleStack' && (headlessWithoutSelector || configured.length === 2)) {
    families.push(families[0] === 'IPv4' ? 'IPv6' : 'IPv4')
  }
  spec['ipFamilies'] = families
}

/**
 * Whether an update leaves the type and IP fields of a PreferDualStack Service unchanged. Such a Service keeps its IP
 * families, even if the cluster has since switched between single-stack and dual-stack.
 */
function isUnchangedPreferDualStack(spec: Fields, before: Fields | undefined): boolean {
  const fields = ['type', 'ipFamilyPolicy', 'clusterIPs', 'ipFamilies']
  return before?.['ipFamilyPolicy'] === 'PreferDualStack' && fields.every((name) => deepEqual(spec[name], before[name]))
}

/**
 * Drops the secondary cluster IP and IP family when a Service switches to SingleStack. Returns errors if an update
 * removes the secondary IP or family while `ipFamilyPolicy` is not SingleStack.
 */
function dropSecondaryFamily(spec: Fields, before: Fields): FieldError[] {
  const policy = spec['ipFamilyPolicy']
  const errors: FieldError[] = []
  for (const [field, label] of Object.entries({ clusterIPs: 'cluster IP', ipFamilies: 'IP family' })) {
    const [now, old] = [stringsAt(spec, field), stringsAt(before, field)]
    if (old.length < 2) continue
    if (policy === 'SingleStack' && deepEqual(now, old)) spec[field] = now.slice(0, 1)
    if (policy !== 'SingleStack' && now.length === 1)
      errors.push(invalid('spec.ipFamilyPolicy', policy, `must be 'SingleStack' to release the secondary ${label}`))
  }
  return errors
}

import { duplicate, forbidden, invalid, required, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, isSet, listAt, mapAt, stringAt, type Fields } from '../../resources/fields.ts'
import { validateResourceRequirements } from './container-resources.ts'
import { checked, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { validatePodResourceName } from './resource-names.ts'
import { capabilities } from '../../../lib/validation/capabilities.ts'

/** Validates a pod's `resourceClaims` (`validatePodResourceClaims`). */
export function validateResourceClaims(path: string, claims: readonly Fields[]): FieldError[] {
  if (claims.length === 0) return []
  const errors: FieldError[] = []
  const names = new Set<string>()
  for (const [index, claim] of claims.entries()) {
    const at = `${path}[${index}]`
    const name = stringAt(claim, 'name')
    if (name === '') errors.push(required(`${at}.name`, ''))
    else if (names.has(name)) errors.push(duplicate(`${at}.name`, name))
    else errors.push(...checked(`${at}.name`, name, isDNSLabel))
    names.add(name)
    const sources = ['resourceClaimName', 'resourceClaimTemplateName'].filter((source) => isSet(claim, source))
    if (sources.length > 1) {
      errors.push(
        invalid(
          at,
          internalValue('core.PodResourceClaim', claim),
          'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified',
        ),
      )
    } else if (sources.length === 0) {
      errors.push(
        invalid(
          at,
          internalValue('core.PodResourceClaim', claim),
          'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`',
        ),
      )
    }
    for (const source of sources) errors.push(...checked(`${at}.${source}`, stringAt(claim, source), isDNSSubdomain))
  }
  return errors
}

/** Validates pod-level resources, and checks them against the containers' resources (`validatePodResources`). */
export function validatePodResources(specPath: string, spec: Fields, claimNames: ReadonlySet<string>): FieldError[] {
  const resources = fieldsAt(spec, 'resources')
  if (resources === undefined) return []
  const path = `${specPath}.resources`
  if (stringAt(fieldsAt(spec, 'os'), 'name') === 'windows') return [forbidden(path, 'may not be set for a windows pod')]
  const { enabled, storedPodSpec } = capabilities()
  const errors: FieldError[] = []
  if (isSet(resources, 'claims'))
    errors.push(forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level'))
  errors.push(...validateResourceRequirements(path, resources, claimNames, validatePodResourceName))
  if (
    isSet(fieldsAt(resources, 'limits'), 'pids') &&
    !isSet(fieldsAt(fieldsAt(storedPodSpec, 'resources'), 'limits'), 'pids')
  )
    errors.push(forbidden(`${path}.limits[pids]`, 'requires the PerPodPIDLimit feature gate'))
  const requests = mapAt(resources, 'requests')
  for (const [name, total] of Object.entries(containerRequests(spec))) {
    const own = requests[name]
    if (own !== undefined && total.compare(Quantity.parse(own)) > 0) {
      const text = `must be greater than or equal to aggregate container requests of ${total.toString()}`
      errors.push(invalid(`${path}.requests[${name}]`, own, text))
    }
  }
  errors.push(...limitsAbovePod(spec, 'containers', (i, name) => `${path}.containers[${i}][${name}].limits`))
  const ofInitContainers = (one: Fields | undefined): FieldError[] =>
    limitsAbovePod(one, 'initContainers', (i, name) => `${specPath}.initContainers[${i}].resources.limits[${name}]`)
  if (enabled('PodLevelResourcesFixInitContainerLimits') && ofInitContainers(storedPodSpec).length === 0)
    errors.push(...ofInitContainers(spec))
  return errors
}

/** Returns an error for each limit that exceeds the pod's, in one list of containers. */
function limitsAbovePod(
  spec: Fields | undefined,
  list: string,
  pathOf: (index: number, name: string) => string,
): FieldError[] {
  const limits = mapAt(fieldsAt(spec, 'resources'), 'limits')
  return listAt(spec, list).flatMap((container, index) =>
    Object.entries(mapAt(fieldsAt(container, 'resources'), 'limits')).flatMap(([name, text]) => {
      const limit = limits[name]
      if (limit === undefined || Quantity.parse(text).compare(Quantity.parse(limit)) <= 0) return []
      return [invalid(pathOf(index, name), text, `must be less than or equal to pod limits of ${limit}`)]
    }),
  )
}

/**
 * Returns the total requests of a pod's containers. For each resource, the total is the larger of two amounts: the sum
 * over regular containers and sidecars, and the peak during initialization, when init containers run one at a time.
 */
export function containerRequests(spec: Fields): Readonly<Record<string, Quantity>> {
  const total: Record<string, Quantity> = {}
  const add = (into: Record<string, Quantity>, container: Fields): void => {
    for (const [name, text] of Object.entries(mapAt(fieldsAt(container, 'resources'), 'requests'))) {
      into[name] = (into[name] ?? Quantity.zero()).add(Quantity.parse(text))
    }
  }
  for (const container of listAt(spec, 'containers')) add(total, container)
  const sidecars: Record<string, Quantity> = {}
  const peak: Record<string, Quantity> = {}
  for (const container of listAt(spec, 'initContainers')) {
    const sidecar = container['restartPolicy'] === 'Always'
    const now = { ...sidecars }
    add(sidecar ? sidecars : now, container)
    if (sidecar) add(total, container)
    for (const [name, amount] of Object.entries(sidecar ? sidecars : now)) {
      if (peak[name] === undefined || amount.compare(peak[name]) > 0) peak[name] = amount
    }
  }
  for (const [name, amount] of Object.entries(peak)) {
    if (total[name] === undefined || amount.compare(total[name]) > 0) total[name] = amount
  }
  return total
}

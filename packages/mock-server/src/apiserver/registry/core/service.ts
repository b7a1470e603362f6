import type { KubeObject } from '@freshread/core'
import { forbidden } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import {
  assign,
  defaultTo,
  defaultZero,
  ensureFields,
  fieldsAt,
  isSet,
  listAt,
  numberAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import type { QuotaUsage } from '../../resources/strategy.ts'
import { ageOf, loadBalancerAddresses, nameOf } from '../tables/cell-parts.ts'
import { formatLabels } from '../tables/selectors.ts'
import type { View } from '../../printers/view.ts'
import { ipWarnings, networkWarnings } from '../../../lib/validation/ip.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { isDNSLabel } from '../../../lib/validation/names.ts'
import {
  isExternallyAccessible,
  needsHealthCheck,
  validateLoadBalancerStatus,
  validateService,
  validateServiceChange,
} from '../validation/service.ts'
import { isMain, resetStatus, selectable, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { ONE } from '../quota.ts'
import {
  allocateForCreate,
  allocateForRestore,
  allocateForUpdate,
  finishAllocation,
  releaseAllocated,
} from './service-allocation.ts'

const reset = resetStatus('api.core.v1.ServiceStatus')

/** Services (`pkg/registry/core/service`), including the allocation of their cluster IPs and node ports. */
export const service: KindRecord = {
  group: '',
  resource: 'services',
  storagePrefix: '/services/specs',
  answersDeleted: true,
  quota: {
    usage: (object) => ({ services: ONE, ...portUsage(specOf(object)) }),
    limits: (name) => /^services(\.(nodeports|loadbalancers))?$/.test(name),
    changes: (_object, _current, subresource) => subresource === '',
  },
  defaults: {
    'api.core.v1.Service': defaultService,
  },
  table: {
    cells: (service, now) => [
      nameOf(service),
      service.at('spec', 'type').string(),
      service.at('spec', 'clusterIPs').strings()[0] ?? service.at('spec', 'clusterIP').nonEmpty('<none>'),
      serviceExternalIP(service),
      servicePorts(service),
      ageOf(service, now),
      formatLabels(service.at('spec', 'selector')),
    ],
  },
  validateName: isDNSLabel,
  allowCreateOnUpdate: true,
  async prepareForCreate(object, context) {
    await allocateForCreate(object, context)
    reset(object)
  },
  async prepareForUpdate(object, current, context) {
    if (!isMain(context)) return
    await allocateForUpdate(object, current, context)
    dropTypeDependent(specOf(object), specOf(current))
    if (specOf(object)['type'] !== 'LoadBalancer') statusOf(object)['loadBalancer'] = {}
  },
  validate: (object) => validateService(object, undefined),
  validateUpdate(object, current, context) {
    if (isMain(context)) return [...validateServiceChange(object, current), ...validateService(object, current)]
    const status = statusOf(object)
    const ingress = listAt(status['loadBalancer'] as Fields, 'ingress')
    if (specOf(object)['type'] !== 'LoadBalancer' && ingress.length > 0) {
      return [forbidden('status.loadBalancer.ingress', "may only be used when `spec.type` is 'LoadBalancer'")]
    }
    return validateLoadBalancerStatus(status, statusOf(current), { modes: true })
  },
  warnings: (object, _current, context) => (isMain(context) ? serviceWarnings(object) : []),
  async restore(object, current, context) {
    await allocateForRestore(object, current, context)
    reset(object)
  },
  afterWrite: finishAllocation,
  afterDelete: releaseAllocated,
  ...selectable(
    (object) => ({
      'spec.clusterIP': stringAt(specOf(object), 'clusterIP'),
      'spec.type': stringAt(specOf(object), 'type'),
    }),
    ['spec.clusterIP', 'spec.type'],
  ),
}

/** Clears the fields that the new Service type does not use, unless the client changed them (`dropTypeDependentFields`). */
function dropTypeDependent(spec: Fields, before: Fields): void {
  const same = (name: string): boolean => semanticEqual(spec[name] ?? '', before[name] ?? '')
  const hasPorts = (of: Fields): boolean => of['type'] === 'NodePort' || of['type'] === 'LoadBalancer'
  if (before['type'] !== 'ExternalName' && spec['type'] === 'ExternalName') {
    if (same('clusterIP') && same('clusterIPs'))
      for (const name of ['clusterIP', 'clusterIPs']) assign(spec, name, undefined)
    for (const name of ['ipFamilies', 'ipFamilyPolicy']) if (same(name)) assign(spec, name, undefined)
    if (same('internalTrafficPolicy')) assign(spec, 'internalTrafficPolicy', undefined)
  }
  if (hasPorts(before) && !hasPorts(spec)) {
    const old = new Set(listAt(before, 'ports').map((port) => numberAt(port, 'nodePort') ?? 0))
    const ports = listAt(spec, 'ports')
    if (ports.every((port) => !numberAt(port, 'nodePort') || old.has(numberAt(port, 'nodePort')!))) {
      for (const port of ports) assign(port, 'nodePort', undefined)
    }
  }
  if (needsHealthCheck(before) && !needsHealthCheck(spec) && same('healthCheckNodePort'))
    assign(spec, 'healthCheckNodePort', undefined)
  if (before['type'] === 'LoadBalancer' && spec['type'] !== 'LoadBalancer') {
    for (const name of ['allocateLoadBalancerNodePorts', 'loadBalancerClass'])
      if (same(name)) assign(spec, name, undefined)
  }
  if (isExternallyAccessible(before) && !isExternallyAccessible(spec) && same('externalTrafficPolicy')) {
    assign(spec, 'externalTrafficPolicy', undefined)
  }
}

function serviceWarnings(object: KubeObject): string[] {
  const spec = specOf(object)
  const type = stringAt(spec, 'type')
  const warnings: string[] = []
  if (annotationsOf(object)['service.kubernetes.io/topology-aware-hints'] !== undefined) {
    warnings.push(
      'annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead',
    )
  }
  const headless = type === 'ClusterIP' && spec['clusterIP'] === 'None'
  const addresses = (name: string): string[] =>
    stringsAt(spec, name).flatMap((address, i) => ipWarnings(`spec.${name}[${i}]`, address))
  warnings.push(...addresses('clusterIPs'))
  const external = stringsAt(spec, 'externalIPs').length > 0
  if (headless) {
    if (stringAt(spec, 'loadBalancerIP') !== '') warnings.push('spec.loadBalancerIP is ignored for headless services')
    if (external) warnings.push('spec.externalIPs is ignored for headless services')
    if (spec['sessionAffinity'] !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services')
  }
  warnings.push(...addresses('externalIPs'))
  if (external && !headless && type !== 'ExternalName') {
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters')
  }
  warnings.push(...ipWarnings('spec.loadBalancerIP', stringAt(spec, 'loadBalancerIP')))
  stringsAt(spec, 'loadBalancerSourceRanges').forEach((range, i) =>
    warnings.push(...networkWarnings(`spec.loadBalancerSourceRanges[${i}]`, range)),
  )
  if (type === 'ExternalName' && external) warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"')
  if (type !== 'ExternalName' && isSet(spec, 'externalName') && spec['externalName'] !== '') {
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"')
  }
  if (spec['trafficDistribution'] === 'PreferClose') {
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"')
  }
  return warnings
}

function serviceExternalIP(service: View): string {
  const external = service.at('spec', 'externalIPs').strings()
  switch (service.at('spec', 'type').string()) {
    case 'ClusterIP':
    case 'NodePort':
      return external.length > 0 ? external.join(',') : '<none>'
    case 'LoadBalancer': {
      const all = [...loadBalancerAddresses(service), ...external]
      return all.length > 0 ? all.join(',') : '<pending>'
    }
    case 'ExternalName':
      return service.at('spec', 'externalName').string()
    default:
      return '<unknown>'
  }
}

function servicePorts(service: View): string {
  const ports = service
    .at('spec', 'ports')
    .list()
    .map((port) => {
      const node = port.at('nodePort').number()
      return `${port.at('port').number()}${node > 0 ? `:${node}` : ''}/${port.at('protocol').string()}`
    })
  return ports.length === 0 ? '<none>' : ports.join(',')
}

function defaultService(service: Fields): void {
  const spec = ensureFields(service, 'spec')
  defaultZero(spec, 'sessionAffinity', 'None')
  if (spec['sessionAffinity'] === 'None') delete spec['sessionAffinityConfig']
  if (
    spec['sessionAffinity'] === 'ClientIP' &&
    !isSet(fieldsAt(fieldsAt(spec, 'sessionAffinityConfig'), 'clientIP'), 'timeoutSeconds')
  ) {
    spec['sessionAffinityConfig'] = { clientIP: { timeoutSeconds: 10800 } }
  }
  defaultZero(spec, 'type', 'ClusterIP')
  for (const port of listAt(spec, 'ports')) {
    defaultZero(port, 'protocol', 'TCP')
    defaultZero(port, 'targetPort', port['port'])
  }
  const type = spec['type']
  const external =
    type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && isSet(spec, 'externalIPs'))
  if (external) defaultZero(spec, 'externalTrafficPolicy', 'Cluster')
  if (type === 'NodePort' || type === 'LoadBalancer' || type === 'ClusterIP')
    defaultTo(spec, 'internalTrafficPolicy', 'Cluster')
  if (type !== 'LoadBalancer') return
  defaultTo(spec, 'allocateLoadBalancerNodePorts', true)
  for (const ingress of listAt(fieldsAt(fieldsAt(service, 'status'), 'loadBalancer'), 'ingress')) {
    if (stringAt(ingress, 'ip') !== '') defaultTo(ingress, 'ipMode', 'VIP')
  }
}

/** A Service's quota usage of node ports and load balancers (`pkg/quota/v1/evaluator/core/services.go`). */
function portUsage(spec: Fields): QuotaUsage {
  const ports = listAt(spec, 'ports')
  const type = stringAt(spec, 'type')
  const balanced = type === 'LoadBalancer'
  const allocated =
    balanced && spec['allocateLoadBalancerNodePorts'] === false
      ? ports.filter((port) => isSet(port, 'nodePort'))
      : ports
  const count = balanced || type === 'NodePort' ? allocated.length : 0
  return {
    'services.nodeports': Quantity.parse(String(count)),
    'services.loadbalancers': Quantity.parse(balanced ? '1' : '0'),
  }
}

import { isPodTerminal, type Pod, type Service } from '../../framework/objects.ts'

export interface Port {
  readonly name?: string
  readonly port: number
  readonly protocol?: string
  readonly appProtocol?: string
}

/** A pod that backs a Service, with the IP address and ports to publish for it. */
export interface Backend {
  readonly pod: Pod
  readonly ip: string
  readonly ports: Port[]
  /** The fields that Endpoints and EndpointSlices have in common. */
  readonly target: { hostname?: string; nodeName?: string; targetRef: Record<string, string> }
}

export function podSelectorOf({ spec }: Service): { matchLabels: Record<string, string> } | undefined {
  return spec.selector && spec.type !== 'ExternalName' ? { matchLabels: spec.selector } : undefined
}

export function isAddressable(pod: Pod): boolean {
  return Boolean(pod.status.podIP) && !isPodTerminal(pod)
}

export function ipFamilyOf(ip: string): string {
  return ip.includes(':') ? 'IPv6' : 'IPv4'
}

export function inheritedLabels({ metadata, spec }: Service): Record<string, string> {
  return { ...metadata.labels, ...(spec.clusterIP === 'None' && { 'service.kubernetes.io/headless': '' }) }
}

export function backendsOf(service: Service, pods: readonly Pod[], family: string): Backend[] {
  const backends = pods.flatMap((pod): Backend[] => {
    const ip = pod.status.podIPs?.find((address) => ipFamilyOf(address.ip) === family)?.ip
    if (!ip) return []
    const { namespace = '', name, uid } = pod.metadata
    const { hostname, subdomain, nodeName } = pod.spec
    const target = {
      ...(hostname && subdomain === service.metadata.name && { hostname }),
      ...(nodeName && { nodeName }),
      targetRef: { kind: 'Pod', namespace, name, uid },
    }
    return [{ pod, ip, ports: portsOf(service, pod), target }]
  })
  return backends.sort((a, b) => Number(a.ip > b.ip) - Number(a.ip < b.ip))
}

/** Groups backends by their ports, because a named `targetPort` may have a different number in each pod. */
export function groupByPorts(backends: readonly Backend[]): { ports: Port[]; members: Backend[] }[] {
  const groups = Map.groupBy(backends, ({ ports }) => JSON.stringify(ports))
  return Array.from(groups.values(), (members) => ({ ports: members[0]!.ports, members }))
}

function portsOf(service: Service, { spec }: Pod): Port[] {
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  const declared = [...spec.containers, ...sidecars].flatMap(({ ports = [] }) => ports)
  return (service.spec.ports ?? []).flatMap(({ name = '', protocol = 'TCP', appProtocol, targetPort }) => {
    const port =
      typeof targetPort === 'string'
        ? declared.find((other) => other.name === targetPort && other.protocol === protocol)?.containerPort
        : targetPort
    return port ? [{ name, port, protocol, ...(appProtocol && { appProtocol }) }] : []
  })
}

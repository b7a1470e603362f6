import type { Draft, Node } from '../framework/objects.ts'
import { nodeName, type NodeOptions } from '../options.ts'

type NodeCondition = NonNullable<Node['status']['conditions']>[number]

/** The default node capacity. It is large, so that manifests written for a real cluster fit on one node. */
const DEFAULT_CAPACITY = { cpu: '64', memory: '256Gi', 'ephemeral-storage': '1Ti', pods: '1000' }

const HEALTHY = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
  ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'],
] as const

export function healthyConditions(now: string): NodeCondition[] {
  return HEALTHY.map(([type, status, reason, message]) => ({
    type,
    status,
    lastHeartbeatTime: now,
    lastTransitionTime: now,
    reason,
    message,
  }))
}

export function unreachableConditions(now: string): NodeCondition[] {
  return HEALTHY.map(([type]) => ({
    type,
    status: 'Unknown',
    lastTransitionTime: now,
    reason: 'NodeStatusUnknown',
    message: 'Kubelet stopped posting node status.',
  }))
}

/** The Node that a kubelet registers. `index` determines the node's default name, IP address and pod CIDR. */
export function newNode(options: NodeOptions, index: number, kubeletVersion: string, now: string): Draft<Node> {
  const name = nodeName(options, index)
  const { labels, taints = [] } = options
  const capacity = Object.fromEntries(
    Object.entries({ ...DEFAULT_CAPACITY, ...options.capacity }).map(([resource, amount]) => [
      resource,
      String(amount),
    ]),
  )
  const podCIDR = `10.${128 + (index >> 6)}.${(index % 64) * 4}.0/22`
  return {
    metadata: {
      name,
      labels: { 'kubernetes.io/arch': 'amd64', 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...labels },
    },
    spec: { podCIDR, podCIDRs: [podCIDR], taints: [...taints] },
    status: {
      capacity,
      allocatable: capacity,
      conditions: healthyConditions(now),
      addresses: [
        { type: 'InternalIP', address: `172.18.${(index + 2) >> 8}.${(index + 2) % 256}` },
        { type: 'Hostname', address: name },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10250 } as never },
      nodeInfo: {
        architecture: 'amd64',
        bootID: '',
        containerRuntimeVersion: 'freshread://1',
        kernelVersion: '',
        kubeProxyVersion: '',
        kubeletVersion,
        machineID: '',
        operatingSystem: 'linux',
        osImage: 'FreshRead',
        systemUUID: '',
      },
    },
  }
}

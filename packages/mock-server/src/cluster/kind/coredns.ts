import type { ConfigMap, Deployment, Draft, Service } from '../framework/objects.ts'
import type { ImageDefinition } from '../kubelet/container-api.ts'

export const COREDNS_IMAGE = 'registry.k8s.io/coredns/coredns'
/** The version that kubeadm 1.38 installs. */
const VERSION = '1.15.0'
const LABELS = { 'k8s-app': 'kube-dns' }
const PORTS = [
  { name: 'dns', port: 53, protocol: 'UDP' },
  { name: 'dns-tcp', port: 53, protocol: 'TCP' },
  { name: 'metrics', port: 9153, protocol: 'TCP' },
] as const

/** Prints CoreDNS's start-up banner, because tests often expect the log of a `kube-system` pod not to be empty. */
export const COREDNS: ImageDefinition = {
  async run({ stdout, untilStopped }) {
    stdout.write(`.:53\nCoreDNS-${VERSION}\n`)
    await untilStopped()
  },
}

export const COREDNS_CONFIG: Draft<ConfigMap> = {
  metadata: { name: 'coredns' },
  data: { Corefile: '.:53 {\n    kubernetes cluster.local in-addr.arpa ip6.arpa\n    forward . /etc/resolv.conf\n}\n' },
}

/** The Deployment has no probes, because probe timers would keep firing even in an idle cluster. */
export const COREDNS_DEPLOYMENT: Draft<Deployment> = {
  metadata: { name: 'coredns', labels: LABELS },
  spec: {
    replicas: 2,
    strategy: { rollingUpdate: { maxUnavailable: 1 } },
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: LABELS },
      spec: {
        serviceAccountName: 'coredns',
        priorityClassName: 'system-cluster-critical',
        dnsPolicy: 'Default',
        nodeSelector: { 'kubernetes.io/os': 'linux' },
        tolerations: [
          { key: 'CriticalAddonsOnly', operator: 'Exists' },
          { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
        ],
        containers: [
          {
            name: 'coredns',
            image: `${COREDNS_IMAGE}:v${VERSION}`,
            args: ['-conf', '/etc/coredns/Corefile'],
            ports: PORTS.map(({ port, ...rest }) => ({ ...rest, containerPort: port })),
            resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
            volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
          },
        ],
        volumes: [{ name: 'config-volume', configMap: { name: 'coredns' } }],
      },
    },
  },
}

/** @param clusterIP an empty string lets the API server allocate an address */
export function dnsService(clusterIP: string): Draft<Service> {
  return {
    metadata: {
      name: 'kube-dns',
      labels: { ...LABELS, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
      annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
    },
    spec: { clusterIP, selector: LABELS, ports: [...PORTS] },
  }
}

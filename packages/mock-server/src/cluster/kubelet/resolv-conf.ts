import type { Sandbox } from './sandbox.ts'

const CLUSTER_DOMAIN = 'cluster.local'
/**
 * The name server of pods that do not use the cluster's DNS. Such pods inherit the node's name server, which in kind is
 * the gateway of the nodes' network.
 */
const NODE_NAMESERVER = '172.18.0.1'

/** Returns a pod's `/etc/resolv.conf`, or `undefined` if the cluster has no DNS Service. DNS itself is not simulated. */
export function resolvConf({ context, pod, namespace }: Sandbox): string | undefined {
  const clusterDNS = context.informer('services').store.get('kube-dns', 'kube-system')?.spec.clusterIP
  if (!clusterDNS) return undefined
  const { dnsPolicy, hostNetwork, dnsConfig: { nameservers = [], searches = [], options = [] } = {} } = pod.spec
  const usesCluster = dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork)
  const baseServers = dnsPolicy === 'None' ? [] : [usesCluster ? clusterDNS : NODE_NAMESERVER]
  const baseDomains = usesCluster ? [`${namespace}.svc.${CLUSTER_DOMAIN}`, `svc.${CLUSTER_DOMAIN}`, CLUSTER_DOMAIN] : []
  const settings = new Map(usesCluster ? [['ndots', 'ndots:5']] : [])
  for (const { name = '', value } of options) settings.set(name, value ? `${name}:${value}` : name)
  return [
    line('search', [...new Set([...baseDomains, ...searches])]),
    ...[...new Set([...baseServers, ...nameservers])].map((server) => line('nameserver', [server])),
    line('options', [...settings.values()]),
  ].join('')
}

function line(keyword: string, values: readonly string[]): string {
  return values.length > 0 ? `${keyword} ${values.join(' ')}\n` : ''
}

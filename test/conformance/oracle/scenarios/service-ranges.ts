// Cluster IP allocation with --service-cluster-ip-range and added ServiceCIDRs.
// kube-apiserver picks free addresses at random, so each Service names its address or has only one left.
import type { Scenario, Step } from '../../engine/scenario.ts'
import { del, get, patch, post } from '../../engine/steps.ts'

const SERVICES = '/api/v1/namespaces/default/services'
const CIDRS = '/apis/networking.k8s.io/v1/servicecidrs'
const ADDRESSES = '/apis/networking.k8s.io/v1/ipaddresses'
/** Waits for the IP allocator's informers to catch up. */
const settle: Step = { sleep: 1000 }

const service = (name: string, spec: object = {}, query = ''): Step =>
  post(name, SERVICES + query, { metadata: { name }, spec: { ports: [{ port: 80 }], ...spec } })
const change = (id: string, name: string, spec: object): Step => patch(id, `${SERVICES}/${name}`, 'merge', { spec })
const defaults: Step[] = [settle, get('default-cidr', `${CIDRS}/kubernetes`), get('default-addresses', ADDRESSES)]

export default [
  {
    name: 'service-range-kubeadm',
    serviceClusterIPRange: '10.96.0.0/12',
    steps: [
      ...defaults,
      service('dns', { clusterIP: '10.96.0.10' }),
      get('address', `${ADDRESSES}/10.96.0.10`),
      service('taken', { clusterIP: '10.96.0.10' }),
      service('outside', { clusterIP: '10.0.0.10' }),
      service('broadcast', { clusterIP: '10.111.255.255' }),
      service('dry', {}, '?dryRun=All'),
      service('dry-outside', { clusterIP: '10.0.0.10' }, '?dryRun=All'),
      del('delete', `${SERVICES}/dns`),
      get('released', `${ADDRESSES}/10.96.0.10`),
      post('reserve', ADDRESSES, {
        metadata: { name: '10.96.0.10' },
        spec: { parentRef: { group: 'example.com', resource: 'gateways', name: 'a' } },
      }),
      service('reserved', { clusterIP: '10.96.0.10' }),
    ],
  },
  {
    name: 'service-range-added',
    serviceClusterIPRange: '10.96.0.0/29',
    steps: [
      ...defaults,
      ...[2, 3, 4, 5].map((host) => service(`s${host}`, { clusterIP: `10.96.0.${host}` })),
      service('last'),
      service('full'),
      post('add', CIDRS, { metadata: { name: 'extra' }, spec: { cidrs: ['10.200.0.0/30', 'fd00::/120'] } }),
      settle,
      service('explicit', { clusterIP: '10.200.0.1' }),
      service('overflow'),
      service('other-family', { clusterIP: 'fd00::1' }),
      del('free', `${SERVICES}/explicit`),
      del('remove', `${CIDRS}/extra`),
      settle,
      service('removed', { clusterIP: '10.200.0.1' }),
    ],
  },
  {
    name: 'service-range-dual-stack',
    serviceClusterIPRange: 'fd00::/108,10.96.0.0/16',
    steps: [
      ...defaults,
      service('primary', {}, '?dryRun=All'),
      service('prefer', { ipFamilyPolicy: 'PreferDualStack' }, '?dryRun=All'),
      service('headless', { clusterIP: 'None' }),
      service('web', { clusterIP: '10.96.0.5' }),
      change('upgrade', 'web', { ipFamilyPolicy: 'RequireDualStack', clusterIPs: ['10.96.0.5', 'fd00::5'] }),
      // The new IPAddress is not read here: on a real server it is sometimes missing right after the update.
      settle,
      change('reduce', 'web', { clusterIPs: ['10.96.0.5'], ipFamilies: ['IPv4'] }),
      change('downgrade', 'web', { ipFamilyPolicy: 'SingleStack' }),
      service('reuse', { clusterIP: 'fd00::5' }),
    ],
  },
] satisfies Scenario[]

import { expect, it } from 'vitest'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import type { KubeServerOptions } from '../../index.ts'

const CLUSTER =
  'search default.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n'
const NODE = 'nameserver 172.18.0.1\n'

async function readInPod(spec: object, options: KubeServerOptions): Promise<string> {
  const { kube, settled } = await startCluster(true, options)
  const containers = [{ name: 'app', image: 'app', command: ['sh', '-c', 'cat /etc/resolv.conf; sleep 3600'] }]
  await kube.load([plainPod('a', { containers, ...spec })])
  await settled()
  const headers = { authorization: `Bearer ${kube.adminToken}` }
  return (await kube.fetch('/api/v1/namespaces/default/pods/a/log', { headers })).text()
}

it.each([
  [{}, CLUSTER],
  [{ hostNetwork: true }, NODE],
  [{ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }, CLUSTER],
  [{ dnsPolicy: 'Default' }, NODE],
  [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['192.0.2.1'] } }, 'nameserver 192.0.2.1\n'],
  [
    {
      dnsConfig: { searches: ['cluster.local', 'a.test'], options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }] },
    },
    'search default.svc.cluster.local svc.cluster.local cluster.local a.test\nnameserver 10.96.0.10\noptions ndots:2 edns0\n',
  ],
])('writes /etc/resolv.conf for a pod with %j', async (spec, expected) => {
  expect(await readInPod(spec, { preset: 'kind' })).toBe(expected)
})

it('writes no /etc/resolv.conf in a cluster without DNS', async () => {
  expect(await readInPod({}, {})).toContain('No such file or directory')
})

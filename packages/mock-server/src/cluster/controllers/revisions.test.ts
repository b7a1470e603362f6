import { expect, it } from 'vitest'
import { startCluster } from '../../../test/cluster.ts'
import { podTemplate, workload } from '../../../test/workloads.ts'
import { REVISION } from './deployment/revisions.ts'

it.each([
  ['9007199254740994', '9007199254740995'],
  ['9223372036854775806', '9223372036854775807'],
  ['1e3', '2'],
])('the Deployment revision after %s is %s', async (revision, next) => {
  const { api, list, settled } = await startCluster()
  await api('deployments').create(workload('web', { replicas: 0 }))
  await settled()
  const [{ metadata }] = await list('replicasets.apps')
  await api('replicasets').patch(metadata.name, { metadata: { annotations: { [REVISION]: revision } } })
  await settled()
  await api('deployments').patch('web', { spec: { template: podTemplate('web', 'v2') } }, 'merge')
  await settled()
  expect((await api('deployments').get('web')).metadata.annotations[REVISION]).toBe(next)
})

it("increments a ControllerRevision's revision above 2^53 without losing precision", async () => {
  const { kube, api, list, settled } = await startCluster()
  await api('statefulsets').create(workload('web', { replicas: 0 }))
  await settled()
  const [{ metadata }] = await list('controllerrevisions.apps')
  await api('controllerrevisions').patch(metadata.name, { revision: 9007199254740994n })
  await settled()
  await api('statefulsets').patch('web', { spec: { template: podTemplate('web', 'v2') } }, 'merge')
  await settled()
  expect(await (await kube.fetch('/apis/apps/v1/controllerrevisions')).text()).toContain('"revision":9007199254740995')
})

it.each(['daemonsets', 'statefulsets'] as const)('the revisions of %s have sorted keys', async (resource) => {
  const { kube, api, settled } = await startCluster()
  const template = { ...podTemplate('web'), metadata: { labels: { app: 'web' }, annotations: { 9: '<', 10: '' } } }
  await api(resource).create(workload('web', { template }))
  await settled()
  expect(await (await kube.fetch('/apis/apps/v1/controllerrevisions')).text()).toContain(
    '"data":{"spec":{"template":{"$patch":"replace","metadata":{"annotations":{"10":"","9":"\\u003c"},' +
      '"labels":{"app":"web"}},"spec":{"containers":[{"image":"v1","imagePullPolicy":"Always","name":"main",' +
      '"resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],' +
      '"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler",' +
      '"securityContext":{},"terminationGracePeriodSeconds":30}}}}',
  )
})

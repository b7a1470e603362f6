// Runs `deployChart` of docs/guides/helm-hooks.md.
import { expect, test } from 'vitest'
import { type KubeClient, waitFor } from '../../packages/client/src/index.ts'
import { formatManifests } from '../../packages/client/src/yaml.ts'
import { job } from '../../packages/client/test/support/manifests.ts'
import { configMap, deployment } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

const annotations = { 'helm.sh/hook': 'pre-upgrade' }
const hook = (script: string, metadata = {}) => ({
  ...job('migrate', script),
  metadata: { name: 'migrate', annotations, ...metadata },
})

async function start() {
  const cluster = await startSampleCluster({ cluster: { images: { missing: { pullError: 'not found' } } } })
  await cluster.server.load({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } })
  async function deploy(objects: object[], timeoutMs = 60_000) {
    const code = sampleWith('docs/guides/helm-hooks.md', 'deployChart').replace('300_000', String(timeoutMs))
    const { deployChart } = await importSample<{ deployChart: (kube: KubeClient, text: string) => Promise<void> }>(code)
    await deployChart(cluster.kube, formatManifests(objects))
  }
  return { ...cluster, deploy, jobs: cluster.kube.resource('batch/v1', 'jobs', { namespace: 'shop' }) }
}

test('replaces a finished hook, and prunes', async () => {
  const { deploy, jobs, names } = await start()
  await deploy([configMap('old'), hook('echo 1')])
  await deploy([configMap('new'), hook('echo 2')])
  expect(JSON.stringify((await jobs.get('migrate')).spec)).toContain('echo 2')
  expect(await names('configmaps')).not.toContain('old')
})

test.each(['shop', 'default'])('does not kill a running migration in the namespace %s', async (namespace) => {
  const { kube, server, deploy } = await start()
  await kube.apply(hook('sleep 1000', { namespace }), { fieldManager: 'test' })
  await expect(deploy([hook('true', { namespace })], 500)).rejects.toMatchObject({ name: 'TimeoutError' })
  expect(server.journal.writes({ verb: 'delete', resource: 'jobs' })).toEqual([])
})

test('runs the migration of a chart that has a deletion hook, and not that hook', async () => {
  const { deploy, names } = await start()
  await deploy([hook('true'), hook('true', { name: 'drop', annotations: { 'helm.sh/hook': 'pre-delete' } })])
  expect(await names('jobs')).toEqual(['migrate'])
})

test('does not start a migration beside one with another name', async () => {
  const { deploy, names } = await start()
  await expect(deploy([hook('sleep 1000', { name: 'migrate-1' })], 500)).rejects.toMatchObject({ name: 'TimeoutError' })
  await expect(deploy([hook('true', { name: 'migrate-2' })], 500)).rejects.toMatchObject({ name: 'TimeoutError' })
  expect(await names('jobs')).toEqual(['migrate-1'])
})

test('keeps the old Deployment until a renamed one is ready', async () => {
  const { deploy, names } = await start()
  const named = (name: string, image: string) => ({ ...deployment(name, image), metadata: { name } })
  await deploy([named('old', 'web')])
  await expect(deploy([named('new', 'missing')], 500)).rejects.toMatchObject({ name: 'TimeoutError' })
  expect(await names('deployments')).toContain('old')
})

test('prunes nothing if someone rolls back during the wait', async () => {
  const { kube, server, deploy, names } = await start()
  await deploy([{ ...deployment('web', 'web'), metadata: { name: 'web' } }, configMap('old')])
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'shop' })
  const deploying = deploy([{ ...deployment('web', 'missing'), metadata: { name: 'web' } }, configMap('new')])
  const outcome = deploying.catch((error: unknown) => error)
  await waitFor(deployments, 'web', (object) => object?.metadata.generation === 2)
  await server.cluster.settled()
  await deployments.patch(
    'web',
    [{ op: 'replace', path: '/spec/template/spec/containers/0/image', value: 'web' }],
    'json',
  )
  expect(await outcome).toMatchObject({ code: 'ERR_OBJECT_REPLACED' })
  expect(await names('configmaps')).toContain('old')
})

test('does not hang on a finalizer', async () => {
  const { kube, server, deploy } = await start()
  await kube.apply(hook('true', { namespace: 'shop', finalizers: ['example.com/keep'] }), { fieldManager: 'test' })
  await server.cluster.settled()
  await expect(deploy([hook('true')], 2000)).rejects.toMatchObject({ name: 'TimeoutError' })
})

test('reports a failed hook, prunes nothing, and can be repeated', async () => {
  const { deploy, names } = await start()
  await deploy([configMap('old')])
  await expect(deploy([configMap('new'), hook('exit 1')])).rejects.toThrow('migrate')
  expect(await names('configmaps')).toContain('old')
  await deploy([configMap('new'), hook('true')])
  expect(await names('configmaps')).not.toContain('old')
})

const podHook = (script: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'migrate', annotations },
  spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox', command: ['sh', '-c', script] }] },
})
const weighted = (name: string, weight: string, script = 'true') =>
  hook(script, { name, annotations: { ...annotations, 'helm.sh/hook-weight': weight } })

test.each([
  ['pre-upgrade Job', hook('exit 1'), hook('true')],
  ['pre-install Job', hook('exit 1', { annotations: { 'helm.sh/hook': 'post-upgrade, pre-install' } }), hook('true')],
  ['Pod', podHook('sleep 1; exit 1'), podHook('true')],
])('keeps the old image if a %s fails, and rolls out once it succeeds', async (_, failing, passing) => {
  const { deploy, server } = await start()
  const running = async () => JSON.stringify(await server.dump('deployments'))
  await deploy([deployment('web', 'web:1')])
  await expect(deploy([deployment('web', 'web:2'), failing])).rejects.toThrow('migrate')
  expect(await running()).not.toContain('web:2')
  await deploy([deployment('web', 'web:2'), passing])
  expect(await running()).toContain('web:2')
})

test('runs hooks by weight, after the objects that they need, and stops at the first failure', async () => {
  const { deploy, names } = await start()
  const settings = { ...configMap('settings'), metadata: { name: 'settings', annotations } }
  const hooks = [weighted('last', '10'), weighted('failing', '0', 'exit 1'), weighted('first', '-5'), settings]
  await expect(deploy(hooks)).rejects.toThrow('failing')
  expect(await names('jobs')).toEqual(['failing', 'first'])
  expect(await names('configmaps')).toContain('settings')
})

test('applies a hook with a TTL only once, because it may be gone by the second apply', async () => {
  const { deploy, server } = await start()
  const brief = { ...job('brief', 'true', { ttlSecondsAfterFinished: 600 }), metadata: { name: 'brief', annotations } }
  await deploy([configMap('app'), brief])
  expect(server.journal.writes({ verb: 'patch', resource: 'jobs', name: 'brief' })).toHaveLength(1)
})

test('changes no workload if a hook cannot be created, and can be repeated', async () => {
  const { deploy, server, names } = await start()
  server.control.failNext({ status: 403, match: { verb: 'patch', resource: 'jobs' } })
  await expect(deploy([deployment('web', 'web:1'), hook('true')])).rejects.toThrow('injected fault')
  expect(await names('deployments')).not.toContain('web')
  await deploy([deployment('web', 'web:1'), hook('true')])
  expect(await names('deployments')).toContain('web')
})

test('changes no workload if a hook has an invalid name', async () => {
  const { deploy, names } = await start()
  await expect(deploy([deployment('web', 'web:1'), hook('true', { name: 'Migrate_1' })])).rejects.toThrow('Migrate_1')
  expect(await names('deployments')).not.toContain('web')
})

test('prunes nothing if Helm has printed nothing', async () => {
  const { deploy, names } = await start()
  await deploy([configMap('old')])
  await expect(deploy([])).rejects.toThrow('prun')
  expect(await names('configmaps')).toContain('old')
})

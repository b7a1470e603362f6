// Runs single tasks of docs/everyday-tasks.md with bad input, twice and under faults.
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { controllerReference } from '../../packages/client/src/index.ts'
import { deployment } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

const task = (text: string) => sampleWith('docs/everyday-tasks.md', text)
const SET_UP = task('connect(')
const DEPLOY = task('const app =')
const MANIFEST = DEPLOY.slice(0, DEPLOY.indexOf('const applied'))
const namespace = /namespace = '(.*)'/.exec(SET_UP)![1]!

const run = (...tasks: string[]) => importSample([SET_UP, ...tasks].join('\n'))

async function startDeployed() {
  const cluster = await startSampleCluster({ cluster: { images: { missing: { pullError: 'not found' } } } })
  await run(task("kind: 'ResourceQuota'"), task('secrets.create'), DEPLOY)
  return { ...cluster, deployments: cluster.kube.resource('apps/v1', 'deployments', { namespace }) }
}

describe('Delete and recreate', () => {
  const RECREATE = task("'Foreground'")
  const CHANGED = MANIFEST.replaceAll('app: web', 'app: front')

  test.each([
    ['a selector that misses the pods', MANIFEST.replace('app: web', 'app: front'), 'does not match template'],
    ['a misspelled field', CHANGED.replace('envFrom', 'envsFrom'), 'envsFrom'],
    [
      'a repeated variable',
      CHANGED.replace(/( +)envFrom:/, '$1env: [{ name: A }, { name: A }]\n$&'),
      'duplicate entries',
    ],
    ['a repeated key', CHANGED.replace(/( +)envFrom:/, '$1envFrom: []\n$&'), 'repeats'],
    ['an old uid', CHANGED.replace('name: web }', 'name: web, uid: old }'), 'uid'],
  ])('keeps the Deployment if the manifest has %s', async (_, manifest, message) => {
    const { deployments } = await startDeployed()
    const { metadata } = await deployments.get('web')
    await expect(run(manifest, RECREATE)).rejects.toThrow(message)
    expect((await deployments.get('web')).metadata?.uid).toBe(metadata?.uid)
  })

  test('keeps what the Deployment owns, and the ReplicaSets of others', async () => {
    const { server, kube, deployments, names } = await startDeployed()
    const ownerReferences = [controllerReference(await deployments.get('web'))]
    const metadata = { name: 'data', namespace, ownerReferences }
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    await kube.resource('v1', 'persistentvolumeclaims', { namespace }).create({ metadata, spec })
    await kube.resource('v1', 'configmaps', { namespace }).create({ metadata })
    const other = { ...deployment('other', 'web'), kind: 'ReplicaSet', metadata: { name: 'web-canary', namespace } }
    await kube.apply(other, { fieldManager: 'colleague' })

    await run(CHANGED, RECREATE)
    await run(CHANGED, RECREATE)
    await server.cluster.settled()

    expect(await names('persistentvolumeclaims')).toEqual(['data'])
    expect(await names('configmaps')).toContain('data')
    const sets = await names('replicasets')
    expect(sets).toHaveLength(2)
    expect(sets).toContain('web-canary')
  })

  test('keeps the pods of a protected Deployment', async () => {
    const { deployments, names } = await startDeployed()
    await deployments.patch('web', { metadata: { annotations: { 'helm.sh/resource-policy': 'keep' } } })
    const pods = await names('pods')
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    await expect(run(CHANGED, RECREATE)).rejects.toThrow('immutable')
    expect(await names('pods')).toEqual(pods)
  })

  test.each([
    { verb: 'delete', resource: 'replicasets' },
    { verb: 'patch', resource: 'deployments', name: 'web' },
  ] as const)('finishes a run that was interrupted at the $verb of $resource', async (match) => {
    const { server, deployments, names } = await startDeployed()
    server.control.failNext({ status: 403, match })
    await expect(run(CHANGED, RECREATE)).rejects.toThrow('injected fault')
    await run(CHANGED, RECREATE)
    expect(await deployments.get('web')).toMatchObject({
      spec: { selector: { matchLabels: { app: 'front' } } },
      status: { readyReplicas: 1 },
    })
    expect((await names('pods')).filter((name) => name?.startsWith('web-'))).toHaveLength(1)
  })
})

describe('Create or replace', () => {
  const REPLACE = task('const settings')
  const WANTED = { theme: 'dark' }

  async function start() {
    const cluster = await startSampleCluster()
    await run(task("kind: 'ResourceQuota'"))
    return { ...cluster, configMaps: cluster.kube.resource('v1', 'configmaps', { namespace }) }
  }

  test('rejects a bad name', async () => {
    await start()
    await expect(run(REPLACE.replace("'settings'", "'My Settings'"))).rejects.toMatchObject({ code: 422 })
    await expect(run(REPLACE.replace("'settings'", "'../secrets/a'"))).rejects.toThrow('name')
  })

  test('changes nothing in a second run', async () => {
    const { configMaps } = await start()
    await run(REPLACE)
    const first = await configMaps.get('settings')
    await run(REPLACE)
    expect(await configMaps.get('settings')).toEqual(first)
  })

  test('replaces the data and labels, and keeps the finalizers', async () => {
    const { configMaps } = await start()
    const finalizers = ['example.com/keep']
    await configMaps.create({ metadata: { name: 'settings', labels: { a: 'b' }, finalizers }, data: { old: '1' } })
    await run(REPLACE)
    const { data, metadata } = await configMaps.get('settings')
    expect(data).toEqual(WANTED)
    expect(metadata?.labels).toBeUndefined()
    expect(metadata?.finalizers).toEqual(finalizers)
  })

  test.each(['create', 'update'])('outlasts a second writer just before its %s', async (verb) => {
    const { server, configMaps } = await start()
    const write = (rival: string) =>
      configMaps.apply({ metadata: { name: 'settings' }, data: { rival } }, { fieldManager: 'rival' })
    if (verb === 'update') await write('1')
    server.control.failNext(() => write('2').then(() => undefined), { verb, resource: 'configmaps' })
    await run(REPLACE)
    expect(server.journal.writes({ verb, resource: 'configmaps', status: 409 })).toHaveLength(1)
    expect((await configMaps.get('settings')).data).toEqual(WANTED)
  })

  test('can be repeated after a lost response', async () => {
    const { server, configMaps } = await start()
    server.control.disruptNext({ effect: 'now', status: 504, match: { verb: 'create', resource: 'configmaps' } })
    await expect(run(REPLACE)).rejects.toMatchObject({ code: 504 })
    await run(REPLACE)
    expect((await configMaps.get('settings')).data).toEqual(WANTED)
  })
})

describe('Stop a workload', () => {
  const STOP = task('const stopped')
  const spec = { containers: [{ name: 'web', image: 'web' }] }

  /** Starts a server without controllers, whose Deployment reports a complete scale to 0 while its pod remains. */
  async function startWithSlowPod() {
    const cluster = await startSampleCluster()
    await run(task("kind: 'ResourceQuota'"))
    const deployments = cluster.kube.resource('apps/v1', 'deployments', { namespace })
    const pods = cluster.kube.resource('v1', 'pods', { namespace })
    const labels = { app: 'web' }
    const template = { metadata: { labels }, spec }
    await deployments.create({ metadata: { name: 'web' }, spec: { selector: { matchLabels: labels }, template } })
    await deployments.status.patch('web', { status: { observedGeneration: 2 } })
    const addPod = (name: string) => pods.create({ metadata: { name, labels }, spec })
    await addPod('web-1')
    const waitsFor = (name: string) =>
      expect.poll(() => cluster.server.journal.reads({ resource: 'pods', name })).not.toEqual([])
    return { ...cluster, pods, addPod, waitsFor }
  }

  test('rejects a bad name', async () => {
    await startSampleCluster()
    await expect(run(STOP.replaceAll("'web'", "'wep'"))).rejects.toMatchObject({ code: 404 })
  })

  test('leaves no pod, under lag and throttling, and can run twice', async () => {
    const { server, names } = await startDeployed()
    server.control.lag(200)
    server.control.failNext({ status: 429, retryAfterSeconds: 1, match: { verb: 'list', resource: 'pods' } })
    await run(STOP)
    expect(await names('pods')).not.toContainEqual(expect.stringMatching(/^web-/))
    await run(STOP)
  })

  test('times out while a pod runs, although the rollout is complete', async () => {
    await startWithSlowPod()
    const waiting = run(STOP.replace('pod, timeoutMs', 'pod, timeoutMs: 500'))
    await expect(waiting).rejects.toMatchObject({ name: 'TimeoutError', message: expect.stringContaining('web-1') })
  })

  test('also waits for a pod that appears meanwhile', async () => {
    const { pods, addPod, waitsFor } = await startWithSlowPod()
    const stopping = run(STOP)
    await waitsFor('web-1')
    await addPod('web-2')
    await pods.delete('web-1')
    await waitsFor('web-2')
    await pods.delete('web-2')
    await stopping
  })

  test("ignores an evicted pod, and another workload's", async () => {
    const { pods, names } = await startWithSlowPod()
    await pods.status.patch('web-1', { status: { phase: 'Failed', reason: 'Evicted' } })
    await pods.create({ metadata: { name: 'other', labels: { app: 'other' } }, spec })
    await run(STOP)
    expect(await names('pods')).toEqual(['other', 'web-1'])
  })
})

test('a missing license is no error', async () => {
  const { printed } = await startSampleCluster()
  await run(task('isForbidden(error)'))
  expect(printed).toEqual(['There is no license'])
})

test('a repeat after a lost response starts no second Job', async () => {
  const { server, names } = await startDeployed()
  server.control.disruptNext({ effect: 'now', status: 504, match: { verb: 'create', resource: 'jobs' } })
  await expect(run(task('cronJobs.get'))).rejects.toMatchObject({ code: 504 })
  await run(task('cronJobs.get'))
  expect(await names('jobs')).toHaveLength(1)
})

test('the wait for a state does not accept the old pods', async () => {
  const { server, deployments } = await startDeployed()
  await run(task('replicas: 3'), task('readyReplicas'))
  const template = { spec: { containers: [{ name: 'web', image: 'missing' }] } }
  await deployments.patch('web', { spec: { template } }, 'strategic')
  await server.cluster.settled()
  const waiting = run(task('readyReplicas').replace('timeoutMs', 'timeoutMs: 500'))
  await expect(waiting).rejects.toMatchObject({ name: 'TimeoutError' })
})

test('the resize skips a pod that is being deleted', async () => {
  const { server, kube } = await startDeployed()
  const pods = kube.resource('v1', 'pods', { namespace })
  const { metadata } = (await pods.list().all()).items[0]!
  const spec = { containers: [{ name: 'web', image: 'web' }] }
  await pods.create({ metadata: { name: 'a-old', labels: { app: 'web' }, finalizers: ['example.com/keep'] }, spec })
  await server.cluster.settled()
  vi.stubGlobal('items', [await pods.delete('a-old'), { metadata }])

  await run(task("subresource('resize')"))

  expect(server.journal.writes({ subresource: 'resize' })).toMatchObject([{ name: metadata?.name }])
})

test('an empty list of admins gets no empty name', async () => {
  const { server, printed } = await startSampleCluster()
  await server.load({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'access', namespace },
    data: { admins: '' },
  })
  await run(task('const admins'))
  expect(printed).toEqual(["{ admins: 'ann,bob,eve' }"])
})

test('the license is not logged', async () => {
  const { server, printed } = await startSampleCluster()
  const stringData = { key: 'hunter2' }
  await server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'license', namespace }, stringData })
  await run(task('isForbidden(error)'))
  expect(printed).toEqual(['The license key has 7 characters'])
})

test("the teardown spares someone else's namespace shop", async () => {
  const { server, names } = await startSampleCluster({ cluster: true })
  await server.load({ ...deployment('theirs'), metadata: { name: 'theirs', namespace: 'shop' } })
  await run(task("kind: 'ResourceQuota'"), task('defineResource({'), task('Backup.crd]'))
  expect(await names('deployments')).toEqual(['theirs'])
})

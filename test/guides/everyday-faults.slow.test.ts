// Runs single tasks of docs/everyday-tasks.md with bad input, twice and under faults.
import { describe, expect, test, vi } from 'vitest'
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

  test('finishes a run that was interrupted after the delete', async () => {
    const { server, deployments } = await startDeployed()
    server.control.failNext({ status: 403, match: { verb: 'patch', resource: 'deployments', name: 'web' } })
    await expect(run(CHANGED, RECREATE)).rejects.toThrow('injected fault')
    await run(CHANGED, RECREATE)
    expect(await deployments.get('web')).toMatchObject({
      spec: { selector: { matchLabels: { app: 'front' } } },
      status: { readyReplicas: 1 },
    })
  })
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
  await run(task('scale.patch'), task('readyReplicas'))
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
  await run(task('createOrUpdate'))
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

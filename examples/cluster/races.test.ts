import { KubeClient, retryOnConflict } from '@freshread/client'
import { FakeClock } from '@freshread/mock-server'
import { test } from '@freshread/mock-server/vitest'

// The fake clock is optional. It makes both failures certain, however slow the machine is.
test.override({ kubeOptions: { clock: new FakeClock(), cluster: { delays: 'realistic' } } })

const client = new KubeClient({ baseURL: 'https://my.cluster', defaults: '2027-01' })
const deployments = client.resource('apps/v1', 'deployments', { namespace: 'default' })

async function create(name: string): Promise<void> {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx' }] } }
  await deployments.create({ metadata: { name }, spec: { selector: { matchLabels: labels }, template } })
}

async function scale(name: string, replicas: number): Promise<void> {
  const deployment = await deployments.get(name)
  deployment.spec!.replicas = replicas
  await deployments.update(deployment)
}

test('a Deployment is only ready after a wait', async ({ kube, expect }) => {
  await create('web')
  expect((await deployments.get('web')).status?.readyReplicas).toBeUndefined()

  await kube.cluster.settled()
  expect((await deployments.get('web')).status?.readyReplicas).toBe(1)
})

test('an update of a new Deployment needs a retry', async ({ expect }) => {
  await create('web')
  await expect(scale('web', 2)).rejects.toMatchObject({ code: 409 })

  await retryOnConflict(() => scale('web', 2))
  expect((await deployments.get('web')).spec?.replicas).toBe(2)
})

import { KubeClient, retryOnConflict } from '@freshread/client'
import { FakeClock } from '@freshread/mock-server'
import { test } from '@freshread/mock-server/vitest'
import { onTestFinished } from 'vitest'

// The fake clock is optional. It makes both failures certain, however slow the machine is.
test.override({ kubeOptions: { clock: new FakeClock(), cluster: { delays: 'realistic' } } })

/** Returns a client whose calls end with the current test. */
function openDeployments() {
  const client = new KubeClient({ baseURL: 'https://my.cluster' })
  onTestFinished(() => client.session.close())
  return client.resource('apps/v1', 'deployments', { namespace: 'default' })
}

type Deployments = ReturnType<typeof openDeployments>

async function create(deployments: Deployments, name: string): Promise<void> {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx' }] } }
  await deployments.create({ metadata: { name }, spec: { selector: { matchLabels: labels }, template } })
}

async function scale(deployments: Deployments, name: string, replicas: number): Promise<void> {
  const deployment = await deployments.get(name)
  deployment.spec!.replicas = replicas
  await deployments.update(deployment)
}

test('a Deployment is only ready after a wait', async ({ kube, expect }) => {
  const deployments = openDeployments()
  await create(deployments, 'web')
  expect((await deployments.get('web')).status?.readyReplicas).toBeUndefined()

  await kube.cluster.settled()
  expect((await deployments.get('web')).status?.readyReplicas).toBe(1)
})

test('an update of a new Deployment needs a retry', async ({ expect }) => {
  const deployments = openDeployments()
  await create(deployments, 'web')
  await expect(scale(deployments, 'web', 2)).rejects.toMatchObject({ code: 409 })

  await retryOnConflict(() => scale(deployments, 'web', 2))
  expect((await deployments.get('web')).spec?.replicas).toBe(2)
})

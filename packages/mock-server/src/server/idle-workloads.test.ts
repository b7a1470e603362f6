import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { createKubeServer, type KubeServerOptions } from './kube-server.ts'

const labels = { app: 'web' }
const spec = { containers: [{ name: 'web', image: 'nginx' }] }
const metadata = { name: 'web' }
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata,
  spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
}
const job = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata,
  spec: { template: { spec: { ...spec, restartPolicy: 'Never' } } },
}
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments?watch=true'
const NAMED = '&fieldSelector=metadata.name%3Dweb'

async function watch(object: typeof job | typeof deployment, path: string, options: KubeServerOptions = {}) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, ...options })
  onTestFinished(() => server.close())
  await server.load(object)
  const response = await server.fetch(path)
  expect(response.status).toBe(200)
  return { clock, response }
}

it.each([
  ['Deployment', deployment, DEPLOYMENTS],
  ['Job', job, '/apis/batch/v1/namespaces/default/jobs?watch=true'],
])('a wait for a %s without a cluster names the option', async (kind, object, path) => {
  expectWarning(new RegExp(`${kind} default/web.*cluster: true`))
  const { clock } = await watch(object, path + NAMED)
  await clock.step(3000)
})

// An undeclared warning fails these tests.
it.each([
  ['with a cluster', deployment, DEPLOYMENTS + NAMED, { cluster: true }],
  ['for a whole collection', deployment, DEPLOYMENTS, {}],
  ['if the test writes the status', { ...deployment, status: { observedGeneration: 1 } }, DEPLOYMENTS + NAMED, {}],
])('a watch causes no warning %s', async (_, object, path, options) => {
  const { clock } = await watch(object, path, options)
  await clock.step(3000)
})

it('a watch that has ended causes no warning', async () => {
  const { clock, response } = await watch(deployment, DEPLOYMENTS + NAMED)
  await response.body!.cancel()
  await clock.step(3000)
})

// From Kubernetes 1.38, an HTTP probe has a default protocol. A repeated write must not count it as a change.
import { afterAll, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { deployment } from '../../../../../test/support/objects.ts'
import { diffManifests } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())

const kube = server.client()
const OPTIONS = { fieldManager: 'test', namespace: 'default' }
const container = { name: 'web', image: 'web:1', readinessProbe: { httpGet: { path: '/', port: 80 } } }
const probed = (name: string) => ({
  ...deployment(name, container.image, {}, container),
  apiVersion: 'apps/v1',
  kind: 'Deployment',
})
const pod = (name: string) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [container] } })

describe.each([
  ['Deployment', probed],
  ['Pod', pod],
])('a %s with an HTTP probe', (_, manifest) => {
  it('is unchanged by a second apply', async () => {
    const first = await kube.apply(manifest('probe-apply'), OPTIONS)
    expect(await kube.apply(manifest('probe-apply'), OPTIONS)).toEqual(first)
  })

  it('has no diff after an apply', async () => {
    await kube.apply(manifest('probe-diff'), OPTIONS)
    expect(await diffManifests(kube, [manifest('probe-diff')], OPTIONS)).toMatchObject([{ action: 'unchanged' }])
  })
})

it('finds no change when a second createOrUpdate replaces a Deployment with an HTTP probe', async () => {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const write = () => deployments.createOrUpdate(probed('probe-replace'), () => probed('probe-replace'))
  const first = await write()
  expect(await write()).toEqual(first)
})

import { CoreV1Api, KubernetesObjectApi } from '@kubernetes/client-node'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer } from '../../../../mock-server/src/index.ts'
import { FreshReadSession, attachKubeConfig, makeInformer, makeKubeClient, makeKubeConfig } from '../../client-node.ts'

const namespace = 'default'
const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

function setUp() {
  const server = createKubeServer()
  const session = new FreshReadSession({ random: () => 0 })
  onTestFinished(() => session.close().then(() => server.close()))
  return { server, session, kubeConfig: makeKubeConfig(server.fetch) }
}

describe('makeKubeConfig', () => {
  it('sends the requests of its API clients through the fetch', async () => {
    const { kubeConfig } = setUp()

    await KubernetesObjectApi.makeApiClient(kubeConfig).create(structuredClone(body))

    const { items } = await kubeConfig.makeApiClient(CoreV1Api).listNamespacedConfigMap({ namespace })
    expect(items).toMatchObject([{ metadata: { name: 'a', creationTimestamp: expect.any(Date) } }])
  })

  it('retries only while a session is attached', async () => {
    const { server, session, kubeConfig } = setUp()
    const throttledList = () => {
      server.control.failNext({ status: 429, retryAfterSeconds: 0 })
      return kubeConfig.makeApiClient(CoreV1Api).listNamespacedConfigMap({ namespace })
    }

    const detach = attachKubeConfig(kubeConfig, session)
    await expect(throttledList()).resolves.toMatchObject({ items: [] })
    detach()
    await expect(throttledList()).rejects.toMatchObject({ code: 429 })
  })

  it('gives its fetch to makeKubeClient and makeInformer', async () => {
    const { session, kubeConfig } = setUp()
    const list = () => kubeConfig.makeApiClient(CoreV1Api).listNamespacedConfigMap({ namespace })
    const informer = makeInformer(kubeConfig, '/api/v1/namespaces/default/configmaps', list)
    onTestFinished(() => informer.stop())
    await informer.start()

    await makeKubeClient(kubeConfig, { session }).resource('v1', 'configmaps', { namespace }).create(body)

    await expect.poll(() => informer.list()).toMatchObject([{ metadata: { name: 'a' } }])
  })

  it('rejects an argument that is not a function', () => {
    expect(() => makeKubeConfig({ fetch } as never)).toThrow('makeKubeConfig: expected a fetch function')
  })
})

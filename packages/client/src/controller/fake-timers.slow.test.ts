import { expect, it, onTestFinished, vi } from 'vitest'

it('a Controller keeps reconciling when fake timers were installed before the import', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { Controller, Informer, KubeClient } = await import('../index.ts')
  const { createKubeServer } = await import('@freshread/mock-server')
  const kube = createKubeServer()
  onTestFinished(() => kube.close())
  const client = new KubeClient({ baseURL: 'https://cluster.test', fetch: kube.fetch })
  const stop = new AbortController()
  let runs = 0
  const controller = new Controller({
    for: new Informer(client.resource('v1', 'namespaces'), { fieldSelector: 'metadata.name=default' }),
    async reconcile(): Promise<void> {
      if (++runs < 2500) controller.enqueue('/default')
      else stop.abort()
    },
  })
  await controller.run({ signal: stop.signal })
  expect(runs).toBe(2500)
})

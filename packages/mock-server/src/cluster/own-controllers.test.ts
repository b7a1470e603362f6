import { Controller, Informer, isConditionTrue } from '@freshread/client'
import { expect, onTestFinished, test } from 'vitest'
import { plainPod, startCluster } from '../../test/cluster.ts'

test('settled({ controllers }) follows work that passes between the cluster and a controller', async () => {
  const { kube, api, list } = await startCluster({ delays: 'realistic' })
  const controller = new Controller({
    for: new Informer(api('pods')),
    debounceMs: 1000,
    async reconcile(pod) {
      const { name } = pod.metadata
      if (isConditionTrue(pod, 'Ready') && name.length < 4) await api('pods').apply(plainPod(`${name}x`))
    },
  })
  const controllers = [controller]
  await expect(kube.cluster.settled({ controllers, timeoutMs: 250 })).rejects.toThrow('pods to start; call run()')
  await expect(kube.cluster.settled({ controllers: ['namespace' as never] })).rejects.toThrow('array of Controller')

  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  await api('pods').create(plainPod('x'))
  await kube.cluster.settled({ controllers })
  expect((await list('pods')).map((pod) => isConditionTrue(pod, 'Ready'))).toEqual([true, true, true, true])
})

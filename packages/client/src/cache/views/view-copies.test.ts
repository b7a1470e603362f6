import { expect, it, onTestFinished } from 'vitest'
import { FreshReadSession, KubeCache, KubeClient } from '../../index.ts'

function warningsAfterViews(derive: (kube: KubeClient, index: number) => KubeClient): string[] {
  const warnings: string[] = []
  const session = new FreshReadSession({ warn: (message) => warnings.push(message) })
  const kube = new KubeClient({ baseURL: 'https://kube.invalid', session, fetch: () => new Promise(() => {}) })
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  for (let index = 0; index < 12; index++) {
    const client = derive(kube, index)
    cache.of(client.resource('v1', 'pods', { namespace: client.namespace ?? '' })).subscribe(() => {})
  }
  return warnings
}

it.each([{ namespace: 'shop' }, { token: 'secret' }])('warns once if each view has a new client with %j', (options) => {
  expect(warningsAfterViews((kube) => kube.with(options))).toEqual([expect.stringContaining('reuse one client')])
})

it.each(['namespace', 'token'])('does not warn if each client has its own %s', (option) => {
  expect(warningsAfterViews((kube, index) => kube.with({ [option]: `tenant-${index}` }))).toEqual([])
})

import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { startListener } from '../../../test/recording-listener.ts'
import { blockRealClusters, setupKubeServer } from '../msw.ts'
import { guardNetwork } from './guard/network-guard.ts'

beforeEach(() => {
  const { node } = process.versions
  Object.defineProperty(process.versions, 'node', { value: '24.16.0' })
  onTestFinished(() => void Object.defineProperty(process.versions, 'node', { value: node }))
  guardNetwork().isArmed = false
})

it.each<[string, (baseUrl: string) => Promise<unknown>]>([
  ['setupKubeServer', (baseUrl) => setupKubeServer({ baseUrl })],
  ['blockRealClusters', () => blockRealClusters()],
  ['The kube fixture', () => import('../vitest.ts')],
])('%s fails before Node 26, and still blocks requests', async (caller, setUp) => {
  const real = await startListener('http')
  await expect(setUp(real.url)).rejects.toThrow(`${caller} needs Node 26 or later, and this is 24.16.0`)
  await expect(fetch(`${real.url}/api/v1/pods`)).rejects.toMatchObject({
    cause: { message: expect.stringContaining('Blocked GET') },
  })
  expect(await real.received()).not.toContain('/api/')
})

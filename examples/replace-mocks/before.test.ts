import { expect, test, vi } from 'vitest'
import { saveSetting } from './settings.ts'

const core = vi.hoisted(() => ({ readNamespacedConfigMap: vi.fn(), createNamespacedConfigMap: vi.fn() }))

vi.mock('@kubernetes/client-node', () => ({
  CoreV1Api: vi.fn(),
  KubeConfig: class {
    loadFromDefault = vi.fn()
    makeApiClient = () => core
  },
}))

test('creates the ConfigMap on first use', async () => {
  core.readNamespacedConfigMap.mockRejectedValue({ code: 404 })

  await saveSetting('shop', 'theme', 'dark')

  expect(core.createNamespacedConfigMap).toHaveBeenCalledWith({
    namespace: 'shop',
    body: { metadata: { name: 'settings' }, data: { theme: 'dark' } },
  })
})

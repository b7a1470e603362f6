import { expect, it, vi } from 'vitest'
import { createKubeServer } from '../../server/kube-server.ts'
import { kubeHandlers } from './handlers.ts'

// `pnpm check installs peers` uses real releases.
vi.mock('msw', async () => ({ ...(await import('msw-v2')), RequestHandler: Object }))

it('kubeHandlers names the version of msw that it needs', async () => {
  await using server = createKubeServer()
  expect(() => kubeHandlers(server)).toThrow('needs msw 2.15 or later')
})

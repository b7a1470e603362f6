import { expect, it, onTestFinished, vi } from 'vitest'
import { createKubeServer } from '../../server/kube-server.ts'

it.each([
  { msw: 'msw', hasResolvers: false, warnings: [expect.stringMatching(/msw 3 needs Node 22\.12.*msw@2/)] },
  { msw: 'msw', hasResolvers: true, warnings: [] },
  { msw: 'msw-v2', hasResolvers: false, warnings: [] },
])(
  'warns only if MSW cannot run: $msw, Promise.withResolvers: $hasResolvers',
  async ({ msw, hasResolvers, warnings }) => {
    vi.resetModules()
    vi.doMock('msw', () => vi.importActual(msw))
    const { kubeHandlers } = await import('./handlers.ts')
    const server = createKubeServer()
    onTestFinished(() => server.close())
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())

    const original = Object.getOwnPropertyDescriptors(Promise)
    if (!hasResolvers) Reflect.deleteProperty(Promise, 'withResolvers')
    try {
      kubeHandlers(server)
    } finally {
      Object.defineProperties(Promise, original)
    }

    expect(warn.mock.calls.flat()).toEqual(warnings)
  },
)

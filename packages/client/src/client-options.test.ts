// The options that every entry point treats alike.
import { KubeConfig } from '@kubernetes/client-node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { kubeconfigFile } from '../test/support/kubeconfig-file.ts'
import { settingsOf } from './api/transport/transport.ts'
import { makeKubeClient } from './client-node.ts'
import { FreshReadSession, KubeClient, freshReadToken } from './index.ts'
import { connect } from './node.ts'

const SERVER = 'https://kube.test'

function kubeConfig(): KubeConfig {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'c', server: SERVER, skipTLSVerify: false }, { name: 'u' })
  return config
}

const CLIENTS: Record<string, (options: object) => KubeClient> = {
  KubeClient: (options) => new KubeClient({ baseURL: SERVER, ...options }),
  connect: (options) => connect({ server: SERVER, ...options }),
  makeKubeClient: (options) => makeKubeClient(kubeConfig(), options),
}

describe.each(Object.entries(CLIENTS))('%s', (_, create) => {
  function settingsWith(options: object): object {
    const kube = create(options)
    onTestFinished(() => kube.close())
    return settingsOf(kube)
  }

  it("has the same settings with defaults: '2027-01' as without it", () => {
    expect(settingsWith({ defaults: '2027-01' })).toEqual(settingsWith({}))
  })

  it("leaves a given session's settings alone with defaults: '2027-01'", () => {
    const session = new FreshReadSession({ fallback: 'unpin', waitForServerMs: 0 })
    expect(settingsWith({ defaults: '2027-01', session })).toMatchObject({ fallback: 'unpin', waitForServerMs: 0 })
  })
})

describe("freshReadToken with defaults: '2027-01'", () => {
  async function sessionWith(options: object): Promise<FreshReadSession> {
    const handle = vi.fn((_session: FreshReadSession) => new Response())
    await freshReadToken(options)(new Request('https://service.test'), handle)
    return handle.mock.calls[0]![0]
  }

  it('creates the same sessions as without it', async () => {
    expect((await sessionWith({ defaults: '2027-01' })).options).toEqual((await sessionWith({})).options)
  })

  it('calls "session" only for a request, and uses its result', async () => {
    const given = new FreshReadSession({ fallback: 'unpin' })
    const session = vi.fn(() => given)
    expect(await sessionWith({ defaults: '2027-01', session })).toBe(given)
    expect(session).toHaveBeenCalledOnce()
  })
})

describe.each(Object.entries({ ...CLIENTS, freshReadToken }))(
  '%s throws',
  (_, create: (options: object) => unknown) => {
    it.each(['2028-01', 'latest', '', true])('for defaults: %j', (defaults) => {
      expect(() => create({ defaults })).toThrow(/option "defaults" must be .*2027-01/)
    })

    it.each(
      Object.entries({
        resilient: true,
        orderWrites: true,
        rv0: 'pin',
        unpinned: 'consistent',
        waitForVersion: true,
        pinTimeoutMs: 250,
        deadlineMs: 1000,
      }),
    )('for the unknown option %s', (name, value) => {
      expect(() => create({ [name]: value })).toThrow(`unknown option "${name}"`)
    })
  },
)

// If these were ignored, the client would use the current context with its full rights.
it.each([
  ['url', 'https://other.test'],
  ['as', 'jane'],
])('connect({ %s }) throws, although there is a current context', (name, value) => {
  vi.stubEnv('KUBECONFIG', kubeconfigFile({ server: SERVER }, { token: 'admin' }))
  onTestFinished(() => void vi.unstubAllEnvs())
  const kube = connect()
  onTestFinished(() => kube.close())
  expect(kube.server).toBe(SERVER)
  expect(() => connect({ [name]: value })).toThrow(`connect: unknown option "${name}"`)
})

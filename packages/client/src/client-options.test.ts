// The options that every entry point treats alike.
import { KubeConfig } from '@kubernetes/client-node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { kubeconfigFile } from '../test/support/kubeconfig-file.ts'
import { makeKubeClient } from './client-node.ts'
import { KubeClient, freshReadToken } from './index.ts'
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

describe.each(Object.entries({ ...CLIENTS, freshReadToken }))(
  '%s throws',
  (_, create: (options: object) => unknown) => {
    it.each(
      Object.entries({
        defaults: '2027-01',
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

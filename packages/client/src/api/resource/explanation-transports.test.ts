import { FakeClock } from '@freshread/core/testing'
import { serve } from '@freshread/mock-server/http'
import { KubeConfig } from '@kubernetes/client-node'
import axios from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { makeKubeClient } from '../../integrations/client-node/connect.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { KubeClient } from '../kube-client.ts'

function kubeConfigFor(server: string): KubeConfig {
  const kubeConfig = new KubeConfig()
  kubeConfig.loadFromClusterAndUser({ name: 'mock', server, skipTLSVerify: true }, { name: 'user' })
  return kubeConfig
}

describe.each<[string, (baseURL: string, session: FreshReadSession) => KubeClient]>([
  ['fetch', (baseURL, session) => new KubeClient({ baseURL, session })],
  ['axios', (baseURL, session) => new KubeClient({ baseURL, session, axios: axios.create({ proxy: false }) })],
  ['client-node', (baseURL, session) => makeKubeClient(kubeConfigFor(baseURL), { session })],
])('with %s', (_, createClient) => {
  it('a 404 waits five seconds for discovery, even if another call is waiting for it too', async () => {
    const { url, server, close } = await serve({ port: 0 })
    allowWarning('discovery did not respond in time')
    const other = new AbortController()
    onTestFinished(() => close())
    server.control.latency(600_000, { resource: '' })
    const lookups = (): number => server.journal.entries({ resource: '' }).length
    const clock = new FakeClock()
    const kube = createClient(url, new FreshReadSession({ clock }))
    const lookup = kube.kindOf('apps/v1', 'things', { signal: other.signal }).catch(() => 'aborted')
    await expect.poll(lookups).toBe(1)

    const things = kube.resource('apps/v1', 'things', { namespace: 'default' })
    const failure = things.get('a').catch((error: unknown) => error)
    await expect.poll(lookups).toBe(2)
    await clock.step(5000)
    expect(await failure).toMatchObject({ code: 404 })
    other.abort()
    expect(await lookup).toBe('aborted')
  })
})

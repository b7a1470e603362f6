import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it } from 'vitest'
import { widgetDefinition } from '../../../../test/support/widgets.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from './kube-server.ts'
import { configMap } from '../../../../test/support/objects.ts'

let server: KubeServer
afterEach(() => server.close())

function start(options?: KubeServerOptions): KubeServer {
  server = createKubeServer({ clock: new FakeClock(), controllers: ['namespace'], ...options })
  return server
}

const settings = configMap('settings', { namespace: 'team' }, { level: 'info' })
const onlyAlice: KubeServerOptions = { authorize: ({ user }) => user.username === 'alice' }

/** Returns the names of a namespace's ConfigMaps, read directly from storage. */
async function configMaps(namespace: string): Promise<(string | undefined)[]> {
  const all = await server.dump('configmaps')
  return all.filter(({ metadata }) => metadata.namespace === namespace).map(({ metadata }) => metadata.name)
}

/** Whether a namespace exists in storage. */
async function exists(name: string): Promise<boolean> {
  return (await server.dump('namespaces')).some(({ metadata }) => metadata.name === name)
}

describe('the loopback client', () => {
  it('bypasses authorization for load()', async () => {
    await start(onlyAlice).load(settings)
    expect(await configMaps('team')).toEqual(['settings'])
    const asked = await server.fetch('/api/v1/namespaces/team/configmaps')
    expect(asked.status).toBe(403)
  })

  it('bypasses authorization for controllers', async () => {
    await start({ ...onlyAlice, user: { username: 'alice', groups: [] } }).load(settings)
    const deleted = await server.fetch('/api/v1/namespaces/team', { method: 'DELETE' })
    expect(deleted.status).toBe(200)
    await expect.poll(() => exists('team')).toBe(false)
    expect(await configMaps('team')).toEqual([])
  })

  it('serves CRDs that only some users may read', async () => {
    await start(onlyAlice).load(widgetDefinition())
    await server.load({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a', namespace: 'default' } })
    expect(await server.dump('widgets')).toHaveLength(1)
  })

  it('does not consume injected faults', async () => {
    start().control.failNext({ status: 503, reason: 'ServiceUnavailable' })
    await server.load(settings)
    expect((await server.fetch('/api/v1/namespaces/team/configmaps/settings')).status).toBe(503)
    expect((await server.fetch('/api/v1/namespaces/team/configmaps/settings')).status).toBe(200)
  })

  it('is not delayed by injected latency', async () => {
    start().control.latency(60_000)
    // The clock stands still: what had to wait would wait for ever.
    await server.load(settings)
    expect(await configMaps('team')).toEqual(['settings'])
  })

  it('leaves no trace in the journal', async () => {
    await start().load(settings)
    await server.fetch('/api/v1/namespaces/team', { method: 'DELETE' })
    await expect.poll(() => exists('team')).toBe(false)
    expect(server.journal.entries()).toMatchObject([{ method: 'DELETE', url: '/api/v1/namespaces/team' }])
  })

  it('does not bypass validation', async () => {
    const broken = { ...settings, metadata: { ...settings.metadata, name: 'Not a name' } }
    await expect(start().load(broken)).rejects.toThrow('load ConfigMap team/Not a name')
  })
})

// @vitest-environment jsdom
import { Informer, KubeClient } from '@freshread/client'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { serve } from './http.ts'
import { setupKubeServer } from './msw.ts'

declare const jsdom: { window: typeof globalThis }

// What the jsdom environment of vitest 3 and older does. `pnpm check recipes jsdom` runs those versions.
beforeEach(() => {
  vi.stubGlobal('AbortController', jsdom.window.AbortController)
  vi.stubGlobal('AbortSignal', jsdom.window.AbortSignal)
  return () => void vi.unstubAllGlobals()
})

async function onPort() {
  const { url, server, close } = await serve({ port: 0 })
  onTestFinished(close)
  return { url, server, client: new KubeClient({ baseURL: url }) }
}

async function intercepted() {
  const server = await setupKubeServer()
  onTestFinished(() => server.close())
  const url = 'https://mock.invalid'
  return { url, server, client: new KubeClient({ baseURL: url }) }
}

describe.each([onPort, intercepted])("with jsdom's AbortController, %o", (start) => {
  it('an informer syncs, and stopping it ends its watch', async () => {
    const { server, client } = await start()
    const informer = new Informer(client.resource('v1', 'namespaces'))
    onTestFinished(() => informer.stop())
    await informer.start().whenSynced({ timeoutMs: 10_000 })
    await expect.poll(() => server.control.state()).toMatchObject({ watches: 1 })
    informer.stop()
    await expect.poll(() => server.control.state()).toMatchObject({ watches: 0 })
  })

  it('a write with a signal is sent once', async () => {
    const { server, client } = await start()
    const { signal } = new AbortController()
    await client.resource('v1', 'namespaces').create({ metadata: { name: 'a' } }, { signal })
    expect(server.journal.entries({ verb: 'create' })).toHaveLength(1)
  })

  it('a request that bypasses the session accepts a signal', async () => {
    const { url, client } = await start()
    const { signal } = new AbortController()
    expect((await client.session.fetch(`${url}/version`, { signal, freshRead: false })).status).toBe(200)
  })
})

import { FreshReadSession, wrapFetch } from '@freshread/client/fetch'
import { emulatedVersions } from '@freshread/mock-server'
import { test } from '@freshread/mock-server/vitest'
import { describe, onTestFinished } from 'vitest'

const CONFIG_MAPS = 'https://kube.test/api/v1/namespaces/default/configmaps'

describe.each(emulatedVersions)('Kubernetes %s', (emulatedVersion) => {
  test.override({ kubeOptions: { emulatedVersion } })

  test('a session lists its own write although the cache is behind', async ({ kube, expect }) => {
    const session = new FreshReadSession()
    onTestFinished(() => session.close()) // or a failed test's retry could reach the next test
    const freshFetch = wrapFetch(fetch, session)
    const list = async (send: typeof freshFetch) => (await send(`${CONFIG_MAPS}?resourceVersion=0`)).json()

    kube.control.freeze()
    const body = JSON.stringify({ metadata: { name: 'settings' } })
    await freshFetch(CONFIG_MAPS, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
    expect(await list(fetch)).toMatchObject({ items: [] })

    const fresh = list(freshFetch)
    await expect.poll(() => kube.control.caches().some(({ waiting }) => waiting > 0), { interval: 5 }).toBe(true)
    kube.control.thaw()
    expect(await fresh).toMatchObject({ items: [{ metadata: { name: 'settings' } }] })
  })
})

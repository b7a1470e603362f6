import { FakeClock } from '@freshread/core/testing'
import axios, { type CreateAxiosDefaults } from 'axios'
import { describe, expect, it, vi } from 'vitest'
import { simulatePage } from '../../../test/browsers/simulated-page.ts'
import { BASE, LIST } from '../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { Config } from './attempt.ts'
import { attachFreshRead } from './axios.ts'
import { skippingHttpCache } from './http-cache.ts'

describe('with XMLHttpRequest', () => {
  it.each([
    ["the page's origin", LIST, true, 'no-cache'],
    ['a relative URL', '/api/v1/pods', true, 'no-cache'],
    ['another origin', 'https://other/api/v1/pods', true, undefined],
    ['an attempt after a network error', LIST, false, undefined],
  ])('chooses the Cache-Control header for %s', (_, url, mayUseHeader, expected) => {
    simulatePage(BASE)
    vi.stubGlobal('XMLHttpRequest', vi.fn())
    const config: Config = { adapter: axios.defaults.adapter!, headers: new axios.AxiosHeaders() }
    skippingHttpCache(url, { mayUseHeader }).call(config, undefined, config.headers)
    expect(config.headers.get('cache-control')).toBe(expected)
  })
})

describe.each(['an attached instance', 'a KubeClient'])('with the fetch adapter of %s', (client) => {
  /** Lists at version 0, and returns the request that fetch receives. */
  async function list(defaults: CreateAxiosDefaults): Promise<Request> {
    simulatePage(BASE)
    const fetch = vi.fn<typeof globalThis.fetch>(async () => Response.json({ items: [] }))
    const http = axios.create({ baseURL: BASE, adapter: 'fetch', env: { fetch }, ...defaults })
    const session = new FreshReadSession({ clock: new FakeClock() })
    const path = '/api/v1/pods?resourceVersion=0'
    if (client === 'a KubeClient') {
      await new KubeClient({ axios: http, session }).request({ method: 'GET', path })
    } else {
      attachFreshRead(http, session)
      await http.get(path)
    }
    return new Request(...fetch.mock.calls[0]!)
  }

  it("adds the cache mode to the instance's fetchOptions", async () => {
    const request = await list({ fetchOptions: { mode: 'same-origin' } })
    expect(request).toMatchObject({ cache: 'no-store', mode: 'same-origin' })
    expect(request.headers.has('cache-control')).toBe(false)
  })

  it("keeps the instance's cache mode", async () => {
    expect((await list({ fetchOptions: { cache: 'reload' } })).cache).toBe('reload')
  })

  it.each(['Cache-Control', 'Pragma'])("sets no cache mode beside the instance's %s", async (name) => {
    expect((await list({ headers: { [name]: 'no-cache' } })).cache).toBe('default')
  })
})

import { FakeClock } from '@freshread/core/testing'
import { assert, dictionary, property, string, uniqueArray } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { DELETED, type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { type Fetch, wrapFetch } from '../../adapters/fetch/fetch.ts'
import type { SessionOptions } from '../options.ts'
import { FreshReadSession } from '../fresh-read-session.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const write = { method: 'POST', body: '{}' }

function setup(
  script: readonly Scripted[],
  options: SessionOptions = {},
): { session: FreshReadSession; fetch: Fetch; urls: () => string[] } {
  const clock = new FakeClock(0)
  const session = new FreshReadSession({ clock, ...options })
  const server = scriptedFetch(clock, script)
  return { session, fetch: wrapFetch(server.fetch, session), urls: () => server.sent.map(({ url }) => url) }
}

describe('a token', () => {
  it('stays within 1,024 characters after 800 deletes, and makes reads of the omitted resources consistent', async () => {
    const { session, fetch } = setup([DELETED])
    for (let i = 0; i < 400; i++) {
      await fetch(`https://h/api/v1/namespaces/a-namespace-${i}/pods/p`, { method: 'DELETE' })
      await fetch(`https://h/apis/group-${i}.example.com/v1/things/t`, { method: 'DELETE' })
    }
    const token = session.toToken()
    expect(token.length).toBeLessThanOrEqual(1024)
    const other = setup([configMap('p', '5')])
    other.session.fromToken(token)
    const asked = ['/api/v1/namespaces/a-namespace-0/pods/p', '/apis/group-7.example.com/v1/things/t']
    for (const path of asked) await other.fetch(`https://h${path}?resourceVersion=0`)
    expect(other.urls()).toEqual(asked.map((path) => `https://h${path}`))
  })

  it('is a valid header value for a namespace with non-ASCII characters and punctuation', async () => {
    const { session, fetch } = setup([DELETED])
    await fetch(`https://h/api/v1/namespaces/${encodeURIComponent('日本 ü!,;"')}/pods/p`, { method: 'DELETE' })
    const token = session.toToken()
    expect(new Headers({ token }).get('token')).toBe(token)
    const other = new FreshReadSession().fromToken(token)
    expect(other.exportPins()).toEqual(session.exportPins())
  })

  it('can be imported and stays within 1,024 characters for any server and resource names', async () => {
    const values = dictionary(string({ unit: 'binary' }), string({ unit: 'binary' }))
    await assert(
      property(uniqueArray(string({ unit: 'binary' })), values, (servers, names) => {
        const resources = Object.fromEntries(Object.keys(names).map((name) => [name, '7!']))
        const session = new FreshReadSession()
        session.importPins({ version: 1, servers: Object.fromEntries(servers.map((server) => [server, resources])) })
        const token = session.toToken()
        expect(token).toMatch(/^[\w+/=]{0,1024}$/)
        expect(new FreshReadSession().fromToken(token).toToken().length).toBeLessThanOrEqual(1024)
      }),
      { numRuns: 200 },
    )
  })

  it('from another URL of the server makes the first read consistent, and the next one pinned', async () => {
    const page = setup([configMap('a', '7')])
    await page.fetch(`https://proxy/k8s${PATH}`, write)
    const { session, fetch, urls } = setup([configMap('a', '7')])
    session.fromToken(page.session.toToken())
    for (let i = 0; i < 2; i++) await fetch(`https://10.0.0.1:6443${PATH}/a?resourceVersion=0`)
    expect(urls().map((url) => new URL(url).search)).toEqual(['', '?resourceVersion=7'])
  })

  it("raises the session's existing pin", async () => {
    const { session, fetch, urls } = setup([configMap('a', '5')])
    await fetch(`https://h${PATH}`, write)
    session.importPins({ version: 1, servers: { 'https://h': { configmaps: '100' } } })
    await fetch(`https://h${PATH}/a?resourceVersion=0`)
    expect(new URL(urls()[1]!).search).toBe('?resourceVersion=100')
  })

  it('names a server by its id in the option servers, so it applies under another URL', async () => {
    const page = setup([configMap('a', '7')], { servers: { prod: 'https://proxy/k8s' } })
    await page.fetch(`https://proxy/k8s${PATH}`, write)
    expect(page.session.exportPins().servers).toEqual({ prod: { configmaps: '7' } })
    const { session, fetch, urls } = setup([configMap('a', '7')], { servers: { prod: 'https://10.0.0.1:6443/' } })
    session.fromToken(page.session.toToken())
    await fetch(`https://10.0.0.1:6443${PATH}/a?resourceVersion=0`)
    expect(new URL(urls()[0]!).search).toBe('?resourceVersion=7')
  })
})

it.each([
  ['too long', 'A'.repeat(600_000), '600000 characters exceed the limit of 524288'],
  ['from a later release', 'v3_e30=', 'unknown format version "v3_"'],
  ['not a string', undefined, 'expected a value from session.toToken()'],
])('rejects a token that is %s', (_, token, message) => {
  expect(() => new FreshReadSession().fromToken(token!)).toThrow(message)
})

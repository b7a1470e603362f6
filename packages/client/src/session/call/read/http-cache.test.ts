import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { simulatePage } from '../../../../test/browsers/simulated-page.ts'
import { BASE, LIST, OBJECT, after, write } from '../../../../test/support/stubs/scripted-session.ts'
import {
  DELETED,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../../../test/support/stubs/scripted.ts'
import { wrapFetch } from '../../../adapters/fetch/fetch.ts'
import type { FreshRequestInit } from '../../../adapters/fetch/request.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import type { SessionOptions } from '../../options.ts'

const CACHED = `${LIST}?resourceVersion=0`
const CREATED = configMap('a', '7')
const SLOW_LIST = { ...configMapList('7'), after: 100 }

function setup(script: Scripted[] = [configMapList('7')], options: SessionOptions = {}) {
  simulatePage(BASE)
  const clock = new FakeClock(0)
  const send = vi.fn(scriptedFetch(clock, script).fetch)
  const newSession = () => wrapFetch(send, new FreshReadSession({ clock, share: false, ...options }))
  /** The cache mode of each GET. */
  const modes = () => send.mock.calls.filter(([, init]) => !init?.method).map(([, init]) => init?.cache)
  return { clock, fetch: newSession(), newSession, modes }
}

it.each([CACHED, `${OBJECT}?resourceVersion=0`])('skips the HTTP cache for %s without a pin', async (url) => {
  const { fetch, modes } = setup()
  await fetch(url)
  expect(modes()).toEqual(['no-store'])
})

it('skips the HTTP cache for a list that a delete has made consistent', async () => {
  const { fetch, modes } = setup([DELETED, configMapList('8')])
  await fetch(OBJECT, { method: 'DELETE' })
  await fetch(CACHED)
  expect(modes()).toEqual(['no-store'])
})

it('skips the HTTP cache for a pinned URL only while that URL is in flight', async () => {
  const { clock, fetch, modes } = setup([CREATED, SLOW_LIST])
  await fetch(LIST, write)
  await after(clock, 100, Promise.all([fetch(CACHED), fetch(CACHED), fetch(`${CACHED}&labelSelector=a`)]))
  await after(clock, 100, fetch(CACHED))
  expect(modes()).toEqual([undefined, 'no-store', undefined, undefined])
})

it("counts another session's request as in flight", async () => {
  const { clock, fetch, newSession, modes } = setup([CREATED, CREATED, SLOW_LIST])
  const other = newSession()
  await Promise.all([fetch(LIST, write), other(LIST, write)])
  await after(clock, 100, Promise.all([fetch(CACHED), other(CACHED)]))
  expect(modes()).toEqual([undefined, 'no-store'])
})

it('does not count a failed attempt as in flight', async () => {
  const { clock, fetch, modes } = setup([CREATED, { broken: true }, SLOW_LIST])
  await fetch(LIST, write)
  await after(clock, 5000, fetch(CACHED))
  expect(modes()).toEqual([undefined, undefined])
})

it.each<[string, string, FreshRequestInit?]>([
  ['a plain read', LIST],
  ["a read at the caller's version", `${LIST}?resourceVersion=5`],
  ['a watch', `${CACHED}&watch=true`],
  ["an application's route", `${BASE}/api/v1/users?resourceVersion=0`],
  ["the caller's cache mode", CACHED, { cache: 'default' }],
  ["the caller's Cache-Control", CACHED, { headers: { 'Cache-Control': 'max-age=5' } }],
  ["the caller's Pragma", CACHED, { headers: { pragma: 'no-cache' } }],
  ['pin: false', CACHED, { freshRead: { pin: false } }],
])('does not change the cache mode for %s', async (_, url, init) => {
  const { fetch, modes } = setup()
  await Promise.all([fetch(url, init), fetch(url, init)])
  expect(modes()).toEqual([init?.cache, init?.cache])
})

it("leaves a Request's cache mode alone", async () => {
  const { fetch, modes } = setup()
  await fetch(new Request(CACHED, { cache: 'force-cache' }))
  expect(modes()).toEqual([undefined])
})

it.each([
  ['without a location, as in edge runtimes', 'location', undefined],
  ['if a Request allows any header, as in Deno and React Native', 'Request', Request],
])('sets no cache mode %s', async (_, name, value) => {
  const { fetch, modes } = setup()
  vi.stubGlobal(name, value)
  await fetch(CACHED)
  expect(modes()).toEqual([undefined])
})

describe('a loading page', () => {
  /** Returns the page's navigation entry, which a test can change. */
  function navigate(type: string, top: object = globalThis) {
    const entry = { type, loadEventEnd: 0 }
    vi.stubGlobal('top', top)
    const spy = vi.spyOn(performance, 'getEntriesByType').mockReturnValue([entry as never])
    onTestFinished(() => spy.mockRestore())
    return entry
  }

  it.each([
    ['back_forward', 'a tab', 'no-store'],
    ['navigate', 'a frame', 'no-store'],
    ['navigate', 'a tab', undefined],
    ['reload', 'a tab', undefined],
  ])('after %s in %s has the cache mode %s until its load event has ended', async (type, place, mode) => {
    const { fetch, modes } = setup()
    const entry = navigate(type, place === 'a frame' ? {} : globalThis)
    await fetch(LIST)
    entry.loadEventEnd = 1
    await fetch(LIST)
    expect(modes()).toEqual([mode, undefined])
  })

  it.each([
    OBJECT,
    `${LIST}?resourceVersion=5`,
    `${LIST}?limit=1&continue=abc`,
    `${LIST}?watch=true`,
    `${BASE}/api/v1/namespaces/default/pods/a/log`,
  ])('skips the HTTP cache for %s after Back', async (url) => {
    const { fetch, modes } = setup()
    navigate('back_forward')
    await fetch(url)
    expect(modes()).toEqual(['no-store'])
  })

  it('skips the HTTP cache for a pinned read after Back', async () => {
    const { fetch, modes } = setup([CREATED, configMapList('7')])
    navigate('back_forward')
    await fetch(LIST, write)
    await fetch(CACHED)
    expect(modes()).toEqual(['no-store'])
  })

  it.each<[string, string, FreshRequestInit?]>([
    ["an application's route", `${BASE}/api/v1/users`],
    ["the caller's cache mode", LIST, { cache: 'force-cache' }],
    ["the caller's Cache-Control", LIST, { headers: { 'Cache-Control': 'max-age=5' } }],
    ['pin: false', LIST, { freshRead: { pin: false } }],
  ])('leaves %s alone after Back', async (_, url, init) => {
    const { fetch, modes } = setup()
    navigate('back_forward')
    await fetch(url, init)
    expect(modes()).toEqual([init?.cache])
  })
})

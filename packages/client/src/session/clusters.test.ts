import { expect, it } from 'vitest'
import { configMap, configMapList } from '../../test/support/stubs/scripted.ts'
import {
  BASE,
  CACHED_LIST,
  LIST,
  OBJECT,
  PINNED_LIST,
  setup,
  write,
} from '../../test/support/stubs/scripted-session.ts'
import type { SessionOptions } from './options.ts'

const consistent = { freshRead: { consistent: true } }

it.each<[string, SessionOptions]>([
  ['Backstage-Kubernetes-Cluster', {}],
  ['X-Cluster-Url', {}],
  ['x-tenant', { cluster: ({ headers }) => headers.get('X-Tenant') }],
])('keeps clusters selected by %s apart', async (header, options) => {
  const { fetch, queries, session, events } = setup(
    [configMap('a', '7'), configMapList('3'), configMapList('7')],
    options,
  )
  await fetch(LIST, { ...write, headers: { [header]: 'a' } })
  for (const name of ['b', 'a']) await fetch(CACHED_LIST, { headers: { [header]: name } })
  expect(queries().slice(1)).toEqual(['?resourceVersion=0', PINNED_LIST])
  expect(events).not.toContain('rewind')
  expect(Object.keys(session.exportPins().servers)).toEqual([`${BASE}#a`, `${BASE}#b`])
  session.clear(BASE)
  expect(session.exportPins().servers).toEqual({})
})

it.each(['/apis/example.com/v1/things', '/api/v1/events'])(
  'keeps the pins of ConfigMaps after a rewind of %s',
  async (path) => {
    const { fetch, session, events } = setup([configMap('a', '700'), configMap('a', '700'), configMapList('5')])
    await fetch(LIST, write)
    await fetch(BASE + path, write)
    await fetch(BASE + path, consistent)
    expect(events).toContain('rewind')
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '700' } })
  },
)

it('drops every group when a core resource rewinds, and leaves other clusters alone', async () => {
  const { fetch, session, queries } = setup([configMap('a', '700'), configMap('a', '700'), configMapList('5')])
  await fetch(LIST, write)
  await fetch(`${BASE}/apis/apps/v1/deployments`, write)
  await fetch(LIST, consistent)
  expect(session.exportPins().servers).toEqual({})
  for (const url of [OBJECT, 'https://other/api/v1/pods']) await fetch(`${url}?resourceVersion=0`)
  expect(queries().slice(3)).toEqual(['', '?resourceVersion=0'])
})

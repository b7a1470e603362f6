import { describe, expect, it } from 'vitest'
import { type Scripted, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import {
  BASE,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  after,
  setup,
  write,
} from '../../../../test/support/stubs/scripted-session.ts'

describe('rewind', () => {
  it("is detected from a consistent list that is older than the session's pin", async () => {
    const { fetch, session, queries, events } = setup([
      configMap('a', '700'),
      configMapList('500'),
      configMapList('500'),
    ])
    await fetch(LIST, write)
    await fetch(`${BASE}/apis/apps/v1/namespaces/x/deployments`, { method: 'GET' })
    await fetch(LIST)
    expect(events).toContain('rewind')
    expect(session.exportPins().servers).toEqual({})
    await fetch(CACHED_OBJECT)
    expect(queries().at(-1)).toBe('')
  })

  it('is not detected from a list that was in flight during a write', async () => {
    const { fetch, session, clock, events } = setup([
      configMap('a', '7'),
      { ...configMapList('8'), after: 100 },
      configMap('a', '9'),
    ])
    await fetch(LIST, write)
    const list = fetch(LIST)
    await fetch(LIST, write)
    await after(clock, 100, list)
    expect(events).not.toContain('rewind')
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '9' })
  })

  it("is detected from a consistent GET that is older than the object's last write", async () => {
    const { fetch, session, events } = setup([configMap('a', '700'), configMap('a', '500')])
    await fetch(LIST, write)
    await fetch(OBJECT)
    expect(events).toContain('rewind')
    expect(session.stats().rewind).toBe(1)
  })

  it("is not detected from another object's older version, a read at a resourceVersion, or a 404", async () => {
    const { fetch, events } = setup([
      configMap('a', '700'),
      configMap('b', '500'),
      configMap('a', '500'),
      configMapList('500'),
      { status: 404, body: { kind: 'Status' } },
    ])
    await fetch(LIST, write)
    await fetch(`${LIST}/b`)
    await fetch(CACHED_OBJECT)
    await fetch(`${LIST}?resourceVersion=400&resourceVersionMatch=Exact`)
    await fetch(OBJECT)
    expect(events).not.toContain('rewind')
  })

  it('is not detected from a GET that was in flight during a write', async () => {
    const { fetch, clock, events } = setup([
      configMap('a', '7'),
      { ...configMap('a', '7'), after: 100 },
      configMap('a', '9'),
    ])
    await fetch(LIST, write)
    const read = fetch(OBJECT)
    await fetch(OBJECT, { method: 'PUT', body: '{}' })
    await after(clock, 100, read)
    expect(events).not.toContain('rewind')
  })

  it('is not detected from a Table, which does not identify its object', async () => {
    const table = (resourceVersion: string): Scripted => ({ body: { kind: 'Table', metadata: { resourceVersion } } })
    const { fetch, events } = setup([table('9'), table('5')])
    await fetch(LIST, write)
    await fetch(`${LIST}/b`)
    expect(events).toEqual(['pin'])
  })

  it('drops the pins of that API server only', async () => {
    const other = 'https://other/api/v1/namespaces/default/secrets'
    const { fetch, session } = setup([
      configMap('a', '700'),
      configMap('s', '700'),
      configMap('s', '700'),
      configMapList('500'),
    ])
    await fetch(LIST, write)
    await fetch(`${BASE}/api/v1/namespaces/default/secrets`, write)
    await fetch(other, write)
    await fetch(LIST)
    expect(session.exportPins().servers).toEqual({ 'https://other': { secrets: '700' } })
  })

  it('is not detected for an object that was evicted because of maxObjects', async () => {
    const { fetch, events } = setup([configMap('a', '700'), configMap('b', '701'), configMap('a', '500')], {
      maxObjects: 1,
    })
    await fetch(LIST, write)
    await fetch(LIST, write)
    await fetch(OBJECT)
    expect(events).not.toContain('rewind')
  })
})

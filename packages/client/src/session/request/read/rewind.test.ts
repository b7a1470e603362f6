import { describe, expect, it } from 'vitest'
import { type Scripted, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import { BASE, LIST, OBJECT, setup, write, after } from '../../../../test/support/stubs/scripted-session.ts'

describe('rewind', () => {
  it('is seen in a list older than the pin it was sent under', async () => {
    const { fetch, session, queries, events } = setup([
      configMap('a', '700'),
      configMapList('500'),
      configMapList('500'),
    ])
    await fetch(LIST, write)
    await fetch(`${BASE}/apis/apps/v1/namespaces/x/deployments`, { method: 'GET' })
    await fetch(LIST, { freshRead: { pin: false } })
    expect(events).toContain('rewind')
    expect(session.exportPins().servers).toEqual({})
    await fetch(OBJECT)
    expect(queries().at(-1)).toBe('')
  })

  it('is not seen in a list sent before a write and answered after it', async () => {
    const { fetch, session, clock, events } = setup([
      configMap('a', '7'),
      { ...configMapList('8'), after: 100 },
      configMap('a', '9'),
    ])
    await fetch(LIST, write)
    const list = fetch(LIST, { freshRead: { pin: false } })
    await fetch(LIST, write)
    await after(clock, 100, list)
    expect(events).not.toContain('rewind')
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '9' })
  })

  it('is seen in an object older than it was last written', async () => {
    const { fetch, session, events } = setup([configMap('a', '700'), configMap('a', '500')])
    await fetch(LIST, write)
    await fetch(OBJECT, { freshRead: { pin: false } })
    expect(events).toContain('rewind')
    expect(session.stats().rewind).toBe(1)
  })

  it('is not seen in an older object that is another one, in a pinned read, or in a 404', async () => {
    const { fetch, events } = setup([
      configMap('a', '700'),
      configMap('b', '500'),
      configMap('a', '500'),
      configMapList('500'),
      { status: 404, body: { kind: 'Status' } },
    ])
    await fetch(LIST, write)
    await fetch(`${LIST}/b`, { freshRead: { pin: false } })
    await fetch(OBJECT)
    await fetch(`${LIST}?resourceVersion=400&resourceVersionMatch=Exact`)
    await fetch(OBJECT, { freshRead: { pin: false } })
    expect(events).not.toContain('rewind')
  })

  it('is not seen in a GET sent before a write and answered after it', async () => {
    const { fetch, clock, events } = setup([
      configMap('a', '7'),
      { ...configMap('a', '7'), after: 100 },
      configMap('a', '9'),
    ])
    await fetch(LIST, write)
    const read = fetch(OBJECT, { freshRead: { pin: false } })
    await fetch(OBJECT, { method: 'PUT', body: '{}' })
    await after(clock, 100, read)
    expect(events).not.toContain('rewind')
  })

  it('is not seen in tables, which do not say which object they show', async () => {
    const table = (resourceVersion: string): Scripted => ({ body: { kind: 'Table', metadata: { resourceVersion } } })
    const { fetch, events } = setup([table('9'), table('5')])
    await fetch(LIST, write)
    await fetch(`${LIST}/b`, { freshRead: { pin: false } })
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
    await fetch(LIST, { freshRead: { pin: false } })
    expect(session.exportPins().servers).toEqual({ 'https://other': { secrets: '700' } })
  })

  it('remembers only so many objects', async () => {
    const { fetch, events } = setup([configMap('a', '700'), configMap('b', '701'), configMap('a', '500')], {
      maxObjects: 1,
    })
    await fetch(LIST, write)
    await fetch(LIST, write)
    await fetch(OBJECT, { freshRead: { pin: false } })
    expect(events).not.toContain('rewind')
  })
})

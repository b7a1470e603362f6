import { describe, expect, it } from 'vitest'
import { DELETED, type Scripted, configMap, configMapList } from '../../test/scripted.ts'
import { BASE, LIST, OBJECT, setup } from '../../test/scripted-session.ts'
import type { FreshReadSession } from './fresh-read-session.ts'
import { ObservationLog, UNKNOWN, nextSequence } from './observations.ts'
import { listedAddress, stateOfObject } from './observed-state.ts'
import { trackerOf } from './version-tracker.ts'

/** What caches learn from a session, each as `origin name state version`. */
function observed(session: FreshReadSession): string[] {
  return trackerOf(session)
    .observations.since(0)
    .map(({ origin, subject, state }) => {
      const name = 'exceptClusters' in subject ? `except [${[...subject.exceptClusters].join()}]` : subject.name || '*'
      return [origin, name, state.kind, 'version' in state && state.version].filter(Boolean).join(' ')
    })
}

const notFound = (details?: object): Scripted => ({ status: 404, body: { kind: 'Status', code: 404, details } })
const events = (...objects: object[]): Scripted => ({
  body: objects.map((metadata) => `${JSON.stringify({ type: 'ADDED', object: { metadata } })}\n`).join(''),
})
const terminating = { deletionTimestamp: '2026-01-01T00:00:00Z' }
const namespace = (kind: string, spec?: object): Scripted => ({
  body: { kind, spec, metadata: { name: 'a', resourceVersion: '7', ...terminating } },
})
const POD = `${BASE}/api/v1/namespaces/default/pods/a`
const bookmarks = events({ name: 'a', resourceVersion: '7' }, { resourceVersion: '8' }, { resourceVersion: '9' })

it.each<[string, Scripted, string[]]>([
  [OBJECT, configMap('a', '7'), ['read a version 7']],
  [OBJECT, { body: 'not JSON' }, ['read a unknown']],
  [OBJECT, notFound({ name: 'a', kind: 'configmaps' }), ['read a gone']],
  [OBJECT, notFound({ name: 'a', kind: 'namespaces' }), ['read a unknown']],
  [OBJECT, notFound(), ['read a unknown']],
  [OBJECT, { ...configMap('a', '7'), status: 300 }, []],
  [`${POD}/log`, configMap('a', '7'), []],
  [LIST, notFound(), []],
  [LIST, configMapList('7'), ['read * version 7']],
  [LIST, { body: 'not JSON' }, ['read * unknown']],
  [`${LIST}?fieldSelector=metadata.name%3Dab`, configMapList('7'), ['read ab version 7']],
  [`${LIST}?watch=true`, bookmarks, ['read a version 7']],
  [`${LIST}?watch=true&sendInitialEvents=true`, bookmarks, ['read a version 7', 'read * version 8']],
  [`${LIST}?watch=true`, { body: ' \nnot JSON\n' }, ['read * unknown']],
])('GET %s with %j shows %j', async (url, response, expected) => {
  const { fetch, session } = setup([response])
  await fetch(url)
  expect(observed(session)).toEqual(expected)
})

it.each<[string, string, Scripted, string[], object?]>([
  ['PUT', OBJECT, configMap('a', '7'), ['write a version 7']],
  ['PUT', OBJECT, { ...configMap('a', '7'), status: 500 }, ['write a unknown']],
  ['PUT', OBJECT, { status: 400 }, []],
  ['PUT', OBJECT, { status: 409, body: notFound({ name: 'a', kind: 'configmaps' }).body }, ['read a unknown']],
  ['PUT', OBJECT, notFound({ name: 'a', kind: 'configmaps' }), ['read a gone']],
  ['PUT', OBJECT, configMap('a', '7', terminating), ['write a gone 7']],
  ['PUT', OBJECT, namespace('Namespace', { finalizers: ['kubernetes'] }), ['write a version 7']],
  ['PUT', OBJECT, namespace('Namespace', {}), ['write a gone 7']],
  ['PUT', OBJECT, namespace('Namespace'), ['write a gone 7']],
  ['PUT', OBJECT, namespace('Widget', { finalizers: ['a'] }), ['write a gone 7']],
  ['PUT', OBJECT, configMap('a', '7'), ['write a version 7'], { dryRun: ['All'], deleteOptions: { dryRun: ['All'] } }],
  ['DELETE', OBJECT, DELETED, ['write a gone']],
  ['DELETE', OBJECT, { ...DELETED, status: 202 }, ['write a unknown']],
  ['DELETE', OBJECT, { body: { kind: 'Table' } }, ['write a unknown']],
  ['DELETE', OBJECT, configMap('a', '7', { ...terminating, finalizers: ['a'] }), ['write a version 7']],
  ['DELETE', `${OBJECT}?dryRun=All`, DELETED, []],
  ['DELETE', LIST, configMapList('7'), [], { dryRun: ['All'] }],
  ['DELETE', LIST, { status: 403 }, ['write * unknown'], { metadata: { name: 'a' } }],
  ['DELETE', LIST, { status: 401 }, []],
  ['POST', `${POD}/eviction`, DELETED, ['write a unknown'], { deleteOptions: {} }],
  ['POST', `${POD}/eviction`, DELETED, [], { deleteOptions: { dryRun: ['All'] } }],
  ['POST', `${POD}/eviction?dryRun=All`, DELETED, [], {}],
  ['POST', `${POD}/binding`, DELETED, ['write a unknown']],
  ['POST', `${BASE}/apis/example.com/v1/bindings`, configMap('a', '7'), ['write a version 7']],
])('%s %s with %j shows %j', async (method, url, response, expected, body) => {
  const { fetch, session } = setup([response])
  await fetch(url, { method, ...(body && { body: JSON.stringify(body) }) })
  expect(observed(session)).toEqual(expected)
})

it.each([
  ['uid-a', 'write a gone 5'],
  ['earlier', 'write a gone'],
])('gives a deletion the last version seen of %s only if that was deleted', async (uid, expected) => {
  const { fetch, session } = setup([configMap('a', '5', { uid }), DELETED])
  await fetch(OBJECT)
  await fetch(OBJECT, { method: 'DELETE' })
  expect(observed(session).at(-1)).toBe(expected)
})

it('pins a background read without showing it to caches', async () => {
  const { fetch, session } = setup([configMap('a', '7')])
  await fetch(OBJECT, { freshRead: { background: true } })
  expect([observed(session), session.stats().pin]).toEqual([[], 1])
})

it('pins at the events of a watch, and reads consistently after a 404', async () => {
  const { fetch, queries } = setup([bookmarks, notFound()])
  await fetch(`${LIST}?watch=true`)
  for (const _ of [1, 2]) await fetch(`${OBJECT}?resourceVersion=0`)
  expect(queries().slice(1)).toEqual(['?resourceVersion=9', ''])
})

it.each([
  [{ c: { pods: '7' } }, ['write except [c] unknown', 'write * version 7']],
  [{ c: { pods: '7!', secrets: '!' } }, ['write except [c] unknown', 'write * unknown', 'write * unknown']],
  [{ '*': { '*': '!' } }, ['write except [] unknown']],
])('importing %j shows %j, and exports the same', (servers, expected) => {
  const { session } = setup([])
  session.importPins({ version: 1, servers })
  expect([observed(session), session.exportPins().servers]).toEqual([expected, servers])
})

it.each([
  ['Pod', { app: 'web' }],
  ['Scale', undefined],
  ['Table', undefined],
  ['Status', undefined],
])('takes the labels of a %s as %j', (kind, labels) => {
  const metadata = { resourceVersion: '7', uid: 'u', labels: { app: 'web' } }
  expect(stateOfObject({ kind, metadata })).toEqual({ kind: 'version', version: '7', uid: 'u', labels })
})

it.each([
  ['default', 'metadata.name==ab,type=x', 'ab'],
  ['default', 'spec.metadata.name=ab', undefined],
  ['default', 'metadata.name=a\\,b', undefined],
  ['', 'metadata.name=ab', undefined],
])('a list in "%s" with %s shows only the object %s', (inNamespace, selector, name) => {
  const collection = { cluster: 'c', resource: 'pods', namespace: inNamespace }
  expect(listedAddress(collection, selector)).toEqual({ ...collection, name })
})

describe('ObservationLog', () => {
  const subject = { cluster: 'c', resource: 'pods' }

  it('returns what follows a sequence number, and summarizes its older half as an unknown write', () => {
    const log = new ObservationLog(4)
    const start = nextSequence()
    const record = () => log.record({ subject, state: { kind: 'gone' }, origin: 'read' })
    const since = (offset: number) => log.since(start + offset).map(({ sequence }) => sequence - start)
    for (const _ of [1, 2, 3, 4]) record()
    expect([since(0), since(2), since(4)]).toEqual([[1, 2, 3, 4], [3, 4], []])
    record()
    expect(since(0)).toEqual([3, 4, 5])
    expect(log.since(0)[0]).toMatchObject({ subject: { exceptClusters: new Set() }, state: UNKNOWN, origin: 'write' })
  })
})

import { expect, it } from 'vitest'
import { DELETED, type Scripted, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import { BASE, LIST, OBJECT, setup as setUpSession } from '../../../test/support/stubs/scripted-session.ts'
import type { Fact } from '../../facts/facts.ts'
import { listedName, stateOfObject } from '../../facts/response-state.ts'
import { trackerOf } from '../tracker/version-tracker.ts'

/** A session, and the facts that its informers receive, each as `origin name state version`. */
function setup(script: Scripted[]) {
  const scripted = setUpSession(script)
  const facts: string[] = []
  for (const resource of ['configmaps', 'pods', 'bindings.example.com']) {
    const onFact = ({ isWrite, name, state }: Fact) => {
      const version = state.kind === 'gone' ? state.lastVersion : state.version
      const kind = state.kind === 'gone' ? 'gone' : version ? 'version' : 'unknown'
      facts.push([isWrite ? 'write' : 'read', name || '*', kind, version].filter(Boolean).join(' '))
    }
    trackerOf(scripted.session).followers.set(resource, new Set([{ address: { cluster: BASE, resource }, onFact }]))
  }
  return { ...scripted, facts }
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
])('GET %s with the response %j records the facts %j', async (url, response, expected) => {
  const { fetch, facts } = setup([response])
  await fetch(url)
  expect(facts).toEqual(expected)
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
])('%s %s with the response %j records the facts %j', async (method, url, response, expected, body) => {
  const { fetch, facts } = setup([response])
  await fetch(url, { method, ...(body && { body: JSON.stringify(body) }) })
  expect(facts).toEqual(expected)
})

it.each([
  ['uid-a', 'write a gone 5'],
  ['earlier', 'write a gone'],
])('records a delete with the last version seen only if the uid matches: %s', async (uid, expected) => {
  const { fetch, facts } = setup([configMap('a', '5', { uid }), DELETED])
  await fetch(OBJECT)
  await fetch(OBJECT, { method: 'DELETE' })
  expect(facts.at(-1)).toBe(expected)
})

it('pins a background read without showing it to caches', async () => {
  const { fetch, session, facts } = setup([configMap('a', '7')])
  await fetch(OBJECT, { freshRead: { background: true } })
  expect([facts, session.stats().pin]).toEqual([[], 1])
})

it('pins at the events of a watch, and reads consistently after a 404', async () => {
  const { fetch, queries } = setup([bookmarks, notFound()])
  await fetch(`${LIST}?watch=true`)
  for (const _ of [1, 2]) await fetch(`${OBJECT}?resourceVersion=0`)
  expect(queries().slice(1)).toEqual(['?resourceVersion=9', ''])
})

it.each([
  [{}, []],
  [{ [BASE]: { pods: '7' } }, ['write * version 7']],
  [{ [BASE]: { pods: '7!', secrets: '!' } }, ['write * unknown']],
  [{ alias: { secrets: '7' } }, Array(3).fill('write * unknown')],
  [{ '*': { '*': '!' } }, Array(3).fill('write * unknown')],
])('importing the pins %j records the facts %j, and exports the same pins', (servers, expected) => {
  const { session, facts } = setup([])
  session.importPins({ version: 1, servers })
  expect([facts, session.exportPins().servers]).toEqual([expected, servers])
})

it.each([
  ['Pod', { app: 'web' }],
  ['Scale', undefined],
  ['Table', undefined],
  ['Status', undefined],
])('stateOfObject() returns the labels of a %s as %j', (kind, labels) => {
  const metadata = { resourceVersion: '7', uid: 'u', labels: { app: 'web' } }
  expect(stateOfObject({ kind, metadata }, 'widgets')).toEqual({
    kind: 'object',
    version: '7',
    uid: 'u',
    attributes: labels,
  })
})

it.each([
  ['default', 'metadata.name==ab,type=x', 'ab'],
  ['default', 'spec.metadata.name=ab', undefined],
  ['default', 'metadata.name=a\\,b', undefined],
  ['', 'metadata.name=ab', undefined],
])('listedName() in the namespace "%s" with the field selector %s returns %s', (inNamespace, selector, name) => {
  expect(listedName(inNamespace, selector)).toBe(name ?? '')
})

import { expect, it, onTestFinished, vi } from 'vitest'
import { LIST, OBJECT } from '../../../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap } from '../../../../test/support/stubs/scripted.ts'
import { startSwitchable } from '../../../../test/support/stubs/switchable-server.ts'
import { OrderedWrite } from './ordered-write.ts'

const VERSION_PATH = '/metadata/resourceVersion'
const CONFLICT: Scripted = { status: 409, after: 100, body: { kind: 'Status', reason: 'Conflict' } }

const put = (metadata: object): RequestInit => ({ method: 'PUT', body: JSON.stringify({ metadata }) })
const patch = (type: string, body: unknown): RequestInit => ({
  method: 'PATCH',
  headers: { 'content-type': `application/${type}` },
  body: JSON.stringify(body),
})
const jsonPatch = (...operations: unknown[]) => patch('json-patch+json', operations)
const OUTDATED = { uid: 'uid-a', resourceVersion: '9' }

/** Queues `init` and a delete behind a write that returns version 10. Returns the writes that are sent at its end. */
async function sentAfterFirst(init: RequestInit, asRequest = false) {
  const { clock, server, fetch } = startSwitchable()
  server.next.push({ ...configMap('a', '10'), after: 100 }, CONFLICT, CONFLICT)
  const calls = [
    fetch(OBJECT, { method: 'PUT' }),
    asRequest ? fetch(new Request(OBJECT, init)) : fetch(OBJECT, init),
    fetch(OBJECT, { method: 'DELETE' }),
  ]
  await clock.step(99)
  expect(server.writes).toEqual(['PUT'])
  await clock.step(50)
  const sent = server.writes.slice(1)
  await clock.step(1000)
  expect((await Promise.all(calls)).map(({ status }) => status)).toEqual([200, 409, 409])
  return sent
}

it.each<[string, RequestInit]>([
  ['an update with a uid', put(OUTDATED)],
  ['an update in bytes', { method: 'PUT', body: new TextEncoder().encode(JSON.stringify({ metadata: OUTDATED })) }],
  ['a merge patch', patch('merge-patch+json', { metadata: { resourceVersion: '9' } })],
  ['a strategic merge patch', patch('strategic-merge-patch+json', { metadata: { resourceVersion: '9' } })],
  ['a JSON patch that tests it', jsonPatch({ op: 'test', path: VERSION_PATH, value: '9' })],
  ['a JSON patch that sets it', jsonPatch({ op: 'replace', path: VERSION_PATH, value: '9' }, { path: '/data' })],
])('with an outdated resourceVersion, %s is sent but does not block the next write', async (_, init) => {
  expect(await sentAfterFirst(init)).toEqual([init.method, 'DELETE'])
  expect(await sentAfterFirst(init, true)).toEqual([init.method, 'DELETE'])
})

it.each<[string, RequestInit]>([
  ['an outdated update without a uid', put({ resourceVersion: '9' })],
  ['an outdated apply', patch('apply-patch+yaml', { metadata: OUTDATED })],
  ['an update with the newest version', put({ ...OUTDATED, resourceVersion: '10' })],
  ['an update with a version that the session has not seen', put({ ...OUTDATED, resourceVersion: '11' })],
  ['an update with version 0', put({ ...OUTDATED, resourceVersion: '0' })],
  ['an update without a version', put({ uid: 'uid-a' })],
  ['a patch with a version in its data', patch('merge-patch+json', { data: { resourceVersion: '9' } })],
  ['a JSON patch without a version', jsonPatch({ op: 'add', path: '/data/a', value: '9' }, null)],
  [
    'a JSON patch that replaces the outdated version',
    jsonPatch({ op: 'add', path: VERSION_PATH, value: '9' }, { op: 'replace', path: '/metadata', value: {} }),
  ],
  ['a JSON patch that removes the version', jsonPatch({ op: 'remove', path: VERSION_PATH, value: '9' })],
  [
    'a JSON patch that moves the outdated version away',
    jsonPatch({ op: 'add', path: VERSION_PATH, value: '9' }, { op: 'move', from: VERSION_PATH, path: '/data/a' }),
  ],
  ['a body that is not JSON', { method: 'PUT', body: '"resourceVersion":"9"' }],
])('%s blocks the next write to its object', async (_, init) => {
  expect(await sentAfterFirst(init)).toEqual([init.method])
})

it("an update blocks the next write if only a bookmark of the object's watch is newer", async () => {
  const { clock, server, fetch } = startSwitchable()
  const bookmark = { type: 'BOOKMARK', object: { kind: 'ConfigMap', metadata: { resourceVersion: '20' } } }
  server.next.push({ body: `${JSON.stringify(bookmark)}\n` }, { after: 100 })
  await (await fetch(`${LIST.replace('/v1/', '/v1/watch/')}/a`)).text()
  void fetch(OBJECT, put(OUTDATED))
  void fetch(OBJECT, { method: 'DELETE' })
  await clock.step(50)
  expect(server.writes).toEqual(['PUT'])
})

it("an outdated update does not block the next write if a custom resource's watch reported the newer version first", async () => {
  const { clock, server, fetch } = startSwitchable()
  // A custom resource has sorted keys, and the session parses an event only up to its version.
  const object = { metadata: { name: 'a', namespace: 'default', resourceVersion: '10', uid: 'uid-a' } }
  server.next.push({ body: `${JSON.stringify({ type: 'MODIFIED', object })}\n` }, { body: object }, CONFLICT)
  await (await fetch(`${LIST}?watch=true`)).text()
  await fetch(OBJECT, { method: 'PUT' })
  void fetch(OBJECT, put(OUTDATED))
  void fetch(OBJECT, { method: 'DELETE' })
  await clock.step(50)
  expect(server.writes).toEqual(['PUT', 'PUT', 'DELETE'])
})

it("removes an object's queue when its last write has ended", async () => {
  const queued = vi.spyOn(OrderedWrite, 'of')
  onTestFinished(() => queued.mockRestore())
  await sentAfterFirst(put(OUTDATED))
  const [, queues] = queued.mock.calls[0]!
  expect([...queues.keys()]).toEqual([])
})

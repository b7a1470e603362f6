import { expect, it } from 'vitest'
import { BASE, OBJECT } from '../../../test/support/stubs/scripted-session.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import { roleOf, trackOutgoing } from './nested-requests.ts'

const [session, otherSession] = [{}, {}]
const put = { method: 'PUT', url: OBJECT, body: '{}' }
const parse = ({ method, url }: { method: string; url: string }) => parseRequest(method, url)
const roleFor = (message: typeof put) => roleOf(session, message, parse(message)!, parse)
const proxied = { url: OBJECT.replace(BASE, 'https://proxy.test') }

it.each<[string, object, object, string]>([
  ['the same request', {}, { method: 'put', url: `${OBJECT}?timeout=5s` }, 'forward'],
  ['its serialized body', { body: {} }, {}, 'forward'],
  ['its encoded body', {}, { body: Uint8Array.of(1) }, 'forward'],
  ['another body', {}, { body: '{"a":1}' }, 'handle'],
  ['another method', {}, { method: 'PATCH' }, 'handle'],
  ['another object', {}, { url: `${OBJECT}2` }, 'handle'],
  ...['watch', 'resourceVersion', 'labelSelector', 'fieldSelector'].map((name): [string, object, object, string] => [
    `another ${name}`,
    {},
    { url: `${OBJECT}?${name}=1` },
    'handle',
  ]),
  ['a rewritten server', {}, proxied, 'observe'],
  ['a rewritten server after a bypass', { isBypass: true }, proxied, 'forward'],
  ["another session's request", { session: otherSession }, {}, 'observe'],
  ["another session's bypass", { session: otherSession, isBypass: true }, {}, 'handle'],
  ["another session's request to another server", { session: otherSession }, proxied, 'handle'],
])('an adapter inside a transport recognizes %s', async (_, outer, inner, role) => {
  const outgoing = { ...put, session, customTransport: true, ...outer }
  expect(await trackOutgoing(outgoing, async () => roleFor({ ...put, ...inner }))).toBe(role)
})

it('handles a request that a transport sends after it has responded', async () => {
  let later!: Promise<string>
  await trackOutgoing({ ...put, session, customTransport: true }, async () => {
    later = new Promise((resolve) => setImmediate(() => resolve(roleFor(put))))
  })
  expect(await later).toBe('handle')
})

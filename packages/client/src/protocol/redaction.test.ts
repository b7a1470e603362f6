import { expect, it } from 'vitest'
import { parseRequest } from './request-path.ts'
import { secretRedactor } from './redaction.ts'

const requestFor = (plural: string) => parseRequest('PATCH', `http://server/api/v1/namespaces/default/${plural}/login`)
const redact = (message: string, body?: unknown, plural = 'secrets') =>
  secretRedactor(requestFor(plural), body)?.(message)
const VALUE = 'pä"ss word'
const ENCODED = Buffer.from(VALUE).toString('base64')

it.each<[string, unknown, string?]>([
  ['stringData', JSON.stringify({ stringData: { f: VALUE } })],
  ['data', JSON.stringify({ data: { f: ENCODED } })],
  ['an object', { data: { f: ENCODED } }],
  ['bytes', new TextEncoder().encode(JSON.stringify({ data: { f: ENCODED } }))],
  ['a JSON patch', JSON.stringify([{ op: 'add', path: '/data/f', value: ENCODED }])],
  ['YAML', `stringData:\n  e: x\n\n  f: '${VALUE}'\ntype: Opaque`],
  ['a block of YAML', `stringData:\n  f: |\n    ${VALUE}\n`],
  ['a flow map of YAML', `data: {e: x, f: ${ENCODED}}`],
  ['a Secret within another kind', JSON.stringify({ items: [{ kind: 'Secret', data: { f: ENCODED } }] }), 'templates'],
])("removes each spelling of a value in %s from a webhook's message", (_, body, plural) => {
  const message = `denied: ${VALUE}, ${JSON.stringify(VALUE)} or ${ENCODED} is too weak`
  expect(redact(message, body, plural)).toBe('denied: REDACTED, "REDACTED" or REDACTED is too weak')
})

it.each([
  [btoa('hunter2'), 'REDACTED'],
  [btoa('secret'), 'REDACTED'],
  [btoa('\xff\x5d\x81'.repeat(11)), 'REDACTED'],
  ['{"data":{"f":"a}b"}}', 'REDACTED'],
  ['map[data:map[f:a]b]]', 'REDACTED'],
  ['&Secret{Data:map[string][]byte{f: [104 105],},}', 'REDACTED'],
])('removes the stored value %s', (quoted, replacement) => {
  expect(redact(`denied: ${quoted} is too weak`)).toBe(`denied: ${replacement} is too weak`)
})

it.each([
  'secrets "login" is forbidden: User "system:serviceaccount:default:operator" cannot patch resource "secrets" in API group "" in the namespace "default"',
  'Operation cannot be fulfilled on secrets "login": the object has been modified; please apply your changes to the latest version and try again',
  'Secret "login" is invalid: data[password]: Required value',
  'cannot unmarshal string into Go struct field Secret.data of type map[string][]uint8',
  'admission webhook "validation.gatekeeper.sh" denied the request: you must provide labels: {"owner"}',
  'exceeded quota: objects, requested: count/secrets=1, used: count/secrets=10, limited: count/secrets=10',
])('leaves %s as it is, although values resemble its words', (message) => {
  const stringData = { password: 'password', a: 'default', b: 'login', c: 'secrets', d: 'is', e: 'vers', f: '' }
  expect(redact(message, JSON.stringify({ stringData }))).toBe(message)
})

it('does not apply to a request without a Secret', () => {
  expect(secretRedactor(requestFor('configmaps'), JSON.stringify({ data: { kind: 'Secret' } }))).toBeUndefined()
})

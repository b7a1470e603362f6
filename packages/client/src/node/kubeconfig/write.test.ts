import {
  chmodSync,
  linkSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { readKubeconfig } from './read.ts'
import { saveProviderConfig } from './write.ts'

/** Apart from `TOKENS`, printing this file from its parsed form would change every line. */
const KUBECONFIG = `#   Équipe à
contexts:
    -   { name: c,   context: { namespace: 12e4567 } }
users:
    -   name:   other
        user: {token: 0x1F, as: 1.0, as-uid: 0123, username: 12345678901234567890, password: ~}
    -   name: 'me'
        user:
            auth-provider:
                config:
TOKENS


preferences:   {colors: yes}`

const withTokens = (lines: string): string => KUBECONFIG.replace('TOKENS', lines.replaceAll(/^/gm, ' '.repeat(20)))
const withUser = (user: string): string => `users:\n- name: me\n  user: ${user}\n`

function create(content: string | Buffer) {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-write-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const file = join(directory, 'config')
  writeFileSync(file, content)
  const save = (token = 'new', path = file) =>
    saveProviderConfig({ file: path, name: 'me', value: {} }, { 'id-token': token })
  return { directory, file, save }
}

it.each([
  ['a plain value', 'id-token:   a-longer-token   # hourly', 'id-token:   new   # hourly'],
  ['a quoted value', `id-token: 'old'`, 'id-token: "new"'],
  ['a folded value', 'id-token: >-\n  old\nb: c', 'id-token: new\nb: c'],
  ['an empty value', 'id-token:\nb: c', 'id-token: new\nb: c'],
  ['an empty value with a comment', 'id-token: # none', 'id-token: new # none'],
  ['a repeated key', 'id-token: a\nid-token: b', 'id-token: a\nid-token: new'],
  ['an alias', 'a: &a x\nid-token: *a', 'a: &a x\nid-token: new'],
  ['a missing key', 'a: à # note', 'a: à # note\nid-token: new'],
  ['a missing key after a folded value', 'a: >-\n  b', 'a: >-\n  b\nid-token: new'],
  ['a missing key after an empty value', 'a:', 'a:\nid-token: new'],
  ['a merged key', '<<: { id-token: old }', '<<: { id-token: old }\nid-token: new'],
  ['a flow map', '{ a: b, }', '{ a: b, "id-token": "new", }'],
])('changes only the token in %s, in any encoding', async (_, before, after) => {
  const encodings = [
    (text: string) => Buffer.from(text),
    (text: string) => Buffer.from(text.replaceAll('\n', '\r')),
    (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
    (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
    (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  ]
  for (const encode of encodings) {
    const { file, save } = create(encode(withTokens(before)))
    await save()
    expect(readFileSync(file, 'latin1')).toBe(encode(withTokens(after)).toString('latin1'))
  }
})

it.each([
  ['several documents', `${withTokens('id-token: "old"')}\n---\nid-token: "second"\n`],
  ['an aliased user', `a: &a { auth-provider: { config: { id-token: "old" } } }\n${withUser('*a')}`],
  ['a merged user', `a: &a { auth-provider: { config: { id-token: "old" } } }\n${withUser('{ <<: [*a] }')}`],
])('changes only the token in a file with %s', async (_, text) => {
  const { file, save } = create(text)
  await save()
  expect(readFileSync(file, 'utf8')).toBe(text.replace('"old"', '"new"'))
})

it.each(['  ', '\t'])('keeps JSON with the indentation %j', async (indent) => {
  const json = (config: object) =>
    JSON.stringify({ users: [{ name: 'me', user: { 'auth-provider': { config } } }] }, null, indent)
  const { file, save } = create(json({ a: 'b' }))
  await save()
  expect(readFileSync(file, 'utf8')).toBe(json({ a: 'b', 'id-token': 'new' }))
})

it('stores any token so that it reads back as the same string', async () => {
  const { file, save } = create('')
  const tokens = fc.oneof(fc.string({ unit: 'grapheme' }), fc.constantFrom('no', 'Null', '1e3', '1//a: #b', '$&'))
  const property = fc.property(tokens, async (token) => {
    writeFileSync(file, withTokens('id-token: old'))
    await save(token)
    expect(readKubeconfig(file).users[1]!.value['auth-provider']!.config).toEqual({ 'id-token': token })
  })
  await fc.assert(property, { numRuns: 30 })
})

// A bind mount, like a hard link, refers to the inode.
it.skipIf(process.platform === 'win32')('keeps the inode, the mode and a symbolic link', async () => {
  const { directory, file, save } = create(withTokens('id-token: old'))
  chmodSync(file, 0o666)
  symlinkSync(file, join(directory, 'symbolic'))
  linkSync(file, join(directory, 'hard'))
  await save('new', join(directory, 'symbolic'))
  expect(readFileSync(join(directory, 'hard'), 'utf8')).toBe(withTokens('id-token: new'))
  expect(statSync(file).mode & 0o777).toBe(0o666)
  expect(readdirSync(directory)).toEqual(['config', 'hard', 'symbolic'])
})

it.each([
  ['another field is an alias of the token', withTokens('id-token: &a old\nextra-scopes: *a'), 'other fields'],
  ['only Go accepts its indentation', withUser('{ auth-provider: {\nconfig: { id-token: old }\n} }'), 'invalid YAML'],
])('leaves the file alone if %s', async (_, text, problem) => {
  const { directory, file, save } = create(text)
  await expect(save()).rejects.toThrow(problem)
  expect([readFileSync(file, 'utf8'), readdirSync(directory)]).toEqual([text, ['config']])
})

it.each([
  ['another issuer', { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'b', 'client-id': 'a' } } }],
  ['another client', { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'a', 'client-id': 'b' } } }],
  ['a plugin', { exec: { command: 'login' } }],
])('does not save tokens in a user that now has %s', async (_, user) => {
  const text = JSON.stringify({ users: [{ name: 'me', user }] })
  const { file } = create(text)
  const value = { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'a', 'client-id': 'a' } } }
  await expect(saveProviderConfig({ file, name: 'me', value }, { 'refresh-token': 'r' })).rejects.toThrow('replaced')
  expect(readFileSync(file, 'utf8')).toBe(text)
})

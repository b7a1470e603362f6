import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { saveProviderConfig } from './write.ts'

const KUBECONFIG = `# Work clusters
users:
- name: other
  user: { token: "on" }
- name: me
  user:
    auth-provider:
      config:
        id-token: old # expires hourly
`

it.skipIf(process.platform === 'win32')('changes only the tokens, and keeps the mode and a symbolic link', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-write-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [file, target] = [join(directory, 'link'), join(directory, 'target')]
  writeFileSync(target, KUBECONFIG, { mode: 0o600 })
  symlinkSync(target, file)
  const save = () => saveProviderConfig({ file, name: 'me', value: {} }, { 'id-token': 'new' })

  await save()
  expect(readFileSync(target, 'utf8')).toBe(KUBECONFIG.replace('old', 'new'))
  expect(statSync(target).mode & 0o777).toBe(0o600)

  writeFileSync(target, `${KUBECONFIG}---\nsecond: document\n`)
  await expect(save()).rejects.toThrow()
  expect(readFileSync(target, 'utf8')).toContain('second: document')
  expect(readdirSync(directory)).toEqual(['link', 'target'])
})

it.each([
  ['another issuer', { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'b', 'client-id': 'a' } } }],
  ['another client', { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'a', 'client-id': 'b' } } }],
  ['a plugin', { exec: { command: 'login' } }],
])('does not save tokens in a user that now has %s', async (_, user) => {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-write-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [file, text] = [join(directory, 'config'), JSON.stringify({ users: [{ name: 'me', user }] })]
  writeFileSync(file, text)
  const value = { 'auth-provider': { name: 'oidc', config: { 'idp-issuer-url': 'a', 'client-id': 'a' } } }
  await expect(saveProviderConfig({ file, name: 'me', value }, { 'refresh-token': 'r' })).rejects.toThrow('replaced')
  expect(readFileSync(file, 'utf8')).toBe(text)
})

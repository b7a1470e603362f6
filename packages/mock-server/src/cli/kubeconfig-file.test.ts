import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { kubeconfigFor, type ClusterAccess } from '../hosts/kubeconfig.ts'
import { writeKubeconfig } from './kubeconfig-file.ts'

type Edit = (text: string) => string | Buffer

async function editedFile(edit: Edit, access: Partial<ClusterAccess> = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'freshread-test-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const file = join(folder, 'config')
  await writeKubeconfig(file, kubeconfigFor({ url: 'http://old.test', token: 'old', ...access }))
  await writeFile(file, edit(await readFile(file, 'utf8')))
  return file
}

async function serveAndExit(file: string) {
  const remove = await writeKubeconfig(file, kubeconfigFor({ url: 'https://new.test', token: 'new' }))
  await remove()
}

const addUser = (text: string) => text.replace('users:', 'users:\n- { name: josé, user: { token: "a #mine" } }')

it.each<[string, Edit]>([
  ['a user', addUser],
  ['a user, saved on Windows', (text) => `\uFEFF${addUser(text).replaceAll('\n', '\r\n')}`],
  ['a context', (text) => text.replace('contexts:', 'contexts:\n- { name: mine, context: { cluster: freshread } }')],
  ['a namespace', (text) => text.replace('cluster: freshread', 'cluster: freshread\n    namespace: mine')],
  ['an extension', (text) => `${text}extensions: [{ name: mine }]\n`],
  ['a comment', (text) => `${text}# token: mine\n`],
  ['a comment after a value', (text) => text.replace('kind: Config', 'kind: Config # mine')],
])('keeps %s that an editor added', async (_, edit) => {
  const file = await editedFile(edit)
  await serveAndExit(file)
  await serveAndExit(file)
  const text = await readFile(file, 'utf8')
  expect(text.match(/mine/g)).toHaveLength(1)
  expect(text).toContain('https://new.test')
})

it.each<[string, Edit, string]>([
  ['another cluster', (text) => text.replace('clusters:', 'clusters:\n- name: production'), 'no other'],
  ['a syntax error', (text) => `${text}\t- name: [`, 'line'],
  ['a second document', (text) => `${text}---\nusers: [{ name: mine }]\n`, 'several YAML documents'],
  ['a repeated key', (text) => `${addUser(text)}users: []\n`, '"users"'],
  ['a list without its dash', (text) => text.replace('users:\n-', 'users:\n '), 'users must be a list'],
  ['Latin-1 text', (text) => Buffer.from(addUser(text), 'latin1'), 'not UTF-8'],
])('refuses to change a file with %s', async (_, edit, reason) => {
  const file = await editedFile(edit)
  const before = await readFile(file)
  await expect(serveAndExit(file)).rejects.toThrow(reason)
  expect(await readFile(file)).toEqual(before)
})

it("replaces a file that has only FreshRead's comment", async () => {
  const file = await editedFile((text) => text.slice(0, text.indexOf('\n') + 1))
  await serveAndExit(file)
  expect(existsSync(file)).toBe(false)
})

it.each<Partial<ClusterAccess>>([
  {},
  { url: 'https://old.test', preset: 'kind', ca: 'a', client: { cert: 'b', key: 'c' } },
])('deletes the unedited file of a killed server (%j)', async (access) => {
  const file = await editedFile((text) => text, access)
  await serveAndExit(file)
  expect(existsSync(file)).toBe(false)
})

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseAllDocuments } from 'yaml'

const MAIN = join(import.meta.dirname, 'main.ts')
const OBJECT = "{ apiVersion: 'v1', kind: 'Namespace' }"
const YAML = 'apiVersion: v1\nkind: Namespace\n'

/** Runs the command on the first file, in a new folder. */
function run(files: Record<string, string>, file = Object.keys(files)[0]!, nodeFlags: string[] = []) {
  const cwd = mkdtempSync(join(tmpdir(), 'freshread #'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const [name, text] of Object.entries({ 'package.json': '{ "type": "module" }', ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text)
  }
  const args = [...nodeFlags, '--conditions=@freshread/source', MAIN, 'manifests', file]
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
}

test.each([
  ['a.ts', `const object: object = ${OBJECT}; export default [object, [object]]`, `${YAML}---\n${YAML}`],
  ['a.mjs', `export default Promise.resolve(${OBJECT})`, YAML],
  ['a.cjs', `module.exports = [${OBJECT}]`, YAML],
  ['compiled.cjs', `exports.__esModule = true; exports.default = [${OBJECT}]`, YAML],
  ['timer.js', `setInterval(() => {}, 1000); export default ${OBJECT}`, YAML],
])('prints the default export of %s', (name, text, stdout) => {
  expect(run({ [name]: text })).toMatchObject({ status: 0, stdout, stderr: '' })
})

test("sends the module's own output to stderr", () => {
  const text = `import fs from 'node:fs'; console.log('a'); fs.writeSync(1, 'b'); export default ${OBJECT}`
  expect(run({ 'a.js': text })).toMatchObject({ stdout: YAML, stderr: 'a\nb' })
})

test('prints strings such as "on" and "1.0" so that YAML parses them as strings, even in a large object', () => {
  const strings = [
    'True',
    'on',
    'n',
    '1.0',
    '1e3',
    '010',
    '1:30',
    '~',
    '',
    '2026-01-01',
    '* * * * *',
    'a\u200fb',
    '\u001b',
  ]
  const data = Object.fromEntries(strings.map((text) => [text, text]))
  const object = { apiVersion: 'v1', kind: 'ConfigMap', large: 'x'.repeat(500_000), data, last: '---\n\n' }
  const { stdout } = run({ 'a.js': `export default ${JSON.stringify([object, object])}` })
  expect(parseAllDocuments(stdout, { version: '1.1' }).map((document) => document.toJS())).toEqual([object, object])
})

test("loads TypeScript through the project's tsx", () => {
  const { stdout } = run({
    'deploy/a.ts': "export default { apiVersion: 'v1', kind: globalThis.loadedBy }",
    'node_modules/tsx/index.js': "globalThis.loadedBy = 'tsx'",
  })
  expect(stdout).toContain('kind: tsx')
})

test('asks for tsx if Node cannot load TypeScript', () => {
  // The command runs from its TypeScript source here, so --no-strip-types is only simulated.
  const noStripTypes = "data:text/javascript,Object.defineProperty(process.features, 'typescript', { value: false })"
  expect(run({ 'a.ts': '' }, 'a.ts', ['--import', noStripTypes]).stderr).toContain(
    'cannot load a.ts; run "npm install --save-dev tsx", or use Node 26 without --no-strip-types',
  )
})

test.each([
  ['missing.ts', '', 'there is no file missing.ts'],
  ['a.yaml', '', 'a.yaml must be a TypeScript or JavaScript module'],
  ['a.ts', `export const manifests = ${OBJECT}`, 'a.ts has no objects as its default export; write "export default'],
  ['a.ts', 'export default () => []', 'a.ts has no objects as its default export'],
  ['a.ts', 'export default []', 'the default export of a.ts is an empty array'],
  ['a.ts', `export default [${OBJECT}, null]`, 'item 1 of the default export of a.ts is not an object with apiVersion'],
  ['a.ts', "throw new Error('No image')", 'Error: No image'],
  ['a.ts', 'enum A {}', 'for enums, path aliases or imports without ".ts", run "npm install --save-dev tsx"'],
  ['a.ts', 'process.exit(0)', 'a.ts failed or exited while it was loading'],
])('exits with 2 and an explanation for the file %s with the content %j', (file, text, message) => {
  expect(run({ 'a.ts': text }, file)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})

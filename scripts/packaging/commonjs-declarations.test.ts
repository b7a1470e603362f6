import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { writeCommonJsDeclarations } from './commonjs-declarations.ts'

function convert(types: string): { esm: string; commonJs: string } {
  const dist = mkdtempSync(join(tmpdir(), 'declarations-'))
  onTestFinished(() => rmSync(dist, { recursive: true }))
  writeFileSync(join(dist, 'a.d.mts'), types)
  writeCommonJsDeclarations(dist)
  return { esm: readFileSync(join(dist, 'a.d.mts'), 'utf8'), commonJs: readFileSync(join(dist, 'a.d.cts'), 'utf8') }
}

it('stores a file without imports once, as CommonJS', () => {
  const types = '/**\n * To import from "a" by default.\n */\nexport type A = 1;\n'
  const { esm, commonJs } = convert(types)
  expect(commonJs).toBe(types)
  expect(esm).toBe('export * from "./a.cjs";\n')
})

it('points relative imports at the CommonJS declarations', () => {
  expect(convert('import { B } from "./b.mjs";').commonJs).toBe('import { B } from "./b.cjs";')
})

it.each([
  'import { Axios } from "axios";',
  'export { B } from "./b.mjs";',
  'export type A = import("axios").Axios;',
  'declare module "vitest" {}',
  'export { A as default };',
])('keeps the ES module that contains %s', (types) => {
  expect(convert(types).esm).toBe(types)
})

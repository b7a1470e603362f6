import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { checkLayers } from './import-rules.ts'

let root: string | undefined
afterEach(() => root !== undefined && rmSync(root, { recursive: true }))

const layers = [['door.ts'], ['verbs/', 'virtual/'], ['wire/'], ['go/']]

function violations(files: Readonly<Record<string, string>>, limitedTo = {}, entryFiles = {}): string[] {
  root = mkdtempSync(join(tmpdir(), 'layers-'))
  for (const [file, text] of Object.entries(files)) {
    const path = join(root, file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
  }
  return checkLayers({ root, layers, limitedTo, entryFiles }).map(({ file, message }) => `${file} ${message}`)
}

describe('checkLayers', () => {
  it("lets other folders import only a folder's entry files", () => {
    const files = {
      'verbs/get.ts': "import { a } from '../wire/index.ts'\nimport type { B } from '../wire/b.ts'",
      'wire/index.ts': "export { a } from './b.ts'",
      'wire/b.ts': '',
    }
    expect(violations(files, {}, { 'wire/': ['wire/index.ts'] })).toEqual([
      'verbs/get.ts imports wire/b.ts; use wire/index.ts',
    ])
  })

  it('limits a folder to the listed imports', () => {
    const files = {
      'verbs/get.ts':
        "import { a } from '../wire/a.ts'\nimport { b } from '../go/b.ts'\nimport { list } from './list.ts'",
      'verbs/list.ts': '',
      'wire/a.ts': '',
      'go/b.ts': '',
    }
    expect(violations(files, { 'verbs/': ['go/'] })).toEqual([
      'verbs/get.ts imports wire/a.ts, but verbs/ may import only go/',
    ])
  })

  it('allows imports from lower layers and from the same folder', () => {
    const files = {
      'door.ts': "import { get } from './verbs/get.ts'",
      'verbs/get.ts': "import { list } from './list.ts'\nimport type { A } from '../wire/a.ts'",
      'verbs/list.ts': "export { b } from '../go/b.ts'",
      'wire/a.ts': "import fs from 'node:fs'",
      'go/b.ts': '',
      'go/b.test.ts': "import { get } from '../verbs/get.ts'",
    }
    expect(violations(files)).toEqual([])
  })

  it.each([
    ['a value', "import { get } from '../verbs/get.ts'"],
    ['a side effect', "import '../verbs/get.ts'"],
    ['a type', "import type { Get } from '../verbs/get.ts'"],
    ['several names on separate lines', "import {\n  one,\n  type Two,\n} from '../verbs/get.ts'"],
    ['a re-exported value', "export { get } from '../verbs/get.ts'"],
    ['a module loaded on demand', "const later = () => import('../verbs/get.ts')"],
  ])('rejects an upward import of %s', (_, text) => {
    expect(violations({ 'wire/a.ts': text, 'verbs/get.ts': '' })).toEqual([
      'wire/a.ts imports upwards: verbs/get.ts (wire/ → verbs/)',
    ])
  })

  it('rejects an import from another folder of the same layer', () => {
    expect(violations({ 'virtual/a.ts': "import { get } from '../verbs/get.ts'", 'verbs/get.ts': '' })).toEqual([
      'virtual/a.ts imports sideways: verbs/get.ts (virtual/ → verbs/)',
    ])
  })

  it('rejects import cycles', () => {
    const files = { 'go/a.ts': "import type { B } from './b.ts'", 'go/b.ts': "import { a } from './a.ts'" }
    expect(violations(files)).toEqual(['go/a.ts imports in a circle: go/a.ts → go/b.ts → go/a.ts'])
  })

  it('reports a file that is in no layer', () => {
    expect(violations({ 'new.ts': '' })).toEqual([
      'new.ts is in no layer; move it, or add its folder to scripts/check/layers.ts',
    ])
  })
})

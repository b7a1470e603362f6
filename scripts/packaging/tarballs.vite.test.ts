import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { runCommand } from '../run-command.ts'
import { packOnce } from './tarballs.ts'

vi.mock('../run-command.ts')

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'freshread-'))
  vi.stubEnv('FRESHREAD_PACK_CACHE', folder)
  let count = 0
  vi.mocked(runCommand).mockImplementation((_command, args) => writeFileSync(args.at(-1)!, `pack ${++count}`))
  return () => rmSync(folder, { recursive: true })
})

/** Packs a checkout that was built at the given time, and returns the tarball's content. */
function pack(checkout: string, builtAt: number): string {
  const dist = join(folder, checkout, 'dist')
  mkdirSync(dist, { recursive: true })
  writeFileSync(join(dist, 'index.mjs'), '')
  utimesSync(join(dist, 'index.mjs'), builtAt, builtAt)
  utimesSync(dist, 0, 0)
  const file = join(mkdtempSync(join(folder, 'out-')), 'package.tgz')
  packOnce(join(folder, checkout), file)
  return readFileSync(file, 'utf8')
}

test.each([
  ['reuses the tarball of the same build', 'today', 1, 'pack 1'],
  ['packs a later build again', 'today', 2, 'pack 2'],
  ['packs another checkout separately', 'release', 1, 'pack 2'],
])('a run %s', (_title, checkout, builtAt, expected) => {
  pack('today', 1)
  expect(pack(checkout, builtAt)).toBe(expected)
})

test('nothing is reused outside a run', () => {
  vi.stubEnv('FRESHREAD_PACK_CACHE', undefined)
  pack('today', 1)
  expect(pack('today', 1)).toBe('pack 2')
})

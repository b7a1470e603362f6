import * as fs from 'node:fs'
import type * as promises from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { unpackTar } from 'modern-tar'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Extraction } from './extraction.ts'
import { LocalArchive } from './local-archive.ts'

const disk = vi.hoisted(() => ({ root: '', ignoresCase: false }))

// Simulates a file system that ignores case and Unicode normalization, by storing each name in one spelling.
vi.mock('node:fs/promises', async (importOriginal) => {
  const real = await importOriginal<typeof promises>()
  const stored = (argument: unknown): unknown =>
    disk.ignoresCase && typeof argument === 'string' && argument.startsWith(disk.root)
      ? disk.root + argument.slice(disk.root.length).normalize().toLowerCase()
      : argument
  const wrapped = (['chmod', 'lstat', 'mkdir', 'rename', 'rm', 'writeFile'] as const).map((name) => [
    name,
    (...args: unknown[]): unknown => Reflect.apply(real[name], undefined, args.map(stored)),
  ])
  return { ...real, ...Object.fromEntries(wrapped) }
})

const { platform } = process
const setPlatform = (value: NodeJS.Platform): void => void Object.defineProperty(process, 'platform', { value })
const read = (name: string): string => fs.readFileSync(join(disk.root, name), 'utf8')

beforeEach(() => {
  disk.root = fs.mkdtempSync(join(tmpdir(), 'freshread-copy-'))
  disk.ignoresCase = false
})

afterEach(() => {
  setPlatform(platform)
  fs.rmSync(disk.root, { recursive: true })
})

/** Extracts `/site` and returns the skipped entries. Each file contains its name, and a directory ends with a slash. */
async function extract(names: readonly string[], to = disk.root): Promise<Extraction['skipped']> {
  const extraction = new Extraction({ directory: '/', base: 'site', name: 'site', to }, undefined)
  for (const name of names) {
    const content = Buffer.from(name)
    const type = name.endsWith('/') ? 'directory' : 'file'
    await extraction.add({ header: { name: `site/${name}`, type, size: content.length }, body: Readable.from(content) })
  }
  return extraction.skipped
}

describe.each(['i.html?x=1', 'a*', 'a<', 'a>', 'a"', 'a|b', 'a\tb', 'a:b', 'a?/b'])('a download of %j', (name) => {
  it('skips the file on Windows, and copies later files', async () => {
    setPlatform('win32')
    expect(await extract([name, 'later ü'])).toEqual([
      { path: `/site/${name}`, reason: 'a name that this system cannot store' },
    ])
    expect(fs.readdirSync(disk.root)).toEqual(['later ü'])
  })

  it('copies the file on other systems', async () => {
    await extract([name])
    expect(read(name)).toBe(name)
  })
})

describe('a download to a file system that ignores case', () => {
  const reason = 'a name that this system cannot distinguish from an earlier one'
  beforeEach(() => void (disk.ignoresCase = true))

  it.each([
    { copied: ['A'], skipped: ['a'] },
    { copied: ['ab'], skipped: ['AB', 'Ab'] },
    { copied: ['ß'], skipped: ['ẞ'] },
    { copied: ['\u00c9'], skipped: ['e\u0301'] },
    { copied: ['A'], skipped: ['a/', 'a/b'] },
    { copied: ['A/', 'A/b'], skipped: ['a'] },
    { copied: ['A/', 'a/', 'A/b'], skipped: ['a/b'] },
  ])('skips $skipped after $copied', async ({ copied, skipped }) => {
    expect(await extract([...copied, ...skipped])).toEqual(skipped.map((name) => ({ path: `/site/${name}`, reason })))
    expect(read(copied.at(-1)!.toLowerCase())).toBe(copied.at(-1))
  })

  it('keeps the first file if the destination ends with a slash', async () => {
    await extract(['A', 'a'], `${disk.root}/`)
    expect(read('site/a')).toBe('A')
  })

  it('merges directories', async () => {
    await extract(['A/', 'A/b', 'a/', 'a/c'])
    expect(fs.readdirSync(join(disk.root, 'a'))).toEqual(['b', 'c'])
  })

  it('overwrites a file from an earlier copy', async () => {
    await extract(['A'])
    await extract(['a'])
    expect(read('a')).toBe('a')
  })
})

it.runIf(platform === 'linux')('a download to a case-sensitive file system overwrites both A and a', async () => {
  fs.writeFileSync(join(disk.root, 'A'), 'old')
  fs.linkSync(join(disk.root, 'A'), join(disk.root, 'a'))
  await extract(['A', 'a'])
  expect(read('A')).toBe('A')
  expect(read('a')).toBe('a')
})

it.each([
  { system: 'win32', local: '666', sent: '755' },
  { system: 'win32', local: '444', sent: '755' },
  { system: 'linux', local: '700', sent: '700' },
] as const)(
  'an upload from $system sends an empty directory of mode $local as $sent',
  async ({ system, local, sent }) => {
    const stats = Object.assign(fs.statSync(disk.root), { mode: fs.constants.S_IFDIR | Number.parseInt(local, 8) })
    setPlatform(system)
    const [entry] = await unpackTar(await buffer(new LocalArchive(disk.root, stats, 'empty').chunks(async () => false)))
    expect(entry!.header.mode!.toString(8)).toBe(sent)
  },
)

it.runIf(platform === 'linux').each(['A', 'A/x', 'a'])('a download does not follow a link a to %s', async (target) => {
  fs.symlinkSync(target, join(disk.root, 'a'))
  expect(await extract(['A/x', 'a/x'])).toEqual([{ path: '/site/a/x', reason: 'behind a local symbolic link' }])
})

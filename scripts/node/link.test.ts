import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { packTar } from 'modern-tar'
import { beforeEach, expect, it, vi } from 'vitest'
import { allowWarning } from '../../test/setup/warnings.ts'
import { type Builds, FALLBACK_BUILDS, currentPlatform } from './builds.js'
import { linkNode } from './link.js'

let root: string
let builds: Builds

const fakeNode = (version: string): string => `#!/bin/sh\nprintf '{"path":"%s","version":"${version}"}' "$0"`
const link = (): string => join(root, 'node_modules/.bin/node')
const linkedVersion = (): string => JSON.parse(execFileSync(link(), { encoding: 'utf8' })).version

function writeProgram(path: string, code: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), code, { mode: 0o755 })
}

/** Sets PATH as pnpm does for a script. */
function useHost(version: string): void {
  writeProgram(`${version}/node`, fakeNode(version))
  vi.stubEnv('PATH', ['node_modules/.bin', version, 'npm'].map((path) => join(root, path)).join(delimiter))
}

/** Makes the fake npm return a package with this executable. */
async function publish(body: string, name = 'node'): Promise<Builds> {
  const tarball = gzipSync(await packTar([{ header: { name: `package/bin/${name}`, size: body.length }, body }]))
  writeFileSync(join(root, 'node.tgz'), tarball)
  const integrity = `sha512-${createHash('sha512').update(tarball).digest('base64')}`
  return { [currentPlatform()]: { spec: 'fake-node@26.99.0', integrity } }
}

beforeEach(async () => {
  allowWarning('Downloading fake-node')
  root = realpathSync(mkdtempSync(join(tmpdir(), 'freshread node ')))
  writeProgram('npm/npm', '#!/bin/sh\nfor last; do :; done\n/bin/cp node.tgz "$last"')
  builds = await publish(fakeNode('26.99.0'))
  vi.stubEnv('FRESHREAD_NO_NODE_FALLBACK', '')
  useHost('20.19.0')
  return () => {
    vi.unstubAllEnvs().restoreAllMocks()
    rmSync(root, { recursive: true })
  }
})

it.each(['26.0.0', '27.1.0'])("uses the host's Node %s", async (version) => {
  useHost(version)
  await linkNode(root, {})
  expect(linkedVersion()).toBe(version)
})

it.each(['20.19.0', '22.22.0', '24.21.0', '25.9.0'])('downloads a Node if the host has %s', async (version) => {
  useHost(version)
  await linkNode(root, builds)
  expect(linkedVersion()).toBe('26.99.0')
})

it('follows an upgrade of the host, and reuses the download after that Node is removed', async () => {
  await linkNode(root, builds)
  useHost('26.0.0')
  await linkNode(root, builds)
  expect(linkedVersion()).toBe('26.0.0')

  for (const name of ['26.0.0', 'npm']) rmSync(join(root, name), { recursive: true })
  useHost('20.19.0')
  await linkNode(root, builds)
  expect(linkedVersion()).toBe('26.99.0')
})

it('copies the executable on Windows', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  for (const version of ['26.0.0', '27.1.0']) {
    useHost(version)
    await linkNode(root, {})
    rmSync(join(root, version), { recursive: true })
    expect(readFileSync(link(), 'utf8')).toBe(fakeNode(version))
  }
})

it('keeps nothing of a tarball with the wrong checksum', async () => {
  await publish(fakeNode('26.66.6'))
  await expect(linkNode(root, builds)).rejects.toThrow('Wrong checksum for fake-node@26.99.0')
  expect(globSync('node_modules/.node/*/*', { cwd: root })).toEqual([])
})

it('rejects a package without the executable', async () => {
  await expect(linkNode(root, await publish('text', 'other'))).rejects.toThrow('does not contain bin/node')
})

it('does not link an executable that cannot start', async () => {
  const broken = await publish('#!/bin/sh\necho "GLIBC not found" >&2; exit 1')
  await expect(linkNode(root, broken)).rejects.toThrow('GLIBC not found')
  expect(existsSync(link())).toBe(false)
})

it("reports the host's version, npm's error and the remedy", async () => {
  writeProgram('npm/npm', '#!/bin/sh\necho E404 >&2; exit 1')
  await expect(linkNode(root, builds)).rejects.toThrow(/is 20\.19\.0.*E404.*Put a supported Node on PATH/s)
})

it('refuses even an earlier download if FRESHREAD_NO_NODE_FALLBACK is set', async () => {
  await linkNode(root, builds)
  vi.stubEnv('FRESHREAD_NO_NODE_FALLBACK', '1')
  await expect(linkNode(root, builds)).rejects.toThrow('FRESHREAD_NO_NODE_FALLBACK is set')
})

it('does not download a glibc build for musl', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('linux')
  vi.spyOn(process.report, 'getReport').mockReturnValue({ header: {} })
  await expect(linkNode(root, FALLBACK_BUILDS)).rejects.toThrow(`no Node for linux-${process.arch}-musl`)
})

// Copies to and from a simulated container, and a container whose commands are this machine's own tar, test and env.
import { execFile, execFileSync, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import type { Images } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { type TarHeader, packTar, unpackTar } from 'modern-tar'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { externalTool } from '../../../../../test/support/external-tool.ts'
import { FreshReadSession, execInPod, waitForCondition } from '../../index.ts'
import { connect, copyFromPod, copyToPod } from '../../node.ts'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'

type Command = Extract<Images[string], (...args: never[]) => unknown>

/** The working directory of the container "real", a local directory, and their parent. */
let remote: string, local: string, root: string
let scriptedTar: Command

const runOnThisMachine: Command = async ({ command: [program, ...args], stdin, stdout, stderr, signal }) => {
  const child = spawn(program!, args, { cwd: remote })
  signal.addEventListener('abort', () => child.kill())
  Readable.from(stdin).pipe(child.stdin.on('error', () => {}))
  child.stdout.on('data', (chunk: Buffer) => stdout.write(chunk))
  child.stderr.on('data', (chunk: Buffer) => stderr.write(chunk))
  return ((await once(child, 'close'))[0] as number | null) ?? 1
}

const images: Images = {
  simulated: {},
  real: { commands: { tar: runOnThisMachine, test: runOnThisMachine, env: runOnThisMachine } },
  scripted: { commands: { tar: (container) => scriptedTar(container) } },
}
const served = await serve({ port: 0, cluster: { images } })
const warn = vi.fn()
const podsAt = (server: string) =>
  connect({ server, session: new FreshReadSession({ warn }) }).resource('v1', 'pods', { namespace: 'default' })
const pods = podsAt(served.url)

beforeAll(async () => {
  await pods.create({
    metadata: { name: 'p' },
    spec: { containers: Object.keys(images).map((name) => ({ name, image: name, workingDir: '/tmp' })) },
  })
  await waitForCondition(pods, 'p', 'Ready')
})
afterAll(() => served.close())
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'freshread-copy-'))
  ;[remote, local] = [join(root, 'remote'), join(root, 'local')]
  for (const directory of [remote, local]) fs.mkdirSync(directory)
  warn.mockClear()
})
afterEach(() => fs.rmSync(root, { recursive: true }))

function write(path: string, content: string | Buffer = 'content', mode = 0o644): string {
  fs.mkdirSync(dirname(path), { recursive: true })
  fs.writeFileSync(path, content, { mode })
  return path
}

/** Each file's content, and `/` for each directory. */
function tree(directory: string, prefix = ''): Record<string, string> {
  const entries = fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry): [string, string][] => {
    const [path, name] = [join(directory, entry.name), prefix + entry.name]
    if (entry.isDirectory()) return [[name, '/'], ...Object.entries(tree(path, `${name}/`))]
    return [[name, entry.isFile() ? fs.readFileSync(path, 'latin1') : `-> ${fs.readlinkSync(path)}`]]
  })
  return Object.fromEntries(entries)
}

const NAMES = [
  '-rf',
  '--help',
  'a b',
  `it's "x"`,
  '$(id); *',
  'a\\nb',
  'a\nb',
  'größe 🚀',
  '@a:b',
  ' ',
  'n'.repeat(200),
]
const isUnix = process.platform !== 'win32'

describe.runIf(isUnix).each(['real', 'simulated'])('with a %s tar', (container) => {
  const options = { container }
  beforeEach(async () => void (await execInPod(pods, 'p', ['sh', '-c', 'rm -rf /tmp/*'], { container: 'simulated' })))

  it('copies a directory there and back', async () => {
    const source = join(local, 'source')
    for (const name of NAMES) write(join(source, name, name), name)
    write(join(source, 'large'), randomBytes(3 * 2 ** 20 + 1))
    write(join(source, 'empty file'), '')
    write(join(source, 'script'), '#!/bin/sh', 0o755)
    fs.mkdirSync(join(source, 'empty'))
    expect(await copyToPod(pods, 'p', source, 'copy', options)).toEqual({ skipped: [] })
    expect(await copyFromPod(pods, 'p', 'copy', join(local, 'new/back'), options)).toEqual({ skipped: [] })
    expect(tree(join(local, 'new/back'))).toEqual(tree(source))
    expect(fs.statSync(join(local, 'new/back/script')).mode & 0o100).toBe(0o100)
    expect(warn).not.toHaveBeenCalled()
  })

  it.each(NAMES)('treats %j as the name of a file or a directory', async (name) => {
    const file = write(join(local, 'source', name))
    await copyToPod(pods, 'p', dirname(file), name, options)
    await copyToPod(pods, 'p', file, `${name}/second`, options)
    await copyFromPod(pods, 'p', name, join(local, 'all'), options)
    await copyFromPod(pods, 'p', `${name}/${name}`, join(local, 'one'), options)
    expect(tree(join(local, 'all'))).toEqual({ [name]: 'content', second: 'content' })
    expect(fs.readFileSync(join(local, 'one'), 'utf8')).toBe('content')
  })

  it('copies into an existing directory', async () => {
    const file = write(join(local, 'source/a'))
    await copyToPod(pods, 'p', dirname(file), 'd', options)
    await copyToPod(pods, 'p', dirname(file), 'd', options)
    await copyToPod(pods, 'p', write(join(local, 'b')), 'd', options)
    await copyToPod(pods, 'p', `${dirname(write(join(local, 'other/c')))}/.`, 'd/', options)
    const back = dirname(write(join(local, 'back/b'), 'old'))
    await copyFromPod(pods, 'p', 'd', back, options)
    await copyFromPod(pods, 'p', 'd/source/', `${back}/named/`, options)
    await copyFromPod(pods, 'p', 'd/c', join(back, 'named'), options)
    const files = Object.entries(tree(back)).flatMap(([name, content]) => (content === 'content' ? [name] : []))
    expect(files).toEqual(['a', 'b', 'c', 'named/c', 'named/source/a', 'source/a'])
  })

  it('follows a source that is a link, and reports the links that it skips', async () => {
    const source = dirname(write(join(local, 'source/file')))
    fs.symlinkSync('file', join(source, 'link'))
    fs.symlinkSync('loop', join(source, 'loop'))
    fs.symlinkSync(source, join(local, 'alias'))
    await copyToPod(pods, 'p', join(local, 'alias'), 'd', options)
    const back = join(local, 'back')
    const { skipped } = await copyFromPod(pods, 'p', 'd', back, options)
    expect(skipped).toContainEqual({ path: 'd/link', reason: 'a symbolic link' })
    expect(warn).toHaveBeenCalledExactlyOnceWith(
      expect.stringMatching(/skipped "d\/l.*" \(a symbolic link\) and 1 more/),
    )
    await copyFromPod(pods, 'p', 'd/link', back, options)
    expect(tree(back)).toEqual({ file: 'content', link: 'content' })
    await expect(copyFromPod(pods, 'p', 'd/loop', back, options)).rejects.toThrow('more than 8 symbolic links')
  })

  it("fails with tar's message if a path is missing", async () => {
    const failure = { code: 'ERR_COPY_FAILED', message: expect.stringMatching(/missing.*No such file/) }
    await expect(copyFromPod(pods, 'p', 'missing', join(local, 'a'), options)).rejects.toMatchObject(failure)
    expect(tree(local)).toEqual({})
    const file = write(join(local, 'a'), randomBytes(2 ** 21))
    await expect(copyToPod(pods, 'p', file, 'missing/a', options)).rejects.toMatchObject(failure)
  })
})

const mkfifo = isUnix ? externalTool('mkfifo') : undefined
it.runIf(mkfifo)('copies hard links as files, and skips pipes in both directions', async () => {
  fs.linkSync(write(join(remote, 'd/a')), join(remote, 'd/b'))
  execFileSync(mkfifo!, [join(remote, 'd/pipe')])
  const fromPod = await copyFromPod(pods, 'p', join(remote, 'd'), local, { container: 'real' })
  expect(fromPod.skipped).toEqual([{ path: join(remote, 'd/pipe'), reason: 'a pipe or device' }])
  expect(tree(local)).toEqual({ a: 'content', b: 'content' })
  const pipe = join(local, 'pipe')
  execFileSync(mkfifo!, [pipe])
  const toPod = await copyToPod(pods, 'p', local, 'e', { container: 'real' })
  expect(toPod.skipped).toEqual([{ path: pipe, reason: 'a socket, pipe or device' }])
  await expect(copyToPod(pods, 'p', pipe, 'f')).rejects.toThrow('neither a file nor a directory')
  await expect(copyFromPod(pods, 'p', 'd/a', pipe, { container: 'real' })).rejects.toThrow('neither a file nor')
})

const kubectl = externalTool('kubectl')
it.runIf(kubectl)('exchanges files with kubectl cp through a simulated container', async () => {
  const args = ['--kubeconfig', temporaryFile('config', served.kubeconfig), '--cache-dir', remote, 'cp']
  const source = dirname(dirname(write(join(local, 'source/a b/c'), randomBytes(100_000))))
  await promisify(execFile)(kubectl!, [...args, source, 'p:/tmp/one'])
  await copyFromPod(pods, 'p', '/tmp/one', join(local, 'middle'))
  await copyToPod(pods, 'p', join(local, 'middle'), '/tmp/two')
  await promisify(execFile)(kubectl!, [...args, 'p:/tmp/two', join(local, 'back')])
  expect(tree(join(local, 'back'))).toEqual(tree(source))
})

const scripted = { container: 'scripted' }

function archiveOf(...headers: Omit<TarHeader, 'size'>[]): Promise<Uint8Array> {
  return packTar(
    headers.map((header) =>
      header.type ? { header: { ...header, size: 0 } } : { header: { ...header, size: 3 }, body: 'new' },
    ),
  )
}

function respondWith(archive: Uint8Array): void {
  scriptedTar = ({ stdout }) => void stdout.write(archive)
}

describe.runIf(isUnix)('an archive cannot write outside the destination', () => {
  const directory = { name: './d/', type: 'directory' } as const
  let outside: string
  beforeEach(() => void (outside = write(join(remote, 'file'), 'old')))

  async function extract(...headers: Omit<TarHeader, 'size'>[]): Promise<string[]> {
    respondWith(await archiveOf(...headers))
    const { skipped } = await copyFromPod(pods, 'p', 'd', local, scripted)
    expect(tree(remote)).toEqual({ file: 'old' })
    expect(fs.readdirSync(root)).toEqual(['local', 'remote'])
    return skipped.map(({ reason }) => reason)
  }

  it('by path', async () => {
    const names = ['./d/../remote/file', 'd/a/../../new', '../remote/file', outside, '/d/a', 'd2/a']
    const reasons = await extract(directory, ...names.map((name) => ({ name })), { name: 'd/a' })
    expect(reasons).toEqual(names.map(() => 'outside the destination'))
    expect(tree(local)).toEqual({ a: 'new' })
  })

  it('by its own symbolic link', async () => {
    const link = { name: 'd/link', type: 'symlink', linkname: remote } as const
    expect(await extract(directory, link, { name: 'd/link/file' })).toEqual(['a symbolic link'])
    expect(tree(local)).toEqual({ link: '/', 'link/file': 'new' })
  })

  it('by its own hard link', async () => {
    const links = [outside, 'd/../remote/file'].map((linkname) => ({ name: 'd/a', type: 'link', linkname }) as const)
    expect(await extract(directory, ...links, { name: 'd/a' })).toHaveLength(2)
  })

  it('by a link that the destination already has', async () => {
    fs.symlinkSync(remote, join(local, 'directory'))
    fs.symlinkSync(outside, join(local, 'soft'))
    fs.linkSync(outside, join(local, 'hard'))
    const names = ['d/directory/file', 'd/directory/a/b', 'd/soft', 'd/hard']
    expect(await extract(...names.map((name) => ({ name })))).toEqual(Array(2).fill('behind a local symbolic link'))
    expect(tree(local)).toMatchObject({ soft: 'new', hard: 'new' })
  })

  it('by a file that replaces the destination', async () => {
    respondWith(await archiveOf({ name: '.' }))
    await expect(copyFromPod(pods, 'p', '/', local, scripted)).rejects.toThrow('outside the destination')
  })

  it('by adding entries to a single file, or setting setuid', async () => {
    expect(await extract({ name: 'd', mode: 0o4755 }, { name: 'd/other' })).toEqual(['outside the destination'])
    expect(tree(local)).toEqual({ d: 'new' })
    expect(fs.statSync(join(local, 'd')).mode & 0o7000).toBe(0)
  })
})

describe('a cut copy', () => {
  it.each([0, 100, 512, 514, 1024, 1536])('fails after %i bytes, although tar succeeds', async (length) => {
    respondWith((await archiveOf({ name: 'a' })).subarray(0, length))
    const copy = copyFromPod(pods, 'p', 'a', write(join(local, 'a'), 'old'), scripted)
    await expect(copy).rejects.toMatchObject({ code: 'ERR_COPY_FAILED', message: expect.stringMatching(/incomplete/) })
    expect([{ a: 'old' }, { a: 'new' }]).toContainEqual(tree(local))
  })

  it('fails if the archive is empty', async () => {
    respondWith(await archiveOf())
    await expect(copyFromPod(pods, 'p', 'a', local, scripted)).rejects.toThrow('nothing was copied')
  })

  it.each(['a lost connection', 'an abort'])('streams to disk, and leaves no partial file after %s', async (cause) => {
    const start = (await archiveOf({ name: 'a' })).subarray(0, 514)
    scriptedTar = ({ stdout, untilStopped }) => (stdout.write(start), untilStopped())
    const relay = await startRelay(Number(new URL(served.url).port))
    const stop = new AbortController()
    const copy = copyFromPod(podsAt(`http://127.0.0.1:${relay.port}`), 'p', 'a', local, {
      ...scripted,
      signal: stop.signal,
    })
    await vi.waitFor(() => expect(Object.values(tree(local))).toEqual(['ne']), 10_000)
    if (cause === 'an abort') stop.abort()
    relay.close()
    await expect(copy).rejects.toMatchObject(
      cause === 'an abort' ? { name: 'AbortError' } : { code: 'ERR_STREAM_INTERRUPTED' },
    )
    expect(tree(local)).toEqual({})
  })

  it('ends the command if a local file cannot be written', async () => {
    const archive = await archiveOf({ name: 'd/a' })
    scriptedTar = ({ stdout, untilStopped }) => (stdout.write(archive), untilStopped())
    await expect(copyFromPod(pods, 'p', 'd', write(join(local, 'file')), scripted)).rejects.toThrow('EEXIST')
  })

  function hugeFile(): string {
    const file = write(join(local, 'huge'))
    fs.truncateSync(file, 2 ** 31)
    return file
  }

  it('fails if tar exits before it has read the archive', async () => {
    scriptedTar = () => 0
    await expect(copyToPod(pods, 'p', hugeFile(), '/tmp/', scripted)).rejects.toThrow('before the end of the archive')
  })

  it('fails if the local file shrinks', async () => {
    const file = hugeFile()
    scriptedTar = async ({ stdin }) => {
      for await (const _ of stdin) fs.truncateSync(file, 0)
    }
    await expect(copyToPod(pods, 'p', file, '/tmp/', scripted)).rejects.toThrow('shrank while it was being copied')
  })
})

describe('a copy to a pod whose tar exits with code 0', () => {
  function copyWith(output: { stdout?: string; stderr?: string }, version = 'tar (GNU tar) 1.35') {
    for (const name of ['a', 'b']) write(join(local, name))
    scriptedTar = async ({ command, stdin, stdout, stderr }) => {
      if (command.includes('--version')) return stdout.write(version)
      await stdin.bytes()
      stdout.write(output.stdout ?? '')
      stderr.write(output.stderr ?? '')
    }
    return copyToPod(pods, 'p', `${local}/.`, '/tmp/', scripted)
  }

  it.each([
    ['on stdout', { stdout: './a\n./b\n' }],
    ['on stderr, as bsdtar does', { stderr: 'x ./a\nx ./b\n' }],
    ['with a warning', { stdout: './a\n./b\n', stderr: 'tar: Failed to set default locale\n' }],
  ])('succeeds if tar lists every entry %s', async (_, output) => {
    expect(await copyWith(output)).toEqual({ skipped: [] })
  })

  it.each([
    [{ stdout: './a\n' }, 'the node lost its output'],
    [{ stderr: 'one\ntwo\n' }, 'the node lost its output'],
    [{ stdout: './a\n./b\n', stderr: "tar: can't open './b': Permission denied\n" }, 'Permission denied'],
    [{ stdout: './a\n./b\n', stderr: 'tar: ./a: Cannot open: File exists\n' }, 'File exists'],
  ])('fails after the output %j', async (output, message) => {
    const failure = { code: 'ERR_COPY_FAILED', message: expect.stringContaining(message) }
    await expect(copyWith(output)).rejects.toMatchObject(failure)
  })

  it("succeeds with a test's own tar that prints something else", async () => {
    const notice = 'tar: Removing leading / from member names\n'
    expect(await copyWith({ stderr: notice }, notice)).toEqual({ skipped: [] })
  })

  it("succeeds with a test's own tar that only records the archive", async () => {
    const archives: string[][] = []
    scriptedTar = async ({ command, stdin }) => {
      expect(command[4]).toBe('/tmp/')
      archives.push((await unpackTar(await stdin.bytes())).map(({ header }) => header.name))
    }
    await copyToPod(pods, 'p', write(join(local, 'a')), '/tmp/', scripted)
    expect(archives).toEqual([['a']])
  })

  it('fails if that tar reads only a part of the archive', async () => {
    scriptedTar = async ({ stdin }) => void (await stdin[Symbol.asyncIterator]().next())
    const file = write(join(local, 'a'), randomBytes(200_000))
    await expect(copyToPod(pods, 'p', file, '/tmp/', scripted)).rejects.toMatchObject({ code: 'ERR_COPY_FAILED' })
  })
})

it('rejects invalid arguments', async () => {
  await expect(copyToPod(pods, 'p', join(local, 'missing'), 'a')).rejects.toMatchObject({ code: 'ENOENT' })
  await expect(copyFromPod(pods, 'p', '', local)).rejects.toThrow('"from" must be the path')
  await expect(copyFromPod(pods, 'p', 'a', local, { containr: 'a' } as never)).rejects.toThrow('did you mean')
  await expect(copyToPod(pods, 'missing', local, 'a')).rejects.toMatchObject({ code: 404 })
})

it.each([
  ['600', '644', '600'],
  ['775', '644', '775'],
  ['644', '600', '600'],
  ['640', '755', '750'],
])('a file with mode %s that is replaced by one with %s has %s', async (existing, source, expected) => {
  for (const [directory, mode] of [
    [local, existing],
    [remote, source],
  ] as const) {
    fs.writeFileSync(join(directory, 'file'), mode)
    fs.chmodSync(join(directory, 'file'), mode)
  }
  await copyFromPod(pods, 'p', 'file', local, { container: 'real' })
  expect((fs.statSync(join(local, 'file')).mode & 0o777).toString(8)).toBe(expected)
})

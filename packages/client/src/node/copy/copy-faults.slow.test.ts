// Copies that meet skipped entries, changing files and interruptions, with this machine's GNU tar and BusyBox.
import { execFileSync, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import type { Images } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import * as fc from 'fast-check'
import { packTar } from 'modern-tar'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { externalTool, reportMissingTool } from '../../../../../test/support/external-tool.ts'
import { FreshReadSession, waitForCondition } from '../../index.ts'
import { connect, copyFromPod, copyToPod } from '../../node.ts'

type Command = Extract<Images[string], (...args: never[]) => unknown>

let remote: string, local: string, root: string
let tar: Command, test: Command

const images: Images = {
  app: { commands: { tar: (container) => tar(container), test: (container) => test(container) } },
}
const served = await serve({ port: 0, cluster: { images } })
const warn = vi.fn()
const podsWith = (options: object) =>
  connect({ server: served.url, session: new FreshReadSession({ warn, ...options }) }).resource('v1', 'pods')
const pods = podsWith({})

beforeAll(async () => {
  const inDefault = pods.in('default')
  await inDefault.create({ metadata: { name: 'p' }, spec: { containers: [{ name: 'app', image: 'app' }] } })
  await waitForCondition(inDefault, 'p', 'Ready')
})
afterAll(() => served.close())
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'freshread-copy-'))
  ;[remote, local] = [join(root, 'remote'), join(root, 'local')]
  for (const directory of [remote, local]) fs.mkdirSync(directory)
  test = () => 0
  warn.mockClear()
})
afterEach(() => fs.rmSync(root, { recursive: true }))

/** Larger than every buffer between tar and the test, so tar is still reading its first file at `MIDWAY`. */
const LARGE = 2 ** 21
const MIDWAY = 50_000

/** Runs a program of this machine, and calls `midway` once it has read or written that many bytes. */
function running([program, ...prefix]: string[], midway = () => {}): Command {
  return async ({ command, stdin, stdout, stderr, signal }) => {
    const child = spawn(program!, [...prefix, ...command.slice(1)], { env: { LC_ALL: 'C' } })
    signal.addEventListener('abort', () => child.kill())
    let length = 0
    const count = (chunk: Uint8Array) => {
      if (length < MIDWAY && (length += chunk.length) >= MIDWAY) midway()
    }
    Readable.from(stdin)
      .on('data', count)
      .pipe(child.stdin.on('error', () => {}))
    child.stdout.on('data', count).on('data', (chunk: Buffer) => stdout.write(chunk))
    child.stderr.on('data', (chunk: Buffer) => stderr.write(chunk))
    return ((await once(child, 'close'))[0] as number | null) ?? 1
  }
}

function gnuTar(): string | undefined {
  const path = externalTool('tar')
  if (!path || execFileSync(path, ['--version']).includes('GNU tar')) return path
  reportMissingTool('tar', 'not GNU tar')
  return undefined
}

function createFiles(directory: string, names: string[], size: number): void {
  for (const name of names) fs.writeFileSync(join(directory, name), Buffer.alloc(size, 'x'))
}

const namesIn = (directory: string) => fs.readdirSync(directory).sort()
const sizesIn = (directory: string) => namesIn(directory).map((name) => fs.statSync(join(directory, name)).size)
const forEachFile = (directory: string, change: (path: string) => void) => () => {
  for (const name of namesIn(directory)) change(join(directory, name))
}
const grow = (path: string) => fs.appendFileSync(path, 'more')
const archiveOf = (files: [name: string, body: Uint8Array | string][]) =>
  packTar(files.map(([name, body]) => ({ header: { name, size: body.length }, body })))

const isLinux = process.platform === 'linux'
const [gnu, busybox] = isLinux ? [gnuTar(), externalTool('busybox')] : []

describe.each([
  ['GNU tar', [gnu!]],
  ['BusyBox', [busybox!, 'tar']],
])('with %s', (_, program) => {
  it.runIf(program[0])('copies the files that follow a Latin-1 name', async () => {
    // tar uses the directory's order, so there are enough files for a large one to follow a small one.
    const names = [...'abcdefgh']
    for (const name of names) {
      fs.writeFileSync(Buffer.from(join(remote, `${name}\xe9`), 'latin1'), 'small')
      createFiles(remote, [name], 300_000)
    }
    tar = running(program)
    const { skipped } = await copyFromPod(pods, 'p', remote, local)
    expect(skipped).toHaveLength(8)
    expect(sizesIn(local)).toEqual(names.map(() => 300_000))
  })

  it.runIf(program[0])('copies a directory while its files grow', async () => {
    createFiles(remote, ['a', 'b'], LARGE)
    tar = running(program, forEachFile(remote, grow))
    await copyFromPod(pods, 'p', remote, local)
    expect(sizesIn(local).sort((a, b) => a - b)).toEqual([LARGE, LARGE + 4])
  })

  it.runIf(program[0])('warns of files that are removed before tar reads them', async () => {
    createFiles(remote, ['a', 'b', 'c'], LARGE)
    tar = running(program, forEachFile(remote, fs.unlinkSync))
    await copyFromPod(pods, 'p', remote, local)
    expect(sizesIn(local)).toEqual([LARGE])
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/remote\/[abc].*(removed|No such file)/))
  })

  it.runIf(program[0])('warns of a socket', async () => {
    const server = createServer().listen(join(remote, 'app.sock'))
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    tar = running(program)
    await copyFromPod(pods, 'p', remote, local)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('app.sock: socket ignored'))
  })

  it.runIf(program[0])('fails if the source is missing', async () => {
    tar = running(program)
    await expect(copyFromPod(pods, 'p', join(remote, 'missing'), local)).rejects.toThrow('No such file')
  })

  it.runIf(program[0])('fails if a local directory has the name of a file', async () => {
    createFiles(remote, ['a', 'b', 'c'], LARGE)
    fs.mkdirSync(join(local, 'b'))
    tar = running(program)
    await expect(copyFromPod(pods, 'p', remote, local)).rejects.toMatchObject({ code: 'EISDIR' })
  })

  it.runIf(program[0]).each<[string, (path: string) => void]>([
    ['file', (path) => fs.writeFileSync(path, 'content')],
    ['symbolic link', (path) => fs.symlinkSync('target', path)],
    ['directory', (path) => fs.mkdirSync(path)],
  ])('a copy to a pod keeps its last entry, a %s', async (_title, create) => {
    const name = 'é'.repeat(100)
    create(join(local, name))
    tar = running(program)
    await copyToPod(pods, 'p', `${local}/.`, remote)
    const { mode, size } = fs.lstatSync(join(local, name))
    expect(fs.lstatSync(join(remote, name))).toMatchObject({ mode, size })
  })

  describe('to a pod', () => {
    // The client reads ahead by several megabytes.
    const HUGE = 2 ** 25
    beforeEach(() => {
      createFiles(local, ['a', 'b', 'c'], 1)
      fs.truncateSync(join(local, 'a'), HUGE)
    })

    it.runIf(program[0])('warns of a file that grows', async () => {
      tar = running(program, () => grow(join(local, 'a')))
      await copyToPod(pods, 'p', `${local}/.`, remote)
      expect(sizesIn(remote)).toEqual([HUGE, 1, 1])
      expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('/a" changed while being read'))
    })

    it.runIf(program[0])('skips a file that is removed', async () => {
      tar = running(program, () => fs.unlinkSync(join(local, 'b')))
      const { skipped } = await copyToPod(pods, 'p', `${local}/.`, remote)
      expect(skipped).toEqual([{ path: `${local}/./b`, reason: 'removed during the copy' }])
      expect(namesIn(remote)).toEqual(['a', 'c'])
    })
  })
})

it.runIf(gnu).each([
  ['grows', grow, 'file changed as we read it'],
  ['shrinks', (path: string) => fs.truncateSync(path), 'padding with zeros'],
])("GNU tar's message about a file that %s is a warning", async (_, change, message) => {
  createFiles(remote, ['a', 'b'], LARGE)
  tar = running([gnu!], forEachFile(remote, change))
  await copyFromPod(pods, 'p', remote, local)
  expect(namesIn(local)).toEqual(['a', 'b'])
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(message))
})

it.runIf(busybox)('BusyBox fails on a file that shrinks, and leaves no part of it', async () => {
  createFiles(remote, ['a'], LARGE)
  tar = running([busybox!, 'tar'], forEachFile(remote, fs.truncateSync))
  await expect(copyFromPod(pods, 'p', remote, local)).rejects.toThrow(/short read.*copy again/)
  expect(namesIn(local)).toEqual([])
})

it.runIf(busybox)('a copy fails if BusyBox cannot write the last file, and only its list arrives', async () => {
  createFiles(local, ['a'], 200_000)
  fs.mkdirSync(join(remote, 'a/directory'), { recursive: true })
  tar = async (container) => {
    const stdin = Readable.from([await container.stdin.bytes()]) as never
    await running([busybox!, 'tar'])({ ...container, stdin, stderr: { write() {} } })
  }
  await expect(copyToPod(pods, 'p', join(local, 'a'), remote)).rejects.toMatchObject({ code: 'ERR_COPY_FAILED' })
})

describe('when tar fails', () => {
  const names = Array.from({ length: 50 }, (_, index) => `f${index + 10}`)

  async function exitWith(code: number, message: string, version = '') {
    const archive = await archiveOf(names.map((name) => [`d/${name}`, 'content']))
    tar = ({ command, stdout, stderr }) => {
      if (command.includes('--version')) return void stdout.write(version)
      stdout.write(archive)
      stderr.write(message)
      return code
    }
    return copyFromPod(pods, 'p', 'd', local)
  }

  it.each([
    [2, 'tar: d/x: Cannot open: Permission denied\ntar: Exiting with failure status due to previous errors\n'],
    [1, "tar: can't open 'd/x': Permission denied\ntar: d/y: No such file or directory\n"],
    [1, 'tar: error exit delayed from previous errors\n'],
    [1, ''],
    [137, 'tar: d/x: file changed as we read it\n'],
  ])('with code %i and %j, the copy fails and its files remain', async (code, message) => {
    await expect(exitWith(code, message)).rejects.toMatchObject({ code: 'ERR_COPY_FAILED' })
    expect(namesIn(local)).toEqual(names)
  })

  it('with code 1 in another language, GNU tar causes only a warning', async () => {
    await exitWith(1, 'tar: d/x: Datei hat sich beim Lesen geändert.\n', 'tar (GNU tar) 1.35\n')
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('beim Lesen'))
  })
})

it('a copy to a pod fails if a local file cannot be opened', async () => {
  createFiles(local, ['a'], 1)
  const spy = vi.spyOn(fs.promises, 'open').mockRejectedValue(Object.assign(new Error('denied'), { code: 'EACCES' }))
  syncBuiltinESMExports()
  onTestFinished(() => {
    spy.mockRestore()
    syncBuiltinESMExports()
  })
  tar = ({ untilStopped }) => untilStopped()
  await expect(copyToPod(pods, 'p', local, 'd')).rejects.toMatchObject({ code: 'EACCES' })
})

it('reports a damaged archive while tar is still running', async () => {
  tar = ({ stdout, untilStopped }) => (stdout.write('x'.repeat(2000)), untilStopped())
  await expect(copyFromPod(pods, 'p', 'd', local)).rejects.toThrow('the archive is incomplete or damaged')
})

it('exactly the files that arrived whole remain, wherever the archive is skipped, split or cut', async () => {
  const file = fc.record({ size: fc.constantFrom(0, 1, 512, 700, 40_000, 300_000), isSkipped: fc.boolean() })
  const cut = fc.option(fc.nat(99), { freq: 3 })
  const chunkSize = fc.constantFrom(999, 10_240, 2 ** 20)
  const property = fc.property(fc.array(file, { maxLength: 12 }), cut, chunkSize, async (rest, percent, step) => {
    let offset = 0
    const files = [{ size: 1, isSkipped: false }, ...rest].map(({ size, isSkipped }, index) => {
      const end = offset + 512 + size
      offset = Math.ceil(end / 512) * 512
      return { name: `${index + 10}${isSkipped ? '\ufffd' : ''}`, body: randomBytes(size), end, isSkipped }
    })
    const whole = await archiveOf(files.map(({ name, body }) => [`d/${name}`, body]))
    const sent = percent === null ? whole : whole.subarray(0, Math.floor((offset * percent) / 100))
    tar = ({ stdout }) => {
      for (let start = 0; start < sent.length; start += step) stdout.write(sent.subarray(start, start + step))
    }
    const to = fs.mkdtempSync(join(local, 'run-'))
    const code = await copyFromPod(pods, 'p', 'd', to).then(
      () => undefined,
      (error) => error.code,
    )
    const expected = files.filter(({ end, isSkipped }) => !isSkipped && end <= sent.length)
    expect(code).toBe(percent === null ? undefined : 'ERR_COPY_FAILED')
    expect(namesIn(to)).toEqual(expected.map(({ name }) => name))
    for (const { name, body } of expected) expect(fs.readFileSync(join(to, name)).equals(body)).toBe(true)
  })
  await fc.assert(property, { numRuns: 40 })
})

describe.each(['timeout', 'signal'])('the %s ends', (limit) => {
  /** Starts a copy, and interrupts it when `stall` calls its argument. */
  async function expectToEnd(copy: typeof copyToPod, from: string, to: string, stall: (reached: () => void) => void) {
    const clock = new FakeClock()
    const stop = new AbortController()
    const reached = new Promise<void>(stall)
    const options = limit === 'timeout' ? { timeoutMs: 100 } : { signal: stop.signal }
    const result = copy(podsWith({ clock }), 'p', from, to, options).catch((error: unknown) => error)
    await reached
    stop.abort()
    await clock.step(100)
    expect(await result).toMatchObject({ name: limit === 'timeout' ? 'TimeoutError' : 'AbortError' })
  }

  function stallFileSystem(method: 'stat' | 'open' | 'mkdir' | 'rename', reached: () => void): void {
    const spy = vi.spyOn(fs.promises, method).mockImplementation(() => new Promise<never>(reached))
    syncBuiltinESMExports()
    onTestFinished(() => {
      spy.mockRestore()
      syncBuiltinESMExports()
    })
  }

  it.each([
    ['before the archive', 0],
    ['in a skipped file', 1000],
    ['in a header', 2600],
    ['in a file', 4000],
    ['after the archive', Infinity],
  ])('a copy from a pod that stalls %s', async (_, length) => {
    const body = 'x'.repeat(2048)
    const archive = await archiveOf([
      ['d/\ufffd', body],
      ['d/a', body],
    ])
    await expectToEnd(copyFromPod, 'd', local, (reached) => {
      tar = async ({ stdout, untilStopped }) => {
        stdout.write(archive.subarray(0, length))
        if (length >= 4000) await vi.waitFor(() => expect(namesIn(local)).toHaveLength(1), 10_000)
        reached()
        return untilStopped()
      }
    })
    expect(namesIn(local).filter((name) => name !== 'a')).toEqual([])
  })

  it.each(['mkdir', 'rename'] as const)('a copy from a pod whose local %s never returns', async (method) => {
    const archive = await archiveOf([['d/a', 'content']])
    tar = ({ stdout }) => void stdout.write(archive)
    await expectToEnd(copyFromPod, 'd', local, (reached) => stallFileSystem(method, reached))
  })

  it('a copy to a pod whose test of the destination stalls', async () => {
    await expectToEnd(copyToPod, local, 'd', (reached) => (test = ({ untilStopped }) => (reached(), untilStopped())))
  })

  it.each([
    ['does not read', false],
    ['does not exit', true],
  ])('a copy to a pod whose tar %s', async (_, reads) => {
    createFiles(local, ['a'], LARGE)
    await expectToEnd(copyToPod, local, 'd', (reached) => {
      tar = async ({ command, stdin, untilStopped }) => {
        if (command.includes('--version')) return
        if (reads) await Readable.from(stdin).toArray()
        reached()
        return untilStopped()
      }
    })
  })

  it('a copy to a pod whose tar --version stalls, without a warning', async () => {
    createFiles(local, ['a'], LARGE)
    await expectToEnd(copyToPod, local, 'd', (reached) => {
      tar = ({ command, untilStopped }) => {
        if (command.includes('--version')) reached()
        return untilStopped()
      }
    })
    await setImmediate()
    expect(warn).not.toHaveBeenCalled()
  })

  it.each(['stat', 'open'] as const)('a copy to a pod whose local %s never returns', async (method) => {
    createFiles(local, ['a'], 1)
    tar = ({ untilStopped }) => untilStopped()
    await expectToEnd(copyToPod, local, 'd', (reached) => stallFileSystem(method, reached))
  })
})

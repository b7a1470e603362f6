// Exec, attach and copies through a real kube-apiserver and the oracle's stand-in node, in real time.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { externalTool } from '../../../../test/support/external-tool.ts'
import { attachToPod, execInPod, waitForCondition } from '../../src/index.ts'
import { copyToPod } from '../../src/node.ts'
import { shellScript, temporaryFile } from '../support/credential-setup.ts'
import { type V4Handling, startGateway } from './real-gateway.ts'
import { describeRealNode, specOf } from './real-node.ts'

const INTERRUPTED = { code: 'ERR_STREAM_INTERRUPTED' }
const COUNT_RUN = ['sh', '-c', 'echo run >> runs']

const [gnu, busybox] = process.env['FRESHREAD_REAL_NODE'] ? [externalTool('tar'), externalTool('busybox')] : []

// The node finds programs on the PATH that it inherits. This `tar` lets each container choose the real one.
const programs = mkdtempSync(join(tmpdir(), 'freshread-programs-'))
writeFileSync(join(programs, 'tar'), '#!/bin/sh\nexec $TAR "$@"\n', { mode: 0o700 })
process.env['PATH'] = `${programs}${delimiter}${process.env['PATH']}`
afterAll(() => rmSync(programs, { recursive: true }))

describeRealNode(({ node, pods, startPod, restartKubelet }) => {
  const outputOf = async (name: string, script: string) => (await execInPod(pods(), name, ['sh', '-c', script])).stdout

  async function startWithTar(tar: string | undefined, script = '') {
    const name = await startPod('sleep 600', { env: [{ name: 'TAR', value: tar }] })
    await outputOf(name, script)
    return name
  }

  it('an exec fails if the kubelet dies', async () => {
    const options = { onStdout: () => restartKubelet(0) }
    const result = execInPod(pods(), await startPod('sleep 600'), ['sh', '-c', 'echo; sleep 3; exit 1'], options)
    await expect(result).rejects.toMatchObject(INTERRUPTED)
  })

  it("an exec before the start has the node's error, and runs no other command", async () => {
    const metadata = { name: 'held', annotations: { 'waiting.freshread.dev/c': 'ContainerCreating' } }
    await pods().create({ metadata, spec: specOf('true') })
    await waitForCondition(pods(), 'held', 'Ready', { status: 'False' })
    const gateway = await startGateway(node)
    const expected = { name: 'KubeError', code: 500, message: expect.stringContaining('container not found') }
    await expect(execInPod(gateway.pods, 'held', ['ls'])).rejects.toMatchObject(expected)
    expect(gateway.programs).toEqual(['ls'])
  })

  it.each([
    [502, '<html>', 'proxy'],
    [400, '{"kind":"Status","message":"injected"}', 'injected'],
  ])("an exec runs nothing after a gateway's %i", async (status, body, message) => {
    const [name, gateway] = [await startPod('sleep 600'), await startGateway(node, { status, body })]
    await expect(execInPod(gateway.pods, name, COUNT_RUN)).rejects.toThrow(message)
    expect(gateway.programs).toEqual(['sh'])
  })

  it.each<[string, V4Handling, string[]]>([
    ['refuses v4', { status: 403, body: '' }, ['sh', 'sh']],
    ['starts the command without selecting v4', 'only v5', ['sh']],
  ])('an exec runs once behind a gateway that %s', async (_, handling, handshakes) => {
    const [name, gateway] = [await startPod('sleep 600'), await startGateway(node, handling)]
    await execInPod(gateway.pods, name, COUNT_RUN)
    expect(gateway.programs).toEqual(handshakes)
    expect(await outputOf(name, 'cat runs')).toBe('run\n')
  })

  it('attach exchanges data with the main process', async () => {
    const name = await startPod('cat', { stdin: true, stdinOnce: true })
    expect(await attachToPod(pods(), name, { stdin: 'a\n' })).toEqual({ stdout: 'a\n', stderr: '' })
  })

  describe.each([
    ['GNU tar', gnu],
    ['BusyBox', busybox && `${busybox} tar`],
  ])('with %s', (_, tar) => {
    it.runIf(tar).each([1, 5_000_000])('a copy of %i bytes arrives', async (size) => {
      const name = await startWithTar(tar)
      await copyToPod(pods(), name, temporaryFile('file', 'x'.repeat(size)), 'copy')
      expect(Number(await outputOf(name, 'wc -c < copy'))).toBe(size)
    })

    it.runIf(tar)("a copy into a missing directory always has tar's message", async () => {
      const [name, file] = [await startWithTar(tar), temporaryFile('large', 'x'.repeat(5_000_000))]
      for (let count = 0; count < 24; count++) {
        await expect(copyToPod(pods(), name, file, 'missing/file')).rejects.toThrow('No such file or directory')
      }
    })

    it.runIf(tar)('a copy never succeeds if tar cannot write the file', async () => {
      const [name, file] = [await startWithTar(tar, 'mkdir -p d/file/x'), temporaryFile('file', 'x'.repeat(200_000))]
      for (let count = 0; count < 80; count++) {
        await expect(copyToPod(pods(), name, file, 'd/')).rejects.toThrow(/Cannot complete|connection closed/)
      }
    })
  })

  it('a copy never succeeds if tar fails without reading its input', async () => {
    const [name, file] = [await startWithTar('false'), temporaryFile('file', 'x'.repeat(200_000))]
    for (let count = 0; count < 80; count++) {
      await expect(copyToPod(pods(), name, file, './')).rejects.toThrow(/Cannot complete|connection closed/)
    }
  })

  it('a copy fails if the kubelet dies before tar has extracted it', async () => {
    const version = 'test "$1" = --version && echo GNU tar && exit'
    const name = await startWithTar(shellScript(`${version}; cat > /dev/null; touch received; sleep 600`))
    const copy = copyToPod(pods(), name, temporaryFile('file', 'x'), './').catch((error: unknown) => error)
    await vi.waitUntil(() => outputOf(name, 'ls received'), { timeout: 60_000 })
    await restartKubelet(0)
    expect(await copy).toMatchObject({ code: expect.stringMatching(/ERR_COPY_FAILED|ERR_STREAM_INTERRUPTED/) })
  })
})

// Exec, attach and copies through a real kube-apiserver and the oracle's stand-in node, in real time.
import { expect, it } from 'vitest'
import { attachToPod, execInPod, waitForCondition } from '../src/index.ts'
import { copyToPod } from '../src/node.ts'
import { temporaryFile } from './credential-setup.ts'
import { describeRealNode, specOf } from './real-node.ts'

const INTERRUPTED = { code: 'ERR_STREAM_INTERRUPTED' }

describeRealNode(({ pods, startPod, restartKubelet }) => {
  it('an exec fails if the kubelet dies', async () => {
    const options = { onStdout: () => restartKubelet(0) }
    const result = execInPod(pods(), await startPod('sleep 600'), ['sh', '-c', 'echo; sleep 3; exit 1'], options)
    await expect(result).rejects.toMatchObject(INTERRUPTED)
  })

  it("an exec before the start has the node's error", async () => {
    const metadata = { name: 'held', annotations: { 'waiting.freshread.dev/c': 'ContainerCreating' } }
    await pods().create({ metadata, spec: specOf('true') })
    await waitForCondition(pods(), 'held', 'Ready', { status: 'False' })
    const expected = { name: 'KubeError', code: 500, message: expect.stringContaining('container not found') }
    await expect(execInPod(pods(), 'held', ['ls'])).rejects.toMatchObject(expected)
  })

  it("a copy into a missing directory always has tar's message", async () => {
    const [name, file] = [await startPod('sleep 600'), temporaryFile('large', 'x'.repeat(5_000_000))]
    for (let count = 0; count < 24; count++) {
      await expect(copyToPod(pods(), name, file, 'missing/file')).rejects.toThrow('No such file or directory')
    }
  })

  it('attach exchanges data with the main process', async () => {
    const name = await startPod('cat', { stdin: true, stdinOnce: true })
    expect(await attachToPod(pods(), name, { stdin: 'a\n' })).toEqual({ stdout: 'a\n', stderr: '' })
  })
})

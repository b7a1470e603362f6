// Logs, exec, copies and waits through a real kube-apiserver, its controllers and the oracle's stand-in node, in real time.
//   pnpm oracle build --node --controllers && pnpm suite real-node
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import {
  FreshReadSession,
  type KubeClient,
  attachToPod,
  evictPod,
  execInPod,
  followLogs,
  followPodLogs,
  waitForCondition,
  waitForJob,
  waitForRollout,
} from '../src/index.ts'
import { StandInNode } from '../../../test/conformance/oracle/stand-in-node.ts'
import { connect, copyToPod } from '../src/node.ts'
import { temporaryFile } from './credential-setup.ts'
import { consume } from './log-node.ts'
import { shell } from './simulated-cluster.ts'

const INTERRUPTED = { code: 'ERR_STREAM_INTERRUPTED' }
const counter = (seconds: number) => `for i in $(seq 40); do echo $i; sleep ${seconds}; done`
const COUNTED = Array.from({ length: 40 }, (_, index) => String(index + 1))
const until = (isMet: () => unknown) => vi.waitUntil(isMet, { timeout: 60_000 })

describe.runIf(process.env['FRESHREAD_REAL_NODE']).each([
  ['before 1.36', false],
  ['from 1.36', true],
])('with a node %s', { timeout: 180_000 }, (_, webSockets) => {
  const node = new StandInNode({ webSockets, controllers: true })
  const warnings: string[] = []
  let kube: KubeClient
  const pods = () => kube.resource('v1', 'pods', { namespace: 'default' })
  const jobs = () => kube.resource('batch/v1', 'jobs', { namespace: 'default' })
  const specOf = (script: string, fields = {}, restartPolicy = 'Never') => ({
    restartPolicy,
    containers: [shell('c', script, fields)],
  })

  async function startPod(script: string, fields = {}) {
    const { metadata } = await pods().create({ metadata: { generateName: 'p-' }, spec: specOf(script, fields) })
    await waitForCondition(pods(), metadata!.name!, 'Ready')
    return metadata!.name!
  }

  async function restartKubelet(downMs: number) {
    await node.killKubelet()
    await sleep(downMs)
    await node.startKubelet()
  }

  beforeAll(async () => {
    await node.start()
    kube = connect({
      kubeconfig: node.kubeconfig,
      session: new FreshReadSession({ warn: (text) => warnings.push(text) }),
    })
  }, 180_000)
  afterEach(async () => {
    await node.setFaults({})
    if (warnings.length > 0) throw new Error(warnings.splice(0).join('\n'))
  })
  afterAll(() => node.stop().finally(() => kube?.close()), 60_000)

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

  it('followPodLogs ends after a whole log', async () => {
    expect(await consume(followPodLogs(pods(), await startPod(counter(0.05)))).done).toEqual(COUNTED)
  })

  it.each([
    ['a short job', counter(0.05), {}, 4000],
    ['a clock that is ahead', 'echo; sleep 600', { clockOffsetMs: 2500 }, 0],
    ['no watchers', 'echo; sleep 600', { failLogWatchers: true }, undefined],
  ])('followPodLogs notices a cut, with %s', async (_title, script, faults, downMs) => {
    await node.setFaults(faults)
    const { values, done } = consume(followPodLogs(pods(), await startPod(script)))
    await until(() => values.length)
    if (downMs !== undefined) await restartKubelet(downMs)
    await expect(done).rejects.toMatchObject(INTERRUPTED)
  })

  it("a Job's failure names an eviction", async () => {
    await jobs().create({
      metadata: { name: 'evicted' },
      spec: { backoffLimit: 0, template: { spec: specOf('echo; sleep 600') } },
    })
    const failed = waitForJob(jobs(), 'evicted').catch(({ failure }) => failure)
    for await (const { pod } of followLogs(jobs(), 'evicted')) await evictPod(pods(), pod)
    expect(await failed).toMatchObject({ reason: 'EvictionByEvictionAPI' })
  })

  it('waitForRollout accepts a rollback after the deadline', async () => {
    const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
    const labels = { app: 'web' }
    const template = { metadata: { labels }, spec: specOf('sleep 600', {}, 'Always') }
    await deployments.create({
      metadata: { name: 'web' },
      spec: { progressDeadlineSeconds: 3, selector: { matchLabels: labels }, template },
    })
    await waitForRollout(deployments, 'web')
    for (let round = 0; round < 7; round++) {
      await deployments.patch(
        'web',
        { spec: { template: { spec: { containers: [{ name: 'c', image: `missing:${round}` }] } } } },
        'merge',
      )
      await expect(waitForRollout(deployments, 'web')).rejects.toMatchObject({ code: 'ERR_ROLLOUT_FAILED' })
      await deployments.patch('web', { spec: { template } }, 'merge')
      await waitForRollout(deployments, 'web')
    }
  })

  it('followLogs loses nothing in restarts of the kubelet, the server and the container', async () => {
    await node.setFaults({ statusDelayMs: 1500 })
    const script = `${counter(0.2)}; test -e ran || { touch ran; exit 1; }`
    await jobs().create({ metadata: { name: 'count' }, spec: { template: { spec: specOf(script, {}, 'OnFailure') } } })
    const { values, done } = consume(followLogs(jobs(), 'count'))
    await until(() => values.length)
    await restartKubelet(1000)
    await until(() => values.length > 25)
    await node.server.restart({ signal: 'SIGKILL' })
    expect((await done).map(({ line }) => line)).toEqual([...COUNTED, ...COUNTED])
  })
})

// Logs and waits through a real kube-apiserver, its controllers and the oracle's stand-in node, in real time.
import { expect, it, vi } from 'vitest'
import { evictPod, followLogs, followPodLogs, waitForJob, waitForRollout } from '../../src/index.ts'
import { consume } from '../support/clusters/log-node.ts'
import { describeRealNode, specOf } from './real-node.ts'

const INTERRUPTED = { code: 'ERR_STREAM_INTERRUPTED' }
const counter = (seconds: number) => `for i in $(seq 40); do echo $i; sleep ${seconds}; done`
const COUNTED = Array.from({ length: 40 }, (_, index) => String(index + 1))
const until = (isMet: () => unknown) => vi.waitUntil(isMet, { timeout: 60_000 })

describeRealNode(({ node, kube, pods, jobs, startPod, restartKubelet }) => {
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
    const deployments = kube().resource('apps/v1', 'deployments', { namespace: 'default' })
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

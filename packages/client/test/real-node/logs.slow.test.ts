// What the log functions download and report, through a real kube-apiserver and the oracle's stand-in node.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import {
  KubeClient,
  followLogs,
  followPodLogs,
  isNotFound,
  podLogs,
  waitFor,
  waitForCondition,
} from '../../src/index.ts'
import { consume } from '../support/clusters/log-node.ts'
import { describeRealNode, specOf } from './real-node.ts'
import { shell } from '../support/clusters/simulated-cluster.ts'
import { statusResponse } from '../support/stubs/stub-client.ts'

const SIX_MEGABYTES = "seq -f '%099g' 60000"
const textOf = (lines: { line: string }[]) => lines.map(({ line }) => line)

describeRealNode(({ node, kube, pods, jobs, warnings }) => {
  /** A client on the server's plain port, which counts the bytes of logs. */
  function observedClient(intercept: (url: string) => Response | undefined = () => undefined) {
    const received = { bytes: 0 }
    const client = new KubeClient({
      baseURL: node.server.base,
      session: kube().session,
      async fetch(url: string, init: RequestInit) {
        const response = intercept(url) ?? (await fetch(url, init))
        if (!url.includes('/log') || !response.body) return response
        const counter = new TransformStream<Uint8Array, Uint8Array>({
          transform(chunk, controller) {
            received.bytes += chunk.length
            controller.enqueue(chunk)
          },
        })
        return new Response(response.body.pipeThrough(counter), response)
      },
    })
    onTestFinished(() => client.close())
    return { received, client, observedPods: client.resource('v1', 'pods', { namespace: 'default' }) }
  }

  async function createPod(spec: object, metadata = {}) {
    return (await pods().create({ metadata: { generateName: 'p-', ...metadata }, spec } as never)).metadata!.name!
  }

  const untilFinished = (name: string) => waitFor(pods(), name, (pod) => pod?.status?.phase === 'Succeeded')

  it.for([{}, { tailLines: 10 }])('a finished log of 6 MB is downloaded once (%j)', async (options, { annotate }) => {
    const name = await createPod(specOf(SIX_MEGABYTES))
    await untilFinished(name)
    const { length } = await podLogs(pods(), name, { ...options, timestamps: true })
    for (const follow of [followPodLogs, followLogs]) {
      const { received, observedPods } = observedClient()
      expect(await consume<unknown>(follow(observedPods, name, options)).done).toHaveLength(options.tailLines ?? 60_000)
      await annotate(`${follow.name}: ${received.bytes} bytes, against ${length}`)
      expect(received.bytes).toBeLessThan(length + 10_000)
    }
  })

  it("followLogs downloads a log once while the pod's status lags", async ({ annotate }) => {
    await node.setFaults({ statusDelayMs: 5000 })
    const name = await createPod(specOf(`${SIX_MEGABYTES}; sleep 6`))
    const { received, observedPods } = observedClient()
    expect(await consume(followLogs(observedPods, name)).done).toHaveLength(60_000)
    const { length } = await podLogs(pods(), name, { timestamps: true })
    await annotate(`followLogs: ${received.bytes} bytes, against ${length}`)
    expect(received.bytes).toBeLessThan(length + 10_000)
  })

  it("a last line that looks like the kubelet's error arrives whole", async () => {
    const own = 'Error: failed to open log file "/var/log/app.log": denied'
    const name = await createPod(specOf(`echo a; printf '${own}'`))
    expect(textOf(await consume(followLogs(pods(), name)).done)).toEqual(['a', own])
    expect(await consume(followPodLogs(pods(), name)).done).toEqual(['a', own])
  })

  it('followLogs reaches a running container whose previous log is unreadable', async () => {
    const script = 'test -e ran || { touch ran; echo to be damaged; exit 1; }; echo second; sleep 600'
    const name = await createPod(specOf(script, {}, 'OnFailure'))
    await waitFor(pods(), name, (pod) => pod?.status?.containerStatuses?.[0]?.restartCount === 1)
    const logs = join(dirname(node.kubeconfig), 'logs')
    for (const file of readdirSync(logs).map((id) => join(logs, id, 'output.log'))) {
      if (readFileSync(file).includes('to be damaged')) writeFileSync(file, 'damaged\n')
    }
    const lines = followLogs(pods(), name)
    expect((await lines.next()).value).toMatchObject({ line: 'second' })
    await lines.return()
    expect(warnings.splice(0)).toEqual([expect.stringContaining('failed to get parse function')])
  })

  it('followLogs reports a Job that comes and goes during 429s', async () => {
    let isThrottled = true
    const { client } = observedClient((url) => (isThrottled && url.includes('?') ? statusResponse(429) : undefined))
    const spec = { ttlSecondsAfterFinished: 0, template: { spec: specOf('sleep 1; echo a') } }
    await jobs().create({ metadata: { name: 'brief' }, spec })
    const onLinesLost = vi.fn()
    const { done } = consume(followLogs(client.resource('batch/v1', 'jobs').in('default'), 'brief', { onLinesLost }))
    await vi.waitUntil(
      () =>
        jobs()
          .get('brief')
          .then(() => false, isNotFound),
      { timeout: 60_000 },
    )
    isThrottled = false
    expect(await done).toEqual([])
    expect(onLinesLost).toHaveBeenCalledWith({ pod: undefined, container: undefined })
  })

  it('a slow reader whose pod is removed gets no warning', async () => {
    const name = await createPod(specOf('seq 3; sleep 1'))
    const lines = followLogs(pods(), name)
    await lines.next()
    await untilFinished(name)
    await sleep(2000)
    await pods().delete(name, { gracePeriodSeconds: 0 })
    expect(textOf(await consume(lines).done)).toEqual(['2', '3'])
  })

  it.each([
    ['quota', 'exceeded quota'],
    ['image', 'ImagePullBackOff'],
  ])('followLogs names the %s that blocks a pod', async (namespace, cause) => {
    await kube()
      .resource('v1', 'namespaces')
      .create({ metadata: { name: namespace } })
    const hard = { pods: namespace === 'quota' ? '0' : '1' }
    const quotas = kube().resource('v1', 'resourcequotas', { namespace })
    await quotas.create({ metadata: { name: 'pods' }, spec: { hard } })
    await waitFor(quotas, 'pods', (quota) => !!quota?.status?.used)
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'typo' }] } }
    await jobs()
      .in(namespace)
      .create({ metadata: { name: 'a' }, spec: { template } })
    await expect(followLogs(jobs().in(namespace), 'a', { timeoutMs: 15_000 }).next()).rejects.toThrow(cause)
    expect(warnings.splice(0)).toEqual([expect.stringContaining(cause)])
  })

  it('endWithContainer ends the loop beside a container that keeps running', async () => {
    const containers = [shell('main', 'echo a'), shell('proxy', 'sleep 600')]
    const name = await createPod({ restartPolicy: 'Never', containers })
    const lines = followLogs(pods(), name, { container: 'main', endWithContainer: true })
    expect(textOf(await consume(lines).done)).toEqual(['a'])
  })

  it('waitForCondition does not accept a pod that is being deleted', async () => {
    const name = await createPod(specOf("trap '' TERM; sleep 600"))
    await waitForCondition(pods(), name, 'Ready')
    await pods().delete(name)
    await expect(waitForCondition(pods(), name, 'Ready', { timeoutMs: 3000 })).rejects.toThrow('terminating')
  })
})

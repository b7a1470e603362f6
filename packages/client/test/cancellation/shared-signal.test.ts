// Node takes quadratic time to add many listeners to one signal.
import { getEventListeners, setMaxListeners } from 'node:events'
import { create } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { attachFreshRead } from '../../src/adapters/axios/axios.ts'
import { KubeClient } from '../../src/api/kube-client.ts'
import { followPodLogs } from '../../src/workloads/logs/pod-logs.ts'
import { Informer } from '../../src/cache/informer.ts'
import { waitForCondition } from '../../src/workloads/wait/wait-for.ts'
import { connect } from '../../src/node/connect.ts'
import { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import { kubeconfigFile } from '../support/kubeconfig-file.ts'
import { type Reply, startRecordingServer, throttled } from '../support/stubs/recording-server.ts'

const CALLS = 12

type Call = (kube: KubeClient, signal: AbortSignal, name: string) => Promise<unknown>
const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods').in('n')
const silent: Reply = () => {}
const unfinished: Reply = (response) => response.write('{')

async function countListeners(reply: Reply, start: (url: string, signal: AbortSignal) => Promise<unknown>[]) {
  const server = await startRecordingServer()
  onTestFinished(server.close)
  server.replies.push(...Array<Reply>(10 * CALLS).fill(reply))
  const controller = new AbortController()
  setMaxListeners(Infinity, controller.signal)
  const results = Promise.allSettled(start(server.url, controller.signal))
  await vi.waitUntil(() => server.requests.length >= CALLS, { timeout: 10_000 })
  const listeners = getEventListeners(controller.signal, 'abort').length
  controller.abort()
  expect((await results).map(({ status }) => status)).toEqual(Array(CALLS).fill('rejected'))
  return listeners
}

describe.each<[string, (url: string) => KubeClient]>([
  ['connect()', (server) => connect({ kubeconfig: kubeconfigFile({ server }, {}) })],
  ['axios', (baseURL) => new KubeClient({ axios: create({ baseURL }) })],
])('with %s', (_, createClient) => {
  it.each<[string, Reply, Call]>([
    ['reads', silent, (kube, signal, name) => podsOf(kube).get(name, { signal })],
    ['throttled reads', throttled, (kube, signal, name) => podsOf(kube).get(name, { signal })],
    ['writes', unfinished, (kube, signal, name) => podsOf(kube).delete(name, { signal })],
    ['watches', unfinished, (kube, signal) => podsOf(kube).watch({ signal }).next()],
    ['logs', unfinished, (kube, signal, name) => followPodLogs(podsOf(kube), name, { signal }).next()],
    ['waits', silent, (kube, signal, name) => waitForCondition(podsOf(kube), name, 'Ready', { signal })],
    ['informers', silent, (kube, signal, name) => new Informer(podsOf(kube).in(name), { signal }).start().whenSynced()],
  ])('concurrent %s add one listener to their signal', async (_kind, reply, call) => {
    const listeners = await countListeners(reply, (url, signal) => {
      const kube = createClient(url)
      return Array.from({ length: CALLS }, (_item, index) => call(kube, signal, `p${index}`))
    })
    expect(listeners).toBe(1)
  })
})

it("adds one listener for all of axios's requests", async () => {
  const listeners = await countListeners(silent, (baseURL, signal) => {
    const axios = create({ baseURL })
    attachFreshRead(axios, new FreshReadSession())
    return Array.from({ length: CALLS }, (_, index) => axios.get(`/api/v1/nodes/n${index}`, { signal }))
  })
  expect(listeners).toBe(1)
})

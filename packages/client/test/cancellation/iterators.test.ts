import { Readable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { type ResourceClient, followLogs, followPodLogs, listTable } from '../../src/index.ts'
import { openResponse, stubClient } from '../support/stubs/stub-client.ts'

describe.each<[string, (pods: ResourceClient) => AsyncIterable<unknown>]>([
  ['followPodLogs', (pods) => followPodLogs(pods, 'p')],
  ['followPodLogs with waitForStart', (pods) => followPodLogs(pods, 'p', { waitForStart: true })],
  ['followLogs', (pods) => followLogs(pods, 'p')],
  ['watch', (pods) => pods.watch()],
  ['watchBatches', (pods) => pods.watchBatches({ signal: new AbortController().signal })],
  ['list', (pods) => pods.list()],
  ['listTable', (pods) => listTable(pods)],
])('%s on a quiet response', (_, iterate) => {
  function start() {
    const stub = stubClient((_url, request) => openResponse(request))
    return { ...stub, source: iterate(stub.kube.resource('v1', 'pods').in('n')) }
  }

  it('aborts its request on return(), and ends the pending next()', async () => {
    const { source, clock, requests } = start()
    const iterator = source[Symbol.asyncIterator]()
    const pending = iterator.next()
    await clock.step(0)
    await iterator.return!()
    expect(requests.map(({ signal }) => signal.aborted)).toEqual([true])
    expect(await pending).toEqual({ done: true })
    expect(clock.pendingTimers).toBe(0)
  })

  it('aborts its request when a pipeline fails', async () => {
    const { source, clock, requests, warnings } = start()
    const stream = Readable.from(source).resume()
    await clock.step(0)
    const error = await new Promise((resolve) => stream.on('error', resolve).destroy(new Error('The caller left')))
    expect(error).toHaveProperty('message', 'The caller left')
    expect(requests.map(({ signal }) => signal.aborted)).toEqual([true])
    expect(warnings).toEqual([])
  })
})

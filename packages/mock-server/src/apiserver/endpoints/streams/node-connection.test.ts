import { describe, expect, it } from 'vitest'
import { captureWarnings } from '../../../../test/cluster.ts'
import { POD, startPod } from '../../../../test/pod-streams.ts'

const V4 = 'v4.channel.k8s.io'
const NO_ROUTE = 'dial tcp 172.18.0.2:10250: connect: no route to host'
const SESSIONS = ['exec?command=cat&stdin=1&stdout=1', 'attach?stdout=1', 'portforward?ports=80']

const start = () =>
  startPod(async ({ serve, sleep, stdout }) => {
    serve(80, () => new Response(new ReadableStream()))
    stdout.write('a\n')
    await sleep(1000)
    stdout.write('b\n')
  })

describe('a failed node', () => {
  it('fails a log request with 500', async () => {
    const warnings = captureWarnings()
    const { kube } = await start()
    await kube.cluster.failNode('node-1')
    const response = await kube.fetch(`${POD}/log?tailLines=1&follow=1&previous=false`)
    expect(await response.json()).toEqual({
      apiVersion: 'v1',
      kind: 'Status',
      metadata: {},
      status: 'Failure',
      code: 500,
      message: `Get "https://172.18.0.2:10250/containerLogs/default/a/main?follow=true&tailLines=1": ${NO_ROUTE}`,
    })
    expect(warnings).toEqual([])
  })

  it('ends a followed log, and serves the missed lines after it recovers', async () => {
    const { kube, step } = await start()
    const followed = await kube.fetch(`${POD}/log?follow=true`)
    await kube.cluster.failNode('node-1')
    await step(1000)
    expect(await followed.text()).toBe('a\n')
    await kube.cluster.recoverNode('node-1')
    expect(await (await kube.fetch(`${POD}/log`)).text()).toBe('a\nb\n')
  })

  it.each(SESSIONS)('refuses %s until it recovers', async (path) => {
    const { kube, open } = await start()
    await kube.cluster.failNode('node-1')
    await expect(open(path, V4)).rejects.toThrow(`500 error dialing backend: ${NO_ROUTE}`)
    await kube.cluster.recoverNode('node-1')
    expect((await open(path, V4)).socket.protocol).toBe(V4)
  })

  it.each(SESSIONS)('drops %s without a Status', async (path) => {
    const { kube, open } = await start()
    const session = await open(path, V4)
    await kube.cluster.failNode('node-1')
    expect(await session.closed).toBe(1006)
    expect(session.received(3)).toBe('')
  })

  it('breaks a proxied response, and fails the next request with 503', async () => {
    const { kube } = await start()
    const response = await kube.fetch(`${POD}/proxy/`)
    await kube.cluster.failNode('node-1')
    await expect(response.text()).rejects.toBeInstanceOf(Error)
    expect((await kube.fetch(`${POD}/proxy/`)).status).toBe(503)
  })
})

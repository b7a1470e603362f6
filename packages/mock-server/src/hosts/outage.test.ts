import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect as connectHttp2 } from 'node:http2'
import { Agent as HttpsAgent } from 'node:https'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from '@freshread/client/node'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import axios from 'axios'
import * as undici from 'undici'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { startCluster } from '../../test/cluster.ts'
import { nodePost, outageAfterNextWrite, PATH, POST, REFUSED, rootCause, SECRET } from '../../test/outage.ts'
import { POD, podWith } from '../../test/pod-streams.ts'
import type { KubeServer } from '../index.ts'
import { serve, type ServedKubeServer, type ServeOptions } from './http.ts'
import { kubeconfigFor } from './kubeconfig.ts'
import { setupKubeServer } from './msw.ts'

const BROKEN = { code: expect.stringMatching(/^(ECONNRESET|UND_ERR_SOCKET)$/) }

type Host = Pick<ServedKubeServer, 'server' | 'url' | 'ca' | 'kubeconfig'>

async function onPort(options: ServeOptions = {}) {
  const served = await serve(options)
  onTestFinished(() => served.close())
  return served
}

const HOSTS: Record<string, (options?: { server: KubeServer }) => Promise<Host>> = {
  'on a port': onPort,
  'on a TLS port': (options) => onPort({ ...options, tls: true }),
  async 'under MSW'(options) {
    const url = 'https://cluster.test'
    const server = await setupKubeServer({ ...options, baseUrl: url, onUnhandledRequest: 'error' })
    onTestFinished(() => server.close())
    return { server, url, kubeconfig: kubeconfigFor({ url, token: server.adminToken }) }
  },
}

function undiciFetch({ url, ca }: Host, allowH2 = true) {
  const dispatcher = new undici.Agent({ allowH2, connect: { ca } })
  onTestFinished(() => dispatcher.destroy())
  return (path: string, init = {}) => undici.fetch(url + path, { ...init, dispatcher })
}

/** Each returns a function that creates a Secret over a keep-alive connection. */
const CLIENTS: Record<string, (host: Host) => () => Promise<unknown>> = {
  fetch(host) {
    // The global fetch cannot be given a CA.
    const send = host.ca ? undiciFetch(host, false) : (path: string, init: object) => fetch(host.url + path, init)
    return async () => (await send(PATH, POST)).text()
  },
  undici({ url, ca }) {
    const client = new undici.Client(url, { allowH2: true, connect: { ca } })
    onTestFinished(() => client.destroy())
    return async () => (await client.request({ path: PATH, ...POST })).body.text()
  },
  'node:http':
    ({ url, ca }) =>
    () =>
      nodePost(url, ca),
  axios({ url, ca }) {
    const httpsAgent = new HttpsAgent({ ca, keepAlive: true })
    return () => axios.post(url + PATH, SECRET, { httpsAgent, proxy: false })
  },
  'client-node'({ kubeconfig }) {
    const config = new KubeConfig()
    config.loadFromString(kubeconfig)
    const api = config.makeApiClient(CoreV1Api)
    return () => api.createNamespacedSecret({ namespace: 'default', body: SECRET })
  },
  'connect()'({ kubeconfig }) {
    const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'config'), kubeconfig)
    const kube = connect({ kubeconfig: join(folder, 'config'), waitForServerMs: 0 })
    return () => kube.resource('v1', 'secrets', { namespace: 'default' }).create(SECRET)
  },
}

describe.each(Object.entries(HOSTS))('an outage %s', (_host, start) => {
  describe.each(Object.entries(CLIENTS))('with %s', (_client, prepare) => {
    it('refuses writes as soon as the outage starts, and accepts writes as soon as it ends', async () => {
      const host = await start()
      const create = prepare(host)
      await Promise.all([create(), create()])
      const end = host.server.control.outage()
      expect(await rootCause(create())).toMatchObject(REFUSED)
      expect(await rootCause(create())).toMatchObject(REFUSED)
      void end()
      await create()
      expect(await host.server.dump('secrets')).toHaveLength(3)
    })

    it('never stores a refused write, whenever the outage begins', async () => {
      const host = await start()
      const create = prepare(host)
      for (let turns = 0; turns < 8; turns++) {
        await create()
        const before = (await host.server.dump('secrets')).length
        const write = create()
        const mayBeStored = write.then(
          () => true,
          async () => Object(await rootCause(write)).code !== REFUSED.code,
        )
        for (let turn = 0; turn < turns; turn++) await yieldMacrotask()
        const end = host.server.control.outage()
        const limit = before + Number(await mayBeStored)
        await end()
        expect((await host.server.dump('secrets')).length).toBeLessThanOrEqual(limit)
      }
    })

    it('breaks the connection of a write that was already stored', async () => {
      const host = await start()
      const create = prepare(host)
      await create()
      outageAfterNextWrite(host.server)
      expect(await rootCause(create())).toMatchObject(BROKEN)
      expect(await host.server.dump('secrets')).toHaveLength(2)
    })
  })

  it.each([`${PATH}?watch=true`, `${POD}/log?follow=true`])(
    'breaks the open stream of %s, and refuses a new write',
    async (path) => {
      const host = await start({ server: await serverWithPod() })
      const send = undiciFetch(host)
      const broken = rootCause((await send(path)).text())
      host.server.control.outage()
      await expect(send(PATH, POST)).rejects.toMatchObject({
        name: 'TypeError',
        message: 'fetch failed',
        cause: REFUSED,
      })
      expect(await broken).toMatchObject(BROKEN)
      expect((await host.server.control.state()).watches).toBe(0)
    },
  )

  it.each([`${PATH}?watch=true`, `${POD}/exec?command=cat&stdin=true&stdout=true`, `${POD}/portforward?ports=7`])(
    'closes an open WebSocket for %s with 1006, and refuses a new connection',
    async (path) => {
      const { server, url, ca } = await start({ server: await serverWithPod() })
      const open = () => new WebSocket(url + path, 'v4.channel.k8s.io', { ca, origin: url })
      const socket = open()
      await once(socket, 'open')
      const closed = once(socket, 'close')
      server.control.outage()
      await expect(once(open(), 'open')).rejects.toMatchObject(REFUSED)
      expect((await closed)[0]).toBe(1006)
    },
  )
})

async function serverWithPod() {
  const { kube, settled } = await startCluster({
    images: {
      async app({ listen, sleep }) {
        listen(7, ({ readable, writable }) => readable.pipeTo(writable))
        await sleep(60_000)
      },
    },
  })
  await kube.load([podWith()])
  await settled()
  return kube
}

describe('the listening port during an outage', () => {
  it('refuses a request with the same error as server.fetch', async () => {
    const { server, url } = await onPort()
    server.control.outage()
    expect(await rootCause(server.fetch(url))).toEqual(await rootCause(fetch(url)))
  })

  it('resets an HTTP/2 connection without a GOAWAY', async () => {
    const { server, url, ca } = await onPort({ tls: true })
    const onGoaway = vi.fn()
    const session = connectHttp2(url, { ca }).on('goaway', onGoaway)
    const watch = session.request({ ':path': `${PATH}?watch=true` })
    await once(watch, 'response')
    await new Promise((resolve) => session.ping(resolve))
    server.control.outage()
    const [[error]] = await Promise.all([once(watch, 'error'), once(session, 'error')])
    expect(error).toMatchObject({ code: 'ECONNRESET' })
    expect(onGoaway).not.toHaveBeenCalled()
  })

  it('stays closed if a second outage begins while the port is reopening', async () => {
    const { server, url } = await onPort()
    const ended = server.control.outage()()
    const end = server.control.outage()
    await ended
    await expect(nodePost(url)).rejects.toMatchObject(REFUSED)
    await end()
    expect((await fetch(url + PATH)).status).toBe(200)
  })

  it('starts closed if serve() is called after the outage began', async () => {
    const { server } = await onPort()
    server.control.outage()
    const { url } = await onPort({ server })
    await expect(nodePost(url)).rejects.toMatchObject(REFUSED)
    await server.reset()
    expect((await fetch(url + PATH)).status).toBe(200)
  })

  it.each(['before', 'during'])('stays closed if close() is called %s the end of the outage', async (when) => {
    const { server } = await onPort()
    const { url, close } = await onPort({ server })
    const end = server.control.outage()
    await Promise.all(when === 'before' ? [close(), end()] : [end(), close()])
    await expect(nodePost(url)).rejects.toMatchObject(REFUSED)
  })

  it('fails to reopen with EADDRINUSE if another program has bound the port', async () => {
    const { server, url, port } = await onPort()
    const end = server.control.outage()
    const other = createServer().listen(port, '127.0.0.1')
    await once(other, 'listening')
    await expect(end()).rejects.toThrow(`cannot listen on port ${port} of 127.0.0.1 again (EADDRINUSE)`)
    await once(other.close(), 'close')
    await server.reset()
    expect((await fetch(url + PATH)).status).toBe(200)
  })

  it('closes and reopens under fake timers', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const { server, url } = await onPort()
    await (await fetch(url + PATH)).text()
    const end = server.control.outage()
    await expect(fetch(url + PATH, POST)).rejects.toMatchObject({ cause: REFUSED })
    await end()
    expect((await fetch(url + PATH)).status).toBe(200)
  })
})

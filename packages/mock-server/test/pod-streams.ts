import type { Pod } from '@freshread/client/types'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { serve, type ServedKubeServer } from '../src/hosts/http.ts'
import type { Images, KubeServerOptions } from '../src/index.ts'
import { startCluster } from './cluster.ts'

export const POD = '/api/v1/namespaces/default/pods/a'

interface TestSocket {
  socket: WebSocket
  /** The received messages, decoded as Latin-1 so that each character is one byte. */
  messages: string[]
  closed: Promise<number>
  send: (channel: number, text: string) => void
  received: (channel: number) => string
}

interface TestPod extends Awaited<ReturnType<typeof startCluster>> {
  served: ServedKubeServer
  open: (path: string, ...protocols: string[]) => Promise<TestSocket>
}

/** A pod named `a` with one container named `main`. */
export function podWith(
  container: object = {},
): Pod & Required<Pick<Pod, 'apiVersion' | 'kind' | 'metadata' | 'spec'>> {
  const containers = [{ name: 'main', image: 'app', ...container }]
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', labels: { app: 'a' } }, spec: { containers } }
}

/** Runs {@link podWith} in a cluster that is served on a port. */
export async function startPod(
  app: Images[string] = {},
  container: object = {},
  options: KubeServerOptions = {},
): Promise<TestPod> {
  const cluster = await startCluster({ images: { app } }, options)
  await cluster.kube.load([podWith(container)])
  await cluster.settled()
  const served = await serve({ server: cluster.kube })
  onTestFinished(() => served.close())
  const open = (path: string, ...protocols: string[]) => openSocket(`${served.url}${POD}/${path}`, protocols)
  return { ...cluster, served, open }
}

/** Rejects with the status code and message if the handshake fails. */
async function openSocket(url: string, protocols: string[]): Promise<TestSocket> {
  const socket = new WebSocket(url, protocols)
  const messages: string[] = []
  socket.on('message', (data: Buffer) => messages.push(data.toString('latin1')))
  socket.on('unexpected-response', async (_, response) => {
    const { message } = JSON.parse((await response.toArray()).join(''))
    socket.emit('error', new Error(`${response.statusCode} ${message}`))
  })
  const closed = new Promise<number>((resolve) => socket.on('close', resolve))
  await once(socket, 'open')
  return {
    socket,
    messages,
    closed,
    send: (channel: number, text: string) => socket.send(Buffer.from(String.fromCharCode(channel) + text, 'latin1')),
    received: (channel: number) =>
      messages.flatMap((message) => (message.charCodeAt(0) === channel ? message.slice(1) : [])).join(''),
  }
}

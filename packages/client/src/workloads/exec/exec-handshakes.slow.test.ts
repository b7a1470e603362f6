// Exec and attach over real connections: the choice of protocol, refusals and resets.
import { type ServerResponse, createServer } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { Socket } from 'node:net'
import { serve } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { KubeClient, attachToPod, execInPod, waitForCondition } from '../../index.ts'
import { connect, copyToPod } from '../../node.ts'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

interface Handshake {
  /** The command and the offered versions, as in `ls v5,v4`. */
  summary: string
  tcp: Socket
  accept(): Promise<WebSocket>
  refuse(status: number, type: string, body: string): void
}

const EXIT_2 = Buffer.from(
  '\x03{"reason":"NonZeroExitCode","details":{"causes":[{"reason":"ExitCode","message":"2"}]}}',
)

const succeed = async ({ accept }: Handshake) => {
  const peer = await accept()
  peer.send(Buffer.from('\x03{"status":"Success"}'))
  peer.close()
}

const requireUpgrade = (_: unknown, response: ServerResponse) =>
  response.writeHead(400).end(JSON.stringify({ kind: 'Status', message: 'Upgrade request required' }))

async function startServer(respond: (handshake: Handshake) => unknown, client = 'connect', options = {}) {
  const certificate = client === 'TLS' && (await makeCertificate(['127.0.0.1']))
  const server = certificate ? createTlsServer(certificate, requireUpgrade) : createServer(requireUpgrade)
  const sockets = new WebSocketServer({ noServer: true, ...options })
  const handshakes: string[] = []
  let tcp: Socket
  server.on('connection', (socket: Socket) => (tcp = socket))
  server.on('upgrade', (request, socket, head) => {
    const command = new URL(request.url!, 'http://test').searchParams.get('command')
    const summary = `${command} ${request.headers['sec-websocket-protocol']!.match(/v\d/g)}`
    handshakes.push(summary)
    socket.on('error', () => {})
    respond({
      summary,
      tcp,
      accept: () => new Promise((resolve) => sockets.handleUpgrade(request, socket, head, resolve)),
      refuse: (status, type, body) =>
        void socket.end(`HTTP/1.1 ${status} No\r\ncontent-type: ${type}\r\nconnection: close\r\n\r\n${body}`),
    })
  })
  const url = `${certificate ? 'https' : 'http'}://127.0.0.1:${await listenOnLoopback(server)}`
  const kube =
    client === 'standard'
      ? new KubeClient({ baseURL: url })
      : connect({ server: url, ...(certificate && { ca: certificate.cert }) })
  onTestFinished(() => kube.close().then(() => void server.close()))
  return { handshakes, pods: kube.resource('v1', 'pods', { namespace: 'n' }) }
}

it('offers v5 only for stdin', async () => {
  const { pods, handshakes } = await startServer(succeed)
  await execInPod(pods, 'p', ['ls'])
  await execInPod(pods, 'p', ['cat'], { stdin: '' })
  expect(handshakes).toEqual(['ls v4', 'cat v5,v4'])
})

it.each(['v5.channel.k8s.io', false])('runs a command once on a server that selects %s for v4', async (selected) => {
  const { pods, handshakes } = await startServer(succeed, 'connect', { handleProtocols: () => selected })
  await execInPod(pods, 'p', ['rm'])
  expect(handshakes).toEqual(['rm v4'])
})

it('sends no handshake after a 101 that it cannot use', async () => {
  const { pods, handshakes } = await startServer(succeed, 'connect', { handleProtocols: () => 'other' })
  await expect(execInPod(pods, 'p', ['rm'])).rejects.toThrow('invalid subprotocol')
  expect(handshakes).toEqual(['rm v4'])
})

describe('after a visible response to v4', () => {
  const statusOf = (message: string) => JSON.stringify({ kind: 'Status', message })
  const refusingV4 = (status: number, body: string) =>
    startServer((each) => (each.summary.includes('v5') ? succeed(each) : each.refuse(status, 'text/plain', body)))

  it.each([
    [400, 'Bad Request'],
    [400, statusOf('unsupported protocol')],
    [403, ''],
    [404, ''],
    [404, '<html>Not Found</html>'],
    [405, ''],
    [426, statusOf('use v5.channel.k8s.io')],
    [500, 'no supported subprotocol'],
  ])('tries v5 after %i %s', async (status, body) => {
    const { pods, handshakes } = await refusingV4(status, body)
    await execInPod(pods, 'p', ['rm'])
    expect(handshakes).toEqual(['rm v4', 'rm v5,v4'])
  })

  it.each([
    [400, statusOf('injected failure')],
    [403, statusOf('denied by a webhook')],
    [404, 'pod does not exist'],
    [404, statusOf('pods "my-protocol" not found')],
    [408, 'proxy timeout'],
    [499, 'proxy timeout'],
    [500, 'container not found ("c")'],
    [502, '<html>'],
    [502, 'upstream closed the connection after choosing a subprotocol'],
    [400, statusOf('container protocol-proxy is not valid for pod p')],
    [503, 'upstream reset: protocol error'],
  ])('starts no other command after %i %s', async (status, body) => {
    const { pods, handshakes } = await refusingV4(status, body)
    await expect(execInPod(pods, 'p', ['rm'])).rejects.toThrow(/proxy|injected|denied|exist|found/)
    expect(handshakes).toEqual(['rm v4'])
  })

  it('keeps its protocol while it retries a node whose dial error mentions a protocol', async () => {
    const refusal = statusOf('error dialing backend: tls: protocol version not supported')
    const { pods, handshakes } = await refusingV4(500, refusal)
    await expect(execInPod(pods, 'p', ['rm'])).rejects.toThrow('dialing')
    expect(handshakes).toEqual(Array(4).fill('rm v4'))
  })
})

describe.each(['connect', 'standard'])('with the %s WebSocket', (client) => {
  it('uses v5 where v4 is refused', async () => {
    const { pods } = await startServer(
      (each) => (each.summary.includes('v5') ? succeed(each) : each.refuse(403, 'text/plain', '')),
      client,
    )
    expect((await execInPod(pods, 'p', ['ls'])).exitCode).toBe(0)
  })

  it('does not repeat a command if every handshake times out at a gateway', async () => {
    const { pods, handshakes } = await startServer(({ refuse }) => refuse(504, 'text/html', '<html>'), client)
    await expect(execInPod(pods, 'p', ['rm'])).rejects.toThrow('proxy')
    expect(handshakes).toEqual(client === 'connect' ? ['rm v4'] : ['rm v4', 'true v5'])
  })

  it.each<[string, (handshake: Handshake) => void]>([
    ['a lost connection', ({ tcp }) => tcp.destroy()],
    ["the API server's 500", ({ refuse }) => refuse(500, 'application/json', '{"kind":"Status","message":"EOF"}')],
    ["a gateway's 502", ({ refuse }) => refuse(502, 'text/html', '<html>')],
  ])('does not repeat a command after %s', async (_, fail) => {
    const { pods, handshakes } = await startServer(
      (each) => (each.summary === 'rm v4' ? fail(each) : succeed(each)),
      client,
    )
    await expect(execInPod(pods, 'p', ['rm'])).rejects.toThrow(/proxy|EOF/)
    expect(handshakes.filter((summary) => summary.startsWith('rm'))).toHaveLength(1)
  })
})

it.each([
  [500, 'text/plain', 'container not found ("c")', 'KubeError', 'container not found ("c")'],
  [
    500,
    'application/json',
    '{"kind":"Status","message":"error dialing backend"}',
    'KubeError',
    'error dialing backend',
  ],
  [400, 'application/json', '{"kind":"Status","message":"Upgrade request required"}', 'HandshakeError', 'every proxy'],
  [404, 'text/plain', 'default backend - 404', 'HandshakeError', 'every proxy'],
  [404, 'text/html', '<html>', 'HandshakeError', 'every proxy'],
])('reports the refusal %i %s %s as a %s', async (status, type, body, name, message) => {
  const { pods } = await startServer(({ refuse }) => refuse(status, type, body))
  await expect(execInPod(pods, 'p', ['ls'])).rejects.toMatchObject({ name, message: expect.stringContaining(message) })
})

it.each(['connect', 'TLS', 'standard'])('reads the result that arrived before a failed write (%s)', async (client) => {
  const accepted = Promise.withResolvers<{ peer: WebSocket; tcp: Socket }>()
  const { pods } = await startServer(async ({ accept, tcp }) => accepted.resolve({ peer: await accept(), tcp }), client)
  async function* stdin() {
    const { peer, tcp } = await accepted.promise
    // The client writes before its event loop can read these.
    peer.send(EXIT_2)
    tcp.resetAndDestroy()
    for (;;) yield new Uint8Array(100_000)
  }
  expect((await execInPod(pods, 'p', ['tar'], { stdin: stdin() })).exitCode).toBe(2)
})

it("reports tar's message without sending an archive, whose result the server may drop", async () => {
  const { pods } = await startServer(async ({ summary, accept }) => {
    const peer = await accept()
    if (summary.includes('v5')) return peer.terminate()
    peer.send(Buffer.from('\x02tar: /missing: Cannot open'))
    peer.send(EXIT_2)
    peer.close()
  })
  await expect(copyToPod(pods, 'p', import.meta.dirname, '/missing/')).rejects.toThrow('tar: /missing: Cannot open')
})

it('fails a copy for which the server reports success without any output', async () => {
  const { pods } = await startServer(async (handshake) => {
    if (!handshake.summary.includes('v5')) return succeed(handshake)
    const peer = await handshake.accept()
    peer.on('message', (message: Buffer) => {
      const closesStdin = message[0] === 255
      if (closesStdin) peer.send(Buffer.from('\x03{"status":"Success"}'), () => peer.close())
    })
  })
  const file = temporaryFile('large', 'x'.repeat(200_000))
  await expect(copyToPod(pods, 'p', file, '/tmp/')).rejects.toMatchObject({ code: 'ERR_COPY_FAILED' })
})

it('names the verb that a 403 without a reason lacks', async () => {
  const { pods } = await startServer(({ refuse }) =>
    refuse(403, 'application/json', JSON.stringify({ kind: 'Status', code: 403, message: 'pods "p" is forbidden: ' })),
  )
  await expect(execInPod(pods, 'p', ['ls'])).rejects.toThrow('Allow "create" as well as "get"')
})

describe('attachToPod', () => {
  it('exchanges data with the main process', async () => {
    const { url, close } = await serve({ cluster: true })
    const kube = connect({ server: url })
    onTestFinished(() => kube.close().then(close))
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    const container = {
      name: 'c',
      image: 'busybox',
      command: ['sh', '-c', 'cat; echo done >&2'],
      stdin: true,
      stdinOnce: true,
    }
    await pods.create({ metadata: { name: 'p' }, spec: { restartPolicy: 'Never', containers: [container] } })
    await waitForCondition(pods, 'p', 'Ready')
    expect(await attachToPod(pods, 'p', { stdin: 'a\n' })).toEqual({ stdout: 'a\n', stderr: 'done\n' })
  })

  it('fails if the connection is lost', async () => {
    const { pods } = await startServer(async ({ accept }) => (await accept()).terminate())
    await expect(attachToPod(pods, 'p')).rejects.toMatchObject({ code: 'ERR_STREAM_INTERRUPTED' })
  })
})

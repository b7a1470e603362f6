import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { onTestFinished } from 'vitest'
import { adminToken } from '../../../../test/support/real-server/users.ts'
import type { StandInNode } from '../../../../test/support/real-server/stand-in-node.ts'
import type { ResourceClient } from '../../src/index.ts'
import { connect } from '../../src/node.ts'
import type { Pod } from '../../src/types.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

const PROTOCOL_HEADER = /^sec-websocket-protocol: .*\r\n/im

/**
 * How the gateway treats a handshake that offers only v4. With `{ status, body }`, it rejects the handshake. With
 * `only v5`, it forwards it as v5 and hides the selected protocol. By default, it forwards it unchanged.
 */
export type V4Handling = { readonly status: number; readonly body: string } | 'only v5' | undefined

function certificateOf(node: StandInNode): string {
  const { clusters } = JSON.parse(readFileSync(node.kubeconfig, 'utf8'))
  return readFileSync(clusters[0].cluster['certificate-authority'], 'utf8')
}

/** Starts a gateway. Returns a client that uses it, and the program name of each exec handshake that it receives. */
export async function startGateway(
  node: StandInNode,
  handling?: V4Handling,
): Promise<{ programs: string[]; pods: ResourceClient<Pod> }> {
  const programs: string[] = []
  const port = Number(new URL(node.server.secureBase).port)
  const gateway = createServer((client) => {
    const server = connectTls({ host: '127.0.0.1', port, ca: certificateOf(node) })
    let hidesProtocol = false
    client.setEncoding('latin1').on('data', (text: string) => {
      const offered = PROTOCOL_HEADER.exec(text)?.[0]
      if (offered) programs.push(/command=(\w+)/.exec(text)![1]!)
      if (offered && !offered.includes('v5') && handling) {
        if (handling !== 'only v5')
          return void client.end(`HTTP/1.1 ${handling.status} No\r\nconnection: close\r\n\r\n${handling.body}`)
        hidesProtocol = true
        text = text.replace('v4.channel', 'v5.channel')
      }
      server.write(text.replace(' HTTP/1.1\r\n', `$&authorization: Bearer ${adminToken}\r\n`), 'latin1')
    })
    server.setEncoding('latin1').on('data', (text: string) => {
      client.write(hidesProtocol ? text.replace(PROTOCOL_HEADER, '') : text, 'latin1')
    })
    client.on('error', () => {}).on('close', () => server.destroy())
    server.on('error', () => {}).on('close', () => client.end())
  })
  const kube = connect({ server: `http://127.0.0.1:${await listenOnLoopback(gateway)}` })
  onTestFinished(() => kube.close().then(() => void gateway.close()))
  return { programs, pods: kube.resource('v1', 'pods', { namespace: 'default' }) }
}

// connect()'s comparison of two connections must not delay the exit of a process that never calls close().
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createSecureServer } from 'node:http2'
import { type Socket, createServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])
const sourceOf = (path: string) => JSON.stringify(new URL(`../../${path}`, import.meta.url).href)

/** Aborts a slow read when its stdin ends. The comparison's timers never fire, so the process hangs if it waits for one. */
const PROGRAM = `
  import { subscribe } from 'node:diagnostics_channel'
  import { connect } from ${sourceOf('node/connect.ts')}
  import { networkClock } from ${sourceOf('node/http/event-loop.ts')}
  let sockets = 0
  subscribe('net.client.socket', () => sockets++)
  networkClock.setTimeout = (callback, ms) => setTimeout(callback, sockets > 1 ? 3_600_000 : ms)
  const stop = new AbortController()
  process.stdin.on('end', () => stop.abort()).resume()
  const kube = connect({ server: process.env.SERVER, ca: process.env.CA })
  console.log(await kube.resource('v1', 'nodes').get('a', { signal: stop.signal }).catch(({ name }) => name))
`

it.each(['the handshake', 'the check of the new connection', 'the check of the old connection'])(
  'a process exits after an aborted read, although the server is silent during %s',
  async (silentStep) => {
    const abortRead = () => void child.stdin.end()
    let checks = 0
    const replica = createSecureServer(certificate, ({ url }, response) => {
      if (!url.includes('freshread=replica')) return
      if (++checks === 1 && silentStep.includes('old')) response.end('{}')
      else abortRead()
    })
    const sockets: Socket[] = []
    const balancer = createServer((socket) => {
      if (sockets.push(socket.on('error', () => {})) > 1 && silentStep === 'the handshake') abortRead()
      else replica.emit('connection', socket)
    })
    const env = { SERVER: `https://127.0.0.1:${await listenOnLoopback(balancer)}`, CA: certificate.cert }
    const child = spawn(
      process.execPath,
      ['--conditions=@freshread/source', '--input-type=module', '--eval', PROGRAM],
      { env, stdio: ['pipe', 'pipe', 'inherit'] },
    )
    onTestFinished(() => {
      child.kill()
      for (const socket of sockets) socket.destroy()
      balancer.close()
    })
    const [output] = await Promise.all([child.stdout.toArray(), once(child, 'exit')])
    expect(output.join('')).toBe('AbortError\n')
    expect(sockets).toHaveLength(2)
  },
)

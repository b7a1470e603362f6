import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { authoritiesOf, makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { startTlsServer } from '../../test/support/stubs/tls-server.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { execInPod } from '../workloads/exec/pod-exec.ts'
import { connect } from './connect.ts'

const [first, second] = await Promise.all([makeCertificate(['127.0.0.1']), makeCertificate(['127.0.0.1'])])
const INCOMPLETE = [[expect.stringContaining('ca.crt is unreadable, empty or incomplete')]]

/** A client that has a token and a CA file, as in a pod, and has sent one request. */
async function setUp(user: object = { token: 't' }) {
  // The session's clock stays frozen.
  let uptimeMs = 0
  const uptime = vi.spyOn(process, 'uptime').mockImplementation(() => uptimeMs / 1000)
  const passTime = (ms: number): void => void (uptimeMs += ms)
  const directory = mkdtempSync(join(tmpdir(), 'freshread-network-'))
  const tls = await startTlsServer(first)
  const writeCa = (text = ''): void => writeFileSync(join(directory, 'ca.crt'), text)
  writeCa(authoritiesOf(first.cert))
  writeFileSync(join(directory, 'user.crt'), second.cert)
  writeFileSync(join(directory, 'user.key'), second.key)
  const kubeconfig = join(directory, 'config')
  const config = {
    clusters: [{ name: 'c', cluster: { server: tls.url, 'certificate-authority': 'ca.crt' } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
  }
  writeFileSync(kubeconfig, JSON.stringify(config))
  const [clock, warn] = [new FakeClock(), vi.fn()]
  const kube = connect({ kubeconfig, context: 'c', session: new FreshReadSession({ clock, warn }) })
  onTestFinished(async () => {
    uptime.mockRestore()
    await kube.close()
    tls.close()
    rmSync(directory, { recursive: true })
  })
  const write = (client = kube) => client.resource('v1', 'configmaps', { namespace: 'a' }).patch('a', {})
  await write()

  /** Gives the server a certificate from another CA, and ends the client's connection. */
  async function rotateServer(): Promise<void> {
    tls.server.setSecureContext(second)
    await once(tls.connections[0]!.destroy(), 'close')
  }
  return { kube, tls, passTime, warn, write, writeCa, rotateServer }
}

it.each([
  ['its own token', undefined, undefined],
  ["a caller's token", 'other', undefined],
  ['certificate files', undefined, { 'client-certificate': 'user.crt', 'client-key': 'user.key' }],
])('reads the CA file at most once a second with %s', async (_, token, user) => {
  const { kube, passTime, warn, write, writeCa } = await setUp(user)
  const client = token ? kube.with({ token }) : kube
  await write(client)
  writeCa('')
  passTime(999)
  await write(client)
  expect(warn).not.toHaveBeenCalled()
  passTime(1)
  await write(client)
  expect(warn.mock.calls).toEqual(INCOMPLETE)
})

it('keeps its connection while the file is unchanged', async () => {
  const { tls, passTime, write } = await setUp()
  passTime(1000)
  await write()
  expect(tls.connections).toHaveLength(1)
})

it('stops trusting a replaced CA after a second', async () => {
  const { passTime, write, writeCa } = await setUp()
  writeCa(authoritiesOf(second.cert))
  passTime(1000)
  await expect(write()).rejects.toThrow('set "certificate-authority"')
})

it('reads the CA file again after a 401', async () => {
  const { tls, warn, write, writeCa } = await setUp()
  writeCa('')
  tls.revoked.add('t')
  await expect(write()).rejects.toMatchObject({ code: 401 })
  expect(warn.mock.calls).toEqual(INCOMPLETE)
})

it.each([undefined, 'other'])('stops trusting a CA that is replaced after a 401 (token: %s)', async (token) => {
  const { kube, tls, write, writeCa } = await setUp()
  const client = token ? kube.with({ token }) : kube
  tls.revoked.add(token ?? 't')
  await expect(write(client)).rejects.toMatchObject({ code: 401 })
  writeCa(authoritiesOf(second.cert))
  await expect(write(client)).rejects.toThrow('set "certificate-authority"')
})

it('sends concurrent writes once each if the CA was rotated within the second', async () => {
  const { tls, write, writeCa, rotateServer } = await setUp()
  writeCa(authoritiesOf(second.cert))
  await rotateServer()
  await Promise.all([write(), write(), write()])
  expect(tls.tokens).toHaveLength(4)
})

it('does not repeat a failed handshake if the file is unchanged', async () => {
  const { tls, write, rotateServer } = await setUp()
  await rotateServer()
  await expect(write()).rejects.toThrow('set "certificate-authority"')
  expect(tls.connections).toHaveLength(2)
})

it('opens a WebSocket with a CA that was rotated within the second', async () => {
  const { kube, tls, writeCa, rotateServer } = await setUp()
  writeCa(authoritiesOf(second.cert))
  await rotateServer()
  tls.server.on('upgrade', (_, socket: Duplex) => socket.end('HTTP/1.1 403 Forbidden\r\n\r\n'))
  const pods = kube.resource('v1', 'pods', { namespace: 'a' })
  await expect(execInPod(pods, 'a', ['true'])).rejects.toThrow('Unexpected server response: 403')
})

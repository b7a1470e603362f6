import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type RequestListener, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { connect } from '@freshread/client/node'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { serve } from '../hosts/http.ts'
import { kubeconfigFor } from '../hosts/kubeconfig.ts'
import { createKubeServer } from '../index.ts'
import { doctorCommand } from './doctor-command.ts'
import { loadKubeconfig } from './doctor/kubeconfig.ts'

const TOKEN = 's3cret'
const UNUSED = kubeconfigFor({ url: 'https://cluster.test', token: TOKEN })

afterEach(() => void vi.unstubAllEnvs())

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'config')
}

function fileWith(content: string | Buffer): string {
  const path = newPath()
  writeFileSync(path, content)
  return path
}

/**
 * Creates a named pipe. Another process writes to it and removes it, so that a synchronous or second read cannot block
 * the test.
 */
function pipeWith(content: string): string {
  const path = newPath()
  execFileSync('mkfifo', [path])
  const writer = spawn('sh', ['-c', '{ printf %s "$1"; rm "$0"; } > "$0"', path, content])
  onTestFinished(() => void writer.kill())
  return path
}

/** Returns a kubeconfig. */
async function startMock(): Promise<string> {
  const server = createKubeServer({ authorize: 'rbac' })
  const host = await serve({ server, port: 0 })
  onTestFinished(async () => {
    await host.close()
    await server.close()
  })
  return kubeconfigFor({ url: host.url, token: '' })
}

/** Returns a kubeconfig. */
async function startGateway(listener: RequestListener): Promise<string> {
  const gateway = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => void gateway.close())
  await once(gateway, 'listening')
  return kubeconfigFor({ url: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`, token: TOKEN })
}

it('reads as the given user in the given namespace, and prints JSON', async () => {
  const kubeconfig = fileWith(await startMock())
  using log = vi.spyOn(console, 'log').mockReturnValue()

  expect(await doctorCommand(['pods'], { kubeconfig, namespace: 'team', as: 'jane', json: true })).toBe(2)
  expect(JSON.parse(log.mock.calls[0]![0]).checks[0].message).toMatch(/"jane" cannot list.*"team"/)
})

it('rejects groups without a user', async () => {
  await expect(doctorCommand([], { kubeconfig: 'unused', asGroup: ['ops'] })).rejects.toThrow('also pass --as')
})

it('shows its time limit on a terminal', async () => {
  const kubeconfig = fileWith(await startMock())
  using _log = vi.spyOn(console, 'log').mockReturnValue()
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const { isTTY } = process.stderr
  onTestFinished(() => void (process.stderr.isTTY = isTTY))
  process.stderr.isTTY = true
  await doctorCommand(['po,cm,svc,sa'], { kubeconfig, as: 'jane' })
  expect(write).toHaveBeenCalledWith(expect.stringContaining('for up to 20 s'))
})

describe('an error names the flag', () => {
  it.each([
    ['--as', { as: '' }],
    ['--as-group', { as: 'jane', asGroup: [''] }],
  ])('%s', async (flag, flags) => {
    await expect(doctorCommand([], { kubeconfig: fileWith(UNUSED), ...flags })).rejects.toThrow(`${flag} must be`)
  })

  it('--context', async () => {
    await expect(doctorCommand([], { kubeconfig: fileWith(UNUSED), context: 'prod' })).rejects.toThrow(
      /^no context "prod" in .*config; pass --context with one of: freshread$/,
    )
  })

  it('--kubeconfig, if there is no file', async () => {
    vi.stubEnv('KUBECONFIG', newPath()).stubEnv('KUBERNETES_SERVICE_HOST', undefined)
    await expect(doctorCommand([], {})).rejects.toThrow(/^no kubeconfig .*; set KUBECONFIG or pass --kubeconfig$/)
  })

  it("--kubeconfig, if it is a file's content", async () => {
    await expect(doctorCommand([], { kubeconfig: UNUSED })).rejects.toThrow(/^--kubeconfig must be a path[^"]*$/)
  })
})

describe.skipIf(process.platform === 'win32')('a pipe', () => {
  it.each(['the flag', 'KUBECONFIG'])('from %s serves every probe', async (source) => {
    // The first list succeeds. Then this Retry-After ends each probe at its first request.
    let lists = 0
    const config = await startGateway(({ url }, response) => {
      if (url === '/version' || ++lists === 1) response.end('{ "metadata": { "resourceVersion": "1" } }')
      else response.writeHead(429, { 'retry-after': '60' }).end()
    })
    const pipe = pipeWith(config)
    vi.stubEnv('KUBECONFIG', source === 'KUBECONFIG' ? pipe : newPath()).stubEnv('KUBERNETES_SERVICE_HOST', undefined)
    using log = vi.spyOn(console, 'log').mockReturnValue()
    await doctorCommand(['pods'], source === 'KUBECONFIG' ? {} : { kubeconfig: pipe })
    // The first probe sends two requests if it can start from that list, which depends on real time.
    expect(log.mock.calls[0]![0]).toMatch(/(5 of 6|6 of 7) reads got 429/)
  })

  it.each([
    ['', /^cannot load \S+config: it is empty; check the command that writes it$/],
    ['kind: Config', /^no current-context in \S+config; it has no contexts$/],
    [btoa(UNUSED), /decode it if it is base64$/],
  ])('is named in error %#', async (content, message) => {
    await expect(doctorCommand([], { kubeconfig: pipeWith(content) })).rejects.toThrow(message)
  })

  it("is merged with a file, whose paths stay relative to the file's folder", async () => {
    const file = fileWith('{ users: [{ name: freshread, user: { tokenFile: token } }], current-context: freshread }')
    vi.stubEnv('KUBECONFIG', [file, newPath(), pipeWith(UNUSED)].join(delimiter))
    const { options } = await loadKubeconfig(undefined, undefined)
    expect(connect(options).server).toBe('https://cluster.test')
    expect(options.config).toHaveProperty('users.0.user.tokenFile', join(file, '../token'))
  })

  it.each(['utf8', 'utf16le'] as const)('is merged with a file in %s that has a byte order mark', async (encoding) => {
    const file = fileWith(Buffer.from(`\ufeff${UNUSED.replaceAll('\n', '\r\n')}`, encoding))
    vi.stubEnv('KUBECONFIG', [pipeWith('kind: Config'), file].join(delimiter))
    expect(connect((await loadKubeconfig(undefined, undefined)).options).server).toBe('https://cluster.test')
  })

  it('leaves a file that has the whole context to the client, which saves tokens in it', async () => {
    const file = fileWith(UNUSED.replace(/^current-context.*/m, 'current-context: other'))
    vi.stubEnv('KUBECONFIG', [pipeWith('current-context: freshread'), file].join(delimiter))
    expect((await loadKubeconfig(undefined, undefined)).options).toEqual({ kubeconfig: file, context: 'freshread' })
  })
})

describe.each(['/version', '/api', '/pods'])('a response to %s that echoes the token is not printed', (path) => {
  const status = (message: string) => JSON.stringify({ kind: 'Status', message, reason: message })
  it.each([
    ['text', 200, (echo: string) => echo],
    ['HTML', 200, (echo: string) => `<p>${echo}`],
    ['a version', 200, (echo: string) => JSON.stringify({ gitVersion: echo, minor: '37', emulationMinor: echo })],
    ['an error page', 400, (echo: string) => echo],
    ['a Status', 400, status],
    ['a refusal', 403, status],
  ])('as %s', async (_, code, bodyOf) => {
    const config = await startGateway(({ url, headers }, response) => {
      if (!url!.split('?')[0]!.endsWith(path)) return void response.end('{}')
      response.writeHead(code, { warning: `299 - "${headers.authorization}"` }).end(bodyOf(headers.authorization!))
    })
    using log = vi.spyOn(console, 'log').mockReturnValue()
    using warn = vi.spyOn(console, 'warn').mockReturnValue()
    const result = await doctorCommand([path === '/api' ? 'po' : 'pods'], { kubeconfig: fileWith(config) }).catch(
      String,
    )
    expect([result, log.mock.calls, warn.mock.calls].join()).not.toContain(TOKEN)
  })
})

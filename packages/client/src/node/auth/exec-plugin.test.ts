import { writeFileSync } from 'node:fs'
import { delimiter, dirname, relative } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  connectTo,
  nodeScript,
  printToken,
  read,
  temporaryFile,
  temporaryServer,
  tokensOf,
} from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { type RecordingServer, reply } from '../../../test/support/stubs/recording-server.ts'
import type { ResolvedContext } from '../kubeconfig/types.ts'
import { credentialCacheFor } from './providers.ts'

let server: RecordingServer
beforeEach(async () => void (server = await temporaryServer()))
afterEach(() => void vi.unstubAllEnvs())

const configWith = (exec: object, cluster: object = {}) => kubeconfigFile({ server: server.url, ...cluster }, { exec })
const printing = (token: string) => nodeScript(printToken(`'${token}'`))

/** A plugin whose token is the number of its runs. */
function counting(status = ''): string {
  const runs = JSON.stringify(temporaryFile('runs', ''))
  return nodeScript(`fs.appendFileSync(${runs}, 'x')
    console.log(JSON.stringify({ status: { ${status} token: String(fs.statSync(${runs}).size) } }))`)
}

describe('a credential plugin', () => {
  it('runs once for all clients and files that wait together, and once more for the client that gets a 401', async () => {
    const command = counting()
    const clients = [1, 2, 3, 4].map(() => connectTo(configWith({ command })))
    await Promise.all(clients.map(read))
    server.replies.push(reply(401))
    for (const client of clients.slice(0, 2)) await read(client)
    expect(tokensOf(server)).toEqual(['1', '1', '1', '1', '1', '2', '1'])
  })

  it('runs again for a new client, because the user may have switched accounts', async () => {
    const kubeconfig = configWith({ command: counting() })
    const [first, second] = [connectTo(kubeconfig), connectTo(kubeconfig)]
    for (const client of [first, second, first, second]) await read(client)
    expect(tokensOf(server)).toEqual(['1', '2', '1', '2'])
  })

  it('continues for one client when another aborts', async () => {
    const kubeconfig = configWith({ command: counting() })
    const controller = new AbortController()
    const aborted = connectTo(kubeconfig).resource('v1', 'nodes').get('a', { signal: controller.signal })
    const other = read(connectTo(kubeconfig))
    setImmediate(() => controller.abort('gone'))
    await expect(aborted).rejects.toBe('gone')
    await other
    expect(tokensOf(server)).toEqual(['1'])
  })

  it.each([
    ['exec', (command: string) => ({ exec: { command } })],
    ['gcp', (command: string) => ({ 'auth-provider': { name: 'gcp', config: { 'cmd-path': command } } })],
  ])('of the type %s is cached under the environment that it ran with', async (_, userWith) => {
    const command = nodeScript(printToken('process.env.AWS_PROFILE'))
    const kubeconfig = kubeconfigFile({ server: server.url }, userWith(command))
    vi.stubEnv('AWS_PROFILE', 'staging')
    const first = connectTo(kubeconfig)
    vi.stubEnv('AWS_PROFILE', 'prod')
    await read(first)
    vi.stubEnv('AWS_PROFILE', 'staging')
    await read(connectTo(kubeconfig))
    await read(first)
    expect(tokensOf(server)).toEqual(['prod', 'staging', 'prod'])
  })

  it('runs separately for other arguments, or another cluster with provideClusterInfo', async () => {
    const command = nodeScript(printToken('String(process.pid)'))
    const clients = [
      configWith({ command }),
      configWith({ command }, { server: `${server.url}/other` }),
      configWith({ command, args: ['a'] }),
      ...['/a', '/b'].map((path) => configWith({ command, provideClusterInfo: true }, { server: server.url + path })),
    ]
    const reads = clients.map((kubeconfig) => read(connectTo(kubeconfig)))
    await Promise.all(reads)
    expect(new Set(tokensOf(server)).size).toBe(4)
  })

  it('is not shared with a client that starts its login under another environment', async () => {
    const user = { exec: { command: nodeScript(printToken('process.env.AWS_PROFILE')) } }
    const context = { cluster: {}, user: { name: 'me', file: 'config', value: user } } as ResolvedContext
    const logins = ['staging', 'prod'].map((profile) => {
      vi.stubEnv('AWS_PROFILE', profile)
      return credentialCacheFor(context, () => {}).get(undefined, new AbortController().signal)
    })
    expect(await Promise.all(logins)).toMatchObject([{ token: 'staging' }, { token: 'prod' }])
  })

  it.each([
    ['2000-01-01T00:00:00Z', '2', 0],
    ['2999-01-01T00:00:00+02:00', '1', 0],
    ['0001-01-01T00:00:00Z', '1', 0],
    ['soon', '1', 1],
  ])('with the expiry %s, has run %s times after two requests', async (expiry, runs, warningCount) => {
    const warnings: string[] = []
    const kube = connectTo(configWith({ command: counting(`"expirationTimestamp":"${expiry}",`) }), warnings)
    for (const _ of [1, 2]) await read(kube)
    expect([tokensOf(server), warnings.length]).toEqual([['1', runs], warningCount])
  })

  it("is found on this process's PATH first, and then on its own", async () => {
    const exec = { command: 'login', env: [{ name: 'PATH', value: dirname(printing('own')) }] }
    const notExecutable = temporaryFile('login/directory', '')
    for (const path of [printing('process'), dirname(notExecutable)]) {
      vi.stubEnv('PATH', dirname(path))
      await read(connectTo(configWith(exec)))
    }
    expect(tokensOf(server)).toEqual(['process', 'own'])
  })

  it('is not run from a relative entry of PATH', async () => {
    vi.stubEnv('PATH', ['', relative('.', dirname(printing('t')))].join(delimiter))
    await expect(read(connectTo(configWith({ command: 'login', installHint: 'Get it' })))).rejects.toMatchObject({
      code: 'ENOENT',
      message: expect.stringMatching(/"login" of user "u" was not found.*absolute path\nGet it/),
    })
  })

  const expectError = (command: string, code: string, message: string) =>
    expect(read(connectTo(configWith({ command })))).rejects.toMatchObject({
      code,
      message: expect.stringContaining(message),
    })

  it.each([
    ['exits', 'process.exit(3)', 'exit code 3'],
    ['prints nothing', '', 'not an ExecCredential'],
    ['logs 16 MB', `process.stdout.write(Buffer.alloc(16e6, 'I0101 a: b: [\\n'))`, 'not an ExecCredential'],
    [
      'never stops printing',
      `const print = () => process.stdout.write(Buffer.alloc(1e6, 'y'), (error) => error || print())
      process.stdout.on('error', () => {})
      print()`,
      'exceeds 16 MiB',
    ],
  ])('has a clear error if it %s', (_, script, message) =>
    expectError(nodeScript(script), 'ERR_CREDENTIAL_PLUGIN', message),
  )

  // Windows has neither signals nor "#!" lines.
  it.skipIf(process.platform === 'win32').each([
    ['is killed', '#!/bin/sh\nkill $$', 'ERR_CREDENTIAL_PLUGIN', 'signal SIGTERM'],
    [
      'lacks its interpreter',
      '#!/missing/python',
      'ENOENT',
      'cannot be started: ENOENT); check its permissions, its "#!" line',
    ],
  ])('has a clear error if it %s', (_, script, code, message) =>
    expectError(temporaryFile('login', script), code, message),
  )

  it('runs again after a failure', async () => {
    const token = temporaryFile('token', '')
    const command = nodeScript(printToken(`fs.readFileSync(${JSON.stringify(token)}, 'utf8') || process.exit(1)`))
    const kube = connectTo(configWith({ command }))
    await expect(read(kube)).rejects.toThrow('exit code 1')
    writeFileSync(token, 't')
    await read(kube)
    expect(tokensOf(server)).toEqual(['t'])
  })

  it('causes no listener warning when eleven run at once [slow]', async () => {
    const command = printing('t')
    const listeners = process.listenerCount('exit')
    await Promise.all(Array.from({ length: 11 }, (_, n) => read(connectTo(configWith({ command, args: [`${n}`] })))))
    expect(process.listenerCount('exit')).toBe(listeners)
  })

  it.each([{}, { command: 'a', args: 'b' }, { command: 'a', env: { A: 'b' } }])(
    'rejects the entry %j',
    async (exec) => {
      await expect(read(connectTo(configWith(exec)))).rejects.toMatchObject({
        code: 'ERR_KUBECONFIG_INVALID',
        message: expect.stringMatching(/user "u" in .*"exec"/),
      })
    },
  )
})

import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createProgram } from './program.ts'
import { exposureWarning, kubectlHint } from './serve-command.ts'
import type { ExploreFlags } from './explore-command.ts'
import { portOptions, type ServerFlags } from './server-flags.ts'

/** Parses a command line. Returns the flags that the command receives, or the printed output if no command runs. */
async function read(...args: string[]): Promise<ServerFlags | ExploreFlags | string> {
  let flags: ServerFlags | ExploreFlags | undefined
  let printed = ''
  const print = (text: string | Uint8Array): boolean => {
    printed += String(text)
    return true
  }
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockImplementation(print))
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()))
  const program = createProgram({
    serve: async (given) => void (flags = given),
    run: async (command, given) => void (flags = Object.assign({ command }, given)),
    types: async () => {},
    manifests: async () => {},
    doctor: async () => {},
    explore: async (command, given) => void (flags = Object.assign({ command }, given)),
  })
  await program.parseAsync(args, { from: 'user' }).catch(() => undefined)
  spies.forEach((spy) => spy.mockRestore())
  return flags ?? printed
}

describe('the command line', () => {
  it('separates the flags of explore from the explored command', async () => {
    const given = await read(
      'explore',
      '--faults',
      'stale,crash',
      '--up-to',
      '3',
      '--',
      'python',
      'x.py',
      '--limit',
      '5',
    )
    const command = ['python', 'x.py', '--limit', '5']
    expect(given).toMatchObject({ faults: ['stale', 'crash'], upTo: 3, limit: 100, command })
  })

  it('reads flags as kube-apiserver does', async () => {
    const gates = ['--feature-gates', 'WatchList=1,ListFromCacheSnapshot=F', '--feature-gates=WatchListClient=true']
    expect(await read('serve', '--port=0', ...gates, '--emulated-version', 'kube=1.36')).toMatchObject({
      port: 0,
      bind: '127.0.0.1',
      featureGates: { WatchList: true, ListFromCacheSnapshot: false, WatchListClient: true },
      emulatedVersion: '1.36',
    })
  })

  it('accepts comma-separated and repeated list flags, and does not split file names', async () => {
    const lists = ['--cors', 'https://a.example,https://b.example', '--cors=https://c.example', '--host-name', 'kube']
    expect(await read('serve', ...lists, '--load', 'a,b.yaml', '--load', 'c.yaml')).toMatchObject({
      cors: ['https://a.example', 'https://b.example', 'https://c.example'],
      hostName: ['kube'],
      load: ['a,b.yaml', 'c.yaml'],
    })
  })

  it.each(['--host=::1', '--control', '--no-cors', '--emulatedVersion=1.36', '-v'])(
    'refuses the unknown flag %s',
    async (flag) => {
      expect(await read('serve', flag)).toContain(`unknown option '${flag}'`)
    },
  )

  it.each([
    ['run', '--cluster', 'true'],
    ['run', '--no-tls', 'false'],
    ['explore', 'true'],
  ])('refuses a boolean before the command, in %s %s', async (...args) => {
    expect(await read(...args, '--', 'npm', 'test')).toContain('takes no value')
  })

  it('runs the program true', async () => {
    expect(await read('run', '--', 'true')).toMatchObject({ command: ['true'] })
  })

  it('needs origins after --cors, and allows no foreign origin without it', async () => {
    expect(await read('serve', '--cors')).toContain('argument missing')
    expect(portOptions((await read('serve')) as ServerFlags)).not.toHaveProperty('cors')
  })

  it.each([
    [[], 'loopback'],
    [['--control-from', 'anyone'], 'anyone'],
    [['--no-control'], 'off'],
  ])('reads %j as the option control: %s', async (args, control) => {
    expect(portOptions((await read('serve', ...args)) as ServerFlags).control).toBe(control)
  })

  it('reads --cors-allowed-origins as CSV, and passes it to serve()', async () => {
    const args = ['//a$,"//b{1,2}$"', '', '//c:'].map((value) => `--cors-allowed-origins=${value}`)
    const flags = (await read('serve', ...args)) as ServerFlags
    expect(portOptions(flags).corsAllowedOrigins).toEqual(['//a$', '//b{1,2}$', '//c:'])
  })

  it('accepts an expanded glob and --allow-privileged with or without a value', async () => {
    const flags = await read('serve', '--load', 'a', 'b', '--load', '-', '--allow-privileged=false')
    expect(flags).toMatchObject({ load: ['a', 'b', '-'], allowPrivileged: false })
    expect(await read('run', '--allow-privileged', '--load', 'a', 'make')).toMatchObject({
      allowPrivileged: true,
      command: ['make'],
    })
  })

  it('accepts watch cache tuning options by name', async () => {
    const values = [
      '--tuning',
      'blockTimeout=300,eagerProgress=true,history.capacity=50',
      '--tuning=history.lowerBoundCapacity=10',
    ]
    expect(await read('serve', ...values)).toMatchObject({
      tuning: { blockTimeout: 300, eagerProgress: true, history: { capacity: 50, lowerBoundCapacity: 10 } },
    })
  })

  it('accepts the URLs of webhook services', async () => {
    expect(await read('serve', '--webhook-service', 'a/b=https://127.0.0.1:1,c/d=http://e')).toMatchObject({
      webhookService: { 'a/b': 'https://127.0.0.1:1', 'c/d': 'http://e' },
    })
  })

  it("passes a command's own flags through", async () => {
    expect(await read('run', '--controllers', 'namespace', '--', 'npm', 'test', '--port', '1')).toMatchObject({
      command: ['npm', 'test', '--port', '1'],
      controllers: ['namespace'],
      port: 0,
      tls: true,
    })
    expect(await read('run', '--no-tls', 'make', '--version')).toMatchObject({
      command: ['make', '--version'],
      tls: false,
    })
    expect(await read('run')).toContain("missing required argument 'command'")
  })

  it.each([
    [['--port', '0x10'], 'from 0 to 65535'],
    [['--port', '65536'], 'from 0 to 65535'],
    [['--port', ''], 'from 0 to 65535'],
    [['--port', '80.5'], 'from 0 to 65535'],
    [['--feature-gates', 'WatchList=yes'], 'strconv.ParseBool: parsing "yes": invalid syntax'],
    [['--tuning', 'blockTimeout'], 'Expected name=number or name=true, got blockTimeout'],
    [['--webhook-service', 'a=http://b'], 'Expected namespace/name=https://host:port, got a=http://b'],
    [['--control-from', 'me'], 'Allowed choices are loopback, anyone'],
    [['--cors-allowed-origins', '//a$,.*'], 'both ends of the host, such as //localhost(:|$), got ".*"'],
    [['--prot', '1'], "unknown option '--prot'"],
    [['there'], 'too many arguments'],
  ])('refuses %j', async (args, why) => {
    expect(await read('serve', ...args)).toContain(why)
  })

  it('prints its version from any subcommand, and starts nothing', async () => {
    expect(await read('--version')).toMatch(/^\d+\.\d+\.\d+\n$/)
    expect(await read('serve', '--port', '0', '--version')).toMatch(/^\d+\.\d+\.\d+\n$/)
  })

  it('lets other flags override the preset, in either order', async () => {
    expect(await read('serve', '--preset', 'kind')).toMatchObject({ preset: 'kind', authorizationMode: 'RBAC' })
    for (const args of [
      ['--preset=kind', '--authorization-mode=AlwaysAllow'],
      ['--authorization-mode=AlwaysAllow', '--preset=kind'],
    ]) {
      expect(await read('run', ...args, 'make')).toMatchObject({ authorizationMode: 'AlwaysAllow' })
    }
    expect(await read('serve')).not.toHaveProperty('tls')
    expect(await read('serve', '--preset', 'k3d')).toContain('Allowed choices are kind')
  })

  it.each(['serve', 'run'])('groups every flag in the help of %s, with the common ones first', async (command) => {
    const help = (await read(command, '--help')) as string
    const flagsIn = (text: string): string[] => text.match(/(?<=^ {2}(-\w, )?)--[\w-]+/gm) ?? []
    expect(flagsIn(help).slice(0, 3)).toEqual(['--preset', '--cluster', '--load'])
    expect(flagsIn(help.slice(help.indexOf('\nOptions:')))).toEqual(['--version', '--help'])
  })

  it.each(['serve', 'run'])('shows three valid examples in the help of %s', async (command) => {
    const help = ((await read(command, '--help')) as string).replaceAll('\\\n', '')
    const examples = help.match(/(?<=^ {2}freshread ).*/gm)!
    expect(examples).toHaveLength(3)
    for (const example of examples) expect(await read(...example.split(/ +/))).toHaveProperty('port')
  })

  it.each([
    [[], 'http', undefined, 'kubectl --server http://a get namespaces'],
    [['--preset=kind', '--no-tls'], 'http', undefined, 'kubectl --server http://a get namespaces'],
    [['--tls'], 'https', undefined, 'add --kubeconfig FILE'],
    [['--token-auth-file=t'], 'https', undefined, 'add --kubeconfig FILE'],
    [['--token-auth-file=t'], 'https', 'k', 'kubectl --kubeconfig k get namespaces'],
    [['--token-auth-file=t', '--no-tls'], 'http', undefined, 'only over TLS'],
    [['--token-auth-file=t', '--no-tls'], 'http', 'k', 'only over TLS'],
  ])('suggests only a kubectl command that works with %j', async (args, scheme, kubeconfig, hint) => {
    expect(kubectlHint((await read('serve', ...args)) as ServerFlags, `${scheme}://a`, kubeconfig)).toContain(hint)
  })

  it('warns that the preset admits anyone if it has no TLS', async () => {
    const args = ['serve', '--preset=kind', '--bind=::', '--no-control']
    expect(exposureWarning((await read(...args)) as ServerFlags)).toBeUndefined()
    expect(exposureWarning((await read(...args, '--no-tls')) as ServerFlags)).toContain('Anyone who can reach ::')
  })

  it('warns if the server is exposed to other origins or machines', async () => {
    const open = async (...args: string[]): Promise<string | undefined> =>
      exposureWarning((await read('serve', ...args)) as ServerFlags)
    expect(await open()).toBeUndefined()
    expect(await open('--bind', 'localhost')).toBeUndefined()
    expect(await open('--cors-allowed-origins', '//a$')).toBe('Web pages from origins that match //a$ can use the API.')
    expect(await open('--cors', '*')).toBe('Web pages from any origin can use the API.')
    expect(await open('--bind', '0.0.0.0', '--etcd', 'http://10.0.0.1:2379')).toBe(
      'Anyone who can reach 0.0.0.0 can read and write all objects in http://10.0.0.1:2379 without credentials.\n' +
        'The control routes are reachable from this machine only.',
    )
    expect(await open('--bind', '::', '--control-from', 'anyone')).toContain('reachable from any machine')
    expect(await open('--bind', '::', '--no-control')).not.toContain('control')
    const guarded = ['--bind', '::', '--no-control', '--authorization-mode', 'RBAC', '--token-auth-file', 'tokens.csv']
    expect(await open(...guarded)).toBeUndefined()
    const tokensAlone = ['--bind', '::', '--no-control', '--token-auth-file', 'tokens.csv']
    expect(await open(...tokensAlone)).toBeUndefined()
    expect(await open(...tokensAlone, '--anonymous-auth=true')).toContain('without credentials')
  })
})

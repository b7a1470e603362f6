import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { request } from 'node:https'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { widgetDefinition, WIDGETS } from '../../../../test/support/widgets.ts'
import { kubeconfigFor } from '../hosts/kubeconfig.ts'
import { setUpInCluster } from './in-cluster.ts'
import { writeKubeconfig } from './kubeconfig-file.ts'
import { writeServiceAccount } from './service-account.ts'

const main = ['--conditions=@freshread/source', new URL('main.ts', import.meta.url).pathname]

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'freshread-test-'))
})
afterAll(() => rm(folder, { recursive: true }))

interface Ended {
  readonly code: number | string | null | undefined
  readonly stdout: string
  readonly stderr: string
}

const freshread = (...args: string[]): Promise<Ended> =>
  new Promise((resolve) => {
    execFile(process.execPath, [...main, ...args], (error, stdout, stderr) => {
      resolve({ code: error === null ? 0 : error.code, stdout, stderr })
    })
  })

async function dockerHealthCheck(port: number): Promise<unknown> {
  const dockerfile = await readFile(new URL('../../../../Dockerfile', import.meta.url), 'utf8')
  const [, ...args] = JSON.parse(/^HEALTHCHECK .*? CMD (.*)$/m.exec(dockerfile)![1]!) as string[]
  const env = { FRESHREAD_HEALTH_ADDRESS: `127.0.0.1:${port}` }
  return new Promise((resolve) => spawn(process.execPath, args, { env }).once('exit', resolve))
}

describe('freshread serve', { timeout: 60_000 }, () => {
  it('quotes the path in the kubectl command that it prints', async () => {
    const file = join(folder, 'my config')
    const child = spawn(process.execPath, [...main, 'serve', '--port=0', '--kubeconfig', file])
    const [line] = await once(createInterface(child.stdout), 'line')
    child.kill()
    await once(child, 'exit')
    expect(line).toContain(`(kubectl --kubeconfig '${file}' get namespaces)`)
  })

  it('reports readiness as JSON, writes a kubeconfig, and removes it on exit', async () => {
    const file = join(folder, 'kubeconfig')
    const objects = join(folder, 'objects.yaml')
    const crd = JSON.stringify(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true }))
    await writeFile(objects, `---\n{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }\n---\n${crd}`)
    const args = ['serve', '--port=0', '--client-certificate', '--json', '--kubeconfig', file, '--load', '-']
    const child = spawn(process.execPath, [...main, ...args], { stdio: ['pipe', 'pipe', 'inherit'] })
    child.stdin.end(await readFile(objects))
    const ended = new Promise((resolve) => child.once('exit', resolve))
    const line = await new Promise<string>((resolve) => createInterface(child.stdout).once('line', resolve))
    expect(JSON.parse(line)).toMatchObject({
      url: expect.stringMatching(/^https:\/\/127\.0\.0\.1:\d+$/),
      pid: child.pid,
      kubeconfig: file,
    })
    const config = new KubeConfig()
    config.loadFromFile(file)
    const client = config.makeApiClient(CoreV1Api)
    expect((await client.readNamespace({ name: 'shop' })).metadata?.name).toBe('shop')
    // The documented nesting limit, which needs more stack than Node's main thread has.
    const { url, ca } = JSON.parse(line)
    for (const [leaf, status] of [
      [1, 201],
      [2, 200],
    ]) {
      const spec = '{"a":'.repeat(9990) + leaf + '}'.repeat(9990)
      const headers = { 'content-type': 'application/apply-patch+yaml' }
      const sent = request(`${url}${WIDGETS}/a?fieldManager=test`, { method: 'PATCH', headers, ca })
      sent.end(`{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"},"spec":${spec}}`)
      expect((await once(sent, 'response'))[0].resume().statusCode).toBe(status)
    }
    const { token, certData } = config.getCurrentUser()!
    const { data } = await client.readNamespacedConfigMap({
      namespace: 'kube-system',
      name: 'extension-apiserver-authentication',
    })
    expect([token, atob(certData!)]).toEqual([undefined, expect.stringContaining(data!['client-ca-file']!)])
    const { port } = JSON.parse(line) as { port: number }
    expect(await dockerHealthCheck(port)).toBe(0)
    child.kill('SIGHUP')
    expect(await ended).toBe(0)
    expect(existsSync(file)).toBe(false)
  })

  it('prints an error on one line', async () => {
    const words = join(folder, 'words.txt')
    await writeFile(words, 'my secret')
    expect(await freshread('serve', '--port=0', '--load', words)).toEqual({
      code: 2,
      stdout: '',
      stderr: `freshread: load: file://${words}: expected a Kubernetes object, got a string\nNothing was loaded.\n`,
    })
  })

  it.each([
    [['--preset=kind'], /^Your browser will warn about the dashboard's certificate.*--no-tls\.\n$/s],
    [['--client-certificate'], /^Your browser will warn about the dashboard's certificate.*proceed\.\n$/s],
    [['--preset=kind', '--no-tls'], /^$/],
    [['--tls', '--no-control'], /^$/],
    [['--tls', '--json'], /^$/],
  ])(
    "with %j, mentions the browser's certificate warning only if it prints an HTTPS dashboard link",
    async (flags, notice) => {
      const child = spawn(process.execPath, [...main, 'serve', '--port=0', ...flags])
      child.stdout.once('data', () => child.kill())
      expect(await text(child.stderr)).toMatch(notice)
    },
  )
})

describe('freshread run', { timeout: 60_000 }, () => {
  it.each([
    [[], 403],
    [['--authorization-mode', 'AlwaysAllow'], 401],
    [['--authorization-mode', 'AlwaysAllow', '--anonymous-auth=true'], 200],
    [['--authorization-mode', 'AlwaysAllow', '--no-tls'], 200],
    [['--no-tls'], 200],
  ])('with --preset kind %j, returns %d without credentials and 401 for a wrong token', async (flags, status) => {
    const program = `
      const url = process.env.FRESHREAD_URL + '/apis/apps/v1/namespaces/kube-system/deployments/coredns'
      const wrong = await fetch(url, { headers: { authorization: 'Bearer wrong' } })
      console.log((await fetch(url)).status + ' ' + wrong.status)`
    const command = [process.execPath, '--input-type=module', '--eval', program]
    const { stdout } = await freshread('run', '--preset', 'kind', ...flags, '--', ...command)
    expect(stdout).toBe(`${status} 401\n`)
  })

  it("runs a command against the server, and exits with the command's exit code", async () => {
    const program = `
      const core = await import('node:fs/promises')
      const { KUBECONFIG, FRESHREAD_URL } = process.env
      const response = await fetch(FRESHREAD_URL + '/_freshread/freeze', { method: 'POST' })
      const config = await core.readFile(KUBECONFIG, 'utf8')
      console.log(response.status, config.includes(FRESHREAD_URL), process.argv[1] === 'two words', KUBECONFIG)
      process.exit(process.env.KUBERNETES_SERVICE_HOST ? 1 : 7)`
    const { code, stdout, stderr } = await freshread(
      'run',
      '--',
      process.execPath,
      '--input-type=module',
      '--eval',
      program,
      'two words',
    )
    expect([code, stdout]).toEqual([7, expect.stringMatching(/^200 true true \//)])
    expect(existsSync(stdout.trim().split(' ')[3]!)).toBe(false)
    expect(stderr).not.toContain('freshread:')
  })

  it("selects the namespace of --service-account in the command's kubeconfig", async () => {
    const objects = join(folder, 'account.yaml')
    await writeFile(
      objects,
      `---\n{ apiVersion: v1, kind: Namespace, metadata: { name: ops } }
---\n{ apiVersion: v1, kind: ServiceAccount, metadata: { name: x, namespace: ops } }`,
    )
    const flags = ['--load', objects, '--service-account', 'ops/x']
    const { stdout } = await freshread('run', ...flags, 'sh', '-c', 'cat "$KUBECONFIG"')
    const config = new KubeConfig()
    config.loadFromString(stdout)
    expect(config.getContextObject(config.currentContext)?.namespace).toBe('ops')
  })

  it.each([
    [[], 403],
    [['--authorization-mode', 'AlwaysAllow'], 200],
  ])(
    '--service-account with %j gives an account without a Role %i, and FRESHREAD_URL stays the admin',
    async (flags, status) => {
      const objects = join(folder, `account-${status}.yaml`)
      await writeFile(objects, '{ apiVersion: v1, kind: ServiceAccount, metadata: { name: x, namespace: ops } }')
      const script = `
      const { KUBECONFIG, FRESHREAD_URL } = process.env
      const [, token] = /token: "?([\\w.-]+)/.exec(fs.readFileSync(KUBECONFIG, 'utf8'))
      for (const headers of [{ authorization: 'Bearer ' + token }, {}])
        console.log(String((await fetch(FRESHREAD_URL + '/api/v1/secrets', { headers })).status))`

      const result = await freshread(
        'run',
        '--load',
        objects,
        '--service-account',
        'ops/x',
        ...flags,
        process.execPath,
        '-e',
        script,
      )

      expect(result).toMatchObject({ stdout: `${status}\n200\n`, stderr: '' })
    },
  )

  it('warns that --service-account has no effect on kubectl with --no-tls', async () => {
    const objects = join(folder, 'account-plain.yaml')
    await writeFile(objects, '{ apiVersion: v1, kind: ServiceAccount, metadata: { name: x, namespace: ops } }')

    const { stderr } = await freshread('run', '--load', objects, '--service-account', 'ops/x', '--no-tls', 'true')

    expect(stderr).toContain('kubectl sends no token')
  })

  it("uses a shell's exit codes if the command is missing or killed", async () => {
    const [missing, killed] = await Promise.all([
      freshread('run', '--no-tls', 'no-such-command'),
      freshread('run', '--no-tls', 'sh', '-c', 'kill -9 $$'),
    ])
    expect(missing).toMatchObject({ code: 127, stderr: 'freshread: no-such-command: command not found\n' })
    expect(killed.code).toBe(137)
  })
})

describe('files for clients', () => {
  it('a kubeconfig overwrites only an empty or leftover file, and is removed only if unchanged', async () => {
    const file = join(folder, 'config')
    await writeFile(file, 'mine')
    await expect(writeKubeconfig(file, 'a: 1\n')).rejects.toThrow(`refusing to overwrite ${file}`)
    expect(await readFile(file, 'utf8')).toBe('mine')
    await expect(writeKubeconfig('/dev/null', 'a: 1\n')).rejects.toThrow('refusing to overwrite /dev/null')
    await expect(writeKubeconfig(join(folder, 'none/config'), 'a: 1\n')).rejects.toThrow('--kubeconfig: ENOENT')
    await writeFile(file, '')
    await writeKubeconfig(file, kubeconfigFor({ url: 'https://old.test', token: 'old' }))
    const remove = await writeKubeconfig(file, 'a: 2\n')
    expect(await readFile(file, 'utf8')).toMatch(/\na: 2\n$/)
    await writeFile(file, 'changed')
    await remove()
    expect(await readFile(file, 'utf8')).toBe('changed')
  })

  it('a kubeconfig that kubectl has edited is updated and keeps the edits', async () => {
    const file = join(folder, 'edited')
    const old = kubeconfigFor({ url: 'https://old.test', token: 'old' })
    await writeFile(file, old.replace('cluster: freshread', 'cluster: freshread\n    namespace: shop'))
    const remove = await writeKubeconfig(file, kubeconfigFor({ url: 'https://new.test', token: 'new' }))
    await remove()
    const config = new KubeConfig()
    config.loadFromFile(file)
    expect(config).toMatchObject({
      clusters: [{ server: 'https://new.test' }],
      users: [{ token: 'new' }],
      contexts: [{ namespace: 'shop' }],
    })
    await writeFile(file, old.replace('clusters:', 'clusters:\n- name: production'))
    await expect(writeKubeconfig(file, old)).rejects.toThrow('refusing to overwrite')
  })

  it('an edited kubeconfig gains the context of the preset only once', async () => {
    const file = join(folder, 'edited-kind')
    await writeFile(file, kubeconfigFor({ url: 'https://old.test', token: 'old' }))
    const fresh = kubeconfigFor({ url: 'https://new.test', token: 'new', preset: 'kind' })
    await writeKubeconfig(file, fresh)
    await writeKubeconfig(file, fresh)
    const config = new KubeConfig()
    config.loadFromFile(file)
    const references = { cluster: 'kind-kind', user: 'kind-kind' }
    expect(config).toMatchObject({
      contexts: [
        { name: 'freshread', ...references },
        { name: 'kind-kind', ...references },
      ],
      users: [{ name: 'kind-kind', token: 'new' }],
    })
  })

  it("a real kind cluster's kubeconfig is not overwritten", async () => {
    const file = join(folder, 'real-kind')
    await writeFile(file, 'clusters:\n- name: kind-kind\n  cluster: { server: "https://old.test" }\n')
    const fresh = kubeconfigFor({ url: 'https://new.test', token: 'new', preset: 'kind' })
    await expect(writeKubeconfig(file, fresh)).rejects.toThrow('refusing to overwrite')
  })

  it('a concurrent run gets a warning, and no KUBERNETES_SERVICE_HOST', async () => {
    using warn = vi.spyOn(console, 'error').mockReturnValue()
    const setUp = (url: string) => setUpInCluster(url, { token: 't', ca: 'c', namespace: 'n' }, join(folder, 'pod'))
    expect((await setUp('https://[::1]:1')).env).toEqual({
      KUBERNETES_SERVICE_HOST: '::1',
      KUBERNETES_SERVICE_PORT: '1',
    })
    expect(await setUp('https://[::1]:2')).toStrictEqual({
      env: { KUBERNETES_SERVICE_HOST: undefined, KUBERNETES_SERVICE_PORT: undefined },
    })
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('another run'))
  })

  it("a service account's three files are written and later removed", async () => {
    const account = join(folder, 'secrets/kubernetes.io/serviceaccount')
    const remove = await writeServiceAccount({ token: 't', ca: 'c', namespace: 'n' }, account)
    const read = (name: string): Promise<string> => readFile(join(account, name), 'utf8')
    expect(await Promise.all(['token', 'ca.crt', 'namespace'].map(read))).toEqual(['t', 'c', 'n'])
    await expect(writeServiceAccount({ token: 'u', ca: 'c', namespace: 'n' }, account)).rejects.toThrow('EEXIST')
    expect(await read('token')).toBe('t')
    await remove()
    expect(existsSync(join(folder, 'secrets'))).toBe(false)
  })
})

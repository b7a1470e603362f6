import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'

const images = { app: { files: { '/etc/app.conf': 'port = 8080\n' } }, missing: { pullError: 'not found' } }
const server = createKubeServer({ cluster: { images } })
await server.load(`
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 0
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: app }] }
---
apiVersion: v1
kind: Pod
metadata: { name: worker }
spec: { containers: [{ name: main, image: app }, { name: sidecar, image: app }] }
`)
await server.cluster.settled()
const served = await serve({ server, port: 0 })
const home = mkdtempSync(join(tmpdir(), 'freshread-'))
const kubeconfig = join(home, 'kubeconfig')
writeFileSync(kubeconfig, served.kubeconfig)

afterAll(async () => {
  await served.close()
  await server.close()
  rmSync(home, { recursive: true })
})

/** Runs the program, and returns the rows that it prints. */
async function run(...args: string[]): Promise<string[][]> {
  const program = ['--conditions=@freshread/source', join(import.meta.dirname, 'main.ts')]
  const env = { HOME: home, KUBECONFIG: kubeconfig }
  const { stdout } = await promisify(execFile)(process.execPath, [...program, ...args], { cwd: home, env })
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t'))
}

it('lists the contexts', async () => {
  expect(await run('contexts')).toEqual([
    ['CURRENT', 'NAME', 'SERVER', 'NAMESPACE'],
    ['*', 'freshread', served.url, 'default'],
  ])
})

it('resolves a short name through discovery', async () => {
  expect(await run('get', 'deploy')).toEqual([
    ['NAME', 'READY', 'UP-TO-DATE', 'AVAILABLE', 'AGE'],
    ['web', '0/0', '0', '0', expect.any(String)],
  ])
})

it('uses the given namespace', async () => {
  expect(await run('-n', 'kube-system', 'get', 'deploy')).toEqual([['NAME', 'READY', 'UP-TO-DATE', 'AVAILABLE', 'AGE']])
})

it("prints the sum of each pod's containers", async () => {
  await server.cluster.setPodUsage('worker', { container: 'main', cpu: '100400000n', memory: '1Gi' })
  await server.cluster.setPodUsage('worker', { container: 'sidecar', cpu: '200m', memory: '10300Ki' })
  expect(await run('top')).toEqual([
    ['NAME', 'CPU', 'MEMORY'],
    ['worker', '300m', '1034Mi'],
  ])
})

it('copies a file from a pod', async () => {
  await run('cp', 'worker:/etc/app.conf', 'copy.conf')
  expect(readFileSync(join(home, 'copy.conf'), 'utf8')).toBe('port = 8080\n')
})

it.each([
  ['get', 'pods'],
  ['top'],
  ['cp', 'worker:/etc/app.conf', 'unreachable.conf'],
  ['deploy', 'shop', 'unreachable.yaml'],
])('%s does not wait for an unreachable server', async (...args) => {
  const stopped = await serve({ port: 0 })
  await stopped.close()
  writeFileSync(join(home, 'unreachable.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }')
  writeFileSync(kubeconfig, stopped.kubeconfig)
  onTestFinished(() => writeFileSync(kubeconfig, served.kubeconfig))

  const error = await run(...args).catch((reason: unknown) => reason)

  expect(error).toMatchObject({ code: 1, stderr: expect.stringContaining('ECONNREFUSED') })
  // A call that waits for the server warns after five seconds, and ends with the program's timeout.
  expect(error).toMatchObject({ stderr: expect.not.stringMatching(/FreshRead:|timed out/i) })
})

it('fails for an unknown resource', async () => {
  await expect(run('get', 'typo')).rejects.toMatchObject({ code: 1, stderr: 'The server has no resource "typo"\n' })
})

it.each([
  ['contexts', 'extra'],
  ['get', 'pods', 'extra'],
  ['top', 'extra'],
  ['cp', 'worker:/etc/app.conf', 'first.conf', 'extra'],
])('refuses an extra argument of %s', async (...args) => {
  await expect(run(...args)).rejects.toMatchObject({ stderr: expect.stringContaining('Unexpected argument "extra"') })
})

it("prints other people's text without its control characters", async () => {
  const metadata = { name: 'forged', namespace: 'kube-public' }
  const involvedObject = { kind: 'Pod', ...metadata }
  await server.load({ apiVersion: 'v1', kind: 'Event', metadata, involvedObject, message: 'a\u001B[2J\tb' })
  const [, row] = await run('-n', 'kube-public', 'get', 'events')
  expect(row?.at(-1)).toBe('a [2J b')
})

describe('deploy', () => {
  const settings = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings } }'
  const deployment = (image: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec: { containers: [{ name: shop, image: ${image} }] }`
  const job = (script: string): string => `
apiVersion: batch/v1
kind: Job
metadata: { name: migrate }
spec:
  backoffLimit: 0
  template:
    spec: { restartPolicy: Never, containers: [{ name: main, image: app, command: [sh, -c, ${script}] }] }`

  /** Deploys the documents to a namespace of their own, and returns the lines that the program prints. */
  async function deploy(namespace: string, documents: string[], ...args: string[]): Promise<string[]> {
    await server.load({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
    await server.cluster.settled()
    writeFileSync(join(home, 'shop.yaml'), documents.join('\n---\n'))
    return (await run('-n', namespace, 'deploy', 'shop', 'shop.yaml', ...args)).map((row) => row.join(' '))
  }

  it('applies the manifests, and waits for the workloads', async () => {
    const lines = await deploy('new', [settings, deployment('app'), job('sleep 3')])
    expect(lines.filter((line) => line.startsWith('create '))).toEqual([
      'create ConfigMap/settings',
      'create Deployment/shop',
      'create Job/migrate',
    ])
    expect(lines).toContainEqual(expect.stringMatching(/^[12] of 3 objects ready; .*Job\/migrate \(pods: 1 active/))
    expect(lines.slice(-2)).toEqual(['3 of 3 objects ready', 'Deployed shop'])
  })

  it('shows the diff of an update, and prunes', async () => {
    await deploy('update', [settings, deployment('app:1')])
    const lines = await deploy('update', [deployment('app:2')])
    expect(lines).toContainEqual(expect.stringMatching(/^-.* image: app:1$/))
    expect(lines).toContainEqual(expect.stringMatching(/^\+.* image: app:2$/))
    expect(lines).toContain('prune ConfigMap/settings')
    expect((await fetch(`${served.url}/api/v1/namespaces/update/configmaps/settings`)).status).toBe(404)
  })

  it('prints the cause of a failed Job', async () => {
    await expect(deploy('failure', [job('exit 3')])).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/Pod failure\/migrate-\w+: container main exited with code 3\n$/),
    })
  })

  it('prints the cause of a timeout', async () => {
    // The simulated cluster also reports the stuck pod.
    vi.spyOn(console, 'warn').mockReturnValue()
    await expect(deploy('timeout', [deployment('missing')], '--timeout', '4')).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^Timed out after 4000 ms .* Pod timeout\/shop-.*Failed to pull image "missing"/),
    })
  })

  it('keeps the old Deployment if its renamed successor fails', async () => {
    vi.spyOn(console, 'warn').mockReturnValue()
    await deploy('renamed', [deployment('app')])
    const renamed = deployment('missing').replaceAll('shop', 'store')
    await expect(deploy('renamed', [renamed], '--timeout', '1')).rejects.toMatchObject({ code: 1 })
    expect((await fetch(`${served.url}/apis/apps/v1/namespaces/renamed/deployments/shop`)).status).toBe(200)
    // Otherwise the simulated cluster would report the stuck pod during a later test.
    await deploy('renamed', [deployment('app')])
  })

  it("applies nothing if the server would reject a change to kubectl's object", async () => {
    await deploy('selector', [job('exit 0')])
    await fetch(`${served.url}/apis/apps/v1/namespaces/selector/deployments?fieldManager=kubectl-client-side-apply`, {
      method: 'POST',
      headers: { 'content-type': 'application/yaml' },
      body: deployment('app'),
    })
    const changed = deployment('app').replaceAll('app: shop', 'app: store')
    await expect(deploy('selector', [settings, changed])).rejects.toMatchObject({
      stderr: expect.stringMatching(/Nothing was applied.*\nDeployment\/shop: .*field is immutable/),
    })
    expect((await fetch(`${served.url}/api/v1/namespaces/selector/configmaps/settings`)).status).toBe(404)
  })

  it('prunes nothing if the shell expands a pattern to several files', async () => {
    const other = settings.replace('settings', 'other')
    await deploy('pattern', [settings, other])
    writeFileSync(join(home, 'other.yaml'), other)
    await expect(deploy('pattern', [settings], 'other.yaml')).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Unexpected argument "other.yaml"'),
    })
    expect((await fetch(`${served.url}/api/v1/namespaces/pattern/configmaps/other`)).status).toBe(200)
  })

  it.each(['--namespace', '--context'])('does not take an empty %s for the default', async (flag) => {
    await expect(deploy('empty', [settings], flag, '')).rejects.toMatchObject({ stderr: `${flag} must not be empty\n` })
  })

  it('applies nothing if the file repeats a key', async () => {
    const repeated = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { b: c }\ndata: { d: e }'
    await expect(deploy('repeated', [repeated])).rejects.toMatchObject({ stderr: expect.stringContaining('line 5') })
    expect((await fetch(`${served.url}/api/v1/namespaces/repeated/configmaps/a`)).status).toBe(404)
  })

  it('applies nothing if the file has a misspelled field', async () => {
    const misspelled = deployment('app').replace('image:', 'envs: [], image:')
    await expect(deploy('typo', [settings, misspelled])).rejects.toMatchObject({
      stderr: expect.stringContaining('envs'),
    })
    expect((await fetch(`${served.url}/api/v1/namespaces/typo/configmaps/settings`)).status).toBe(404)
  })

  it('rejects an invalid timeout', async () => {
    await expect(deploy('invalid', [settings], '--timeout', '5m')).rejects.toMatchObject({
      stderr: '--timeout must be a number of seconds above 0, got "5m"\n',
    })
  })
})

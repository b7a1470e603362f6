// Runs docs/everyday-tasks.md, and checks what each task has done to the cluster.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { format } from 'node:util'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { KubeClient } from '../../packages/client/src/index.ts'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { type KubeServer, createKubeServer } from '../../packages/mock-server/src/index.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'

const PAGE = 'docs/everyday-tasks.md'
const NAMESPACE = 'freshread-tasks'

/** Returns the page's samples as one program, with a call of the global `afterTask(heading)` after each sample. */
function programWithChecks(): string {
  const { line, code } = samplesOf(PAGE)[0]!
  const program = `${'\n'.repeat(line - 1)}${code}`.split('\n')
  let heading: string | undefined
  for (const [index, text] of readFileSync(join(ROOT, PAGE), 'utf8').split('\n').entries()) {
    if (text.startsWith('## ')) heading = text.slice(3)
    if (text === '```' && heading) program[index] = `await afterTask(${JSON.stringify(heading)})`
  }
  return program.join('\n')
}

function clientOf(server: KubeServer) {
  return new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
}

/** The check to run after each task, by heading. Some checks also add data that the next task must preserve. */
function checksFor(server: KubeServer, printed: readonly string[]): Record<string, () => Promise<void>> {
  const kube = clientOf(server)
  const secrets = kube.resource('v1', 'secrets', { namespace: NAMESPACE })
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: NAMESPACE })
  const web = () => deployments.get('web')
  const pods = async (labelSelector = 'app=web') => {
    await server.cluster.settled()
    return (await kube.resource('v1', 'pods', { namespace: NAMESPACE }).list({ labelSelector }).all()).items
  }
  const uidsOfPods = async () => (await pods()).map(({ metadata }) => metadata?.uid)
  const before = { password: '', uid: '', pods: [] as unknown[] }
  return {
    async 'Provision a namespace'() {
      expect(await server.dump('resourcequotas')).toMatchObject([{ metadata: { namespace: NAMESPACE } }])
    },
    async 'Create unless it exists'() {
      before.password = (await secrets.patch('database', { stringData: { user: 'shop' } })).data!['password']!
      expect(atob(before.password)).toHaveLength(36)
    },
    async 'Create or replace'() {
      const settings = await kube.resource('v1', 'configmaps', { namespace: NAMESPACE }).get('settings')
      expect(settings.data).toEqual({ theme: 'dark' })
    },
    async Deploy() {
      expect((await web()).status?.readyReplicas).toBe(1)
    },
    async Scale() {
      expect((await web()).spec.replicas).toBe(3)
    },
    async 'Change an image'() {
      expect((await web()).status).toMatchObject({ replicas: 3, updatedReplicas: 3 })
      expect((await pods())[0]?.spec?.containers).toMatchObject([{ image: 'nginx:1.29', envFrom: [{}] }])
      before.pods = await uidsOfPods()
    },
    async 'Rotate a Secret'() {
      const { data } = await secrets.get('database')
      expect(data?.['password']).not.toBe(before.password)
      expect(data?.['user']).toBe(btoa('shop'))
      expect((await uidsOfPods()).filter((uid) => !before.pods.includes(uid))).toHaveLength(3)
      await deployments.patch('web', { metadata: { labels: { canary: 'true', team: 'a' } } })
    },
    async 'Add or remove a label'() {
      expect((await web()).metadata?.labels).toEqual({ tier: 'front', team: 'a' })
      // Add latency, so that all writers of the next task read before any of them writes.
      server.control.latency(50, { resource: 'configmaps' })
    },
    async 'Update under contention'() {
      server.control.clearFaults()
      expect(server.journal.writes({ resource: 'configmaps', name: 'access', status: 409 })).not.toEqual([])
      expect(printed.at(-1)).toBe("{ admins: 'ann,bob,eve' }")
    },
    async 'List with selectors'() {
      expect(printed.at(-1)).toBe('3')
    },
    async 'Resize a pod'() {
      expect((await pods())[0]?.spec?.containers[0]?.resources?.requests).toEqual({ cpu: '200m' })
    },
    async 'Add a debug container'() {
      expect((await pods())[0]?.spec?.ephemeralContainers).toMatchObject([{ name: 'debug' }])
    },
    async 'Wait for a state'() {
      expect((await web()).status?.readyReplicas).toBe(3)
    },
    async 'Use a CRD with types'() {
      expect(await server.dump('backups.tasks.example.com')).toMatchObject([{ spec: { keep: 7 } }])
    },
    async 'Run a Job from a CronJob'() {
      expect(server.journal.writes({ verb: 'create', resource: 'jobs' })).toMatchObject([{ status: 201 }])
      await server.cluster.settled()
      expect(await server.dump('cronjobs')).toMatchObject([{ status: { lastSuccessfulTime: expect.any(String) } }])
      before.uid = (await web()).metadata!.uid!
    },
    async 'Stop a workload'() {
      expect((await server.dump('pods')).filter(({ metadata }) => metadata?.labels?.['app'] === 'web')).toEqual([])
    },
    async 'Delete and recreate'() {
      expect((await web()).metadata?.uid).not.toBe(before.uid)
      expect(await pods()).toHaveLength(1)
      server.control.failNext({ status: 403, match: { verb: 'get', resource: 'secrets', name: 'license' } })
    },
    async 'Handle 403 and 404'() {
      expect(printed.at(-1)).toMatch(/^Denied: KubeError: .*secrets\/license/)
    },
    async 'Tear down'() {
      await expect(kube.resource('v1', 'namespaces').get(NAMESPACE)).rejects.toMatchObject({ code: 404 })
      expect(await server.dump('customresourcedefinitions')).toEqual([])
    },
  }
}

test('each task does what its heading says', { timeout: 120_000 }, async () => {
  const { server, kubeconfig, close } = await serve({ port: 0, cluster: { delays: 'realistic' }, journalLimit: 10_000 })
  // The folder is inside examples/, so that the samples can import that package's dependencies.
  const folder = mkdtempSync(join(ROOT, 'examples', '.tasks-'))
  onTestFinished(async () => {
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
    vi.unstubAllGlobals()
    rmSync(folder, { recursive: true })
    await close()
  })
  const printed: string[] = []
  vi.spyOn(console, 'log').mockImplementation((...args) => void printed.push(format(...args)))
  const checks = checksFor(server, printed)
  const tasks: string[] = []
  vi.stubGlobal('afterTask', (heading: string) => {
    tasks.push(heading)
    return checks[heading]?.()
  })
  vi.stubEnv('KUBECONFIG', join(folder, 'kubeconfig'))
  writeFileSync(join(folder, 'kubeconfig'), kubeconfig)
  writeFileSync(join(folder, 'tasks.mjs'), programWithChecks())

  await import(pathToFileURL(join(folder, 'tasks.mjs')).href)

  expect(tasks).toEqual(Object.keys(checks))
})

describe.each(['create', 'patch', 'update'] as const)('after a %s has set a field', (verb) => {
  const theme = (color: string) => ({ metadata: { name: 'theme' }, data: { color } })
  // The server treats an apply and another write as different field managers, even if they have the same name.
  const options = { fieldManager: 'shop-admin' }

  async function start() {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    const configMaps = clientOf(server).resource('v1', 'configmaps', { namespace: 'default' })
    if (verb !== 'create') await configMaps.apply(theme('blue'), options)
    await (verb === 'patch'
      ? configMaps.patch('theme', theme('red'), 'merge', options)
      : configMaps[verb](theme('red'), options))
    return configMaps
  }

  test('an apply of another value fails with 409', async () => {
    await expect((await start()).apply(theme('blue'), options)).rejects.toMatchObject({ code: 409 })
  })

  test('an apply without the field keeps it', async () => {
    expect((await (await start()).apply({ metadata: { name: 'theme' } }, options)).data).toEqual({ color: 'red' })
  })

  test('an apply with force takes it back', async () => {
    expect((await (await start()).apply(theme('blue'), { ...options, force: true })).data).toEqual({ color: 'blue' })
  })
})

describe('an apply undoes a change without a conflict', () => {
  const options = { fieldManager: 'shop-admin' }

  function start() {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    return clientOf(server).resource('v1', 'secrets', { namespace: 'default' })
  }

  test('that has removed a field', async () => {
    const secrets = start()
    const secret = { metadata: { name: 'a', labels: { canary: 'true' } } }
    await secrets.apply(secret, options)
    await secrets.patch('a', { metadata: { labels: { canary: null } } })
    expect((await secrets.apply(secret, options)).metadata?.labels).toEqual({ canary: 'true' })
  })
})

// Checks the samples of the checks in docs/client/existing-code.md. Each race is also run without its cure.
import type { AxiosInstance } from 'axios'
import { describe, expect, onTestFinished, test } from 'vitest'
import { FreshReadSession, attachKubeConfig } from '../../packages/client/src/client-node.ts'
import { KubeCache, KubeClient, type KubeObject } from '../../packages/client/src/index.ts'
import { type ClientNode, clientNodeVersions } from '../../packages/client/test/support/client-node-versions.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { pod } from '../support/objects.ts'
import { axiosWithSession, startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

interface Program {
  createPage(http: AxiosInstance, render: (items: object[]) => void): (namespace: string) => Promise<void>
  cleanUp(http: AxiosInstance): Promise<void>
  createWorkspace(http: AxiosInstance, name: string, signal: AbortSignal): Promise<void>
  createTable(kube: KubeClient, cache: KubeCache, http: AxiosInstance): (name: string) => Promise<KubeObject[]>
  podTools(
    kubeConfig: object,
    session: FreshReadSession,
  ): {
    watch(signal: AbortSignal): AsyncIterable<object>
    exec(name: string, command: string[]): Promise<object>
    log(name: string): Promise<string>
    metrics(): Promise<object>
  }
}

/** Removes a cure from the page's code. */
type Edit = readonly [cure: string | RegExp, replacement: string]

const PAGE = 'docs/client/existing-code.md'
const THROTTLED = { status: 429, retryAfterSeconds: 1 }
const labels = { app: 'workspace' }

const configMap = (metadata: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata })
const service = (metadata: object) => ({ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 80 }] } })

function importProgram(edit?: Edit): Promise<Program> {
  const { code } = samplesOf(PAGE)[0]!
  if (edit) expect(code).toMatch(edit[0])
  return importSample(
    `${edit ? code.replace(...edit) : code}\nexport { createPage, cleanUp, createWorkspace, podTools, createTable }`,
  )
}

async function start(edit?: Edit) {
  const cluster = await startSampleCluster()
  const { http, session } = await axiosWithSession(cluster.url)
  const nextWait = () => new Promise((resolve) => session.once('wait', resolve))
  return { ...cluster, http, session, nextWait, program: await importProgram(edit) }
}

describe('createPage', () => {
  test.each<[string, number, Edit?]>([
    ['shows the last namespace that was clicked', 0],
    ['shows the older one without the abort', 1, ['latest.abort()', '']],
  ])('%s', async (_, count, edit) => {
    const { server, http, nextWait, program } = await start(edit)
    await server.load(configMap({ name: 'a', namespace: 'prod' }))
    let shown: object[] | undefined
    const open = program.createPage(http, (items) => (shown = items))
    server.control.failNext(THROTTLED)

    await Promise.all([open('prod'), nextWait().then(() => open('staging'))])

    expect(shown).toHaveLength(count)
  })

  test.each(['', '..', 'a/b'])('rejects the namespace %j', async (namespace) => {
    const { http, program } = await start()
    await expect(program.createPage(http, () => {})(namespace)).rejects.toThrow('Invalid namespace')
  })
})

describe('cleanUp', () => {
  test.each<[string, string[], Edit?]>([
    ['spares a workspace that is created during a retried list', ['orphan']],
    ['deletes its Service if it lists the owners first', ['new', 'orphan'], [/(.*const services.*\n)(.*\n)/, '$2$1']],
  ])('%s', async (_, deleted, edit) => {
    const { server, http, nextWait, program } = await start(edit)
    await server.load(service({ name: 'orphan', labels }))
    server.control.failNext({ ...THROTTLED, match: { verb: 'list', resource: 'services' } })
    const workspace = [configMap({ name: 'new', labels }), service({ name: 'new', labels })]

    await Promise.all([program.cleanUp(http), nextWait().then(() => server.load(workspace))])

    expect(server.journal.writes({ verb: 'delete' }).map(({ name }) => name)).toEqual(deleted)
  })

  test.each<[string, boolean, Edit?]>([
    ['spares a Service that a new workspace updates during a retried delete', true],
    ['deletes that Service with only the uid', false, ['{ uid, resourceVersion } }', '{ uid } }']],
  ])('%s', async (_, isKept, edit) => {
    const { server, kube, http, names, nextWait, program } = await start(edit)
    await server.load(service({ name: 'reused', labels }))
    server.control.failNext({ ...THROTTLED, match: { verb: 'delete' } })
    const services = kube.resource('v1', 'services', { namespace: 'default' })
    const reuse = () => services.patch('reused', { metadata: { annotations: { workspace: 'new' } } })

    await Promise.all([program.cleanUp(http), nextWait().then(reuse)])

    expect((await names('services')).includes('reused')).toBe(isKept)
  })

  test("deletes an orphan, spares other people's Services, and can run twice at once", async () => {
    const { server, http, names, program } = await start()
    await server.load([service({ name: 'orphan', labels }), service({ name: 'theirs' })])

    await Promise.all([program.cleanUp(http), program.cleanUp(http)])

    expect(await names('services')).toContain('theirs')
    expect(await names('services')).not.toContain('orphan')
  })
})

describe('createWorkspace', () => {
  const never = new AbortController().signal

  async function withTemplate(edit?: Edit) {
    const started = await start(edit)
    await started.server.load(configMap({ name: 'template' }))
    return started
  }

  test.each<[string, string[], Edit?]>([
    ['creates nothing after its user has left during an outage', []],
    ['creates the workspace if it ignores the signal', ['a'], [/, \{ signal \}\)\s+signal.throwIfAborted\(\)/, ')']],
  ])('%s', async (_, secrets, edit) => {
    const { server, http, names, nextWait, program } = await withTemplate(edit)
    const endOutage = server.control.outage()
    const user = new AbortController()
    const abandoned = Promise.allSettled([program.createWorkspace(http, 'a', user.signal)])
    await nextWait()

    user.abort()
    await endOutage()
    await abandoned

    expect(await names('secrets')).toEqual(secrets)
  })

  test.each<[string, string[], Edit?]>([
    ['finishes if its user leaves after the first write', ['a']],
    ['leaves half a workspace if its writes get the signal', [], ['randomUUID() } }', '$&, { signal }']],
  ])('%s', async (_, secrets, edit) => {
    const { server, http, names, nextWait, program } = await withTemplate(edit)
    server.control.failNext({ ...THROTTLED, match: { resource: 'secrets' } })
    const user = new AbortController()

    await Promise.allSettled([program.createWorkspace(http, 'a', user.signal), nextWait().then(() => user.abort())])

    expect(await names('configmaps')).toContain('a')
    expect(await names('secrets')).toEqual(secrets)
  })

  test('creates one workspace for a double click', async () => {
    const { http, names, program } = await withTemplate()

    const results = await Promise.allSettled([1, 2].map(() => program.createWorkspace(http, 'a', never)))

    expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: { status: 409 } }])
    expect(await names('secrets')).toEqual(['a'])
  })

  test.each([
    ['', 422],
    ['../a', 422],
    ['template', 409],
  ])('changes nothing for the name %j', async (name, status) => {
    const { server, http, program } = await withTemplate()
    const before = await server.dump()

    await expect(program.createWorkspace(http, name, never)).rejects.toMatchObject({ status })

    expect(await server.dump()).toEqual(before)
  })
})

test('the count of sent requests reveals a call that bypasses the session', async () => {
  const { url, server, session } = await start()
  const received = () => server.journal.entries(({ resource }) => Boolean(resource))

  await session.fetch(`${url}/api/v1/pods`)
  expect(received()).toHaveLength(session.stats().sent)

  await (await fetch(`${url}/api/v1/pods`)).text()
  expect(received()).toHaveLength(session.stats().sent + 1)
})

function connectWith(library: ClientNode) {
  const session = new FreshReadSession()
  onTestFinished(() => session.close())
  const kubeConfig = new library.KubeConfig()
  kubeConfig.loadFromFile(process.env['KUBECONFIG']!)
  attachKubeConfig(kubeConfig, session)
  return { session, kubeConfig }
}

describe.each(clientNodeVersions)('with client-node %s', (_, library) => {
  test('withSignal ends a read during an outage', async () => {
    const { server } = await startSampleCluster({ tls: true })
    const { withSignal } = await importSample<{ withSignal: (signal: AbortSignal) => object }>(
      sampleWith(PAGE, 'function withSignal'),
    )
    const { session, kubeConfig } = connectWith(library)
    const user = new AbortController()
    session.once('wait', () => user.abort())
    server.control.outage()

    const reading = kubeConfig
      .makeApiClient(library.CoreV1Api)
      .readNamespacedConfigMap({ namespace: 'default', name: 'a' }, withSignal(user.signal))

    await expect(reading).rejects.toMatchObject({ name: 'AbortError' })
  })

  test('each of podTools outlasts a 429, and rejects a bad name', async () => {
    const { server } = await startSampleCluster({ tls: true, cluster: true })
    await server.load(pod('web'))
    await server.cluster.settled()
    const { session, kubeConfig } = connectWith(library)
    const tools = (await importProgram()).podTools(kubeConfig, session)
    const stop = new AbortController()
    onTestFinished(() => stop.abort())
    const throttled = <T>(call: () => Promise<T>): Promise<T> => {
      server.control.failNext({ ...THROTTLED, match: { resource: 'pods' } })
      return call()
    }

    const event = await throttled(() => tools.watch(stop.signal)[Symbol.asyncIterator]().next())
    expect(event.value).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'web' } } })
    expect(await throttled(() => tools.exec('web', ['echo', 'hi']))).toMatchObject({ exitCode: 0, stdout: 'hi\n' })
    expect(await throttled(() => tools.log('web'))).toBeTypeOf('string')
    expect(await throttled(() => tools.metrics())).toMatchObject({ items: [{ metadata: { name: 'web' } }] })
    expect(server.journal.entries({ status: 429 })).toHaveLength(4)
    for (const name of ['', '..']) {
      await expect(tools.log(name)).rejects.toThrow(TypeError)
      await expect(tools.exec(name, ['echo'])).rejects.toThrow(TypeError)
    }
  })
})

describe('createTable', () => {
  async function startTable(edit?: Edit) {
    const { server, url, http, session, program } = await start(edit)
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    await server.load(['a', 'b', 'c'].map((name) => configMap({ name, namespace: 'default' })))
    const remove = program.createTable(new KubeClient({ baseURL: url, session }), cache, http)
    return { server, remove: async (name: string) => (await remove(name)).map(({ metadata }) => metadata?.name) }
  }

  test('drops a deleted row, although the watch lags and the delete is throttled', async () => {
    const { server, remove } = await startTable()
    await remove('a')
    server.control.lag(200)
    server.control.failNext(THROTTLED)
    expect(await remove('b')).toEqual(['c'])
  })

  test('keeps that row if it reads the store without waiting', async () => {
    const { server, remove } = await startTable(['view.list()', 'view.getSnapshot().items ?? view.list()'])
    await remove('a')
    server.control.freeze()
    expect(await remove('b')).toEqual(['b', 'c'])
  })

  test('rejects a name that would change the URL', async () => {
    await expect((await startTable()).remove('..')).rejects.toThrow('Invalid name')
  })
})

// Checks that each test of docs/client/existing-code.md fails for the code that the page calls wrong.
// scripts/readme.test.ts runs them with the cures.
import { expect, onTestFinished, test } from 'vitest'
import { FreshReadSession, attachKubeConfig } from '../../packages/client/src/client-node.ts'
import { clientNodeVersions } from '../../packages/client/test/support/client-node-versions.ts'
import { samplesOf } from '../../scripts/samples.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

const PAGE = 'docs/client/existing-code.md'
/** The page's program, which exports its tests instead of declaring them. */
const PROGRAM = `
  export const tests = []
  const test = (_title, run) => tests.push(run)
  ${samplesOf(PAGE)[0]!.code.replace(', test }', ' }')}`

test.each([
  ['createPage(http, render)', 0],
  ['findOrphans(list) {', 1],
  ['createWorkspace(http) {', 2],
  ['removeDraft(session, url) {', 3],
])('the test for %s fails without its cure', async (signature, index) => {
  const cure = new RegExp(`^(async )?function ${signature.split('(')[0]}\\(.*?^}$`, 'ms')
  const program = PROGRAM.replace(cure, () => sampleWith(PAGE, `function ${signature}`))
  const { tests } = await importSample<{ tests: (() => Promise<void>)[] }>(program)

  await expect(tests[index]!()).rejects.toMatchObject({ name: 'AssertionError' })
})

test("the clean-up deletes an orphan, spares other people's Services, and can run twice at once", async () => {
  const { url, server, names } = await startSampleCluster()
  const service = (metadata: object) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { ports: [{ port: 80 }] },
  })
  await server.load([service({ name: 'orphan', labels: { app: 'workspace' } }), service({ name: 'theirs' })])

  await importSample(`${PROGRAM}
    const http = axios.create({ baseURL: '${url}' })
    await Promise.all([cleanUp(http), cleanUp(http)])`)

  expect(await names('services')).toContain('theirs')
  expect(await names('services')).not.toContain('orphan')
})

test.each(clientNodeVersions)("withSignal ends client-node %s's create during an outage", async (_, library) => {
  const { server } = await startSampleCluster({ tls: true })
  const { withSignal } = await importSample<{ withSignal: (signal: AbortSignal) => object }>(
    sampleWith(PAGE, 'function withSignal'),
  )
  const session = new FreshReadSession()
  onTestFinished(() => session.close())
  const kubeConfig = new library.KubeConfig()
  kubeConfig.loadFromFile(process.env['KUBECONFIG']!)
  attachKubeConfig(kubeConfig, session)
  const user = new AbortController()
  session.once('wait', () => user.abort())
  server.control.outage()

  const request = { namespace: 'default', body: { metadata: { name: 'a' } } }
  const creating = kubeConfig
    .makeApiClient(library.CoreV1Api)
    .createNamespacedConfigMap(request, withSignal(user.signal))

  await expect(creating).rejects.toMatchObject({ name: 'AbortError' })
})

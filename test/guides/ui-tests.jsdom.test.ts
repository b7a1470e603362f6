// @vitest-environment jsdom
// Runs the recipes of docs/testing/ui-tests.md unchanged. `test/guides/samples.slow.test.ts` only type-checks them, because they
// need a DOM and declare their pages.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { KubeClient } from '../../packages/client/src/index.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../packages/mock-server/src/index.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { PAGES } from './ui-tests-pages.ts'

// The page's first sample is no recipe: it reads the reader's own CRD.
const recipes = samplesOf('docs/testing/ui-tests.md').filter(({ code }) => !code.includes('readFile'))

// Write the samples inside examples/, so that they can import its dependencies.
const folder = mkdtempSync(join(ROOT, 'examples', '.readme-'))
afterAll(() => rmSync(folder, { recursive: true }))

for (const [name, page] of Object.entries(PAGES)) vi.stubGlobal(name, page)

test('the page has five recipes', () => {
  expect(recipes).toHaveLength(5)
})

describe.each(recipes)('the recipe at line $line', async ({ line, code }) => {
  const file = join(folder, `ui-tests-${line}.ts`)
  writeFileSync(file, '\n'.repeat(line - 1) + code)
  await import(file)
})

describe("the recipes' warnings", () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'main', image: 'shop' }] },
  }
  const status = { conditions: [{ type: 'Ready', status: 'False' }] }
  const POD = '/api/v1/namespaces/default/pods/web'

  function start(options?: KubeServerOptions): KubeServer {
    const server = createKubeServer(options)
    onTestFinished(() => server.close())
    return server
  }

  async function readiness(response: Promise<Response>): Promise<string | undefined> {
    const body = (await (await response).json()) as { status: typeof status }
    return body.status.conditions.find(({ type }) => type === 'Ready')?.status
  }

  test('the kubelet undoes a patch of Ready', async () => {
    const server = start({ cluster: true })
    await server.load(pod)
    await server.cluster.settled()
    const headers = { 'content-type': 'application/strategic-merge-patch+json' }
    const patching = server.fetch(`${POD}/status`, { method: 'PATCH', headers, body: JSON.stringify({ status }) })
    expect(await readiness(patching)).toBe('False')
    await server.cluster.settled()
    expect(await readiness(server.fetch(POD))).toBe('True')
  })

  test('a loaded pod keeps its status without a cluster', async () => {
    const server = start()
    await server.load({ ...pod, status })
    expect(await readiness(server.fetch(POD))).toBe('False')
  })

  test('an access review ignores an injected 403', async () => {
    const server = start()
    const resourceAttributes = { verb: 'delete', resource: 'configmaps' }
    server.control.fail({ status: 403, match: resourceAttributes })
    const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
    const reviews = kube.resource('authorization.k8s.io/v1', 'selfsubjectaccessreviews')
    expect((await reviews.create({ spec: { resourceAttributes } })).status?.allowed).toBe(true)
  })
})

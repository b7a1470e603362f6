import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startLanguageServer } from './language-server.ts'

const editor = await startLanguageServer()
afterAll(() => editor.close())

describe('completions', { timeout: 60_000 }, () => {
  const PROJECT = `
    import type { KubeClient, KubeObject } from '@freshread/client'
    interface Kite extends KubeObject {
      spec: { tail: number }
    }
    declare module '@freshread/client' {
      interface CustomKinds { 'editor.test/v1/Kite': Kite }
      interface CustomResources { 'editor.test/v1/kites': Kite }
    }
    declare const kube: KubeClient
    const deployments = kube.resource('apps/v1', 'deployments')
  `
  const deployment = "apiVersion: 'apps/v1', kind: 'Deployment'"
  const service = "apiVersion: 'v1', kind: 'Service'"

  it.each([
    ["kube.resource('¦')", ['v1', 'apps/v1', 'metrics.k8s.io/v1beta1', 'editor.test/v1']],
    ["kube.resource('¦', 'pods')", ['v1', 'apps/v1']],
    ["kube.resource('v1', '¦')", ['pods', 'secrets']],
    ["kube.resource('apps/v1', 'dep¦', { namespace: 'a' })", ['deployments']],
    ["kube.resource('editor.test/v1', '¦')", ['kites']],
    ["kube.kind('¦')", ['v1', 'batch/v1']],
    ["kube.kind('batch/v1', '¦')", ['Job', 'CronJob']],
    ["kube.kind('editor.test/v1', '¦')", ['Kite']],
    ["deployments.patch('a', { ¦ })", ['metadata', 'spec']],
    ["deployments.patch('a', { spec: { ¦ } })", ['replicas', 'paused']],
    ["deployments.patch('a', { spec: { template: { spec: { containers: [{ ¦ }] } } } }, 'strategic')", ['image']],
    ["deployments.patch('a', [{ ¦ }], 'json')", ['op', 'path', 'value']],
    ["deployments.status.patch('a', { status: { ¦ } })", ['readyReplicas']],
    ["deployments.scale.patch('a', { spec: { ¦ } })", ['replicas']],
    [
      `kube.apply({ ${deployment}, spec: { replicas: 1, sel¦ } }, { fieldManager: 'a' }, { fieldManager: 'test' })`,
      ['selector'],
    ],
    [`kube.apply({ ${deployment}, ¦ }, { fieldManager: 'test' })`, ['metadata', 'spec']],
    [`kube.apply({ ${deployment}, spec: { ¦ } }, { fieldManager: 'test' })`, ['replicas', 'template']],
    [
      `kube.apply({ ${deployment}, spec: { template: { spec: { containers: [{ ¦ }] } } } }, { fieldManager: 'test' })`,
      ['image'],
    ],
    [`kube.apply([{ ${deployment} }, { ${service}, spec: { ¦ } }], { fieldManager: 'test' })`, ['ports']],
    [
      `kube.apply([{ ${service}, spec: { po¦ } }, { ${deployment}, spec: { replicas: 1 } }], { fieldManager: 'test' })`,
      ['ports'],
    ],
    [`kube.apply([{ ${service}, spec: { ¦ } }], { fieldManager: 'test' })`, ['ports']],
    ["kube.apply({ apiVersion: 'editor.test/v1', kind: 'Kite', spec: { ¦ } }, { fieldManager: 'test' })", ['tail']],
  ])('in %s include %j', async (call, expected) => {
    expect(await editor.completions(PROJECT + call)).toEqual(expect.arrayContaining(expected))
  })

  it.each([
    ["kube.resource('v1', '¦')", 'deployments'],
    ["kube.resource('v1', '¦')", 'Pod'],
    ["kube.kind('v1', '¦')", 'pods'],
    [`kube.apply({ ${service}, spec: { ¦ } }, { fieldManager: 'test' })`, 'replicas'],
  ])('in %s omit %s', async (call, unexpected) => {
    expect(await editor.completions(PROJECT + call)).not.toContain(unexpected)
  })
})

/** The exports that the manual and the examples import most often, and the classes that they return or throw. */
const MOST_USED = {
  client: `Controller FreshReadSession Informer KubeCache KubeClient KubeError ResourceClient createKubeProxy followLogs
    execInPod followPodLogs freshReadToken isKubeError isNotFound setControllerReference waitForJob waitForRollout
    KubeClient.apply KubeClient.with ResourceClient.createOrUpdate`,
  'client/axios': 'attachFreshRead',
  'client/extension': 'admissionWebhook defineResource operatorManifests',
  'client/node': 'connect portForward runOperator',
  'client/react': 'useLiveList',
  'client/yaml': 'parseManifests',
  'mock-server': 'FakeClock createKubeServer',
  'mock-server/explore': 'explore',
  'mock-server/http': 'serve',
  'mock-server/vitest': 'test',
}

describe.each(Object.entries(MOST_USED).flatMap(([entry, names]) => names.split(/\s+/).map((name) => [name, entry])))(
  'the hover of %s',
  { timeout: 60_000 },
  (name, entry) => {
    let comment: string
    const countWords = (text: string): number => text.replace(/\(file:\S+\)/g, '').split(/\s+/).length

    beforeAll(async () => {
      const [exported, method] = name!.split('.')
      const from = `from '@freshread/${entry}'`
      const hover = await editor.hover(
        method ? `import { ${exported} } ${from}; ${exported}.prototype.¦${method}` : `import { ¦${name} } ${from}`,
      )
      // The first code block is the signature.
      comment = hover.replace(/^```[^]*?\n```/, '').trim()
    }, 60_000)

    it('has its example after one short paragraph', () => {
      const [, summary] = /^((?:.+\n)+)\s*(?:\*@example\*\s*)?```/.exec(comment) ?? []
      expect(summary).toBeDefined()
      expect(countWords(summary!)).toBeLessThanOrEqual(60)
    })

    it('fits on a screen', () => {
      const lines = comment.split('\n').filter((line) => line.trim() && !line.startsWith('```'))
      expect(lines.length).toBeLessThanOrEqual(25)
      expect(countWords(comment)).toBeLessThanOrEqual(220)
    })
  },
)

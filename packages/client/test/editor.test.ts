import { afterAll, describe, expect, it } from 'vitest'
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
    [`kube.apply({ ${deployment}, spec: { replicas: 1, sel¦ } }, { fieldManager: 'a' })`, ['selector']],
    [`kube.apply({ ${deployment}, ¦ })`, ['metadata', 'spec']],
    [`kube.apply({ ${deployment}, spec: { ¦ } })`, ['replicas', 'template']],
    [`kube.apply({ ${deployment}, spec: { template: { spec: { containers: [{ ¦ }] } } } })`, ['image']],
    [`kube.apply([{ ${deployment} }, { ${service}, spec: { ¦ } }])`, ['ports']],
    ["kube.apply({ apiVersion: 'editor.test/v1', kind: 'Kite', spec: { ¦ } })", ['tail']],
  ])('in %s include %j', async (call, expected) => {
    expect(await editor.completions(PROJECT + call)).toEqual(expect.arrayContaining(expected))
  })

  it.each([
    ["kube.resource('v1', '¦')", 'deployments'],
    ["kube.resource('v1', '¦')", 'Pod'],
    ["kube.kind('v1', '¦')", 'pods'],
    [`kube.apply({ ${service}, spec: { ¦ } })`, 'replicas'],
  ])('in %s omit %s', async (call, unexpected) => {
    expect(await editor.completions(PROJECT + call)).not.toContain(unexpected)
  })
})

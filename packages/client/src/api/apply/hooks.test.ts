import { describe, expect, it } from 'vitest'
import { configMap, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { job as baseJob } from '../../../test/support/manifests.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { diffManifests } from './diff-manifests.ts'

const options = { fieldManager: 'test' }
const job = baseJob('a', 'true')
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'a', image: 'a' }] },
}
const hook = (events: string, key = 'helm.sh/hook', object: KubeObject = configMap('a')): KubeObject => ({
  ...object,
  metadata: { name: 'a', annotations: { [key]: events } },
})

/** Returns the warnings of an apply, after checking that its diff gave the same. */
async function warningsOf(object: KubeObject): Promise<string[]> {
  const { run, connect } = setUpDeployment()
  const [differ, applier] = [connect(), connect()]
  await run(diffManifests(differ.kube, object, options))
  await run(applier.kube.apply(object, options))
  expect(differ.warnings).toEqual(applier.warnings)
  return applier.warnings
}

describe('a hook that is a Job or Pod', () => {
  it.each([
    ['pre-delete', 'helm.sh/hook', job],
    ['post-delete', 'helm.sh/hook', pod],
    ['pre-rollback', 'helm.sh/hook', job],
    ['PostDelete', 'argocd.argoproj.io/hook', job],
  ])('is refused for %s', async (events, key, object) => {
    const { kube, sent } = setUpDeployment()
    const input = [configMap('b'), hook(events, key, object)]
    await expect(kube.apply(input, { ...options, prune: { applySet: 'a' } })).rejects.toThrow(
      'remove it from the input',
    )
    await expect(diffManifests(kube, input, options)).rejects.toThrow('remove it from the input')
    expect(sent).toEqual([])
  })

  it('is applied if it also runs during an installation', async () => {
    expect(await warningsOf(hook('pre-install,pre-delete', undefined, job))).toEqual([])
  })

  it('is applied with a warning if it is a test', async () => {
    expect(await warningsOf(hook('test', undefined, job))).toEqual([expect.stringContaining('--skip-tests')])
  })
})

describe('another hook', () => {
  it.each(['pre-delete', 'post-delete', 'pre-rollback'])('for %s says what --no-hooks drops', async (events) => {
    expect(await warningsOf(hook(events))).toEqual([
      expect.stringMatching(/ConfigMap a .*--no-hooks.*install and upgrade hooks/),
    ])
  })

  it.each(['post-rollback, test', 'test', 'test-success'])('for %s names --skip-tests', async (events) => {
    expect(await warningsOf(hook(events))).toEqual([expect.stringMatching(/ConfigMap a .*--skip-tests/)])
  })

  it('is quoted and shortened', async () => {
    const [warning] = await warningsOf(hook(`\u001b[31m${'x'.repeat(9000)}`))
    expect(warning).toMatch(/is a "\\u001b\[31mx{1,200}…x{1,200}" hook/)
  })

  it("for Argo CD's PostDelete causes a warning", async () => {
    expect(await warningsOf(hook('PostDelete', 'argocd.argoproj.io/hook'))).toHaveLength(1)
  })

  it.each(['pre-install', 'post-upgrade,post-rollback'])('for %s causes none', async (events) => {
    expect(await warningsOf(hook(events))).toEqual([])
  })
})

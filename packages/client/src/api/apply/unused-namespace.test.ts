import { describe, expect, it } from 'vitest'
import { configMap, namespace, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { type KubeClient, type KubeObject, deleteManifests, diffManifests } from '../../index.ts'

type Call = (kube: KubeClient, input: KubeObject[], options: object) => Promise<unknown>

const apply: Call = (kube, input, options) => kube.apply(input, { fieldManager: 'test', ...options })
const diff: Call = (kube, input, options) => diffManifests(kube, input, { fieldManager: 'test', ...options })
const elsewhere = configMap('a', { namespace: 'kube-public' })
const chosen = { namespace: 'default' }
const WARNING = expect.stringMatching(/the namespace "default".*ConfigMap kube-public\/a/)

async function warningsOf(call: Call, input: KubeObject[], options: object): Promise<string[]> {
  const { kube, run, warnings } = setUpDeployment()
  await run(call(kube, input, options))
  return warnings
}

describe.each<[string, Call]>([
  ['apply', apply],
  ['diffManifests', diff],
  ['deleteManifests', deleteManifests],
])('%s', (_name, call) => {
  it('warns if every namespaced object overrides the option namespace', async () => {
    expect(await warningsOf(call, [namespace('x'), elsewhere], chosen)).toEqual([WARNING])
  })

  it('also warns if the other namespace is forbidden', async () => {
    const { kube, failure, before, warnings } = setUpDeployment()
    before(/kube-public/, () => statusResponse(403), Infinity)
    await failure(call(kube, [elsewhere], chosen))
    expect(warnings).toEqual([WARNING])
  })

  it.each([
    ['without the option', [elsewhere], {}],
    ['if an object has no namespace', [elsewhere, configMap('b')], chosen],
    ['if an object names the chosen namespace', [elsewhere, configMap('b', chosen)], chosen],
    [
      "for a cluster-scoped object's namespace",
      [{ ...namespace('x'), metadata: { name: 'x', namespace: 'y' } }],
      chosen,
    ],
  ])('is silent %s', async (_, input, options) => {
    expect(await warningsOf(call, input, options)).toEqual([])
  })
})

it.each<Call>([apply, diff])("the option may place only an ApplySet's parent (%#)", async (call) => {
  expect(await warningsOf(call, [elsewhere], { ...chosen, prune: { applySet: 'shop' } })).toEqual([])
})

import { describe, expect, it } from 'vitest'
import {
  configMap,
  namespace,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { type KubeClient, type KubeObject, deleteManifests, diffManifests } from '../../index.ts'

type Call = (kube: KubeClient, input: KubeObject[], options: object) => Promise<unknown>

const apply: Call = (kube, input, options) => kube.apply(input, { fieldManager: 'test', ...options })
const diff: Call = (kube, input, options) => diffManifests(kube, input, { fieldManager: 'test', ...options })
const elsewhere = configMap('a', { namespace: 'kube-public' })
const chosen = { namespace: 'default' }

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
  it.each([
    ['a Namespace', [namespace('x')]],
    ['a cluster-scoped kind that the input defines', [widgetCrd({ scope: 'Cluster' }), widget()]],
  ])('throws if every object but %s overrides the option namespace', async (_, others) => {
    const { kube, failure, sent } = setUpDeployment()
    const { message } = await failure(call(kube, [...others, elsewhere], chosen))
    expect(message).toMatch(/the namespace "default".*ConfigMap kube-public\/a.*omit the option/)
    expect(sent.filter((line) => !line.startsWith('GET'))).toEqual([])
  })

  it.each([
    ['without the option', [elsewhere], {}],
    [
      'for hooks',
      [configMap('a', { namespace: 'kube-public', annotations: { 'helm.sh/hook': 'pre-install' } })],
      chosen,
    ],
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

describe('on a client from with({ namespace })', () => {
  it.each([{}, { namespace: 'staging' }])(
    'deleteManifests with %j throws if every object overrides that namespace',
    async (options) => {
      const { kube, failure, writes } = setUpDeployment()
      const { message } = await failure(deleteManifests(kube.with({ namespace: 'staging' }), [elsewhere], options))
      expect(message).toMatch(/the namespace "staging".*ConfigMap kube-public\/a.*pass namespace: 'kube-public'/)
      expect(writes()).toEqual([])
    },
  )

  it.each([
    ["the option names the objects' namespace", 'staging', [elsewhere], { namespace: 'kube-public' }],
    ['an object is in that namespace', 'default', [elsewhere, configMap('b')], {}],
    ['the client covers all namespaces', '', [elsewhere], {}],
  ])('deleteManifests deletes if %s', async (_, name, input, options) => {
    const { kube, run } = setUpDeployment()
    await run(apply(kube, input, {}))
    expect(await run(deleteManifests(kube.with({ namespace: name }), input, options))).toHaveLength(input.length)
  })

  it("apply with prune names the client's namespace, whose ApplySet still prunes", async () => {
    const { kube, run, failure, members } = setUpDeployment()
    const [scoped, prune] = [kube.with(chosen), { applySet: 'shop' }]
    const inShop = (name: string) => [namespace('shop'), configMap(name, { namespace: 'shop' })]
    await run(apply(kube, inShop('old'), { prune }))
    const { message } = await failure(apply(scoped, inShop('new'), { prune }))
    await run(apply(scoped, inShop('new'), { prune, namespace: /pass namespace: '(\w+)'/.exec(message)![1] }))
    expect(await members('configmaps')).toEqual(['new'])
  })

  it('apply accepts objects of another namespace', async () => {
    const { kube, run } = setUpDeployment()
    expect(await run(apply(kube.with({ namespace: 'staging' }), [elsewhere], {}))).toHaveLength(1)
  })
})

it("the wait of deleteManifests names the finalizer in a Namespace's spec", async () => {
  const { kube, run, failure } = setUpDeployment()
  await run(apply(kube, [namespace('x'), configMap('a', { namespace: 'x', finalizers: ['example.com/hold'] })], {}))
  const { message } = await failure(deleteManifests(kube, [namespace('x')], { wait: true, timeoutMs: 1000 }))
  expect(message).toContain('(finalizers: kubernetes)')
})

import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import {
  configMap,
  deployment,
  namespace,
  secret,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ApplyOptions } from './apply-manifests.ts'
import { type ManifestDiff, diffManifests } from './diff-manifests.ts'

const prune = { applySet: 'shop' }
const actionsOf = (diffs: ManifestDiff[]) => diffs.map(({ action, object }) => `${action} ${object.metadata!.name}`)
const changedLines = ({ diff }: ManifestDiff) =>
  diff
    .split('\n')
    .slice(2)
    .filter((line) => /^[+-]/.test(line))

async function setUp(stored: KubeObject[] = [], options?: Partial<ApplyOptions>) {
  const world = setUpDeployment()
  await world.run(world.other.apply(stored, { fieldManager: 'test', ...options }))
  const diff = (input: KubeObject[] | string, more?: Partial<ApplyOptions>) =>
    world.run(diffManifests(world.kube, input, { fieldManager: 'test', ...more }))
  return { ...world, diff }
}

describe('diffManifests', () => {
  it('returns each action, and changes nothing', async () => {
    const { diff, writes } = await setUp([configMap('same'), configMap('changed'), configMap('old')], { prune })
    const diffs = await diff([configMap('new'), configMap('same'), configMap('changed', {}, {})], { prune })
    expect(actionsOf(diffs)).toEqual(['create new', 'unchanged same', 'update changed', 'prune old'])
    expect(diffs[1]!.diff).toBe('')
    expect(diffs[3]!.diff).toContain('+++ /dev/null')
    expect(writes()).toEqual([])
  })

  it('returns a unified diff of YAML', async () => {
    const { diff } = await setUp([configMap('a', {}, { file: 'one\ntwo\n', flag: 'off' })])
    const [result] = await diff([configMap('a', {}, { file: 'one\n2\n', flag: 'on' })])
    expect(result!.diff).toMatch(/^--- live\/ConfigMap\/default\/a\n\+\+\+ merged\/ConfigMap\/default\/a\n@@ /)
    expect(changedLines(result!)).toEqual(['-    two', '-  flag: "off"', '+    2', '+  flag: "on"'])
  })

  it("includes the server's defaults", async () => {
    const [result] = await (await setUp()).diff([deployment()])
    expect(changedLines(result!)).toContain('+  replicas: 1')
  })

  it('shows a change in the last digit of a large integer', async () => {
    const { diff } = await setUp([widgetCrd(), widget('v1', { size: 9007199254740992n })])
    const [result] = await diff([widget('v1', { size: 9007199254740993n })])
    expect(changedLines(result!)).toEqual(['-  size: 9007199254740992', '+  size: 9007199254740993'])
  })

  it("leaves out another client's change between the read and the dry run", async () => {
    const { diff, before, other } = await setUp([configMap('a')])
    before(/dryRun/, async () => void (await other.apply(configMap('a', {}, { more: '1' }), { fieldManager: 'x' })))
    expect(actionsOf(await diff([configMap('a')]))).toEqual(['unchanged a'])
  })

  it('shows what takeOver removes', async () => {
    const { diff, kubectlApply, writes } = await setUp()
    await kubectlApply(deployment({ env: [{ name: 'DEBUG', value: '1' }] }))
    const [result] = await diff([deployment()], { takeOver: true })
    expect(result!.diff).toMatch(/^- +- name: DEBUG$/m)
    expect(writes()).toEqual([])
  })

  it.each([
    ['a missing namespace', [configMap('a', { namespace: 'x' }), namespace('y')], 404],
    ['an unknown kind', [widget()], 404],
    ['a version that the CRD lacks', [widget('v2'), widgetCrd()], 404],
    ['an invalid object', [configMap('A')], 422],
  ])('fails for %s', async (_, input, code) => {
    await expect((await setUp()).diff(input)).rejects.toMatchObject({ failures: [{ position: 1, error: { code } }] })
  })

  it('names itself for invalid input', async () => {
    await expect((await setUp()).diff('kind: Pod')).rejects.toThrow('diffManifests: document 1: apiVersion is missing')
  })
})

describe('an object that depends on the same input', () => {
  it('is new in a new namespace', async () => {
    const diffs = await (await setUp()).diff([configMap('a'), namespace('x')], { namespace: 'x', prune })
    expect(actionsOf(diffs)).toEqual(['create a', 'create x'])
    expect(changedLines(diffs[0]!)).toContain('+  namespace: x')
  })

  it.each([
    ['Namespaced', 'default'],
    ['Cluster', undefined],
  ])('is new with a new %s CRD', async (scope, expected) => {
    const diffs = await (await setUp()).diff([widget(), widgetCrd({ scope })])
    expect(actionsOf(diffs)).toEqual(['create w', 'create widgets.example.com'])
    expect(diffs[0]!.object.metadata!.namespace).toBe(expected)
  })

  it('is new if admission misses its ServiceAccount', async () => {
    const { diff, before } = await setUp()
    const message =
      'pods "p" is forbidden: error looking up service account default/web: serviceaccount "web" not found'
    before(/^PATCH .*pods/, () => statusResponse(403, { message }))
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' } }
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'web' } }
    expect(actionsOf(await diff([account, pod]))).toEqual(['create web', 'create p'])
  })

  it.each([
    ['field', widgetCrd({ fields: ['size', 'depth'] }), widget('v1', { size: 1, depth: 2 }), '+  depth: 2'],
    ['version', widgetCrd({ versions: ['v1', 'v2'] }), widget('v2'), '+apiVersion: example.com/v2'],
  ])('is updated and not pruned if its CRD gains its %s', async (_, crd, object, line) => {
    const { diff, warnings } = await setUp([widgetCrd(), widget()], { prune })
    const diffs = await diff([object, crd], { prune })
    expect(actionsOf(diffs)).toEqual(['update w', 'update widgets.example.com'])
    expect(changedLines(diffs[0]!)).toContain(line)
    expect(warnings).toEqual([expect.stringContaining('Widget default/w is unchecked')])
  })
})

describe("a Secret's values", () => {
  const old = secret('s', { stringData: { same: 'hunter-1', changed: 'hunter-2', removed: 'hunter-3' } })
  const next = secret('s', { stringData: { same: 'hunter-1', changed: 'hunter-4', added: 'hunter-5' } })
  const VALUE = /hunter|aHVudGVy/
  const print = (value: unknown) => inspect(value, { depth: null, maxStringLength: null })

  it('are masked, while the diff shows which keys change', async () => {
    const { diff, kubectlApply } = await setUp()
    await kubectlApply(old)
    const [result] = await diff([next], { takeOver: true })
    expect(print(result)).not.toMatch(VALUE)
    expect(
      changedLines(result!)
        .filter((line) => /same|changed|removed|added/.test(line))
        .sort(),
    ).toEqual(['+  added: "***"', '+  changed: "*** (after)"', '-  changed: "*** (before)"', '-  removed: "***"'])
  })

  it.each([
    ['stringData', next],
    ['a misspelled field', secret('s', { stringdata: { key: 'hunter-1' } })],
    ['a string', secret('s', { data: 'hunter-1' })],
    ["another tool's annotation", { ...next, metadata: { name: 's', annotations: { original: JSON.stringify(old) } } }],
  ])('are masked in %s that the server has not seen', async (_, object) => {
    const { diff, before } = await setUp()
    const missing = { message: 'namespaces "x" not found', details: { kind: 'namespaces', name: 'x' } }
    before(/^PATCH .*secrets/, () => statusResponse(404, missing))
    const diffs = await diff([object, namespace('x')], { namespace: 'x' })
    expect(print(diffs)).not.toMatch(VALUE)
  })

  it('are masked when the Secret is pruned', async () => {
    const diffs = await (await setUp([old], { prune })).diff([configMap('a')], { prune })
    expect(diffs[1]).toMatchObject({ action: 'prune', object: { data: { same: '***' } } })
    expect(print(diffs)).not.toMatch(VALUE)
  })

  it('are not in the error for a conflict', async () => {
    const { kube, failure, kubectlApply } = await setUp()
    await kubectlApply(old)
    const error = await failure(
      diffManifests(kube, secret('s', { data: { same: btoa('hunter-6') } }), { fieldManager: 'test' }),
    )
    expect(error.message).toContain('1 of 1 objects would not be applied')
    expect(print(error)).not.toMatch(VALUE)
  })
})

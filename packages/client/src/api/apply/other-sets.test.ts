import { describe, expect, it } from 'vitest'
import {
  PART_OF,
  configMap,
  namespace,
  secret,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { diffManifests } from './diff-manifests.ts'

const KEEP = { annotations: { 'helm.sh/resource-policy': 'keep' } }
const [OWN, SHARED] = [configMap('own'), configMap('shared')]
const CHECK = /^GET .*part-of(%21|!)%3D/
const inSet = (applySet: string) => ({ fieldManager: 'test', namespace: 'default', prune: { applySet } })

async function setUp(ofSetA: KubeObject[] = [SHARED]) {
  const world = setUpDeployment()
  const first = await world.run(world.other.apply(ofSetA, inSet('a')))
  const maps = world.other.resource('v1', 'configmaps', { namespace: 'default' })
  return { ...world, first, maps, deploy: (input: KubeObject[]) => world.run(world.kube.apply(input, inSet('b'))) }
}

describe("another set's member", () => {
  it('is refused before anything is written', async () => {
    const { kube, run, deploy, writes } = await setUp()
    const message = /ConfigMap default\/shared belongs to another ApplySet.*without "prune"/
    await expect(deploy([OWN, SHARED])).rejects.toThrow(message)
    await expect(run(diffManifests(kube, [OWN, SHARED], inSet('b')))).rejects.toThrow(message)
    expect(writes()).toEqual([])
  })

  it('moves after one apply without prune', async () => {
    const { kube, run, deploy } = await setUp()
    await run(kube.apply(SHARED, { fieldManager: 'test' }))
    expect(await deploy([SHARED])).toHaveLength(1)
  })

  it('moves to another fieldManager with takeOverFrom, which can then remove its fields', async () => {
    const deployed = { ...SHARED, data: { kept: '1', revoked: '1' } }
    const { kube, run, maps } = await setUp([deployed])
    const moved = { ...SHARED, data: { kept: '1' } }
    await run(kube.apply(moved, { fieldManager: 'new', takeOverFrom: ['test'] }))
    await run(kube.apply(moved, { ...inSet('b'), fieldManager: 'new' }))
    expect((await run(maps.get('shared'))).data).toEqual({ kept: '1' })
  })

  it.each([
    ['a Namespace', namespace('x')],
    ['a CRD', widgetCrd()],
    ['a protected object', configMap('shared', KEEP)],
  ])('can be shared if it is %s', async (_, object) => {
    expect(await (await setUp([object])).deploy([object])).toHaveLength(1)
  })

  it('can be shared if someone has protected the stored object', async () => {
    const { run, maps, deploy } = await setUp()
    await run(maps.patch('shared', { metadata: KEEP }))
    expect(await deploy([SHARED])).toHaveLength(1)
  })

  it('is refused if the apply would remove its protection', async () => {
    const { deploy } = await setUp([configMap('shared', KEEP)])
    await expect(deploy([SHARED])).rejects.toThrow('another ApplySet')
  })

  it('is not an object of the same name in another namespace or of another kind', async () => {
    const { deploy } = await setUp()
    expect(await deploy([OWN, configMap('shared', { namespace: 'kube-public' }), secret('shared')])).toHaveLength(3)
  })

  it('is not a copy that has the label', async () => {
    const { kube, run, maps, first } = await setUp()
    await run(maps.create(configMap('own', { labels: { [PART_OF]: first[0]!.metadata!.labels![PART_OF] } })))
    expect(await run(kube.apply(OWN, { ...inSet('b'), force: true }))).toHaveLength(1)
  })
})

describe('the check', () => {
  it('sends one list for each kind and namespace', async () => {
    const { deploy, sent } = await setUp()
    await deploy([OWN, configMap('b'), configMap('c', { namespace: 'kube-public' }), secret('s'), secret('t')])
    expect(sent.filter((line) => CHECK.test(line))).toHaveLength(3)
  })

  it('accepts a kind and a namespace that the input creates', async () => {
    const { deploy } = await setUp()
    expect(await deploy([widgetCrd(), widget(), namespace('x'), configMap('a', { namespace: 'x' })])).toHaveLength(4)
  })

  it('is skipped if the list is forbidden', async () => {
    const { deploy, before } = await setUp()
    before(CHECK, () => statusResponse(403))
    expect(await deploy([OWN])).toHaveLength(1)
  })

  it('fails only the objects whose list has failed', async () => {
    const { kube, failure, before, writes } = await setUp()
    before(/^GET .*configmaps\?/, () => statusResponse(500), Infinity)
    const error = await failure(kube.apply([SHARED, secret('fix')], inSet('b')))
    expect(error).toMatchObject({ errors: [{ code: 500 }], applied: [{ kind: 'Secret' }] })
    expect(writes().join()).not.toContain('configmaps')
  })
})

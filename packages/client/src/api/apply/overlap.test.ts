import { describe, expect, it } from 'vitest'
import {
  LIST_OF_MEMBERS,
  configMap,
  deployment,
  secret,
  setUpDeployment,
} from '../../../test/support/clusters/deploy-setup.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

const options = { fieldManager: 'test', prune: { applySet: 'shop' }, namespace: 'default' }
const OVERLAP = 'overtook this call'
const web = (tag: string) => deployment({ image: `web:${tag}` })
const settings = (value: string) => configMap('a', {}, { key: value })
const password = (value: string) => secret('s', { stringData: { key: value } })

async function setUp(first?: KubeObject[]) {
  const world = setUpDeployment()
  const rival = world.connect().kube
  if (first) await world.run(rival.apply(first, options))
  return { ...world, deployRival: (input: KubeObject[]) => async () => void (await rival.apply(input, options)) }
}

describe('an overtaken call warns once', () => {
  it.each([
    ['before it applies', /^PATCH .*deployments/],
    ['after it applies', LIST_OF_MEMBERS],
    ['before it writes the parent', /^PATCH .*secrets\/shop/],
  ])('if the other call runs %s', async (_, pattern) => {
    const { kube, run, before, deployRival, warnings } = await setUp([web('1'), settings('old')])
    before(pattern, deployRival([web('3')]))
    await run(kube.apply([web('2')], options))
    expect(warnings).toEqual([expect.stringContaining(OVERLAP)])
  })

  it('in a first deployment', async () => {
    const { kube, run, deployRival, warnings } = await setUp()
    const prune = { ...options.prune, beforeDelete: deployRival([web('2')]) }
    await run(kube.apply([web('1')], { ...options, prune }))
    expect(warnings).toEqual([expect.stringContaining(OVERLAP)])
  })

  it("if a Secret's keys differ", async () => {
    const { kube, run, before, deployRival, warnings } = await setUp([password('1')])
    before(LIST_OF_MEMBERS, deployRival([secret('s', { stringData: { key: '1', added: '2' } })]))
    await run(kube.apply([password('1')], options))
    expect(warnings).toEqual([expect.stringContaining(OVERLAP)])
  })

  it('for each overlap', async () => {
    const { kube, run, before, deployRival, warnings } = await setUp([web('1')])
    before(/^PATCH .*deployments/, deployRival([web('3')]), 2)
    await run(kube.apply([web('2')], options))
    await run(kube.apply([web('2')], options))
    expect(warnings).toHaveLength(2)
  })
})

describe('a call does not warn', () => {
  it('of the same input in another order', async () => {
    const { kube, run, before, deployRival, warnings } = await setUp([web('1')])
    before(/^PATCH .*deployments/, deployRival([configMap('a', {}, { y: '2', x: '1' }), web('2')]))
    await run(kube.apply([web('2'), configMap('a', {}, { x: '1', y: '2' })], options))
    expect(warnings).toEqual([])
  })

  it('of a controller that recreates an object', async () => {
    const { kube, other, run, before, warnings } = await setUp([settings('1')])
    const maps = other.resource('v1', 'configmaps', { namespace: 'default' })
    before(LIST_OF_MEMBERS, async () => {
      const { metadata } = await maps.get('a')
      await maps.delete('a')
      await maps.create(configMap('a', { labels: metadata!.labels }))
    })
    await run(kube.apply([settings('2')], options))
    expect(warnings).toEqual([])
  })
})

it("the parent records nothing about a Secret's values or annotations", async () => {
  const version = (value: string) => ({ ...password(value), metadata: { name: 's', annotations: { copy: value } } })
  const { kube, run, writes } = await setUp([web('1'), version('1')])
  await run(kube.apply([web('1'), version('2')], options))
  expect(writes().filter((line) => line.includes('secrets/shop'))).toEqual([])
})

it('an object costs one request', async () => {
  const { kube, run, sent } = await setUp([settings('1')])
  await run(kube.apply([settings('2')], options))
  expect(sent.filter((line) => line.includes('configmaps/a'))).toEqual([expect.stringMatching(/^PATCH/)])
})

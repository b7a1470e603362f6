import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  barrier,
  configMap,
  deployment,
  secret,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/deploy-setup.ts'
import { statusResponse } from '../../../test/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

const options = { prune: { applySet: 'shop' }, namespace: 'default' }
const OVERLAP = 'another deployment applied'
const web = (tag: string) => deployment({ image: `web:${tag}` })
const settings = (value: string) => configMap('a', {}, { key: value })
const password = (value: string) => secret('s', { stringData: { key: value } })

async function setUp(first?: KubeObject[]) {
  const world = setUpDeployment()
  const rival = world.connect().kube
  if (first) await world.run(rival.apply(first, options))
  return { ...world, deployRival: (input: KubeObject[]) => async () => void (await rival.apply(input, options)) }
}

describe('an overtaken call warns', () => {
  it.each([
    ['an image', web, /^PATCH .*deployments/],
    ['a ConfigMap', settings, /^PATCH .*configmaps/],
    ['a Secret', password, /^PATCH .*secrets\/s\?/],
  ])('if it overwrites %s', async (_, version, pattern) => {
    const { kube, run, before, deployRival, warnings } = await setUp([version('1')])
    before(pattern, deployRival([version('3')]))
    await run(kube.apply([version('2')], options))
    expect(warnings).toEqual([expect.stringMatching(`${OVERLAP} .* this call's values`)])
  })

  it('if it restores what it found, with takeOver', async () => {
    const { kube, run, before, deployRival, warnings } = await setUp([web('1')])
    before(/^PATCH .*deployments/, deployRival([web('2')]))
    await run(kube.apply([web('1')], { ...options, takeOver: true }))
    expect(warnings).toEqual([expect.stringContaining(OVERLAP)])
  })

  it('if both create the objects', async () => {
    const { kube, run, before, deployRival, warnings } = await setUp()
    before(/^PATCH .*deployments/, deployRival([web('2'), settings('2')]))
    await run(kube.apply([web('1'), settings('1')], options))
    expect(warnings).toEqual([expect.stringContaining('Deployment'), expect.stringContaining('ConfigMap')])
  })

  it.each([
    ['changed', settings('3')],
    ['removed', configMap('a', {}, {})],
  ])('if its value is %s', async (_, theirs) => {
    const { kube, run, before, deployRival, warnings } = await setUp([settings('1')])
    before(/labelSelector/, deployRival([theirs]))
    await run(kube.apply([settings('2')], options))
    expect(warnings).toEqual([expect.stringContaining("that deployment's values")])
  })
})

describe('a call does not warn', () => {
  it('of a call with the same input', async () => {
    const { kube, run, before, deployRival, warnings } = await setUp([web('1')])
    before(/^PATCH .*deployments/, deployRival([web('2')]))
    await run(kube.apply([web('2')], options))
    expect(warnings).toEqual([])
  })

  it("of a controller's constant changes", async () => {
    const version = (tag: string) => ({ ...web(tag), metadata: { name: 'web', annotations: {} } })
    const { kube, other, run, before, warnings, stored } = await setUp([version('1')])
    const deployments = other.resource('apps/v1', 'deployments', { namespace: 'default' })
    let count = 1
    const change = () => ({ metadata: { annotations: { revision: `${count}` } }, spec: { replicas: ++count } })
    before(/deployments/, async () => void (await deployments.patch('web', change())), Infinity)
    await run(kube.apply([version('2')], options))
    expect((await stored('deployments', 'web')).spec.template.spec!.containers[0]!.image).toBe('web:2')
    expect(warnings).toEqual([])
  })

  it('of an object that its input has twice', async () => {
    const { kube, run, warnings } = await setUp([settings('1')])
    await run(kube.apply([settings('2'), settings('3')], options))
    expect(warnings).toEqual([])
  })

  it('of an object that moves to a new version', async () => {
    const { kube, run, warnings } = await setUp([widgetCrd(), widget()])
    await run(kube.apply([widgetCrd({ versions: ['v1', 'v2'] }), widget('v2', { size: 2 })], options))
    expect(warnings).toEqual([])
  })
})

it('recreates an object that is deleted after the first read', async () => {
  const { kube, other, run, before, members } = await setUp([settings('1')])
  const maps = other.resource('v1', 'configmaps', { namespace: 'default' })
  before(/^PATCH .*configmaps/, async () => void (await maps.delete('a')))
  await run(kube.apply([settings('2')], options))
  expect(await members('configmaps')).toEqual(['a'])
})

it('applies an object that it may not read, with a warning', async () => {
  const { kube, run, before, warnings } = await setUp([settings('1')])
  before(/^GET .*configmaps\/a/, () => statusResponse(403), Infinity)
  expect(await run(kube.apply([settings('2')], options))).toMatchObject([{ data: { key: '2' } }])
  expect(warnings).toEqual([expect.stringContaining('cannot detect an overlapping deployment')])
})

it('stores nothing about the contents in the parent', async () => {
  const { kube, run, writes } = await setUp([web('1'), password('1')])
  await run(kube.apply([web('2'), password('2')], options))
  expect(writes().filter((line) => line.includes('secrets/shop'))).toEqual([])
})

it(
  'a call never silently overwrites what another has applied since it read the object',
  { timeout: 120_000 },
  async () => {
    let overwrites = 0
    const property = fc.asyncProperty(fc.scheduler(), fc.integer({ min: 1, max: 20 }), async (scheduler, abortAt) => {
      const { run, connect, server } = await setUp([settings('old')])
      const log: string[] = []
      const controller = new AbortController()
      const started = barrier(3)
      const calls = ['first', 'second', 'aborted'].map((name) => {
        let requests = 0
        const client = connect(async (request) => {
          await started()
          if (name === 'aborted' && ++requests === abortAt) controller.abort()
          await scheduler.schedule(Promise.resolve())
          const response = await server.fetch(request)
          if (response.ok && request.url.includes('configmaps/a')) log.push(`${request.method} ${name}`)
          return scheduler.schedule(Promise.resolve(response))
        })
        const signal = name === 'aborted' ? controller.signal : undefined
        return { name, ...client, done: client.kube.apply([settings(name)], { ...options, signal }) }
      })
      await run(scheduler.waitFor(Promise.allSettled(calls.map(({ done }) => done))))
      for (const { name, warnings, done } of calls.slice(0, 2)) {
        await done
        const between = log.slice(log.indexOf(`GET ${name}`), log.indexOf(`PATCH ${name}`))
        const hasOverwritten = between.some((line) => line.startsWith('PATCH'))
        if (hasOverwritten) overwrites++
        expect(warnings.some((warning) => warning.includes("this call's values"))).toBe(hasOverwritten)
      }
    })
    await fc.assert(property, { seed: 1, numRuns: 40 })
    expect(overwrites).toBeGreaterThan(0)
  },
)

import { describe, expect, it } from 'vitest'
import { setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'

describe('get() without a namespace on an empty view', () => {
  it('throws for a namespaced resource', async () => {
    const { cache, kube, run } = await setUpCache()
    await expect(run(cache.of(kube.resource('v1', 'pods')).get('a'))).rejects.toThrow(
      'A namespace is required for pods: call get("a", { namespace })',
    )
  })

  it('returns undefined for a cluster-scoped resource, after one discovery request', async () => {
    const { cache, kube, run, reads } = await setUpCache()
    const view = cache.of(kube.resource('v1', 'nodes'))
    expect([await run(view.get('a')), await run(view.get('b'))]).toEqual([undefined, undefined])
    expect(reads).toEqual(['watch', 'get'])
  })

  it.each([
    [403, ['watch', 'get']],
    [503, ['watch', 'get', 'get']],
  ])('returns undefined if discovery fails with %i, after the requests %j', async (code, expected) => {
    const { cache, kube, run, reads, overrides } = await setUpCache()
    overrides.set('get', () => statusResponse(code))
    const view = cache.of(kube.resource('v1', 'nodes'))
    expect([await run(view.get('a')), await run(view.get('b'))]).toEqual([undefined, undefined])
    expect(reads).toEqual(expected)
  })
})

it('get() needs no discovery once the view has shown an object without a namespace', async () => {
  const { cache, kube, run, reads } = await setUpCache()
  const nodes = kube.resource('v1', 'nodes')
  await run(nodes.create({ metadata: { name: 'a' } }))
  expect(await run(cache.of(nodes).get('b'))).toBeUndefined()
  await run(nodes.delete('a'))
  await run(cache.of(nodes).waitForSession())
  expect([await run(cache.of(nodes).get('a')), reads]).toEqual([undefined, ['watch']])
})

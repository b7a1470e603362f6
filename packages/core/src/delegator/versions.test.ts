import { afterEach, describe, expect, it } from 'vitest'
import { configMap, drain, keyOf, listOptions, setup, watchOptions, type Setup } from '../../test/cacher-setup.ts'
import { FeatureGates } from '../features/feature-gates.ts'

let at: Setup
afterEach(() => at.close())

async function start(emulatedVersion: string, overrides = {}) {
  at = await setup({ featureGates: new FeatureGates({ emulatedVersion, overrides }) })
  await at.create('a')
}

async function outcomes(...calls: Promise<unknown>[]) {
  const started = at.clock.now()
  const settled = calls.map((call) =>
    call
      .then(
        () => 'ok',
        ({ code }) => code,
      )
      .then((code) => `${code} after ${at.clock.now() - started}`),
  )
  await at.clock.step(0)
  await at.clock.step(5000)
  return Promise.all(settled)
}

describe('ConsistentGetFromCache', () => {
  const reads = (success: boolean, fallback: string) =>
    at.counter('apiserver_watch_cache_consistent_read_total', { success: String(success), fallback })
  const update = () =>
    at.delegator.guaranteedUpdate(keyOf('a'), { tryUpdate: () => ({ object: configMap('a', { data: 'new' }) }) })

  it('counts a missing object as a successful read', async () => {
    await start('1.38')
    await expect(at.delegator.get(keyOf('absent'))).rejects.toMatchObject({ code: 'key not found' })
    expect(reads(true, 'false')).toBe(1)
  })

  it.each([
    { lag: 1000, skip: false, outcome: 'ok after 1000', fallback: 'false' },
    { lag: 9000, skip: false, outcome: 'ok after 3000', fallback: 'true' },
    { lag: 9000, skip: true, outcome: '429 after 3000', fallback: 'skipped' },
  ])(
    'a get, update and delete on a lagging cache result in $outcome ms, and metrics count only the get',
    async ({ lag, skip, outcome, fallback }) => {
      await start('1.38', { ConsistentListFromCacheSkipTimeoutFallback: skip })
      at.kv.lag = lag
      await at.update('a', { data: 'old' })
      await at.create('b')
      expect(await outcomes(at.delegator.get(keyOf('a')), update(), at.delegator.delete(keyOf('b')))).toEqual([
        outcome,
        outcome,
        outcome,
      ])
      expect(reads(!skip, fallback)).toBe(1)
      expect((await at.storage.get(keyOf('a'))).object['data']).toEqual({ k: skip ? 'old' : 'new' })
    },
  )

  it('when disabled, lets a get and an update complete without waiting for a frozen cache', async () => {
    await start('1.38', { ConsistentGetFromCache: false })
    at.kv.freeze()
    await at.update('a', { data: 'old' })
    expect(await outcomes(at.delegator.get(keyOf('a')), update())).toEqual(['ok after 0', 'ok after 0'])
  })
})

describe('an initializing cache', () => {
  it.each([
    ['1.30', ['ok after 0', 'ok after 500', 'ok after 0', 'ok after 500', 'ok after 500']],
    ['1.31', ['ok after 0', 'ok after 0', '429 after 0', '429 after 0', '429 after 0']],
  ])('delegates, blocks or rejects requests as Kubernetes %s does', async (version, expected) => {
    await start(version)
    at.resource.restart({ delayMs: 500 })
    const gets = ['0', '2'].map((resourceVersion) => at.delegator.get(keyOf('a'), { resourceVersion }))
    const lists = ['0', '2'].map((resourceVersion) => at.delegator.getList('/configmaps', listOptions(resourceVersion)))
    expect(await outcomes(...gets, ...lists, at.delegator.watch('/configmaps', watchOptions('2')))).toEqual(expected)
  })

  it.each([
    ['1.32', 1],
    ['1.33', 6],
  ])('on %s, sets Retry-After to %i s after 30 s of downtime', async (version, retryAfterSeconds) => {
    await start(version)
    at.resource.restart({ delayMs: 60_000 })
    await at.clock.step(30_000)
    await expect(at.delegator.getList('/configmaps', listOptions())).rejects.toMatchObject({ retryAfterSeconds })
  })
})

describe('a continue token from the cache', () => {
  it.each([
    ['1.37', '/t1/a\0'],
    ['1.38', 't1/a\0'],
  ])('on %s, has the start key %j', async (version, expected) => {
    await start(version)
    await at.create('b')
    const page = await at.delegator.getList('/configmaps', listOptions('', '', { limit: 1 }))
    expect(JSON.parse(Buffer.from(page.continue, 'base64url').toString())).toHaveProperty('start', expected)
  })

  it.each([
    ['1.37', 't1/a\0'],
    ['1.38', '/t1/a\0'],
  ])("on %s, may have the other version's start key %j", async (version, key) => {
    await start(version)
    const rv = await at.create('b')
    const token = Buffer.from(JSON.stringify({ v: 'meta.k8s.io/v1', rv, start: key })).toString('base64url')
    const { items } = await at.delegator.getList('/configmaps', listOptions('', '', { limit: 1, continue: token }))
    expect(items.map(({ object }) => object.metadata.name)).toEqual(['b'])
  })
})

describe('gates of older versions', () => {
  it('requests progress only for streaming lists without ConsistentListFromCache', async () => {
    await start('1.32', { ConsistentListFromCache: false })
    const resourceVersion = String(await at.elsewhere())
    expect(await outcomes(at.delegator.get(keyOf('a'), { resourceVersion }))).toEqual(['504 after 3000'])
    const streaming = at.delegator.watch('/configmaps', { ...watchOptions(''), sendInitialEvents: true })
    expect(await outcomes(streaming)).toEqual(['ok after 0'])
  })

  it('watches storage under WatchFromStorageWithoutResourceVersion', async () => {
    await start('1.30', { WatchFromStorageWithoutResourceVersion: true })
    at.kv.freeze()
    await at.create('b')
    const watch = await at.delegator.watch('/configmaps', watchOptions(''))
    await at.clock.step(0)
    expect(drain(watch)).toHaveLength(2)
  })
})

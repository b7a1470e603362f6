import { emulatedVersions } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it, onTestFinished } from 'vitest'
import { widgetDefinition } from '../../support/widgets.ts'
import { differences } from '../engine/compare.ts'
import { runScenario } from '../engine/run-scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { inProcessTarget } from '../in-process.ts'
import gapsByReason from './known-gaps.json' with { type: 'json' }
import { versionScenarios, loadVersion, withOverrides } from './recordings.ts'

async function run(scenario: Scenario, version: string) {
  await using target = await inProcessTarget(scenario, version)
  return await runScenario(scenario, target)
}

/** The steps that differ from a version's real server, as `VERSION SCENARIO STEP`. */
const knownGaps = gapsByReason.flatMap(({ steps }) => steps)

it('lists only gaps of recorded scenarios', () => {
  for (const [version = '', name = ''] of knownGaps.map((gap) => gap.split(' '))) {
    expect(loadVersion(version)?.scenarios).toHaveProperty([name])
  }
})

describe.each(emulatedVersions.filter(loadVersion))('recordings of a real kube-apiserver %s', (version) => {
  const recorded = loadVersion(version)!.scenarios

  it.each(versionScenarios(version))('$name', async (scenario) => {
    expect(recorded).toHaveProperty([scenario.name])
    const real = withOverrides(scenario, recorded[scenario.name])
    const ours = await run(scenario, version)
    expect(ours).toHaveLength(real.length)
    const prefix = `${version} ${scenario.name} `
    const differing = real
      .map((response, index) => [prefix + response.id, differences(response, ours[index])] as const)
      .filter(([, found]) => found.length > 0)
    const listed = knownGaps.filter((gap) => gap.startsWith(prefix)).map((gap) => [gap, expect.anything()])
    expect(Object.fromEntries(differing), 'must be the steps in known-gaps.json').toEqual(Object.fromEntries(listed))
  })
})

// These expectations come from k8s.io/apiserver v0.38.0 (cacher/delegator.go, txn_delegator.go, registry/store.go).
describe('1.38, by its source', () => {
  const scenario = (name: string) => versionScenarios('1.38').find((one) => one.name === name)!

  it.each([false, true])('waits for a frozen cache (429 gate: %s)', async (skip) => {
    const gates = { ConsistentListFromCacheSkipTimeoutFallback: skip }
    const responses = await run({ ...scenario('versions-frozen'), gates }, '1.38')
    const timedOut = (fallback: string) => (skip ? '429 3s' : fallback)
    expect(Object.fromEntries(responses.map(({ id, status, waited }) => [id, `${status} ${waited}`]))).toMatchObject({
      missing: '201 no',
      'patch-current': '200 no',
      'update-current': '200 no',
      'patch-no-op': '200 no',
      get: timedOut('200 3s'),
      'get-absent': timedOut('404 3s'),
      'patch-stale': timedOut('200 3s'),
      'update-missing': timedOut('200 3s'),
      'delete-current': timedOut('200 3s'),
      'delete-stale': timedOut('200 long'),
    })
    for (const { status, headers } of responses) if (status === 429) expect(headers).toHaveProperty('retry-after', '1')
  })

  it('returns the version of each deletion', async () => {
    const responses = await run(scenario('versions-deletion'), '1.38')
    expect(responses).toMatchObject(
      [1, 2, 3, 4, 5, 6].map((rank) => ({ body: { metadata: { resourceVersion: `$rv${rank}` } } })),
    )
  })

  it.each(versionScenarios('1.38').filter(({ group }) => group === 'watch'))(
    'sends the events of 1.37 in $name',
    async (one) => {
      const events = (responses: typeof one.expect) => responses.map((response) => response.events)
      const real = withOverrides(one, loadVersion('1.37')!.scenarios[one.name])
      expect(differences(events(real), events(await run(one, '1.38')))).toEqual([])
    },
  )

  it('loads objects under a frozen cache without waiting', async () => {
    const kube = createKubeServer({ emulatedVersion: '1.38', clock: new FakeClock() })
    onTestFinished(() => kube.close())
    await kube.ready()
    kube.control.freeze()
    const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a', namespace: 'shop' } }
    await kube.load([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }, widgetDefinition(), widget])
    expect(await kube.dump('widgets.example.com')).toMatchObject([widget])
  })

  it('rejects an invalid shard selector with 400, and locks WatchList on', async () => {
    const steps = [{ id: 'list', method: 'GET', path: '/api/v1/pods?shardSelector=x' }]
    expect(await run({ name: 'shard', steps }, '1.38')).toMatchObject([{ status: 400 }])
    expect(() => createKubeServer({ emulatedVersion: '1.38', featureGates: { WatchList: false } })).toThrow('locked')
  })
})

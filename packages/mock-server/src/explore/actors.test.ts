import { removeFinalizer, withFinalizer } from '@freshread/client'
import { describe, expect, test } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { operator, setup, userDeletes, type OperatorOptions } from '../../test/explored-operator.ts'
import type { KubeServer } from '../server/kube-server.ts'
import { explore, type ExploreOptions, type RunContext } from './explore.ts'

const FINALIZER = 'example.com/child'
const CHILD = '/api/v1/namespaces/default/configmaps/child'

const applyChild: OperatorOptions['reconcile'] = async (_, { maps }) => {
  await maps.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'child' } }, { fieldManager: 'test' })
}

async function childExistsWithWidget(kube: KubeServer): Promise<void> {
  const children = (await kube.dump('configmaps')).filter(({ metadata }) => metadata.name === 'child')
  expect(children).toHaveLength((await kube.dump('widgets')).length)
}

describe('a finalizer', () => {
  const scenario = (isRemovedFirst: boolean, electsLeader = false): ExploreOptions => ({
    setup,
    run: operator({
      electsLeader,
      reconcile: (widget, api) =>
        withFinalizer(api.widgets, FINALIZER, {
          apply: () => applyChild(widget, api),
          async cleanup() {
            if (isRemovedFirst) await removeFinalizer(api.widgets, widget, FINALIZER)
            await api.maps.deleteCollection()
          },
        })(widget, api),
    }),
    others: userDeletes,
    patience: 10_000,
    eventually: childExistsWithWidget,
  })

  test('that is removed before the clean-up fails within a few runs, under a delete and one fault', async () => {
    const explored = explore({ ...scenario(true), schedules: { limit: 40 } })
    await expect(explored).rejects.toThrow(/schedule '\d+ other a user deletes it, \d+ \w+'/)
  })

  test('that withFinalizer() removes passes the same runs', async () => {
    const { unmet } = await explore({ ...scenario(false), schedules: { limit: 40 } })
    expect(unmet).not.toContain('lost')
  })

  test('of a leader fails under one 503, and the trace folds the Lease renewals', async () => {
    const explored = explore({ ...scenario(true, true), schedules: { faults: ['unavailable'], limit: 30 } })
    await expect(explored).rejects.toThrow(
      /deletes it, \d+ unavailable':\n\n(.+\n){9,20}.* \d more Lease requests succeed\n\n/,
    )
  })
})

describe('an actor on an idle program', () => {
  const scenario = (requeueAfterMs: number): ExploreOptions => ({
    setup,
    run: operator({ ignoresMaps: true, reconcile: (...args) => applyChild(...args).then(() => ({ requeueAfterMs })) }),
    others: { 'a user': (kube) => kube.fetch(CHILD, { method: 'DELETE' }) },
    eventually: childExistsWithWidget,
    schedules: { faults: [] },
  })

  test('finds a missing watch, and replays it', async () => {
    await expect(explore(scenario(Infinity))).rejects.toThrow("'v1: 3 idle a user'")
    await expect(explore({ ...scenario(Infinity), schedules: { only: '3 idle a user' } })).rejects.toThrow(
      'length of 1',
    )
  })

  test('is not implied by an `other` event whose request never comes', async () => {
    const replayed = await explore({ ...scenario(Infinity), schedules: { only: '3 other a user' } })
    expect(replayed).toMatchObject({ requests: 2 })
  })

  test('waits for a periodic requeue that is longer than the patience', async () => {
    expectWarning('passed only after 10 min')
    expect(await explore(scenario(600_000))).toMatchObject({ complete: true })
  })

  test('injects no fault during that wait, because the program could not recover', async () => {
    expectWarning('passed only after 10 min')
    expect(await explore({ ...scenario(600_000), schedules: { faults: ['crash'], limit: 12 } })).toMatchObject({
      unmet: [],
    })
  })

  test('is skipped if it throws', async () => {
    const others = { 'a user': async (kube: KubeServer) => expect((await kube.fetch(CHILD)).status).toBe(404) }
    expect(await explore({ ...scenario(Infinity), others })).toMatchObject({ complete: true })
  })
})

test('shrinking drops an event that only renumbers the later requests', async () => {
  const failed: string[] = []
  const run = async ({ fetch, schedule }: RunContext): Promise<void> => {
    for (const path of ['/api', '/apis', '/version', '/livez']) while (!(await fetch(path)).ok);
    if ((await fetch('/api/v1/pods')).ok || (await fetch('/api/v1/nodes')).ok) return
    failed.push(schedule)
    expect.fail('Both lists failed')
  }
  const explored = explore({ run, schedules: { faults: ['unavailable'], upTo: 9, limit: 24 } })
  await expect(explored).rejects.toThrow("'5 unavailable, 6 unavailable'")
  expect(failed[0]!.split(',').length).toBeGreaterThan(2)
})

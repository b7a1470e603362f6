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

describe('exploring a controller with a finalizer', () => {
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

  test('finds a failure within 40 runs if the finalizer is removed before the clean-up', async () => {
    const explored = explore({ ...scenario(true), schedules: { limit: 40 } })
    await expect(explored).rejects.toThrow(/schedule '\d+ other a user deletes it, \d+ \w+'/)
  })

  test('finds no failure in 40 runs if the controller uses withFinalizer()', async () => {
    const { unmet } = await explore({ ...scenario(false), schedules: { limit: 40 } })
    expect(unmet).not.toContain('lost')
  })

  test('finds an early finalizer removal despite leader election, and summarizes Lease renewals in the trace', async () => {
    const explored = explore({ ...scenario(true, true), schedules: { faults: ['unavailable'], limit: 30 } })
    await expect(explored).rejects.toThrow(
      /deletes it, \d+ unavailable':\n\n(.+\n){9,20}.* \d more Lease requests succeed\n\n/,
    )
  })
})

describe("another client's action while the program is idle", () => {
  const scenario = (requeueAfterMs: number): ExploreOptions => ({
    setup,
    run: operator({ ignoresMaps: true, reconcile: (...args) => applyChild(...args).then(() => ({ requeueAfterMs })) }),
    others: { 'a user': (kube) => kube.fetch(CHILD, { method: 'DELETE' }) },
    eventually: childExistsWithWidget,
    schedules: { faults: [] },
  })

  test('exposes a missing watch, with a schedule that can be replayed', async () => {
    await expect(explore(scenario(Infinity))).rejects.toThrow("'v1: 3 idle a user'")
    await expect(explore({ ...scenario(Infinity), schedules: { only: '3 idle a user' } })).rejects.toThrow(
      'length of 1',
    )
  })

  test('does not run for an `other` event whose request number is never reached', async () => {
    const replayed = await explore({ ...scenario(Infinity), schedules: { only: '3 other a user' } })
    expect(replayed).toMatchObject({ requests: 2 })
  })

  test('passes with a warning if the program reacts only at a periodic requeue, later than `patience`', async () => {
    expectWarning('passed only after 10 min')
    expect(await explore(scenario(600_000))).toMatchObject({ complete: true })
  })

  test('is not followed by faults while the program waits for a late requeue, because it could not recover', async () => {
    expectWarning('passed only after 10 min')
    expect(await explore({ ...scenario(600_000), schedules: { faults: ['crash'], limit: 12 } })).toMatchObject({
      unmet: [],
    })
  })

  test('is skipped if the action throws', async () => {
    const others = { 'a user': async (kube: KubeServer) => expect((await kube.fetch(CHILD)).status).toBe(404) }
    expect(await explore({ ...scenario(Infinity), others })).toMatchObject({ complete: true })
  })
})

test('shrinking a failing schedule removes faults that only shift the numbers of later requests', async () => {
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

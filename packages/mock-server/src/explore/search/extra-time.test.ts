import { setTimeout as wait } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import { explore, type ExploreOptions, type RunContext } from '../explore.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const MINUTE = 60_000
const DAY = 24 * 60 * MINUTE

const create = (fetch: RunContext['fetch'], name: string): Promise<Response> =>
  fetch(MAPS, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ metadata: { name } }),
  })

const eventually = async (server: KubeServer): Promise<void> =>
  expect((await server.dump('configmaps')).map(({ metadata }) => metadata.name)).toContain('done')

/** A program that ignores a failed create, and retries it only in its next iteration, after `ms`. */
const requeuesAfter = (ms: number): ExploreOptions => ({
  async run({ fetch }) {
    for (;;) await create(fetch, 'done').then(() => wait(ms))
  },
  eventually,
  schedules: { only: '1 unavailable' },
})

test('warns with the delay if `eventually` passes only after a late periodic requeue', async () => {
  expectWarning(
    "explore: under the schedule 'v1: 1 unavailable', `eventually` passed only after 10 min of virtual time, which is 9 min late. A long",
  )
  await expect(explore(requeuesAfter(10 * MINUTE))).resolves.toMatchObject({ schedules: 1 })
})

test('warns once per exploration, with the number of other schedules that needed extra time', async () => {
  expectWarning(/after 10 min of .* Other schedules that needed extra time: \d+\./)
  const { run: requeues, ...options } = requeuesAfter(10 * MINUTE)
  const run = async (context: RunContext): Promise<unknown> => {
    if (!(await context.fetch(MAPS)).ok) await wait(10 * MINUTE)
    return requeues(context)
  }
  await expect(explore({ ...options, run, schedules: { faults: ['unavailable'], upTo: 2 } })).resolves.toBeDefined()
})

test('does not warn if `eventually` passes within the `patience` time', async () => {
  await expect(explore(requeuesAfter(MINUTE / 2))).resolves.toMatchObject({ schedules: 1 })
})

test('warns with the time of the write that made `eventually` pass, not of an earlier or later write', async () => {
  expectWarning('with no faults injected, `eventually` passed only after 15 min of virtual time')
  const run = async ({ fetch }: RunContext): Promise<void> => {
    for (let round = 0; ; round++)
      await create(fetch, round === 3 ? 'done' : `map-${round}`).then(() => wait(5 * MINUTE))
  }
  await expect(explore({ run, eventually, schedules: { only: '' } })).resolves.toMatchObject({ schedules: 1 })
})

test('warns without an exact time if `eventually` passes late and checks state outside the cluster', async () => {
  expectWarning('`eventually` passed only within 1 h of extra time')
  let isDone = false
  const run = async ({ fetch }: RunContext): Promise<void> => {
    isDone = false
    await fetch(MAPS).then(() => wait(10 * MINUTE))
    isDone = true
  }
  await explore({ run, eventually: () => expect(isDone).toBe(true), schedules: { only: '' } })
})

test.each([
  [0, 10 * MINUTE],
  [5 * MINUTE, 10 * MINUTE],
  [undefined, DAY],
])('with extraTimeMs %s, `eventually` fails if the program requeues only after %i ms', async (extraTimeMs, ms) => {
  const options = { ...requeuesAfter(ms), ...(extraTimeMs !== undefined && { extraTimeMs }) }
  await expect(explore(options)).rejects.toThrow("The `eventually` check failed under the schedule '1 unavailable'")
})

test('extraTimeMs lets a daily schedule pass, even if the program makes over 1,000 requests meanwhile', async () => {
  expectWarning('only after 24 h of virtual time')
  const { run: daily, ...options } = requeuesAfter(DAY)
  const run = async (context: RunContext): Promise<void> => {
    void daily(context)
    for (;;) await wait(MINUTE).then(() => context.fetch('/version'))
  }
  await expect(explore({ ...options, run, extraTimeMs: DAY })).resolves.toMatchObject({ schedules: 1 })
})

test.each([-1, Number.NaN, Infinity, '5'])('rejects the extraTimeMs %s', async (extraTimeMs) => {
  await expect(explore({ ...requeuesAfter(1), extraTimeMs: extraTimeMs as number })).rejects.toThrow(
    `extraTimeMs must be a finite number of at least 0, got ${extraTimeMs}`,
  )
})

import { generationChanged } from '@freshread/client'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { operator, setup, userDeletes, type OperatorOptions } from '../../../test/explored-operator.ts'
import { explore, type ExploreOptions } from '../explore.ts'
import * as hotLoop from './hot-loop.ts'

type Reconcile = OperatorOptions['reconcile']

const now = (): string => new Date().toISOString()
const wholeSeconds = (): string => now().replace(/\.\d+/, '')

/** Low limits keep the tests fast. */
const check = (options: OperatorOptions, more: Partial<ExploreOptions> = {}) =>
  explore({
    setup,
    run: operator(options),
    hotLoopLimit: 10,
    patience: 10_000,
    schedules: { faults: [], limit: 9 },
    ...more,
  })

const counter: Reconcile = ({ status }, { setStatus }) => setStatus({ count: (status?.count ?? 0) + 1 })
const timestamp: Reconcile = (_, { setStatus }) => setStatus({ time: now() })

describe('a hot loop', () => {
  test('fails the exploration even without faults, and the trace shows only the first iterations', async () => {
    await expect(check({ reconcile: counter })).rejects.toThrow(
      /hot loop: PATCH widgets\/a\/status .*\n\n.* no faults injected:\n\n(.+\n){4,8}.* more requests follow\n\nTo replay/,
    )
  })

  test.each<[string, string, Reconcile]>([
    ['a timestamp', ' 1 tick 1 ms', timestamp],
    ['a timestamp in whole seconds', ' 1 tick 1000 ms', (_, { setStatus }) => setStatus({ time: wholeSeconds() })],
    [
      'children with generated names',
      '',
      async (_, { maps }) => void (await maps.create({ metadata: { generateName: 'child-' } })),
    ],
    [
      'a counter behind a zero timeout',
      '',
      (...args) => new Promise((resolve) => setTimeout(resolve)).then(() => counter(...args)),
    ],
    [
      'a timestamp and a requeue',
      ' 1 tick 1 ms',
      (...args) => timestamp(...args).then(() => ({ requeueAfterMs: 30_000 })),
    ],
    ['a counter and an exception', '', (...args) => counter(...args).then(() => Promise.reject(new Error('down')))],
  ])('is detected and can be replayed if the reconciler writes %s', async (_, schedule, reconcile) => {
    const expected = new RegExp(`hot loop[^]*only: 'v1:${schedule}'`)
    await expect(check({ reconcile })).rejects.toThrow(expected)
    await expect(check({ reconcile }, { schedules: { only: schedule } })).rejects.toThrow(expected)
  })

  test('is detected even if it starts only after another client deletes the object', async () => {
    const reconcile: Reconcile = async (widget, api) => {
      if (widget.metadata?.deletionTimestamp) await timestamp(widget, api)
      else await api.widgets.patch('a', { metadata: { finalizers: ['example.com/a'] } })
    }
    await expect(check({ reconcile }, { others: userDeletes })).rejects.toThrow(
      /hot loop[^]*idle a user deletes it, \d+ tick 1 ms/,
    )
  })
})

describe('no hot loop is reported for', () => {
  test.each<[string, OperatorOptions]>([
    ['a timestamp behind a predicate', { reconcile: timestamp, predicate: generationChanged }],
    [
      'Lease renewals and periodic requeues',
      {
        electsLeader: true,
        reconcile: (_, { setStatus }) => setStatus({ count: 1 }).then(() => ({ requeueAfterMs: 5000 })),
      },
    ],
    [
      'a heartbeat',
      {
        predicate: generationChanged,
        reconcile: async (widget, api) => {
          await counter(widget, api)
          return { requeueAfterMs: widget.status?.count === 40 ? Infinity : 1 }
        },
      },
    ],
    [
      'a throttled timestamp',
      {
        reconcile: async (widget, api) => {
          if (Date.now() - Date.parse(widget.status?.time ?? '2000') >= 500) await timestamp(widget, api)
        },
      },
    ],
    [
      'many objects',
      {
        reconcile: async ({ status }, { maps, setStatus }) => {
          if (status) return
          for (let index = 0; index < 40; index++) await maps.create({ metadata: { name: `child-${index}` } })
          await setStatus({ count: 40 })
        },
      },
    ],
  ])('%s', async (_, options) => {
    expect(await check(options)).toMatchObject({ complete: true })
  })

  test.each<[string, (api: Parameters<Reconcile>[1], count: number) => Promise<unknown>]>([
    ['rewrites', ({ setStatus }, count) => setStatus({ count })],
    ['generated names', ({ maps }) => maps.create({ metadata: { generateName: 'child-' } })],
  ])('a burst of %s within a single reconcile', async (_, write) => {
    const reconcile: Reconcile = async ({ status }, api) => {
      if (status) return
      for (let count = 0; count < 31; count++) await write(api, count)
      await api.setStatus({ count: 30 })
    }
    expect(await check({ reconcile })).toMatchObject({ complete: true })
  })

  test('a finite loop of 40 updates, if hotLoopLimit is Infinity', async () => {
    const reconcile: Reconcile = async (widget, api) => (widget.status?.count === 40 ? undefined : counter(widget, api))
    await expect(check({ reconcile })).rejects.toThrow('set hotLoopLimit: Infinity')
    expect(await check({ reconcile }, { hotLoopLimit: Infinity })).toMatchObject({ complete: true })
  })
})

describe('without hotLoopLimit', () => {
  const defaults = (reconcile: Reconcile, more: Partial<ExploreOptions> = {}) =>
    explore({ setup, run: operator({ reconcile }), schedules: { only: '' }, ...more })
  beforeEach(() => {
    const limit = vi.spyOn(hotLoop, 'defaultHotLoopLimit', 'get').mockReturnValue(10)
    return () => limit.mockRestore()
  })

  test('a loop of 40 self-triggered updates runs to its end, with one warning', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    await defaults(async (widget, api) => (widget.status?.count === 40 ? undefined : counter(widget, api)), {
      eventually: async (kube) => expect(await kube.dump('widgets')).toMatchObject([{ status: { count: 40 } }]),
    })
    expect(warn.mock.calls).toEqual([[expect.stringContaining('possible hot loop: PATCH widgets/a/status')]])
  })

  test('an endless loop of updates causes a warning, and runs until the signal aborts', async () => {
    const stop = new AbortController()
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const reconcile: Reconcile = (widget, api) => {
      if (widget.status?.count === 50) stop.abort(new Error('stopped'))
      return counter(widget, api)
    }
    await expect(defaults(reconcile, { signal: stop.signal })).rejects.toThrow('stopped')
    expect(warn.mock.calls).toEqual([[expect.stringContaining('Set hotLoopLimit to a number to fail with a trace')]])
  })

  test('writing a whole-second timestamp on every reconcile causes a warning, not a failure', async () => {
    expectWarning('possible hot loop: PATCH widgets/a/status writes the time in whole seconds')
    const explored = await defaults((_, { setStatus }) => setStatus({ time: wholeSeconds() }), {
      schedules: { faults: [], limit: 9 },
    })
    expect(explored).toMatchObject({ complete: true })
  })

  test('writing a millisecond timestamp on every reconcile still fails as a hot loop, also in a replay', async () => {
    await expect(defaults(timestamp, { schedules: { faults: [], limit: 9 } })).rejects.toThrow(
      /hot loop[^]*1 tick 1 ms/,
    )
    await expect(defaults(timestamp, { schedules: { only: '1 tick 1 ms' } })).rejects.toThrow('hot loop')
  })
})

describe('an update every 100 ms', () => {
  const paced = (waitsForEvent: boolean, more: Partial<ExploreOptions> = { hotLoopLimit: 1000 }) =>
    explore({
      ...more,
      setup,
      schedules: { only: '' },
      async run({ fetch, server, signal }) {
        const path = '/apis/example.com/v1/namespaces/default/widgets'
        const events = (await fetch(`${path}?watch=1`)).body!.getReader()
        const headers = { 'content-type': 'application/merge-patch+json' }
        const ping = { method: 'GET', path: '/livez/ping', query: '', headers: {}, body: undefined, signal }
        while (!signal.aborted) {
          if (waitsForEvent) await events.read()
          await new Promise((resolve) => setTimeout(resolve, 100))
          // Cheap requests bring the run to its cut-off sooner.
          for (let count = 0; count < 20; count++) await server.handle(ping)
          await fetch(`${path}/a/status`, {
            method: 'PATCH',
            headers,
            body: JSON.stringify({ status: { time: now() } }),
          })
        }
      },
    })

  test("is reported as a hot loop if each update's watch event triggers the next update", async () => {
    await expect(paced(true)).rejects.toThrow('hot loop: PATCH widgets/a/status')
  })

  test('that triggers the next update causes a warning, not a failure, if hotLoopLimit is unset', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    await paced(true, {})
    expect(warn.mock.calls).toEqual([[expect.stringContaining('possible hot loop: PATCH widgets/a/status')]])
  })

  test('is not reported as a hot loop if a timer drives the updates instead of watch events', async () => {
    expect((await paced(false)).requests).toBeGreaterThan(1000)
  })
})

test('hot loop detection does not change the time that the `always` check sees', async () => {
  const times = new Set<string>()
  await check(
    { reconcile: (_, { setStatus }) => setStatus({ count: 1 }) },
    { always: () => times.add(now()), schedules: { faults: ['conflict'], limit: 2 } },
  )
  expect([...times]).toEqual(['2026-01-01T00:00:00.000Z'])
})

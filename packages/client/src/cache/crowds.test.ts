import { afterEach, describe, expect, it, vi } from 'vitest'
import { WEB, labelled, namesOf } from '../../test/support/clusters/cache-setup.ts'
import { type LoadedView, type Setup, startLoadedView } from '../../test/support/clusters/loaded-view.ts'
import type { ConfigMap } from '../../test/support/kube.ts'
import { Judge } from './freshness/judge.ts'

/** Writes the object `name`, and returns the read or wait that follows. */
type Caller = (started: LoadedView, name: string) => Promise<() => Promise<unknown>>

const mapsOf = ({ kube }: LoadedView, session = kube.session) =>
  kube.with({ session }).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
const own = (name: string) => ({ labelSelector: `own=${name}` })
const owned = (name: string) => labelled(name, 'web', { labels: { app: 'web', own: name } })

const CALLERS: Record<string, Caller> = {
  'lists after a create': async ({ maps, view }, name) => {
    await maps.create(owned(name))
    return async () => expect(namesOf(await view.list(own(name)))).toEqual([name])
  },
  'lists after a change of the same object': async ({ maps, view }, name) => {
    await maps.patch('old-n0', { data: { [name]: 'set' } })
    return async () => expect(await view.list(own('old-n0'))).toMatchObject([{ data: { [name]: 'set' } }])
  },
  'lists after a delete': async ({ maps, view }, name) => {
    await maps.delete(`old-${name}`)
    return async () => expect(await view.list(own(`old-${name}`))).toEqual([])
  },
  'lists with a token': async (started, name) => {
    const writer = started.newSession()
    await mapsOf(started, writer).create(owned(name))
    const session = started.newSession().fromToken(writer.toToken())
    return async () => expect(namesOf(await started.view.list({ ...own(name), session }))).toEqual([name])
  },
  'lists after a live list': async (started, name) => {
    const session = started.newSession()
    await mapsOf(started, started.newSession()).create(owned(name))
    const live = mapsOf(started, session).list(own(name)).all()
    return () =>
      live.then(async () => expect(namesOf(await started.view.list({ ...own(name), session }))).toEqual([name]))
  },
  'waits for the session': async ({ maps, view }, name) => {
    await maps.create(owned(name))
    return () => view.waitForSession()
  },
}

afterEach(() => void vi.restoreAllMocks())

/** Starts the callers 10 ms apart, so that each has its own event and its own timers. */
async function judgementsPerCaller(count: number, caller: Caller, setup: Setup): Promise<number> {
  const started = await startLoadedView(setup)
  const { cluster, control, maps, view, run } = started
  const names = Array.from({ length: count }, (_, n) => `n${n}`)
  await run(Promise.all(names.map((name) => maps.create(owned(`old-${name}`)))))
  await run(view.list())
  control.lag(8000)
  const judge = vi.spyOn(Judge.prototype, 'judge')
  const calls: Promise<unknown>[] = []
  for (const name of names) {
    calls.push(caller(started, name).then((read) => read()))
    await cluster.clock.step(10)
  }
  await run(Promise.all(calls))
  const judgements = judge.mock.calls.length
  judge.mockRestore()
  return judgements / count
}

describe.each<[string, Setup]>([
  ['a view', {}],
  ['a view with a label selector', { view: WEB }],
])('under lag, the work of %s for each caller does not grow with the crowd', (_, setup) => {
  // Each read from a view with a selector checks the session's deletions again, whether or not it waits.
  const callers = Object.entries(CALLERS).filter(([name]) => !setup.view || name !== 'lists after a delete')

  it.each(callers)('%s', async (_, caller) => {
    const few = await judgementsPerCaller(10, caller, setup)
    const many = await judgementsPerCaller(80, caller, setup)
    expect(few).toBeGreaterThan(1)
    expect(many).toBeLessThan(1.5 * few)
  })
})

it("a token's version that other events pass ends its wait at once", async () => {
  const started = await startLoadedView()
  const { control, view, newSession, run, elapsedMs } = started
  const other = await startLoadedView()
  await other.write('elsewhere')
  const session = newSession().fromToken(other.kube.session.toToken())
  control.lag(2000)
  const listed = view.list({ session })
  await run(mapsOf(started, newSession()).create(labelled('a')))
  await run(listed)
  expect(elapsedMs()).toBe(2000)
})

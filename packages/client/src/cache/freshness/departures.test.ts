import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession, KubeCache, type KubeObject, type ViewOptions } from '../../index.ts'

const job = (state: string, version: number) => ({
  ...item('job', version, { labels: { state } }),
  status: { state },
})
const BY_LABEL = (state: string) => ({ labelSelector: `state=${state}` })
const BY_FIELD = (state: string) => ({ fieldSelector: `status.state=${state}` })

/** A pending job, and views of each state. A view's watch delivers only what the test sends to that view. */
async function setUp(selecting: (state: string) => ViewOptions<KubeObject> = BY_LABEL) {
  const server = manualServer([job('pending', 5)])
  const { storage, overrides, clock, watches, maps } = server
  const list = ({ url }: Request): Response => {
    const state = /state=(\w+)/.exec(decodeURIComponent(url))?.[1]
    const items = storage.items.filter(({ metadata }) => !state || metadata?.labels?.['state'] === state)
    return Response.json({ metadata: { resourceVersion: String(storage.version) }, items })
  }
  overrides.set('list', list).set('metadata list', list)
  // Without `waitMs`, a list would wait 25 s for the lagging watch.
  const cache = new KubeCache({ waitMs: 1000 })
  onTestFinished(() => cache.close())
  const open = async (options: ViewOptions<KubeObject>) => {
    const view = cache.of(maps, { ...options, watchList: false })
    await view.waitForSession()
    await clock.step(0)
    const watch = [...watches].at(-1)!
    server.takeRequests()
    const send = async (type: string, object: object): Promise<void> => {
      watch.enqueue(new TextEncoder().encode(`${JSON.stringify({ type, object })}\n`))
      await clock.step(0)
    }
    return Object.assign(view, { send })
  }
  const run = async <R>(read: Promise<R>): Promise<R> => {
    for (const ms of [0, 1000]) await clock.step(ms)
    return read
  }
  const change = (...items: KubeObject[]) => Object.assign(storage, { version: 11, items })
  const [done, failed] = [await open(selecting('done')), await open(selecting('failed'))]
  return { ...server, open, run, change, done, failed, openPending: () => open(selecting('pending')) }
}

type Setup = Awaited<ReturnType<typeof setUp>>

/** Each moves or deletes the job, and shows the session that it is no longer pending. */
const WAYS_TO_NOTICE: Record<string, (setup: Setup, change: () => void) => Promise<unknown>> = {
  async 'a list of a view'({ openPending }, change) {
    const pending = await openPending()
    change()
    await pending.send('DELETED', job('pending', 11))
    return pending.list()
  },
  async 'a get from a view'({ openPending }, change) {
    const pending = await openPending()
    change()
    await pending.send('DELETED', job('pending', 11))
    return pending.get('job')
  },
  async 'a subscription'({ openPending }, change) {
    const pending = await openPending()
    pending.subscribe(() => {})
    change()
    await pending.send('DELETED', job('pending', 11))
  },
  async 'a view that has reloaded'({ openPending, clock }, change) {
    const pending = await openPending()
    change()
    await pending.send('ERROR', { kind: 'Status', code: 410, reason: 'Expired' })
    await clock.step(1000)
    return pending.list()
  },
  async 'a live list, while a lagging view holds the job'({ openPending, maps }, change) {
    await openPending()
    change()
    return maps.list(BY_LABEL('pending')).all()
  },
  async 'a view that has loaded after a GET of the job'({ openPending, maps }, change) {
    await maps.get('job')
    change()
    return (await openPending()).list()
  },
  async 'a live list, after a GET of the job'({ maps }, change) {
    await maps.get('job')
    change()
    return maps.list(BY_LABEL('pending')).all()
  },
  async 'the second of two live lists'({ maps }, change) {
    await maps.list(BY_LABEL('pending')).all()
    change()
    return maps.list(BY_LABEL('pending')).all()
  },
}

describe.each(Object.entries(WAYS_TO_NOTICE))('after %s has shown that a job is no longer pending', (_, notice) => {
  describe.each([
    ['labels', BY_LABEL],
    ['fields', BY_FIELD],
  ])('a lagging view that selects by %s', (_kind, selecting) => {
    it('lists the job', async () => {
      const setup = await setUp(selecting)
      await notice(setup, () => setup.change(job('done', 11)))
      expect(await setup.run(setup.done.list())).toEqual([job('done', 11)])
    })

    it('gets the job', async () => {
      const setup = await setUp(selecting)
      await notice(setup, () => setup.change(job('done', 11)))
      expect(await setup.run(setup.done.get('job'))).toEqual(job('done', 11))
    })
  })

  it.each([
    ['deleted', []],
    ['moved elsewhere', [job('running', 11)]],
  ])('all views share one GET to find that it was %s', async (_outcome, items) => {
    const setup = await setUp()
    const { done, failed, maps, run, storage, takeRequests } = setup
    await notice(setup, () => setup.change(...items))
    takeRequests()
    await run(Promise.all([done.list(), failed.list()]))
    storage.version++
    await maps.list(BY_LABEL('pending')).all()
    await run(Promise.all([done.list(), failed.get('job')]))
    expect(takeRequests()).toEqual(['metadata get', 'list'])
  })
})

it('lists a relabelled job after the session has evicted the earlier list that contained it', async () => {
  const { maps, storage, change, run, done } = await setUp()
  await maps.list(BY_LABEL('pending')).all()
  storage.items = [item('large', 6, { labels: { state: 'large', padding: 'x'.repeat(4_000_000) } })]
  await maps.list(BY_LABEL('large')).all()
  change(job('done', 11))
  await maps.list(BY_LABEL('pending')).all()
  expect(await run(done.list())).toEqual([job('done', 11)])
})

it('lists a relabelled job after the session has evicted its earlier list and then exceeded maxObjects', async () => {
  const { maps, storage, change, run, write, done } = await setUp()
  const writeOthers = async (from: number, to: number) => {
    for (let index = from; index < to; index++) await write(item(`other-${index}`, 4))
  }
  await writeOthers(0, 970)
  await maps.list(BY_LABEL('pending')).all()
  storage.items = [item('large', 6, { labels: { state: 'large', padding: 'x'.repeat(4_000_000) } })]
  await maps.list(BY_LABEL('large')).all()
  await writeOthers(970, 1080)
  change(job('done', 11))
  await maps.list(BY_LABEL('pending')).all()
  expect(await run(done.list())).toEqual([job('done', 11)])
})

describe("an object that leaves another view's selector causes no request", () => {
  it.each<[string, (setup: Setup) => Promise<unknown>]>([
    ["the session's write", ({ write }) => write(job('running', 11))],
    ["the session's delete", ({ remove }) => remove('job')],
    [
      "the session's delete of a successor",
      async ({ write, overrides, maps, takeRequests }) => {
        await write(item('job', 12, { uid: 'successor', labels: {} }))
        overrides.set('write', () => Response.json({ kind: 'Status', details: { name: 'job', uid: 'successor' } }))
        await maps.delete('job')
        takeRequests()
      },
    ],
  ])('if %s explains it', async (_, explain) => {
    const setup = await setUp()
    await WAYS_TO_NOTICE['a list of a view']!(setup, () => {})
    await explain(setup)
    await setup.run(setup.done.list())
    expect(setup.takeRequests()).toEqual([])
  })

  it.each([
    ['MODIFIED', job('running', 11)],
    ['DELETED', job('pending', 11)],
  ])('if a view of all jobs has received %s', async (type, object) => {
    const setup = await setUp()
    const all = await setup.open({})
    await WAYS_TO_NOTICE['a list of a view']!(setup, () => {})
    await all.send(type, object)
    await setup.run(setup.done.list())
    expect(setup.takeRequests()).toEqual([])
  })

  it('if no read has returned the change, or the get is for another name', async () => {
    const { openPending, done, run, takeRequests } = await setUp()
    const pending = await openPending()
    await pending.send('DELETED', job('pending', 11))
    await run(done.list())
    await pending.list()
    await run(done.get('other'))
    expect(takeRequests()).toEqual([])
  })
})

it('waits for a job that another view has received, without a GET', async () => {
  const setup = await setUp()
  const all = await setup.open({})
  await WAYS_TO_NOTICE['a list of a view']!(setup, () => {})
  await all.send('MODIFIED', job('done', 11))
  const reading = setup.done.list()
  await setup.done.send('ADDED', job('done', 11))
  expect(await reading).toEqual([job('done', 11)])
  expect(setup.takeRequests()).toEqual([])
})

describe.each([
  ['that session', (session: FreshReadSession) => session],
  ['its token', (session: FreshReadSession) => new FreshReadSession().fromToken(session.toToken())],
])('a caller that has read with its own session, and continues with %s', (_, next) => {
  it.each(['list', 'get'])('finds the job after a %s', async (method) => {
    const { openPending, change, done, run, clock } = await setUp()
    const pending = await openPending()
    change(job('done', 11))
    await pending.send('DELETED', job('pending', 11))
    const session = new FreshReadSession({ clock })
    await (method === 'list' ? pending.list({ session }) : pending.get('job', { session }))
    expect(await run(done.list({ session: next(session) }))).toEqual([job('done', 11)])
  })
})

it('finds a job in the second namespace of a view', async () => {
  const { open, maps, change, run } = await setUp()
  await open(BY_LABEL('pending'))
  const done = await open({ ...BY_LABEL('done'), namespaces: ['a', 'default'] })
  change(job('done', 11))
  await maps.in('').list(BY_LABEL('pending')).all()
  expect(await run(done.list())).toContainEqual(job('done', 11))
})

it('finds a job without permission to get it', async () => {
  const setup = await setUp()
  setup.overrides.set('metadata get', () => statusResponse(403))
  await WAYS_TO_NOTICE['a list of a view']!(setup, () => setup.change(job('done', 11)))
  const lists = await setup.run(Promise.all([setup.failed.list(), setup.done.list()]))
  expect(lists).toEqual([[], [job('done', 11)]])
})

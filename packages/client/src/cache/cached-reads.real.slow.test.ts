// `pnpm suite real-client` also runs this suite against real servers.
import { defaultEmulatedVersion, emulatedVersions } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { Controller, FreshReadSession, type KubeList, freshReadToken, wrapFetch } from '../index.ts'
import { WEB, labelled, namesOf, setUpCache } from '../../test/support/clusters/cache-setup.ts'
import { BASE, CONFIG_MAPS, breakConnection } from '../../test/support/clusters/cluster.ts'
import type { ConfigMap } from '../../test/support/kube.ts'
import { realVersion, usesRealServer } from '../../test/support/clusters/real-cluster.ts'

const versions = realVersion ? [realVersion] : [emulatedVersions[0]!, defaultEmulatedVersion, emulatedVersions.at(-1)!]
const LAG_MS = 200

describe.each(versions)('on Kubernetes %s', (emulatedVersion) => {
  /** A loaded view of `existing`, whose watch lags from now on. */
  async function lagging(existing: string[] = [], selection: object = WEB) {
    const setup = await setUpCache({ emulatedVersion })
    for (const name of existing) await setup.run(setup.others.create(labelled(name)))
    const view = setup.cache.of(setup.maps, selection)
    await setup.run(new Promise<void>((resolve) => view.subscribe(() => view.connection === 'live' && resolve())))
    setup.reads.length = 0
    setup.control.lag(LAG_MS)
    return { ...setup, view }
  }

  describe('a read from a view', () => {
    it.each([{}, WEB, { fieldSelector: 'metadata.name!=b' }])(
      'reflects each write without a request, with %j',
      async (selection) => {
        const { view, maps, run, reads } = await lagging([], selection)
        const created = await run(maps.create(labelled('a')))
        expect(await run(view.get('a'))).toEqual(created)
        const patched = await run(maps.patch('a', { data: { n: '1' } }))
        expect(await run(view.list())).toContainEqual(patched)
        await run(maps.delete('a'))
        expect(await run(view.get('a'))).toBeUndefined()
        const recreated = await run(maps.create(labelled('a')))
        expect(await run(view.get('a'))).toEqual(recreated)
        await run(maps.patch('a', { metadata: { finalizers: ['example.com/keep'] } }, 'merge'))
        await run(maps.delete('a'))
        expect(await run(view.get('a'))).toHaveProperty('metadata.deletionTimestamp')
        await run(maps.patch('a', { metadata: { finalizers: null } }))
        expect(namesOf(await run(view.list()))).toEqual([])
        expect(reads).toEqual([])
      },
    )

    it('drops an object that a write moved out of the selector', async () => {
      const { view, maps, run, reads } = await lagging(['a'])
      await run(maps.patch('a', labelled('a', 'db')))
      expect([await run(view.list()), reads]).toEqual([[], []])
    })

    it('does not wait for writes outside its selector, to other names, or after it began', async () => {
      const { view, maps, run, reads, control } = await lagging(['a'])
      control.freeze()
      await run(maps.create(labelled('other', 'db')))
      expect(namesOf(await view.list())).toEqual(['a'])
      await run(maps.delete('other'))
      const listing = view.list()
      await run(maps.create(labelled('b')))
      expect(namesOf(await listing)).toEqual(['a'])
      expect(await view.get('a')).toBeDefined()
      expect(reads).toEqual([])
    })

    it('reflects a collection delete with one shared list of metadata', async () => {
      const { view, maps, run, reads } = await lagging(['a', 'b'])
      await run(maps.deleteCollection(WEB))
      expect(await run(Promise.all([view.list(), view.list(), view.get('a')]))).toEqual([[], [], undefined])
      expect([await view.list(), reads]).toEqual([[], ['metadata list']])
    })

    it('reflects a write whose response was lost, with one GET', async () => {
      const { view, maps, run, reads, cluster } = await lagging(['a'])
      cluster.instead.push((request) => cluster.kube.fetch(request).then(breakConnection))
      await expect(run(maps.patch('a', { data: { n: '1' } }))).rejects.toThrow(/fetch failed|ECONNRESET/)
      expect(await run(view.list())).toMatchObject([{ data: { n: '1' } }])
      expect(await view.get('a')).toMatchObject({ data: { n: '1' } })
      expect(reads).toEqual(['metadata get'])
    })

    it.each([{}, { dryRun: 'All' } as const])(
      'returns the current object after a 409 for an update with %j',
      async (options) => {
        const { view, maps, others, run } = await lagging(['a'])
        const outdated = (await view.get('a'))!
        const current = await run(others.patch('a', { data: { n: '1' } }))
        await expect(run(maps.update(outdated, options))).rejects.toMatchObject({ code: 409 })
        expect(await run(Promise.all([view.get('a'), maps.get('a', { resourceVersion: '0' })]))).toEqual([
          current,
          current,
        ])
      },
    )

    it('is not older than a live read', async () => {
      const { view, maps, others, run } = await lagging(['a', 'b'])
      await run(others.delete('a'))
      await expect(run(maps.get('a'))).rejects.toMatchObject({ code: 404 })
      expect(namesOf(await run(view.list()))).toEqual(['b'])
      await run(others.delete('b'))
      await run(maps.list().all())
      expect(await run(view.list())).toEqual([])
    })

    it("reflects another process's writes and deletes through its token", async () => {
      const { view, others, run, reads } = await lagging(['a'])
      const imported = () => ({ session: new FreshReadSession().fromToken(others.client.session.toToken()) })
      await run(others.create(labelled('b')))
      expect(namesOf(await run(view.list(imported())))).toEqual(['a', 'b'])
      await run(others.deleteCollection({ fieldSelector: 'metadata.name=a' }))
      reads.length = 0
      expect([await run(view.get('a', imported())), reads]).toEqual([undefined, ['get']])
      expect(namesOf(await run(view.list(imported())))).toEqual(['b'])
    })

    it('goes to the server while the watch is stalled, and shares the request', async () => {
      const { view, maps, run, reads, control } = await lagging()
      control.freeze()
      const created = await run(maps.create(labelled('a')))
      expect(await run(Promise.all([view.get('a'), view.get('a')]))).toEqual([created, created])
      expect(reads).toEqual(['get'])
      control.thaw()
      await run(view.waitForSession())
      expect([await view.get('a'), reads]).toEqual([created, ['get']])
    })
  })

  describe('waitForSession', () => {
    it('needs one event after the last finalizer is removed', async () => {
      const { maps, others, run, reads, follow, control } = await setUpCache({ emulatedVersion })
      await run(maps.create(labelled('a', 'web', { finalizers: ['example.com/keep'] })))
      await run(maps.delete('a'))
      const { informer, events } = await follow(WEB)
      control.lag(LAG_MS)
      await run(maps.patch('a', { metadata: { finalizers: null } }))
      await run(others.create(labelled('unrelated', 'db')))
      await run(informer.waitForSession())
      expect([events, reads]).toEqual([['delete a'], []])
    })

    it('needs no wait and no request after writes outside the selector', async () => {
      const { maps, run, reads, follow, control } = await setUpCache({ emulatedVersion })
      const { informer } = await follow(WEB)
      control.freeze()
      await run(maps.create(labelled('a', 'db')))
      await informer.waitForSession()
      await run(maps.delete('a'))
      await informer.waitForSession()
      expect(reads).toEqual([])
    })

    it.each([{}, WEB])(
      'is followed by no late event for an object that was already deleted, with %j',
      async (selection) => {
        const { maps, others, run, follow, control } = await setUpCache({ emulatedVersion })
        const { informer, events } = await follow(selection)
        control.lag(LAG_MS * 2)
        await run(others.create(labelled('a')))
        await run(others.delete('a'))
        await run(others.create(labelled('a')))
        await run(maps.delete('a'))
        await run(informer.waitForSession().then(() => (events.length = 0)))
        await run(maps.create(labelled('last')))
        await run(informer.waitForSession())
        expect(events).toEqual(['add last'])
      },
    )

    it('reflects an imported token', async () => {
      const { kube, others, run, follow, control } = await setUpCache({ emulatedVersion })
      const { informer } = await follow(WEB)
      control.lag(LAG_MS)
      const created = await run(others.create(labelled('a')))
      kube.session.fromToken(others.client.session.toToken())
      await run(informer.waitForSession())
      expect(informer.store.get('a')).toEqual(created)
    })

    it('lets a controller count its own children without a duplicate, although the watch lags', async () => {
      const { maps, run, follow, control } = await setUpCache({ emulatedVersion })
      const count = usesRealServer ? 200 : 10
      for (let index = 0; index < count; index++) await run(maps.create(labelled(`parent-${index}`)))
      const [{ informer }, { informer: children }] = [await follow(WEB), await follow({ labelSelector: 'app=child' })]
      control.lag(5)
      const numbers: number[] = []
      const done = new AbortController()
      const reconcile = async () => {
        await maps.create(labelled(`child-${numbers.push(children.store.size)}`, 'child'))
        if (numbers.length === count) done.abort()
      }
      await run(new Controller({ for: informer, reconcile }).owns(children).run({ signal: done.signal }))
      expect(numbers).toEqual([...numbers.keys()])
    })
  })

  describe('a session', () => {
    it.each(['create', 'delete'])(
      'returns the whole list for resourceVersion=0 with a limit, after a %s',
      async (verb) => {
        const { maps, run, kube, cluster } = await setUpCache({ emulatedVersion })
        for (const name of 'abcd') await run(maps.create(labelled(name)))
        if (verb === 'delete') await run(maps.delete('d'))
        if (!usesRealServer) await run(cluster.kube.control.compact())
        const list = await run(
          kube.request<KubeList<ConfigMap>>({
            method: 'GET',
            path: CONFIG_MAPS,
            query: { resourceVersion: '0', limit: 2 },
          }),
        )
        expect([namesOf(list.items)!.join(''), list.metadata.continue]).toEqual([
          verb === 'delete' ? 'abc' : 'abcd',
          undefined,
        ])
      },
    )

    it('treats a DELETE with a body as a real delete, despite dryRun in its query', async () => {
      const { view, run, kube } = await lagging(['a'])
      await run(kube.request({ method: 'DELETE', path: `${CONFIG_MAPS}/a`, query: { dryRun: 'All' }, body: {} }))
      expect(await run(view.list())).toEqual([])
    })

    it.each([
      ['cookie', 'after-write'],
      ['cookie', 'pin'],
      ['freshread-token', 'after-write'],
    ] as const)(
      'keeps a plain read consistent with an outdated token in the header %s, with plainReads: %s',
      async (header, plainReads) => {
        const { view, maps, others, run, cluster, kube } = await lagging()
        await run(maps.create(labelled('a')))
        const token = kube.session.toToken()
        await run(view.waitForSession())
        await run(others.create(labelled('b')))
        const middleware = freshReadToken({ session: () => new FreshReadSession({ clock: cluster.clock, plainReads }) })
        const request = new Request('http://app/', {
          headers: { [header]: header === 'cookie' ? `freshread=${token}` : token },
        })
        const send = (input: RequestInfo | URL, init?: RequestInit) => cluster.fetch(new Request(input, init))
        const response = await run(middleware(request, (session) => wrapFetch(send, session)(BASE + CONFIG_MAPS)))
        expect(namesOf((await response.json()).items)).toEqual(['a', 'b'])
      },
    )
  })
})

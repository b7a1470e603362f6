// Programs that use fetch and timers, and never watch.
import assert from 'node:assert/strict'
import { setInterval as every, setTimeout as delay } from 'node:timers/promises'
import {
  CONFIG_MAPS,
  WIDGETS,
  inventoryIsCurrent,
  inventoryOf,
  oneTheme,
  oneWidget,
  replicaChecks,
  statusesAreCurrent,
  storedWidgets,
  themesAreLabelled,
  userEditsThemes,
  userEditsWidgets,
  userScalesWidget,
  widget,
  widgetCrd,
  type Data,
  type Widget,
} from '../fixtures.ts'
import type { Program } from '../program.ts'
import { Rest, hasStatus, ignore, repeat, type List } from './rest.ts'

/** A job that starts over if its continue token expires. Any other error ends it, and it is run again. */
const pagedList: Program = {
  name: 'paged-list',
  setup: (cluster) => cluster.load([widgetCrd, ...['a', 'c', 'd', 'e', 'f'].map((name) => widget(name))]),
  async run(context) {
    const api = new Rest(context)
    async function listAll(): Promise<Widget[]> {
      const widgets: Widget[] = []
      const query = new URLSearchParams({ limit: '2' })
      for (;;) {
        const page = await api.get<List<Widget>>(`${WIDGETS}?${query}`).catch(ignore(410))
        if (page === undefined) return listAll()
        widgets.push(...page.items)
        if (!page.metadata.continue) return widgets
        query.set('continue', page.metadata.continue)
      }
    }
    await api.apply(`${CONFIG_MAPS}/inventory`, inventoryOf(await listAll()))
  },
  eventually: inventoryIsCurrent,
}

/** Creates children with generated names. It counts them with consistent lists, so it never creates a duplicate. */
const withSleep: Program = {
  name: 'poll-with-sleep',
  setup: oneWidget,
  run(context) {
    const api = new Rest(context)
    return repeat(context.signal, 5000, async () => {
      const { spec } = await api.get<Widget>(`${WIDGETS}/a`)
      const { items } = await api.get<List<Data>>(`${CONFIG_MAPS}?labelSelector=widget%3Da`)
      for (let count = items.length; count < spec.replicas; count++) {
        await api.post(CONFIG_MAPS, { metadata: { generateName: 'a-', labels: { widget: 'a' } } })
      }
      for (const { metadata } of items.slice(spec.replicas)) {
        await api.delete(`${CONFIG_MAPS}/${metadata.name}`).catch(ignore(404))
      }
    })
  },
  others: userScalesWidget,
  ...replicaChecks,
}

/** Skips a tick while the previous one is still running. */
const withInterval: Program = {
  name: 'poll-with-interval',
  setup: oneWidget,
  async run(context) {
    const api = new Rest(context)
    let isBusy = false
    async function tick(): Promise<void> {
      if (isBusy) return
      isBusy = true
      try {
        const { items } = await api.get<List<Widget>>(WIDGETS)
        const outdated = items.filter(({ spec, status }) => status?.color !== spec.color)
        await Promise.all(
          outdated.map(({ metadata, spec }) =>
            api.patch(`${WIDGETS}/${metadata.name}/status`, { status: { color: spec.color } }),
          ),
        )
      } catch (error) {
        if (!context.signal.aborted) console.warn('The poll failed:', error)
      } finally {
        isBusy = false
      }
    }
    const timer = setInterval(() => void tick(), 10_000)
    void tick()
    await new Promise((resolve) => context.signal.addEventListener('abort', resolve))
    clearInterval(timer)
  },
  others: userEditsWidgets,
  eventually: statusesAreCurrent,
}

/** Lists from the server's cache. A stale list is harmless, because an update of a stale object gets a conflict. */
const withTimersPromises: Program = {
  name: 'poll-with-timers-promises',
  setup: oneTheme,
  async run(context) {
    const api = new Rest(context)
    const { signal } = context
    for await (const _ of every(5000, undefined, { signal })) {
      try {
        const { items } = await api.get<List<Data>>(`${CONFIG_MAPS}?resourceVersion=0`)
        for (const item of items) {
          const { metadata, data: { color = '' } = {} } = item
          if (metadata.labels?.['color'] === color) continue
          metadata.labels = { ...metadata.labels, color }
          await api.put(`${CONFIG_MAPS}/${metadata.name}`, item).catch(ignore(404, 409))
        }
      } catch (error) {
        signal.throwIfAborted()
        console.warn('The poll failed:', error)
      }
    }
  },
  others: userEditsThemes,
  eventually: themesAreLabelled,
}

/** An installer that creates a CRD, polls until it is established, and creates the first object. */
const installer: Program = {
  name: 'install-crd-and-poll',
  setup: async () => {},
  async run(context) {
    const api = new Rest(context)
    const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
    await api.post(crds, widgetCrd).catch(ignore(409))
    for (;;) {
      const { status } = await api.get<Pick<Widget, 'status'>>(`${crds}/${widgetCrd.metadata.name}`)
      if (status?.conditions?.some((it) => it.type === 'Established' && it.status === 'True')) break
      await delay(250, undefined, { signal: context.signal })
    }
    // The replica that serves this request may not know the CRD yet.
    for (let attempt = 0; ; attempt++) {
      try {
        return await api.post(WIDGETS, widget('a')).catch(ignore(409))
      } catch (error) {
        if (!hasStatus(error, 404) || attempt === 5) throw error
        await delay(100 * 2 ** attempt + Math.random() * 100, undefined, { signal: context.signal })
      }
    }
  },
  eventually: async (cluster) => assert.equal((await storedWidgets(cluster)).length, 1),
}

export const polling: readonly Program[] = [pagedList, withSleep, withInterval, withTimersPromises, installer]

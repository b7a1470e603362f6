// Programs that watch with nothing but fetch.
import {
  CONFIG_MAPS,
  WIDGETS,
  inventoryIsCurrent,
  inventoryOf,
  oneTheme,
  oneWidget,
  statusesAreCurrent,
  themesAreLabelled,
  userDeletesWidget,
  userEditsThemes,
  userEditsWidgets,
  type Data,
  type Widget,
} from '../fixtures.ts'
import type { Program } from '../program.ts'
import { Rest, hasStatus, ignore, repeat, type List } from './rest.ts'

async function labelTheme(api: Rest, { metadata, data }: Data): Promise<void> {
  const color = data?.['color']
  if (metadata.labels?.['color'] === color) return
  await api.patch(`${CONFIG_MAPS}/${metadata.name}`, { metadata: { labels: { color } } }).catch(ignore(404))
}

async function updateStatus(api: Rest, { metadata, spec, status }: Widget): Promise<void> {
  if (status?.color === spec.color) return
  await api.patch(`${WIDGETS}/${metadata.name}/status`, { status: { color: spec.color } }).catch(ignore(404))
}

/** Lists again whenever the watch ends. */
const listThenWatch: Program = {
  name: 'list-then-watch',
  setup: oneTheme,
  run(context) {
    const api = new Rest(context)
    return repeat(context.signal, 1000, async () => {
      const { items, metadata } = await api.get<List<Data>>(CONFIG_MAPS)
      for (const item of items) await labelTheme(api, item)
      const { resourceVersion } = metadata
      for await (const { type, object } of api.watch<Data>(CONFIG_MAPS, { resourceVersion })) {
        if (type !== 'DELETED') await labelTheme(api, object)
      }
    })
  },
  others: userEditsThemes,
  eventually: themesAreLabelled,
}

/** Writes a ConfigMap between the list and the watch of a custom resource. */
const listWriteWatch: Program = {
  name: 'list-write-watch',
  setup: oneWidget,
  run(context) {
    const api = new Rest(context)
    return repeat(context.signal, 1000, async () => {
      const { items, metadata } = await api.get<List<Widget>>(WIDGETS)
      const widgets = new Map(items.map((item) => [item.metadata.name, item]))
      const publish = (): Promise<Data> => api.apply(`${CONFIG_MAPS}/inventory`, inventoryOf(widgets.values()))
      await publish()
      const { resourceVersion } = metadata
      for await (const { type, object } of api.watch<Widget>(WIDGETS, { resourceVersion })) {
        if (type === 'DELETED') widgets.delete(object.metadata.name)
        else widgets.set(object.metadata.name, object)
        await publish()
      }
    })
  },
  others: { ...userEditsWidgets, ...userDeletesWidget },
  eventually: inventoryIsCurrent,
}

/** Resumes from the last event or bookmark that it has handled, and lists again only after a 410. */
const bookmarks: Program = {
  name: 'watch-with-bookmarks',
  setup: oneWidget,
  run(context) {
    const api = new Rest(context)
    let resourceVersion: string | undefined
    return repeat(context.signal, 500, async () => {
      if (resourceVersion === undefined) {
        const { items, metadata } = await api.get<List<Widget>>(`${WIDGETS}?resourceVersion=0`)
        for (const item of items) await updateStatus(api, item)
        resourceVersion = metadata.resourceVersion
      }
      try {
        const query = { resourceVersion, allowWatchBookmarks: 'true', timeoutSeconds: '300' }
        for await (const { type, object } of api.watch<Widget>(WIDGETS, query)) {
          if (type === 'ADDED' || type === 'MODIFIED') await updateStatus(api, object)
          resourceVersion = object.metadata.resourceVersion
        }
      } catch (error) {
        if (!hasStatus(error, 410)) throw error
        resourceVersion = undefined
      }
    })
  },
  others: { ...userEditsWidgets, ...userDeletesWidget },
  eventually: statusesAreCurrent,
}

/** Publishes nothing until the bookmark that ends the initial events. */
const streamingList: Program = {
  name: 'streaming-list',
  setup: oneWidget,
  run(context) {
    const api = new Rest(context)
    const query = { sendInitialEvents: 'true', resourceVersionMatch: 'NotOlderThan', allowWatchBookmarks: 'true' }
    return repeat(context.signal, 1000, async () => {
      const widgets = new Map<string, Widget>()
      let isSynced = false
      for await (const { type, object } of api.watch<Widget>(WIDGETS, query)) {
        if (type === 'BOOKMARK') {
          if (object.metadata.annotations?.['k8s.io/initial-events-end'] !== 'true') continue
          isSynced = true
        } else if (type === 'DELETED') widgets.delete(object.metadata.name)
        else widgets.set(object.metadata.name, object)
        if (isSynced) await api.apply(`${CONFIG_MAPS}/inventory`, inventoryOf(widgets.values()))
      }
    })
  },
  others: { ...userEditsWidgets, ...userDeletesWidget },
  eventually: inventoryIsCurrent,
}

/** Never lists: a watch without a resourceVersion starts with an ADDED event for each object. */
const watchOnly: Program = {
  name: 'watch-without-list',
  setup: oneTheme,
  run(context) {
    const api = new Rest(context)
    return repeat(context.signal, 1000, async () => {
      const query = { labelSelector: 'app=theme', timeoutSeconds: '30' }
      for await (const { type, object } of api.watch<Data>(CONFIG_MAPS, query)) {
        if (type !== 'DELETED') await labelTheme(api, object)
      }
    })
  },
  others: userEditsThemes,
  eventually: themesAreLabelled,
}

export const rawWatches: readonly Program[] = [listThenWatch, listWriteWatch, bookmarks, streamingList, watchOnly]

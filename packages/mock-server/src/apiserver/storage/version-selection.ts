/*
 * kube-apiserver has a watch cache for each version of a custom resource, so its selectors see converted objects. In
 * the mock, all versions share one cache of unconverted objects. If a selector's result depends on the version, this
 * module therefore withholds it from the cache, and applies it after the objects have been converted.
 */
import {
  FieldSelector,
  LabelSelector,
  type FieldRequirement,
  type ListOptions,
  type ListResult,
  type SelectionPredicate,
  type Storage,
  type StoredObject,
} from '@freshread/core'
import type { Resource } from '../resources/resource.ts'
import { MappedWatch, type ObjectEvent } from './mapped-watch.ts'

type Matches = (stored: StoredObject) => boolean

/**
 * A field requirement that matches every object. It replaces the selectors that this module evaluates after conversion,
 * so that the storage still treats the request as having a selector. Having one affects whether the watch cache serves
 * the request, and which list metadata the response has.
 */
const HAS_NAME: FieldRequirement = { field: 'metadata.name', operator: '!=', value: '' }

const isSameInAllVersions = ({ field }: FieldRequirement): boolean =>
  field === 'metadata.name' || field === 'metadata.namespace'

/**
 * Returns list and watch functions that evaluate `predicate` on objects in the version of `resource`, not the stored
 * version.
 */
export function selectingStorage(
  storage: Storage,
  resource: Resource,
  predicate: SelectionPredicate,
): Pick<Storage, 'getList' | 'watch'> {
  const { label, field } = predicate
  const labelsCanDiffer = resource.conversion !== undefined && !label.empty
  if (resource.builtIn || (!labelsCanDiffer && field.requirements.every(isSameInAllVersions))) return storage
  const wider = predicate.with({
    label: labelsCanDiffer ? LabelSelector.everything : label,
    field: new FieldSelector([...field.requirements.filter(isSameInAllVersions), HAS_NAME]),
  })
  const matches: Matches = ({ object }) => predicate.matches(object)
  return {
    getList: (key, options) => listMatching(storage, key, { ...options, predicate: wider }, matches),
    async watch(key, options) {
      const watch = await storage.watch(key, { ...options, predicate: wider })
      return new MappedWatch(watch, async (event) => selectEvent(event, matches))
    },
  }
}

/**
 * Lists the objects that match, up to the request's limit. Filtering can leave a page short, so this reads further
 * pages, each twice as large, until the limit or the end is reached. The result has the last page's continue token.
 */
async function listMatching(
  storage: Storage,
  key: string,
  options: ListOptions,
  matches: Matches,
): Promise<ListResult> {
  const { predicate, recursive, signal } = options
  const readPage = (token: string, limit: number): Promise<ListResult> =>
    storage.getList(key, {
      resourceVersion: '',
      resourceVersionMatch: '',
      predicate: predicate.with({ continue: token, limit }),
      recursive,
      signal,
    })
  let page = await storage.getList(key, options)
  const items = page.items.filter(matches)
  for (let size = 2 * predicate.limit; page.continue !== '' && items.length < predicate.limit; size *= 2) {
    const token = page.continue
    page = await readPage(token, size)
    const found = page.items.filter(matches).slice(0, predicate.limit - items.length)
    for (const item of found) items.push(item)
    // Once the limit is reached, the continue token must point just after the last returned item. To get that token,
    // read the page again with a limit that ends at that item.
    if (items.length === predicate.limit) page = await readPage(token, page.items.indexOf(found.at(-1)!) + 1)
  }
  return { ...page, items }
}

/**
 * Applies a selector to an event. An object that starts to match is reported as ADDED, and one that stops matching as
 * DELETED, in its last matching state.
 */
function selectEvent(event: ObjectEvent, matches: Matches): ObjectEvent | undefined {
  const { object, previous } = event
  if (previous === undefined) return matches(object) ? event : undefined
  if (matches(object)) return matches(previous) ? event : { type: 'ADDED', object }
  return matches(previous)
    ? { type: 'DELETED', object: previous.withResourceVersion(object.resourceVersion) }
    : undefined
}

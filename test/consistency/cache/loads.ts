// A view with `namespaceSelector` loads each namespace that starts to match. The cost rules exempt those requests.
import type { RunRecords } from './unconfirmed-changes.ts'
import { type Write, isCachedRead } from './journal.ts'
import { type MeteredRequest, isSameScope } from './meter.ts'
import { type Subset, keyOf } from './objects.ts'

/** Returns the sender's requests that legitimately loaded a newly matching namespace. */
export function allowedLoads(requests: readonly MeteredRequest[], context: RunRecords): MeteredRequest[] {
  const starts = requests.filter(({ text }) => text.includes('sendInitialEvents'))
  const loads: MeteredRequest[] = []
  for (const [index, start] of starts.entries()) {
    const earlier = starts.slice(0, index).filter((each) => isSameScope(each, start))
    if (earlier.length >= context.subsets.flatMap((subset) => reasonsToLoad(subset, start, context)).length) continue
    loads.push(start)
    if (start.status !== 422) continue
    // A server without WatchList rejects `sendInitialEvents`, so also allow the list and the plain watch that follow.
    const later = requests
      .slice(requests.indexOf(start))
      .filter((each) => !starts.includes(each) && !loads.includes(each))
    for (const kind of ['list', 'watch'] as const) {
      const next = later.find((each) => isSameScope(each, { ...start, kind }))
      if (next) loads.push(next)
    }
  }
  return loads
}

/**
 * Returns one revision for each time that the view was allowed to load the request's namespace. A load is allowed
 * whenever the namespace starts to match. It is also allowed if the namespace stops matching during a read, because
 * that read may still need its objects.
 */
function reasonsToLoad(
  view: Subset,
  { sender, scope, sent }: MeteredRequest,
  { journal, model }: RunRecords,
): number[] {
  const { members, options } = view
  if (!members || (options.labelSelector ?? '') !== scope.labelSelector) return []
  const key = keyOf({ name: scope.namespace })
  const reads = journal.operations.filter(
    (call) => isCachedRead(call) && call.subset === view && call.process === sender,
  )
  const isDuringRead = ({ began, ended }: Write): boolean =>
    reads.some((read) => read.keys.includes(key) && read.began.order < ended.order && read.ended.order > began.order)
  const revisions = journal.operations.flatMap((call) => {
    if (call.kind !== 'write' || call.keys[0] !== key || call.began.order > sent.order) return []
    const at = Number(call.results[0]?.metadata?.resourceVersion)
    const [matched, matches] = [at - 1, at].map((revision) => model.versionIn(members, key, revision) !== undefined)
    return matched !== matches && (matches || isDuringRead(call)) ? at : []
  })
  return [...new Set(revisions)]
}

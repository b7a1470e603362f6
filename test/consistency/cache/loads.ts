// A view with `namespaceSelector` loads a namespace when it starts to match. Those requests are not the cost of a read.
import type { DoubtContext } from './doubts.ts'
import { type Write, isCachedRead } from './journal.ts'
import { type MeteredRequest, isSameScope } from './meter.ts'
import { type Part, keyOf } from './objects.ts'

/** The requests of one sender that were allowed to load a namespace. */
export function allowedLoads(requests: readonly MeteredRequest[], context: DoubtContext): MeteredRequest[] {
  const starts = requests.filter(({ text }) => text.includes('sendInitialEvents'))
  const loads: MeteredRequest[] = []
  for (const [index, start] of starts.entries()) {
    const earlier = starts.slice(0, index).filter((each) => isSameScope(each, start))
    if (earlier.length >= context.parts.flatMap((part) => reasonsToLoad(part, start, context)).length) continue
    loads.push(start)
    if (start.status !== 422) continue
    // A server without WatchList refuses that watch, so a list and a plain watch follow.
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
 * The revisions before a watch at which its namespace started to match a view. If it stopped matching during a read, the
 * read's second step may have to load it once more.
 */
function reasonsToLoad(
  view: Part,
  { sender, scope, sent }: MeteredRequest,
  { journal, model }: DoubtContext,
): number[] {
  const { members, options } = view
  if (!members || (options.labelSelector ?? '') !== scope.labelSelector) return []
  const key = keyOf({ name: scope.namespace })
  const reads = journal.operations.filter((call) => isCachedRead(call) && call.part === view && call.process === sender)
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

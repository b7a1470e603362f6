// A view with `namespaceSelector` loads each namespace that starts to match. The cost rules exempt those requests.
import type { DoubtContext } from './doubts.ts'
import { type Write, isCachedRead } from './journal.ts'
import { type MeteredRequest, isSameScope } from './meter.ts'
import { type Part, keyOf } from './objects.ts'

/** Returns the sender's requests that legitimately loaded a newly matching namespace. */
export function allowedLoads(requests: readonly MeteredRequest[], context: DoubtContext): MeteredRequest[] {
  const starts = requests.filter(({ text }) => text.includes('sendInitialEvents'))
  const loads: MeteredRequest[] = []
  for (const [index, start] of starts.entries()) {
    const earlier = starts.slice(0, index).filter((each) => isSameScope(each, start))
    if (earlier.length >= context.parts.flatMap((part) => reasonsToLoad(part, start, context)).length) continue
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
 * Returns the revisions that justify loading a watch's namespace: each earlier time that it started to match the view.
 * A namespace that stops matching during a read counts too, because that read may have to load it again.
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

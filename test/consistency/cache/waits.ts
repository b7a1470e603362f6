import type { Story } from '../sessions/story.ts'
import { isAmbiguousDeletion } from './exceptions.ts'
import { type Journal, type Read, isCachedRead, knownTo } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import { covers } from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/** The default of `waitMs`. */
const WAIT_MS = 1000
/** Before a lookup, a read may wait this long for an event that would make it unnecessary. */
const GRACE_MS = 100

/**
 * Guarantee 4, and the waits of cost rule 4, for histories whose writes all succeed. A read must end once the watch has
 * had time to deliver the earlier writes to its objects, and whatever its session has returned.
 *
 * @param excused the reads that were allowed a request
 */
export function checkWaits(
  journal: Journal,
  requests: readonly MeteredRequest[],
  excused: readonly Read[],
  model: Model,
  story: Story,
): void {
  const { operations } = journal
  const reads = operations.filter(isCachedRead)
  const forged = reads.filter(({ cache }) => cache.session === 'forged')
  for (const read of reads) {
    if (forged.includes(read) || excused.includes(read)) continue
    const writes = operations.filter(
      ({ kind, began, keys }) =>
        kind === 'write' && began.order < read.began.order && keys.some((key) => read.keys.includes(key)),
    )
    const known = knownTo(read)
    const returned = known.filter(({ kind }) => kind !== 'write')
    const deadline = Math.max(read.began.ms, ...[...writes, ...returned].map(({ ended }) => ended.ms + SHORT_LAG_MS))
    if (read.ended.ms <= deadline) continue
    if (known.some((call) => isAmbiguousDeletion(journal, model, call, read))) continue
    // After a 404, a later object of that name gets the grace period before its lookup.
    const isAfterNotFound = ({ status, sent, scope }: MeteredRequest): boolean =>
      status === 404 && sent.order < read.began.order && covers(scope, read)
    if (read.ended.ms <= deadline + GRACE_MS && requests.some(isAfterNotFound)) continue
    const meetsForgery = forged.some(({ began, ended }) => began.ms <= read.ended.ms && ended.ms >= read.began.ms)
    const text = `took ${read.ended.ms - read.began.ms} ms, but needed at most ${deadline - read.began.ms} ms`
    story.fail(meetsForgery ? 'cost rule 4' : 'guarantee 4', read.endLine, text, read.line)
  }
}

/** In any history, a read that has waited for `waitMs` must have sent a request, or joined one. */
export function checkWaitLimit({ operations }: Journal, requests: readonly MeteredRequest[], story: Story): void {
  for (const read of operations.filter(isCachedRead)) {
    const deadline = read.began.ms + WAIT_MS + GRACE_MS
    if (read.ended.ms <= deadline) continue
    const sent = requests.filter(
      (each) =>
        each.sender === read.process && each.kind !== 'watch' && each.sent.ms <= deadline && covers(each.scope, read),
    )
    // A request that failed may be waiting for its next attempt.
    const lastByScope = new Map(sent.map((each) => [JSON.stringify(each.scope), each]))
    if ([...lastByScope.values()].some(({ isComplete, ended }) => !isComplete || ended!.order > read.began.order))
      continue
    const text = `took ${read.ended.ms - read.began.ms} ms, and had sent no request after ${WAIT_MS} ms`
    story.fail('availability', read.endLine, text, read.line)
  }
}

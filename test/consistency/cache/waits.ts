import type { RunLog } from '../sessions/run-log.ts'
import type { CostResult } from './costs.ts'
import { type RunRecords, unconfirmedChangesOf, isLostDetail } from './unconfirmed-changes.ts'
import { isAmbiguousDeletion } from './exceptions.ts'
import { type CachedRead, type Journal, type Operation, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import { covers, isNamespaceKey } from './objects.ts'
import { type CacheScript, SHORT_LAG_MS } from './script.ts'

/** The default of `waitMs`. */
const WAIT_MS = 1000
/** With `fallback: 'wait'`, a list waits this long for a late event. */
const LATE_EVENT_MS = 25_000
/**
 * Before it queries the server, a read may wait this long for a watch event that would make the request unnecessary.
 */
const GRACE_MS = 100

export interface WaitCheck extends RunRecords, Pick<CostResult, 'excused' | 'loads'> {
  /** The processes whose views have loaded. */
  readonly replicas: readonly string[]
  readonly log: RunLog
}

/**
 * Checks that no read waits too long (guarantee 4 and cost rule 4), in runs whose writes all succeed. A read may wait
 * for earlier writes to its objects, and for versions that its session has already read. It must end once the watch has
 * had time to deliver those.
 */
export function checkWaits(check: WaitCheck): void {
  const { journal, allRequests: requests, excused, replicas, model, log } = check
  const reads = journal.operations.filter(isCachedRead)
  const forged = reads.filter(({ cache }) => cache.session === 'forged')
  for (const read of reads) {
    // A new replica has to load the view first.
    if (forged.includes(read) || !replicas.includes(read.process)) continue
    const deadline = deadlineOf(read, check)
    if (read.ended.ms <= deadline) continue
    // If a read is allowed to query the server, count its wait only until it sends the request.
    const unconfirmed = unconfirmedChangesOf(read, check)
    const lookup = requests.find((each) => each.sender === read.process && mayHaveUsed(read, each))
    const waitedUntil = lookup && (unconfirmed.length > 0 || excused.includes(read)) ? lookup.sent.ms : read.ended.ms
    const isAfterNotFound = ({ status, sent, scope }: MeteredRequest): boolean =>
      status === 404 && sent.order < read.began.order && covers(scope, read)
    const hasGrace =
      unconfirmed.some(isLostDetail) ||
      requests.some(isAfterNotFound) ||
      knownTo(read).some((call) => isAmbiguousDeletion(journal, model, call, read))
    if (waitedUntil <= deadline + (hasGrace ? GRACE_MS : 0)) continue
    const meetsForgery = forged.some(({ began, ended }) => began.ms <= read.ended.ms && ended.ms >= read.began.ms)
    const text = `waited ${waitedUntil - read.began.ms} ms, but needed at most ${deadline - read.began.ms} ms`
    log.fail(meetsForgery ? 'cost rule 4' : 'guarantee 4', read.endLine, text, read.line)
  }
}

/**
 * Returns the time by which a read must end. With `namespaceSelector`, a read waits twice: for the Namespaces, and then
 * for the objects. The second wait may include loading a namespace, and any writes made during the first wait.
 */
function deadlineOf(read: CachedRead, { journal, loads }: WaitCheck): number {
  const returned = knownTo(read).filter(({ kind }) => kind !== 'write')
  const endOfStep = (keys: readonly string[], start: number, isEarlier: (write: Operation) => boolean): number => {
    const writes = journal.operations.filter((call) => call.kind === 'write' && isEarlier(call))
    const awaited = [...writes, ...returned].filter((call) => call.keys.some((key) => keys.includes(key)))
    return Math.max(start, ...awaited.map(({ ended }) => ended.ms + SHORT_LAG_MS))
  }
  const isBeforeRead = ({ began }: Operation): boolean => began.order < read.began.order
  if (!read.subset.members) return endOfStep(read.keys, read.began.ms, isBeforeRead)
  const second = endOfStep(read.keys.filter(isNamespaceKey), read.began.ms, isBeforeRead)
  const loaded = loads
    .filter(
      ({ sender, sent, scope }) => sender === read.process && sent.order < read.ended.order && covers(scope, read),
    )
    .map(({ ended = read.ended }) => ended.ms + SHORT_LAG_MS)
  const objects = read.keys.filter((key) => !isNamespaceKey(key))
  return Math.max(
    endOfStep(objects, second, ({ began }) => began.ms <= second),
    ...loaded,
  )
}

/** In any history, a read that has waited for its limit must have sent a request, or joined one. */
export function checkWaitLimit(
  script: CacheScript,
  { operations }: Journal,
  requests: readonly MeteredRequest[],
  log: RunLog,
): void {
  const { fallback = 'wait' } = script.options
  for (const read of operations.filter(isCachedRead)) {
    const steps = read.subset.members ? 2 : 1
    const limitMs = fallback === 'wait' && !read.cache.isGet ? LATE_EVENT_MS : WAIT_MS
    const deadline = read.began.ms + steps * (limitMs + GRACE_MS)
    if (read.ended.ms <= deadline) continue
    const sent = requests.filter(
      (each) =>
        each.sender === read.process && canServeRead(each) && each.sent.ms <= deadline && covers(each.scope, read),
    )
    // Count a failed request as still in flight, because the read may be waiting for its retry.
    const lastByScope = new Map(sent.map((each) => [JSON.stringify(each.scope), each]))
    if ([...lastByScope.values()].some(({ isComplete, ended }) => !isComplete || ended!.order > read.began.order))
      continue
    const text = `took ${read.ended.ms - read.began.ms} ms, and had sent no request after ${limitMs} ms`
    log.fail('availability', read.endLine, text, read.line)
  }
}

/** A watch's probe is a list with `limit=1`, which only asks for the server's version. */
function canServeRead({ kind, text }: MeteredRequest): boolean {
  return kind !== 'watch' && !/[?&]limit=1(&|$)/.test(text)
}

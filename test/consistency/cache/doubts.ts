// A doubt is something that a session knows, and that no watch event is certain to confirm. By cost rule 3, each may
// cause one request in each namespace that it concerns. docs/internals/freshness.md must state each kind of doubt.
import { type CachedRead, type Journal, type Operation, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import { type Part, keyOf, describePart, isNamespaceKey, isWide, namespaceKeyOf, namespaceOf } from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/** A token describes at least this many recent objects, and summarizes the others. */
const TOKEN_ROOM = 5
/** A summary of more writes than this concerns every object. */
const MAX_SUMMARIZED = 64

export interface Doubt {
  /** A call or, for the summary of a large token, the token. */
  readonly source: Operation | string
  /** The objects and Namespaces for which it may cause a request. */
  readonly keys: readonly string[]
}

export interface DoubtContext {
  readonly journal: Journal
  readonly model: Model
  readonly parts: readonly Part[]
  /** Those of every replica, whose results may arrive in a token. */
  readonly allRequests: readonly MeteredRequest[]
}

export function doubtsOf(read: CachedRead, context: DoubtContext): Doubt[] {
  const covered = new Set(read.keys)
  const calls = knownTo(read)
    .filter((call) => (isCachedRead(call) ? isDoubtfulRead(call, read, context) : isDoubtfulCall(call)))
    .map((call): Doubt => ({ source: call, keys: call.keys }))
  return [...calls, ...summaryOf(read), ...objectsOutside(read, context)]
    .map(({ source, keys }) => ({ source, keys: keys.filter((key) => covered.has(key)) }))
    .filter(({ keys }) => keys.length > 0)
}

/** Whether the doubt exists only because a token has little room. A read may then wait briefly before its request. */
export function isLostDetail({ source }: Doubt): boolean {
  return typeof source === 'string' || isCachedRead(source)
}

/** Rule 1 promises nothing about live lists, 404s, conflicts, lost responses and writes that return no version. */
export function isDoubtfulCall(call: Operation): boolean {
  if (call.kind !== 'write') return call.kind === 'live' && (call.keys.length > 1 || call.items?.length === 0)
  if (call.outcome === 'ok') return call.how === 'evict' || call.how === 'delete collection'
  return call.outcome !== 'harmless'
}

/** A token has too little room for a list or a missing object of another selection, or a read that went to the server. */
function isDoubtfulRead(earlier: CachedRead, read: CachedRead, { allRequests }: DoubtContext): boolean {
  const isSameCache = earlier.process === read.process
  if (isSameCache && (earlier.part === read.part || earlier.cache.session === 'own')) return false
  if (earlier.part !== read.part && (!earlier.cache.isGet || earlier.items?.length === 0)) return true
  return allRequests.some((request) => request.sender === earlier.process && mayHaveUsed(earlier, request))
}

/** The summary in a token that has overflowed. It spares the objects that the caller has not written or read. */
function summaryOf({ known, keys, cache: { token } }: CachedRead): Doubt[] {
  if (token === undefined || new Set(known.flatMap(entriesOf)).size <= TOKEN_ROOM) return []
  const writes = known.filter(({ kind }) => kind === 'write')
  return [{ source: token, keys: writes.length > MAX_SUMMARIZED ? keys : known.flatMap((call) => call.keys) }]
}

/** What a token needs to describe a call: an entry for each object, and one for each watch or request of a list. */
function entriesOf(call: Operation): readonly string[] {
  if (call.kind === 'write') return call.keys.slice(0, 1)
  if (call.keys.length === 1 || call.cache?.isGet) return call.keys
  const selection = describePart(call.selection)
  if (!isWide(call.part)) return [selection]
  return call.keys.map((key) => selection + (isNamespaceKey(key) ? '' : namespaceOf(key)))
}

/** The session has written or seen an object outside the namespaces of the view, as far as its watch has delivered them. */
function objectsOutside(read: CachedRead, { journal, model, parts }: DoubtContext): Doubt[] {
  if (!read.part.members) return []
  const delivered =
    journal.operations.findLast(({ ended }) => ended.ms + SHORT_LAG_MS < read.began.ms)?.revisionAfter ?? 0
  const outside = new Set(
    read.keys.filter((key) => !isNamespaceKey(key) && !model.isMemberSince(read.part, key, delivered)),
  )
  // Informers and subscribers show the session other clients' writes.
  const events = journal.operations.filter(
    (call) =>
      call.kind === 'write' &&
      call.began.order < read.ended.order &&
      parts.some(
        (part) =>
          part !== read.part &&
          call.results.some((object) =>
            model.versionIn(part, keyOf(object.metadata), Number(object.metadata?.resourceVersion)),
          ),
      ),
  )
  return [...knownTo(read), ...events].map((call) => ({
    source: call,
    keys: call.keys.filter((key) => outside.has(key)).map(namespaceKeyOf),
  }))
}

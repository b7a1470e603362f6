// Finds the changes for which a read from a view may query the server. A change is "unconfirmed" if the session knows
// of it, but cannot count on a watch event to confirm it. An example is a write whose response was lost.
//
// Cost rule 3 allows one request per unconfirmed change in each affected namespace. design/internals/freshness.md must
// list every kind of unconfirmed change.
import { type CachedRead, type Journal, type Operation, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import {
  type Subset,
  keyOf,
  describeSubset,
  isNamespaceKey,
  isMultiNamespace,
  namespaceKeyOf,
  namespaceOf,
} from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/** A session token has room for the details of at least this many objects. It keeps only a summary of older ones. */
const TOKEN_ROOM = 5
/**
 * After more writes than this, a token's summary no longer identifies the written objects. The cache must then assume
 * that any object may have changed.
 */
const MAX_SUMMARIZED = 64

export interface UnconfirmedChange {
  /** The call that made or revealed the change. If a token kept only a summary of that call, this is the token. */
  readonly source: Operation | string
  /** The objects and Namespaces that the cache may request to confirm the change. */
  readonly keys: readonly string[]
}

export interface RunRecords {
  readonly journal: Journal
  readonly model: Model
  readonly subsets: readonly Subset[]
  /** The requests of all replicas, because a token can carry their results to another replica. */
  readonly allRequests: readonly MeteredRequest[]
}

export function unconfirmedChangesOf(read: CachedRead, context: RunRecords): UnconfirmedChange[] {
  const covered = new Set(read.keys)
  const calls = knownTo(read)
    .filter((call) => (isCachedRead(call) ? isUnconfirmedRead(call, read, context) : isUnconfirmedCall(call)))
    .map((call): UnconfirmedChange => ({ source: call, keys: call.keys }))
  return [...calls, ...summaryOf(read), ...objectsOutside(read, context)]
    .map(({ source, keys }) => ({ source, keys: keys.filter((key) => covered.has(key)) }))
    .filter(({ keys }) => keys.length > 0)
}

/**
 * Whether a change is unconfirmed only because a token omitted its details to stay small. A read may then wait briefly
 * for a watch event before it queries the server.
 */
export function isLostDetail({ source }: UnconfirmedChange): boolean {
  return typeof source === 'string' || isCachedRead(source)
}

/**
 * Whether a call may force a later read from a view to query the server. That is true of live lists, 404s, conflicts,
 * lost responses and writes that return no resourceVersion.
 */
export function isUnconfirmedCall(call: Operation): boolean {
  if (call.kind !== 'write') return call.kind === 'live' && (call.keys.length > 1 || call.items?.length === 0)
  if (call.outcome === 'ok') return call.how === 'evict' || call.how === 'delete collection'
  return call.outcome !== 'harmless'
}

/**
 * Whether `read` may have to query the server because a token cannot describe the result of `earlier` exactly. There
 * are two cases:
 * - `earlier` used a different view, and was a list or found no object.
 * - `earlier` got its result from the server.
 */
function isUnconfirmedRead(earlier: CachedRead, read: CachedRead, { allRequests }: RunRecords): boolean {
  const isSameCache = earlier.process === read.process
  if (isSameCache && (earlier.subset === read.subset || earlier.cache.session === 'own')) return false
  if (earlier.subset !== read.subset && (!earlier.cache.isGet || earlier.items?.length === 0)) return true
  return allRequests.some((request) => request.sender === earlier.process && mayHaveUsed(earlier, request))
}

/**
 * If the read's token ran out of room, returns one unconfirmed change that stands for the omitted details. The change
 * normally covers only the objects that the caller wrote or read.
 */
function summaryOf({ known, keys, cache: { token } }: CachedRead): UnconfirmedChange[] {
  if (token === undefined || new Set(known.flatMap(entriesOf)).size <= TOKEN_ROOM) return []
  const writes = known.filter(({ kind }) => kind === 'write')
  return [{ source: token, keys: writes.length > MAX_SUMMARIZED ? keys : known.flatMap((call) => call.keys) }]
}

/**
 * Returns the entries that a call adds to a token. A write or a get adds one. A list adds one for each watch or request
 * that supplied its result.
 */
function entriesOf(call: Operation): readonly string[] {
  if (call.kind === 'write') return call.keys.slice(0, 1)
  if (call.keys.length === 1 || call.cache?.isGet) return call.keys
  const selection = describeSubset(call.selection)
  if (!isMultiNamespace(call.subset)) return [selection]
  return call.keys.map((key) => selection + (isNamespaceKey(key) ? '' : namespaceOf(key)))
}

/**
 * Returns the unconfirmed changes that are specific to a view with `namespaceSelector`.
 *
 * Suppose that the session wrote or saw an object in a namespace that the view does not include. That namespace may
 * have just been labelled to match, with its watch event still in flight. The cache may therefore request the Namespace
 * to check its labels.
 */
function objectsOutside(read: CachedRead, { journal, model, subsets }: RunRecords): UnconfirmedChange[] {
  if (!read.subset.members) return []
  const delivered =
    journal.operations.findLast(({ ended }) => ended.ms + SHORT_LAG_MS < read.began.ms)?.revisionAfter ?? 0
  const outside = new Set(
    read.keys.filter((key) => !isNamespaceKey(key) && !model.isMemberSince(read.subset, key, delivered)),
  )
  // The session also learns of other clients' writes, through its informers and subscribers.
  const events = journal.operations.filter(
    (call) =>
      call.kind === 'write' &&
      call.began.order < read.ended.order &&
      subsets.some(
        (subset) =>
          subset !== read.subset &&
          call.results.some((object) =>
            model.versionIn(subset, keyOf(object.metadata), Number(object.metadata?.resourceVersion)),
          ),
      ),
  )
  return [...knownTo(read), ...events].map((call) => ({
    source: call,
    keys: call.keys.filter((key) => outside.has(key)).map(namespaceKeyOf),
  }))
}

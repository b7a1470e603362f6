// A "doubt" is a change that a session knows of, but that no watch event is certain to confirm, such as a write whose
// response was lost. Cost rule 3 allows one request per doubt and affected namespace. docs/internals/freshness.md must
// list each kind of doubt.
import { type CachedRead, type Journal, type Operation, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import { type Part, keyOf, describePart, isNamespaceKey, isWide, namespaceKeyOf, namespaceOf } from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/** A token describes at least this many recent objects, and summarizes the others. */
const TOKEN_ROOM = 5
/** If a token summarizes more writes than this, any object may have changed. */
const MAX_SUMMARIZED = 64

export interface Doubt {
  /** The call that caused the doubt, or the token if the cause is a large token's summary. */
  readonly source: Operation | string
  /** The objects and Namespaces that the cache may request to resolve the doubt. */
  readonly keys: readonly string[]
}

export interface DoubtContext {
  readonly journal: Journal
  readonly model: Model
  readonly parts: readonly Part[]
  /** The requests of all replicas, because a token can carry their results to another replica. */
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

/**
 * Whether a doubt exists only because tokens omit details to stay small. A read may then wait briefly before its
 * request.
 */
export function isLostDetail({ source }: Doubt): boolean {
  return typeof source === 'string' || isCachedRead(source)
}

/**
 * Whether a call may force the cache to send a request. Cost rule 1 exempts live lists, 404s, conflicts, lost responses
 * and writes that return no resourceVersion.
 */
export function isDoubtfulCall(call: Operation): boolean {
  if (call.kind !== 'write') return call.kind === 'live' && (call.keys.length > 1 || call.items?.length === 0)
  if (call.outcome === 'ok') return call.how === 'evict' || call.how === 'delete collection'
  return call.outcome !== 'harmless'
}

/**
 * Whether a token is too small to describe an earlier cached read exactly. That applies to a list or a missing object
 * in a view with another selection, and to a read that went to the server.
 */
function isDoubtfulRead(earlier: CachedRead, read: CachedRead, { allRequests }: DoubtContext): boolean {
  const isSameCache = earlier.process === read.process
  if (isSameCache && (earlier.part === read.part || earlier.cache.session === 'own')) return false
  if (earlier.part !== read.part && (!earlier.cache.isGet || earlier.items?.length === 0)) return true
  return allRequests.some((request) => request.sender === earlier.process && mayHaveUsed(earlier, request))
}

/**
 * Returns the doubt that an overflowed token causes. It normally affects only objects that the caller wrote or read.
 */
function summaryOf({ known, keys, cache: { token } }: CachedRead): Doubt[] {
  if (token === undefined || new Set(known.flatMap(entriesOf)).size <= TOKEN_ROOM) return []
  const writes = known.filter(({ kind }) => kind === 'write')
  return [{ source: token, keys: writes.length > MAX_SUMMARIZED ? keys : known.flatMap((call) => call.keys) }]
}

/** Returns the token entries that describe a call: one per object, and for a list, one per watch or request. */
function entriesOf(call: Operation): readonly string[] {
  if (call.kind === 'write') return call.keys.slice(0, 1)
  if (call.keys.length === 1 || call.cache?.isGet) return call.keys
  const selection = describePart(call.selection)
  if (!isWide(call.part)) return [selection]
  return call.keys.map((key) => selection + (isNamespaceKey(key) ? '' : namespaceOf(key)))
}

/**
 * Returns a doubt about the Namespace of each object that the session wrote or saw outside the view's namespaces. The
 * Namespace may have started to match `namespaceSelector` without the watch having delivered that yet.
 */
function objectsOutside(read: CachedRead, { journal, model, parts }: DoubtContext): Doubt[] {
  if (!read.part.members) return []
  const delivered =
    journal.operations.findLast(({ ended }) => ended.ms + SHORT_LAG_MS < read.began.ms)?.revisionAfter ?? 0
  const outside = new Set(
    read.keys.filter((key) => !isNamespaceKey(key) && !model.isMemberSince(read.part, key, delivered)),
  )
  // The session also learns of other clients' writes, through its informers and subscribers.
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

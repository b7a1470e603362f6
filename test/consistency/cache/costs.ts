import type { Story } from '../sessions/story.ts'
import { areIncomparable, departuresBefore, isAmbiguousDeletion, isUnseenDeletion } from './exceptions.ts'
import { type CachedRead, type Journal, type Operation, type Read, isCachedRead, knownTo } from './journal.ts'
import { type MeteredRequest, isSameScope } from './meter.ts'
import type { Model } from './model.ts'
import { type Part, covers, keyOf, keysIn } from './objects.ts'
import type { CacheScript } from './script.ts'

export type CostRule = `cost rule ${1 | 2 | 3 | 4 | 5}`

type Breach = readonly [rule: CostRule, reason: string]

export interface CostCheck {
  readonly script: CacheScript
  readonly journal: Journal
  readonly model: Model
  readonly parts: readonly Part[]
  readonly story: Story
  /** The cache or the informers of a replica, and the requests that they sent after they had loaded. */
  readonly sender: string
  readonly requests: readonly MeteredRequest[]
  /** Those of every replica, whose results may arrive in a token. */
  readonly allRequests: readonly MeteredRequest[]
  /** The calls that the sender's `waitForSession()` covers. Controllers wait at times that the journal does not show. */
  readonly awaited: readonly Operation[]
}

export interface CostResult {
  readonly breaches: readonly (readonly [CostRule, MeteredRequest])[]
  /** The reads that may have waited for a request which an exception to rule 1 allows. */
  readonly excused: readonly Read[]
}

/**
 * Judges the requests of one sender. While its watches work, each request needs a read in progress that has an
 * unsettled _doubt_: something its session knows that no watch event is certain to confirm.
 */
export function checkCosts(check: CostCheck): CostResult {
  const judge = new CostJudge(check)
  const breaches = check.requests.flatMap((request) =>
    judge.breaches(request).map(([rule, reason]) => {
      const last = check.journal.operations.findLast(({ began }) => began.order < request.sent.order)
      const line = judge.readsDuring(request).at(-1)?.line ?? last?.line ?? 1
      check.story.fail(rule, line, `${check.sender} sent ${request.text} (${request.bytes} bytes), ${reason}`)
      return [rule, request] as const
    }),
  )
  return { breaches, excused: judge.excused }
}

class CostJudge {
  readonly excused: Read[] = []
  readonly #check: CostCheck
  readonly #reads: readonly CachedRead[]
  /** The forged reads, and the revisions of the departures, that have had their request. */
  readonly #spent = new Set<Read | number>()

  constructor(check: CostCheck) {
    this.#check = check
    this.#reads = check.journal.operations.filter(isCachedRead).filter(({ process }) => process === check.sender)
  }

  breaches(request: MeteredRequest): Breach[] {
    // A broken watch causes reloads and fallbacks. Only a read asks for one object, and it must still share that request.
    if (this.#check.script.profile === 'faults') {
      const isOfRead = request.kind === 'get' && !request.scope.fieldSelector
      return [isOfRead && this.#unshared(request)].filter((each) => !!each)
    }
    if (request.kind === 'watch') return [['cost rule 1', 'although its watches work']]
    return [this.#unneeded(request), this.#tooWide(request), this.#unshared(request)].filter((each) => !!each)
  }

  /** The reads that may have caused a request. */
  readsDuring(request: MeteredRequest): CachedRead[] {
    return this.#reads.filter((read) => mayHaveSent(read, request))
  }

  /** Rules 1, 3 and 4. */
  #unneeded(request: MeteredRequest): Breach | undefined {
    const reads = this.readsDuring(request)
    if (reads.some((read) => this.#isException(read, request))) return this.#excuse(request)
    const forged = reads.filter(({ cache }) => cache.session === 'forged')
    // The read that ends first has the fewest other requests to pay for.
    const unpaid = forged.filter((read) => !this.#spent.has(read))
    const forgedGet = request.kind === 'get' && unpaid.find(({ cache }) => cache.isGet)
    if (forgedGet) return void this.#spent.add(forgedGet)
    const doubtful = reads.filter((read) => doubtsOf(read).length > 0)
    if (doubtful.some((read) => doubtsOf(read).some((doubt) => !this.#isSettled(doubt, read)))) return undefined
    if (this.#mayServeWait(request) || this.#spendDeparture(request)) return this.#excuse(request)
    const forgedList = unpaid.find(({ cache }) => !cache.isGet)
    if (forgedList) return void this.#spent.add(forgedList)
    if (forged.length > 0) return ['cost rule 4', 'which is more than an uncached read for each forged token']
    if (doubtful.length > 0) return ['cost rule 3', 'although an earlier request has settled all that its reads know']
    const isForGuest = reads.length > 0 && reads.every(({ cache }) => cache.session !== 'own')
    return ['cost rule 1', `although the watch can confirm all that ${isForGuest ? 'the token' : 'the session'} knows`]
  }

  /** A read that began while the request was in flight may have joined it. */
  #excuse({ sent, ended, scope }: MeteredRequest): undefined {
    const isDuring = (read: Read): boolean =>
      read.began.order < (ended?.order ?? Infinity) && read.ended.order > sent.order
    this.excused.push(...this.#reads.filter((read) => isDuring(read) && covers(scope, read)))
  }

  #isException(read: CachedRead, request: MeteredRequest): boolean {
    // The session's own informers have shown it objects, which this cache cannot look up in their history.
    if (read.cache.session === 'other cache') return true
    if (this.#check.parts.some((part) => areIncomparable([part, read.part]))) return true
    return request.kind === 'get' && (this.#followsNotFound(request) || this.#mayLookUpDeletion(read, request))
  }

  /** The earlier GETs of a request's object, by any sender. */
  #earlierGets({ scope, sent }: MeteredRequest): MeteredRequest[] {
    return this.#check.allRequests.filter(
      (each) => !each.scope.fieldSelector && keyOf(each.scope) === keyOf(scope) && each.sent.order < sent.order,
    )
  }

  /** A 404 has no version, so only another GET shows whether a later object of that name is newer. */
  #followsNotFound(request: MeteredRequest): boolean {
    const writes = this.#check.journal.operations.filter(
      ({ kind, keys }) => kind === 'write' && keys.includes(keyOf(request.scope)),
    )
    const gets = this.#earlierGets(request)
    const isLastOf = (sender: string, index: number): boolean =>
      gets.findLastIndex((get) => get.sender === sender) <= index
    return gets.some(
      ({ status, sent, sender }, index) =>
        status === 404 &&
        (isLastOf(sender, index) || isLastOf(request.sender, index)) &&
        writes.some(({ ended }) => ended.order > sent.order),
    )
  }

  /** Whether only a GET can show if the view's object is older or newer than a deletion. */
  #mayLookUpDeletion(read: CachedRead, request: MeteredRequest): boolean {
    const { journal, model, sender } = this.#check
    const isAboutObject = ({ keys }: Operation): boolean => keys.includes(keyOf(request.scope))
    const last = this.#earlierGets(request).findLast((get) => get.sender === sender)
    const askers = last?.status === 200 ? this.readsDuring(last) : []
    const isSettled = (call: Operation): boolean =>
      askers.length > 0 && askers.every((each) => knownTo(each).includes(call))
    return knownTo(read).some(
      (call) => isAboutObject(call) && !isSettled(call) && isAmbiguousDeletion(journal, model, call, read),
    )
  }

  /** Each departure of an object from a view allows one GET, for all the other views together. */
  #spendDeparture(request: MeteredRequest): boolean {
    const { parts, model } = this.#check
    if (request.kind !== 'get') return false
    const departure = this.readsDuring(request)
      .flatMap((read) => departuresBefore(read, keyOf(request.scope), parts, model))
      .find((revision) => !this.#spent.has(revision))
    if (departure !== undefined) this.#spent.add(departure)
    return departure !== undefined
  }

  /**
   * Whether `waitForSession()` may have needed a request. It looks up an unseen deletion, whatever the store holds. By
   * rule 3, a call is settled once each view has sent the request.
   */
  #mayServeWait(request: MeteredRequest): boolean {
    const { journal, parts, awaited, requests } = this.#check
    const { sent, kind, scope } = request
    if (awaited.length > 0 && (areIncomparable(parts) || this.#followsNotFound(request))) return true
    const isLookedUp = (call: Operation): boolean =>
      kind === 'get' && parts.some((part) => isUnseenDeletion(journal, call, part, sent.ms))
    const isOfView = kind === 'list' || parts.some(({ options }) => options.fieldSelector === scope.fieldSelector)
    const repeats = requests.filter((each) => each.isComplete && isSameScope(each, request))
    const isSettled = ({ ended }: Operation): boolean =>
      repeats.filter((each) => each.sent.order > ended.order && each.ended!.order < sent.order).length >= parts.length
    return awaited.some(
      (call) =>
        call.began.order < sent.order &&
        (isOfView || call.keys.includes(keyOf(scope))) &&
        (isDoubtfulCall(call) || isLookedUp(call)) &&
        !isSettled(call),
    )
  }

  /** Rule 2. A list costs as much as a GET for each name that it covers. */
  #tooWide(request: MeteredRequest): Breach | undefined {
    const { requests } = this.#check
    if (request.kind !== 'list' || this.#mayServeWait(request)) return undefined
    const reads = this.readsDuring(request)
    if (reads.length === 0 || reads.some(({ cache }) => !cache.isGet)) return undefined
    const earlier = requests.slice(0, requests.indexOf(request))
    const sinceLastList = earlier.slice(earlier.findLastIndex((each) => isSameScope(each, request)) + 1)
    if (sinceLastList.filter(({ kind }) => kind === 'get').length >= keysIn(request.scope).length) return undefined
    return ['cost rule 2', 'for reads of single objects, before narrower requests had cost as much']
  }

  /** Rule 5. Each view may ask for the same object, because rule 4 keeps views apart. */
  #unshared(request: MeteredRequest): Breach | undefined {
    const { requests, script } = this.#check
    const { order } = request.sent
    const inFlight = requests.filter(
      (each) => isSameScope(each, request) && each.sent.order < order && (each.ended?.order ?? Infinity) > order,
    )
    const limit = request.kind === 'get' ? script.selections.length : 1
    return inFlight.length < limit ? undefined : ['cost rule 5', `with ${inFlight.length} in flight for that scope`]
  }

  /** Whether an earlier read of the same view and objects knew the doubt, and had a request of its own. */
  #isSettled(doubt: Operation, read: CachedRead): boolean {
    return this.#reads.some(
      (earlier) =>
        earlier.items !== undefined &&
        earlier.ended.order < read.began.order &&
        earlier.part === read.part &&
        read.keys.every((key) => earlier.keys.includes(key)) &&
        knownTo(earlier).includes(doubt) &&
        this.#check.requests.some((request) => mayHaveSent(earlier, request) && this.readsDuring(request).length === 1),
    )
  }
}

function doubtsOf(read: CachedRead): Operation[] {
  return knownTo(read).filter((earlier) => {
    if (!isCachedRead(earlier)) return isDoubtfulCall(earlier) && earlier.keys.some((key) => read.keys.includes(key))
    const isSameCache = earlier.process === read.process
    if (earlier.part === read.part && isSameCache) return false
    // A result from the server may have a list's version, and a token cannot name every object that a view returned.
    if (earlier.known.some(isDoubtfulCall)) return true
    return earlier.part !== read.part && !(isSameCache && earlier.cache.session === 'own')
  })
}

/** Rule 1 promises nothing about live lists, 404s, conflicts, lost responses and writes that return no version. */
function isDoubtfulCall(call: Operation): boolean {
  if (call.kind !== 'write') return call.kind === 'live' && (call.keys.length > 1 || call.items?.length === 0)
  if (call.outcome === 'ok') return call.how === 'evict' || call.how === 'delete collection'
  return call.outcome !== 'harmless'
}

function mayHaveSent(read: Read, { sent, scope }: MeteredRequest): boolean {
  return read.began.order < sent.order && sent.order < read.ended.order && covers(scope, read)
}

import type { RunLog } from '../sessions/run-log.ts'
import { type Doubt, type DoubtContext, doubtsOf, isDoubtfulCall } from './doubts.ts'
import { areIncomparable, departuresBefore, isAmbiguousDeletion, isUnseenDeletion } from './exceptions.ts'
import { type CachedRead, type Operation, type Read, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import { allowedLoads } from './loads.ts'
import { type MeteredRequest, type Scope, isSameScope } from './meter.ts'
import { type Part, covers, isInScope, isWide, keyOf, keysIn, namespacesOf } from './objects.ts'
import { type CacheScript, SHORT_LAG_MS } from './script.ts'

export type CostRule = `cost rule ${1 | 2 | 3 | 4 | 5}`

type Breach = readonly [rule: CostRule, reason: string]

export interface CostCheck extends DoubtContext {
  readonly script: CacheScript
  readonly log: RunLog
  /** The name of the cache, or of the informers, to check. `requests` has their requests after the initial load. */
  readonly sender: string
  readonly requests: readonly MeteredRequest[]
  /**
   * The calls that the sender's controllers may wait for with `waitForSession()`. The journal does not record those
   * waits.
   */
  readonly awaited: readonly Operation[]
}

export interface CostResult {
  readonly breaches: readonly (readonly [CostRule, MeteredRequest])[]
  /** The reads that may have waited for a request that is allowed as an exception to cost rule 1. */
  readonly excused: readonly Read[]
  /** The requests that loaded a namespace after it had started to match a `namespaceSelector`. */
  readonly loads: readonly MeteredRequest[]
}

/**
 * Checks one sender's requests against the cost rules in docs/internals/freshness.md. While its watches work, each
 * request must serve a read with an unresolved {@link Doubt}: a change that no watch event is certain to confirm.
 */
export function checkCosts(check: CostCheck): CostResult {
  const loads = allowedLoads(check.requests, check)
  const requests = check.requests.filter((request) => !loads.includes(request))
  const judge = new CostJudge({ ...check, requests })
  const breaches = requests.flatMap((request) =>
    judge.breaches(request).map(([rule, reason]) => {
      const last = check.journal.operations.findLast(({ began }) => began.order < request.sent.order)
      const line = judge.readsDuring(request).at(-1)?.line ?? last?.line ?? 1
      check.log.fail(rule, line, `${check.sender} sent ${request.text} (${request.bytes} bytes), ${reason}`)
      return [rule, request] as const
    }),
  )
  return { breaches, excused: judge.excused, loads }
}

class CostJudge {
  readonly excused: Read[] = []
  readonly #check: CostCheck
  readonly #reads: readonly CachedRead[]
  readonly #doubts = new Map<CachedRead, Doubt[]>()
  /** The requests charged to each read. A read is allowed one request per {@link Doubt}, or one for a forged token. */
  readonly #paid: (readonly [Read, MeteredRequest])[] = []
  /** An object that leaves a view justifies one request. These are the revisions of the departures already used. */
  readonly #spentDepartures = new Set<number>()

  constructor(check: CostCheck) {
    this.#check = check
    this.#reads = check.journal.operations.filter(isCachedRead).filter(({ process }) => process === check.sender)
  }

  breaches(request: MeteredRequest): Breach[] {
    // A broken or slow watch causes reloads and fallbacks, so most cost rules do not apply. A single-object GET always
    // comes from a read, so it must still be shared with concurrent reads.
    const { profile, namespaceLagMs } = this.#check.script
    const isOfSlowWatch = request.scope.resource === 'namespaces' && namespaceLagMs > SHORT_LAG_MS
    if (profile === 'faults' || (isOfSlowWatch && request.kind !== 'watch')) {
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

  /** Reports a request that no read needed (cost rules 1, 3 and 4). */
  #unneeded(request: MeteredRequest): Breach | undefined {
    const reads = this.readsDuring(request)
    if (reads.some((read) => this.#isException(read, request))) return this.#excuse(request)
    const forged = reads.filter(({ cache }) => cache.session === 'forged')
    // Charge the request to the read that ends first, because that read can account for the fewest other requests.
    const unpaid = forged.filter((read) => this.#paidBy(read, request) === 0)
    const forgedGet = request.kind === 'get' && unpaid.find(({ cache }) => cache.isGet)
    if (forgedGet) return void this.#paid.push([forgedGet, request])
    const doubtful = reads.filter((read) => this.#doubtsAbout(request.scope, read).length > 0)
    const unsettled = doubtful.filter((read) =>
      this.#doubtsAbout(request.scope, read).some((doubt) => !this.#isSettled(doubt, read, request)),
    )
    // If several reads are running, accept the request without charging it, because its sender is unknown.
    if (unsettled.length > 0 && (reads.length > 1 || this.#payWithDoubts(reads[0]!, request))) return undefined
    if (this.#mayServeWait(request) || this.#spendDeparture(request)) return this.#excuse(request)
    const forgedList = unpaid.find(({ cache }) => !cache.isGet)
    if (forgedList) return void this.#paid.push([forgedList, request])
    if (forged.length > 0) return ['cost rule 4', 'which is more than an uncached read for each forged token']
    if (unsettled.length > 0) return ['cost rule 3', 'although this read has had a request for each of its doubts']
    if (doubtful.length > 0) return ['cost rule 3', 'although an earlier request has settled all that its reads know']
    const isForGuest = reads.length > 0 && reads.every(({ cache }) => cache.session !== 'own')
    return ['cost rule 1', `although the watch can confirm all that ${isForGuest ? 'the token' : 'the session'} knows`]
  }

  /** Counts the requests already charged to `read` in the namespace of `request`. */
  #paidBy(read: Read, request: MeteredRequest): number {
    return this.#paid.filter(([payer, paid]) => payer === read && countTogether(read.part, paid, request)).length
  }

  /**
   * Charges a request to a read, if allowed. Cost rule 3 allows one request per {@link Doubt} and affected namespace.
   */
  #payWithDoubts(read: CachedRead, request: MeteredRequest): boolean {
    // The doubts must be counted over the same namespaces as the requests.
    const doubts = isWide(read.part) ? this.#doubtsAbout(wholeNamespaceOf(request), read) : this.#doubtsOf(read)
    const isAllowed = this.#paidBy(read, request) < doubts.length
    if (isAllowed) this.#paid.push([read, request])
    return isAllowed
  }

  #doubtsOf(read: CachedRead): Doubt[] {
    if (!this.#doubts.has(read)) this.#doubts.set(read, doubtsOf(read, this.#check))
    return this.#doubts.get(read)!
  }

  #doubtsAbout(scope: Scope, read: CachedRead): Doubt[] {
    return this.#doubtsOf(read).filter(({ keys }) => covers(scope, { part: read.part, keys }))
  }

  #excuse(request: MeteredRequest): undefined {
    this.excused.push(...this.#reads.filter((read) => mayHaveUsed(read, request)))
  }

  #isException(read: CachedRead, request: MeteredRequest): boolean {
    // Another replica's session has seen objects through its own informers, whose history this cache cannot consult.
    if (read.cache.session === 'other cache') return true
    if (this.#check.parts.some((part) => areIncomparable([part, read.part], request))) return true
    return request.kind === 'get' && (this.#followsNotFound(request) || this.#mayLookUpDeletion(read, request))
  }

  /** The earlier GETs of a request's object, by any sender. */
  #earlierGets({ scope, sent }: MeteredRequest): MeteredRequest[] {
    return this.#check.allRequests.filter(
      (each) => !each.scope.fieldSelector && keyOf(each.scope) === keyOf(scope) && each.sent.order < sent.order,
    )
  }

  /**
   * Whether a GET follows a 404 for the same object. A 404 has no resourceVersion, so only another GET can show whether
   * the view's copy is newer.
   */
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
        writes.some(({ ended }) => ended.ms + SHORT_LAG_MS >= sent.ms),
    )
  }

  /** Whether the read needs a GET to find out if the cached object is older or newer than a known deletion. */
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

  /** Charges a request to an object's departure from another view. Each departure justifies one request in total. */
  #spendDeparture(request: MeteredRequest): boolean {
    const { parts, model } = this.#check
    const departures = this.readsDuring(request)
      .flatMap((read) =>
        read.keys
          .filter((key) => isInScope(request.scope, key))
          .flatMap((key) => departuresBefore(read, key, parts, model)),
      )
      .filter((revision) => !this.#spentDepartures.has(revision))
    // By rule 2, a list must not cost more than the GETs that it replaces.
    const isAllowed =
      departures.length > 0 && (request.kind === 'get' || new Set(departures).size >= this.#costOfList(request))
    if (isAllowed) this.#spentDepartures.add(departures[0]!)
    return isAllowed
  }

  /**
   * Whether `waitForSession()` may have needed this request. It looks up any deleted object that its watch has not
   * delivered, regardless of the store's contents. By cost rule 3, each view may send the request once per call.
   */
  #mayServeWait(request: MeteredRequest): boolean {
    const { journal, parts, awaited, requests } = this.#check
    const { sent, kind, scope } = request
    if (awaited.length > 0 && (areIncomparable(parts, request) || this.#followsNotFound(request))) return true
    const isLookedUp = (call: Operation): boolean =>
      kind === 'get' && parts.some((part) => isUnseenDeletion(journal, call, part, sent.ms))
    const isOfView = kind === 'list' || parts.some(({ options }) => options.fieldSelector === scope.fieldSelector)
    const repeats = requests.filter((each) => each.isComplete && isSameScope(each, request))
    const isSettled = ({ ended }: Operation): boolean =>
      repeats.filter((each) => each.sent.order > ended.order && each.ended!.order < sent.order).length >= parts.length
    return awaited.some(
      (call) =>
        call.began.order < sent.order &&
        call.keys.some((key) => isInScope(isOfView ? { ...scope, name: '' } : scope, key)) &&
        (isDoubtfulCall(call) || isLookedUp(call)) &&
        !isSettled(call),
    )
  }

  /** The cost of a list, measured in narrower requests: one per returned object, and at least two. */
  #costOfList(request: MeteredRequest): number {
    const [{ part, revisionAfter }] = this.readsDuring(request) as [CachedRead]
    const { model } = this.#check
    const objects = keysIn(part).filter(
      (key) => isInScope(request.scope, key) && model.versionIn(part, key, revisionAfter),
    )
    return Math.max(2, objects.length)
  }

  /** Reports a list that was sent although narrower requests would have been cheaper (cost rule 2). */
  #tooWide(request: MeteredRequest): Breach | undefined {
    const { requests } = this.#check
    const { kind, scope } = request
    if (kind !== 'list' || this.#mayServeWait(request)) return undefined
    const reads = this.readsDuring(request)
    const isNarrower = ({ cache, selection }: CachedRead): boolean =>
      cache.isGet || (!!selection.namespace && !scope.namespace)
    if (reads.length === 0 || !reads.every(isNarrower)) return undefined
    const earlier = requests.slice(0, requests.indexOf(request))
    const sinceLastList = earlier.slice(earlier.findLastIndex((each) => isSameScope(each, request)) + 1)
    const narrower = sinceLastList.filter((each) => each.kind === 'get' || (each.scope.namespace && !scope.namespace))
    if (narrower.length >= this.#costOfList(request)) return undefined
    return ['cost rule 2', 'for reads of less than that, before narrower requests had cost as much']
  }

  /**
   * Reports a request that duplicates one in flight (cost rule 5). Views are isolated (rule 4), so each may send one.
   */
  #unshared(request: MeteredRequest): Breach | undefined {
    const { requests, parts } = this.#check
    const { kind, scope, sent } = request
    const inFlight = requests.filter(
      (each) =>
        isSameScope(each, request) && each.sent.order < sent.order && (each.ended?.order ?? Infinity) > sent.order,
    )
    const views = kind === 'get' ? parts : parts.filter((part) => mayList(part, scope))
    if (inFlight.length < Math.max(1, views.length)) return undefined
    return ['cost rule 5', `with ${inFlight.length} in flight for that scope`]
  }

  /** Whether an earlier read of the same view and objects has already sent a request to resolve this {@link Doubt}. */
  #isSettled({ source }: Doubt, read: CachedRead, request: MeteredRequest): boolean {
    const isOwnRequest = (earlier: CachedRead, each: MeteredRequest): boolean =>
      mayHaveSent(earlier, each) && countTogether(read.part, each, request) && this.readsDuring(each).length === 1
    return this.#reads.some(
      (earlier) =>
        earlier.items !== undefined &&
        earlier.ended.order < read.began.order &&
        earlier.part === read.part &&
        [read.part, read.selection].some(
          ({ options }) => options.labelSelector === earlier.selection.options.labelSelector,
        ) &&
        read.keys.every((key) => earlier.keys.includes(key)) &&
        (typeof source === 'string' ? earlier.cache.token === source : knownTo(earlier).includes(source)) &&
        this.#check.requests.some((each) => isOwnRequest(earlier, each)),
    )
  }
}

function mayHaveSent(read: Read, { sent, scope }: MeteredRequest): boolean {
  return read.began.order < sent.order && sent.order < read.ended.order && covers(scope, read)
}

/** Widens a request's scope to its whole namespace. The scope of a request for a Namespace object stays unchanged. */
function wholeNamespaceOf({ scope }: MeteredRequest): Scope {
  return scope.resource === 'namespaces' ? scope : { ...scope, name: '' }
}

/** Whether two requests count toward the same limit. A multi-namespace view has a separate limit per namespace. */
function countTogether(view: Part, ...requests: [MeteredRequest, MeteredRequest]): boolean {
  const [a, b] = requests.map(wholeNamespaceOf) as [Scope, Scope]
  return !isWide(view) || (a.resource === b.resource && keyOf(a) === keyOf(b))
}

/** Whether a view may send a list with this scope, for itself or for a read with a filter. */
function mayList(view: Part, { resource, namespace, labelSelector, fieldSelector }: Scope): boolean {
  const part = resource === 'namespaces' ? view.members : view
  if (!part || (namespace ? !namespacesOf(part).includes(namespace) : part.namespace || isWide(part))) return false
  return (
    fieldSelector === (part.options.fieldSelector ?? '') && labelSelector.includes(part.options.labelSelector ?? '')
  )
}

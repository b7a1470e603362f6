import type { RunLog } from '../sessions/run-log.ts'
import {
  type UnconfirmedChange,
  type RunRecords,
  unconfirmedChangesOf,
  isUnconfirmedCall,
} from './unconfirmed-changes.ts'
import { areIncomparable, departuresBefore, isAmbiguousDeletion, isUnseenDeletion } from './exceptions.ts'
import { type CachedRead, type Operation, type Read, isCachedRead, knownTo, mayHaveUsed } from './journal.ts'
import { allowedLoads } from './loads.ts'
import { type MeteredRequest, type Scope, isSameScope } from './meter.ts'
import { type Subset, covers, isInScope, isMultiNamespace, keyOf, keysIn, namespacesOf } from './objects.ts'
import { type CacheScript, SHORT_LAG_MS } from './script.ts'

export type CostRule = `cost rule ${1 | 2 | 3 | 4 | 5}`

type Breach = readonly [rule: CostRule, reason: string]

export interface CostCheck extends RunRecords {
  readonly script: CacheScript
  readonly log: RunLog
  /**
   * The name of the cache or group of informers to check. `requests` holds the requests sent after its initial load.
   */
  readonly sender: string
  readonly requests: readonly MeteredRequest[]
  /**
   * The calls that the sender's controllers may wait for with `waitForSession()`. Such a wait can send a request,
   * although the journal shows no read at that time.
   */
  readonly awaited: readonly Operation[]
}

export interface CostResult {
  readonly breaches: readonly (readonly [CostRule, MeteredRequest])[]
  /** The reads that may take longer than usual, because they may have waited for a permitted request. */
  readonly excused: readonly Read[]
  /** The requests that loaded a namespace after it had started to match a `namespaceSelector`. */
  readonly loads: readonly MeteredRequest[]
}

/**
 * Checks one sender's requests against the cost rules in design/internals/freshness.md. While the watches work, a request
 * is justified only if a read needs it to resolve an {@link UnconfirmedChange}.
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
  readonly #unconfirmed = new Map<CachedRead, UnconfirmedChange[]>()
  /** The requests attributed to each read. A read may send one per unconfirmed change, or one for a forged token. */
  readonly #paid: (readonly [Read, MeteredRequest])[] = []
  /** Each time an object leaves a view, one request is allowed. This holds the revisions whose allowance is used up. */
  readonly #spentDepartures = new Set<number>()

  constructor(check: CostCheck) {
    this.#check = check
    this.#reads = check.journal.operations.filter(isCachedRead).filter(({ process }) => process === check.sender)
  }

  breaches(request: MeteredRequest): Breach[] {
    // A broken or slow watch forces the cache to query the server, so skip most cost rules. One rule still applies:
    // concurrent reads of an object must share one GET.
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
    // Each read with a forged token may send one request. Attribute this request to the read that ends first, so that
    // the other reads keep their allowance for later requests.
    const unpaid = forged.filter((read) => this.#paidBy(read, request) === 0)
    const forgedGet = request.kind === 'get' && unpaid.find(({ cache }) => cache.isGet)
    if (forgedGet) return void this.#paid.push([forgedGet, request])
    const affectedReads = reads.filter((read) => this.#unconfirmedChangesIn(request.scope, read).length > 0)
    const unsettled = affectedReads.filter((read) =>
      this.#unconfirmedChangesIn(request.scope, read).some((change) => !this.#isSettled(change, read, request)),
    )
    // If several reads are running, any of them may have sent the request, so it counts against none of their limits.
    if (unsettled.length > 0 && (reads.length > 1 || this.#chargeToRead(reads[0]!, request))) return undefined
    if (this.#mayServeWait(request) || this.#spendDeparture(request)) return this.#excuse(request)
    const forgedList = unpaid.find(({ cache }) => !cache.isGet)
    if (forgedList) return void this.#paid.push([forgedList, request])
    if (forged.length > 0) return ['cost rule 4', 'which is more than an uncached read for each forged token']
    if (unsettled.length > 0) return ['cost rule 3', 'although this read has had a request for each of its doubts']
    if (affectedReads.length > 0)
      return ['cost rule 3', 'although an earlier request has settled all that its reads know']
    const isForGuest = reads.length > 0 && reads.every(({ cache }) => cache.session !== 'own')
    return ['cost rule 1', `although the watch can confirm all that ${isForGuest ? 'the token' : 'the session'} knows`]
  }

  /** Counts the requests already charged to `read` in the namespace of `request`. */
  #paidBy(read: Read, request: MeteredRequest): number {
    return this.#paid.filter(([payer, paid]) => payer === read && countTogether(read.subset, paid, request)).length
  }

  /**
   * Counts a request against a read's limit, or returns false if the limit is used up. Cost rule 3 allows one request
   * per unconfirmed change in each affected namespace.
   */
  #chargeToRead(read: CachedRead, request: MeteredRequest): boolean {
    // A multi-namespace view has a limit per namespace, so count only the changes in the request's namespace.
    const unconfirmed = isMultiNamespace(read.subset)
      ? this.#unconfirmedChangesIn(wholeNamespaceOf(request), read)
      : this.#unconfirmedChangesOf(read)
    const isAllowed = this.#paidBy(read, request) < unconfirmed.length
    if (isAllowed) this.#paid.push([read, request])
    return isAllowed
  }

  #unconfirmedChangesOf(read: CachedRead): UnconfirmedChange[] {
    if (!this.#unconfirmed.has(read)) this.#unconfirmed.set(read, unconfirmedChangesOf(read, this.#check))
    return this.#unconfirmed.get(read)!
  }

  #unconfirmedChangesIn(scope: Scope, read: CachedRead): UnconfirmedChange[] {
    return this.#unconfirmedChangesOf(read).filter(({ keys }) => covers(scope, { subset: read.subset, keys }))
  }

  #excuse(request: MeteredRequest): undefined {
    this.excused.push(...this.#reads.filter((read) => mayHaveUsed(read, request)))
  }

  #isException(read: CachedRead, request: MeteredRequest): boolean {
    // Allow any request for a read that uses the other replica's session. That session saw objects through its own
    // informers, and this cache does not know which versions they delivered.
    if (read.cache.session === 'other cache') return true
    if (this.#check.subsets.some((subset) => areIncomparable([subset, read.subset], request))) return true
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

  /**
   * Each time an object leaves another view, the cache may send one request to find out where it went. Uses up one such
   * allowance for this request, or returns false if too few are left.
   */
  #spendDeparture(request: MeteredRequest): boolean {
    const { subsets, model } = this.#check
    const departures = this.readsDuring(request)
      .flatMap((read) =>
        read.keys
          .filter((key) => isInScope(request.scope, key))
          .flatMap((key) => departuresBefore(read, key, subsets, model)),
      )
      .filter((revision) => !this.#spentDepartures.has(revision))
    // By rule 2, a list must not cost more than the GETs that it replaces.
    const isAllowed =
      departures.length > 0 && (request.kind === 'get' || new Set(departures).size >= this.#costOfList(request))
    if (isAllowed) this.#spentDepartures.add(departures[0]!)
    return isAllowed
  }

  /**
   * Whether `waitForSession()` may have needed this request. For example, it queries the server for a deleted object
   * that the watch never delivered. Each view may send one such request per awaited call (cost rule 3).
   */
  #mayServeWait(request: MeteredRequest): boolean {
    const { journal, subsets, awaited, requests } = this.#check
    const { sent, kind, scope } = request
    if (awaited.length > 0 && (areIncomparable(subsets, request) || this.#followsNotFound(request))) return true
    const isLookedUp = (call: Operation): boolean =>
      kind === 'get' && subsets.some((subset) => isUnseenDeletion(journal, call, subset, sent.ms))
    const isOfView = kind === 'list' || subsets.some(({ options }) => options.fieldSelector === scope.fieldSelector)
    const repeats = requests.filter((each) => each.isComplete && isSameScope(each, request))
    const isSettled = ({ ended }: Operation): boolean =>
      repeats.filter((each) => each.sent.order > ended.order && each.ended!.order < sent.order).length >= subsets.length
    return awaited.some(
      (call) =>
        call.began.order < sent.order &&
        call.keys.some((key) => isInScope(isOfView ? { ...scope, name: '' } : scope, key)) &&
        (isUnconfirmedCall(call) || isLookedUp(call)) &&
        !isSettled(call),
    )
  }

  /** Returns how many GETs cost as much as this list: one per returned object, and at least two. */
  #costOfList(request: MeteredRequest): number {
    const [{ subset, revisionAfter }] = this.readsDuring(request) as [CachedRead]
    const { model } = this.#check
    const objects = keysIn(subset).filter(
      (key) => isInScope(request.scope, key) && model.versionIn(subset, key, revisionAfter),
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
   * Reports a request that duplicates another in flight (cost rule 5). Views do not share requests with each other, so
   * one request per view is allowed. A replaced cache has views of its own, whose reads may still be running.
   */
  #unshared(request: MeteredRequest): Breach | undefined {
    const { requests, subsets } = this.#check
    const { kind, scope, sent } = request
    const inFlight = requests.filter(
      (each) =>
        each.cacheIndex === request.cacheIndex &&
        isSameScope(each, request) &&
        each.sent.order < sent.order &&
        (each.ended?.order ?? Infinity) > sent.order,
    )
    const views = kind === 'get' ? subsets : subsets.filter((subset) => mayList(subset, scope))
    if (inFlight.length < Math.max(1, views.length)) return undefined
    return ['cost rule 5', `with ${inFlight.length} in flight for that scope`]
  }

  /** Whether an earlier read of the same view and objects has already sent a request to confirm this change. */
  #isSettled({ source }: UnconfirmedChange, read: CachedRead, request: MeteredRequest): boolean {
    const isOwnRequest = (earlier: CachedRead, each: MeteredRequest): boolean =>
      mayHaveSent(earlier, each) && countTogether(read.subset, each, request) && this.readsDuring(each).length === 1
    return this.#reads.some(
      (earlier) =>
        earlier.items !== undefined &&
        earlier.ended.order < read.began.order &&
        earlier.subset === read.subset &&
        [read.subset, read.selection].some(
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
function countTogether(view: Subset, ...requests: [MeteredRequest, MeteredRequest]): boolean {
  const [a, b] = requests.map(wholeNamespaceOf) as [Scope, Scope]
  return !isMultiNamespace(view) || (a.resource === b.resource && keyOf(a) === keyOf(b))
}

/** Whether a view may send a list with this scope, for itself or for a read with a filter. */
function mayList(view: Subset, { resource, namespace, labelSelector, fieldSelector }: Scope): boolean {
  const subset = resource === 'namespaces' ? view.members : view
  if (!subset || (namespace ? !namespacesOf(subset).includes(namespace) : subset.namespace || isMultiNamespace(subset)))
    return false
  return (
    fieldSelector === (subset.options.fieldSelector ?? '') && labelSelector.includes(subset.options.labelSelector ?? '')
  )
}

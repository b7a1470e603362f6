import { copyJson } from '../protocol/json.ts'
import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import { nextSequence } from '../session/observations.ts'
import { stateAtVersion } from '../session/observed-state.ts'
import type { VersionTracker } from '../session/version-tracker.ts'
import { Checkpoint } from './checkpoint.ts'
import type { ListWatch, Narrowing } from './list-watch.ts'
import type { LookupOptions, LookupResult, ObjectLookup } from './object-lookup.ts'
import type { Requirement } from './requirements.ts'
import type { SessionFeed } from './session-feed.ts'
import { SharedRequests } from './shared-requests.ts'
import type { ObjectRef, Store } from './store.ts'

interface ServerReadsOptions<T extends KubeObject> {
  readonly listWatch: ListWatch<T>
  readonly lookup: ObjectLookup<T>
  readonly feed: SessionFeed
  readonly store: Store<T>
  onCheckpoint(checkpoint: Checkpoint): void
}

/** The session that a read is for, and the sequence number that its request must follow. */
export interface Reader {
  readonly tracker: VersionTracker
  readonly sentAfter: number
}

/** More undecided objects than this are resolved by one list. */
const MAX_OBJECT_LOOKUPS = 8

/** Consistent reads of an informer's collection. Each is shared, and its result becomes a bound for later reads. */
export class ServerReads<T extends KubeObject> {
  readonly #options: ServerReadsOptions<T>
  readonly #objects = new SharedRequests<LookupResult<T> & { readonly sentAt: number }>()
  readonly #lists = new SharedRequests<KubeList<T>>()
  readonly #checkpoints = new SharedRequests<void>()

  constructor(options: ServerReadsOptions<T>) {
    this.#options = options
  }

  abortAll(reason: Error): void {
    for (const requests of [this.#objects, this.#lists, this.#checkpoints]) requests.abortAll(reason)
  }

  /** Reads metadata, after which the watch alone decides the requirements. It outlives its caller, for later reads. */
  async decide(requirements: readonly Requirement[], tracker: VersionTracker): Promise<void> {
    if (requirements.length > MAX_OBJECT_LOOKUPS || requirements.some(({ ref }) => !ref)) {
      return this.#listMetadata(requirements.reduce((latest, { sequence }) => Math.max(latest, sequence), 0))
    }
    const decideOne = async (requirement: Requirement): Promise<void> => {
      const options = { metadataOnly: true, needsVersion: requirement.isLookedUp }
      const { required } = await this.#lookUp(requirement.ref!, options, { tracker, sentAfter: requirement.sequence })
      requirement.state = required
      requirement.isLookedUp = true
    }
    await Promise.all(requirements.map(decideOne))
  }

  #listMetadata(sentAfter: number): Promise<void> {
    const { listWatch, feed, onCheckpoint } = this.#options
    return this.#checkpoints.run('', sentAfter, async (signal, sentAt) => {
      const checkpoint = new Checkpoint(await listWatch.listMetadata(signal), sentAt)
      // It may show that an object the session knew is gone, and other views must not bring that object back. A list
      // that only follows such an announcement makes none, or two views would list in turn forever.
      const isNews = feed
        .requirementsOf()
        .unmet()
        .some(({ origin }) => origin !== 'lookup')
      if (isNews) feed.announce(feed.address(), stateAtVersion(checkpoint.version), 'lookup')
      onCheckpoint(checkpoint)
    })
  }

  /** Reads an object in the form in which the store would keep it. */
  async get(ref: ObjectRef, reader: Reader, signal: AbortSignal | undefined): Promise<T | undefined> {
    const { listWatch } = this.#options
    const { object } = await this.#lookUp(ref, { metadataOnly: listWatch.metadataOnly }, reader, signal)
    // A transform may change its argument, which other callers share.
    return object && listWatch.prepare(copyJson(object))
  }

  /** Reads the collection or a part of it, in the form in which the store would keep it. */
  async list(part: Narrowing, { tracker, sentAfter }: Reader, signal: AbortSignal | undefined): Promise<T[]> {
    const { listWatch, feed, onCheckpoint } = this.#options
    const send = async (shared: AbortSignal, sentAt: number): Promise<KubeList<T>> => {
      const list = await listWatch.listLive(part, shared)
      if (!part.namespace && !part.labelSelector) onCheckpoint(new Checkpoint(list, sentAt))
      return list
    }
    const { items, metadata } = await this.#lists.run(JSON.stringify(part), sentAfter, send, signal)
    feed.report(tracker, feed.address(), stateAtVersion(metadata.resourceVersion))
    return items
  }

  async #lookUp(
    ref: ObjectRef,
    options: Omit<LookupOptions, 'signal'>,
    { tracker, sentAfter }: Reader,
    signal?: AbortSignal,
  ): Promise<LookupResult<T>> {
    const { lookup, feed, store } = this.#options
    const addRequirement = (by: VersionTracker, { required: state }: LookupResult<T>, sentAt: number): void =>
      feed.requirementsOf(by).add({ ref, state, origin: 'read', sequence: nextSequence(), isLookedUp: true }, sentAt)
    const send = async (shared: AbortSignal, sentAt: number): Promise<LookupResult<T> & { sentAt: number }> => {
      const staleUid = store.byKey(ref.key)?.metadata?.uid
      const found = await lookup.read(ref, { ...options, signal: shared })
      const result = found.required.kind === 'gone' ? { ...found, required: { ...found.required, staleUid } } : found
      addRequirement(feed.tracker, result, sentAt)
      feed.announce(feed.address(ref), result.observed, 'read', result.object)
      return { ...result, sentAt }
    }
    const result = await this.#objects.run(JSON.stringify([ref.key, options]), sentAfter, send, signal)
    if (tracker !== feed.tracker) addRequirement(tracker, result, result.sentAt)
    feed.report(tracker, feed.address(ref), result.observed)
    return result
  }
}

import { versionMustBeString } from './resource-version.ts'
import { newInvalidObjectError, newKeyNotFoundError } from './storage-error.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { KeyValue, TxnResult } from './kv.ts'
import type { LeaseManager } from './lease-manager.ts'
import { prepareObjectForStorage } from './prepare-object.ts'
import type { ConditionalWriteOptions, DeleteOptions, GuaranteedUpdateOptions, Preconditions } from './storage.ts'
import { isAlreadyStored, type StoreContext } from './store-context.ts'
import type { StoredObject } from './stored-object.ts'
import { StoredValue } from './value.ts'

/** An object's state before a write, as read from storage or from the watch cache. A cached state may be stale. */
interface ObjectState<T extends KubeObject> {
  readonly stored: StoredObject<T> | undefined
  /** The object's revision, or 0 if it does not exist. */
  readonly revision: number
}

/** Updates or deletes one key with compare-and-swap, and retries after each conflict (`pkg/storage/etcd3/store.go`). */
export class ObjectWriter<T extends KubeObject> {
  readonly #context: StoreContext<T>
  readonly #fullKey: string
  /** The key in a failed precondition. It lacks the path prefix if the watch cache supplies the current object. */
  readonly #shownKey: string
  readonly #read: 'updateGet' | 'deleteGet'
  readonly #ignoreNotFound: boolean
  readonly #signal: AbortSignal | undefined
  readonly #readCurrent: ConditionalWriteOptions<T>['readCurrent']

  constructor(
    context: StoreContext<T>,
    key: string,
    read: 'updateGet' | 'deleteGet',
    options: ConditionalWriteOptions<T> & { readonly ignoreNotFound?: boolean },
  ) {
    this.#context = context
    this.#fullKey = context.fullKey(key, false)
    this.#shownKey = options.readCurrent === undefined ? this.#fullKey : key
    this.#read = read
    this.#ignoreNotFound = options.ignoreNotFound ?? false
    this.#signal = options.signal
    this.#readCurrent = options.readCurrent
  }

  async #readState(resourceVersion: string = ''): Promise<ObjectState<T>> {
    if (this.#readCurrent === undefined) return await this.#readStorage()
    const stored = await this.#readCurrent(resourceVersion)
    return stored === undefined ? this.#stateOf(undefined) : stateOfGuess(stored)
  }

  async #stateAfterConflict({ current, revision }: TxnResult): Promise<ObjectState<T>> {
    return this.#readCurrent === undefined ? this.#stateOf(current) : await this.#readState(String(revision))
  }

  async #readStorage(): Promise<ObjectState<T>> {
    const found = await this.#context.request(this.#read, () =>
      this.#context.kv.get(this.#fullKey, { signal: this.#signal }),
    )
    return this.#stateOf(found.kv)
  }

  #stateOf(kv: KeyValue | undefined): ObjectState<T> {
    if (kv !== undefined) return { stored: this.#context.decode(kv), revision: kv.modRevision }
    if (!this.#ignoreNotFound) throw newKeyNotFoundError(this.#fullKey, 0)
    return { stored: undefined, revision: 0 }
  }

  /** Applies `tryUpdate` to the current object and writes the result, retrying on conflict (`GuaranteedUpdate`). */
  async update(options: GuaranteedUpdateOptions<T>, leases: LeaseManager): Promise<StoredObject<T>> {
    const { cachedExistingObject: guess, preconditions, tryUpdate } = options
    let current = guess === undefined
    let state = guess === undefined ? await this.#readState() : stateOfGuess(guess)
    for (;;) {
      const refused = checkPreconditions(this.#shownKey, preconditions, state.stored)
      if (refused !== undefined) {
        if (current) throw refused
        state = await this.#readState()
        current = true
        continue
      }

      let object: T
      let ttlSeconds: number
      try {
        const outcome = await tryUpdate(state.stored, { resourceVersion: state.revision })
        object = prepareObjectForStorage(outcome.object)
        ttlSeconds = outcome.ttlSeconds ?? 0
      } catch (error) {
        if (current) throw error
        const guessed = state.revision
        state = await this.#readState()
        current = true
        // The fresh read returned the same revision as the cached object, so calling `tryUpdate` again would throw the
        // same error.
        if (guessed === state.revision) throw error
        continue
      }

      if (state.stored !== undefined && isAlreadyStored(object, state.stored)) {
        if (!current) {
          // The update changes nothing in the cached object, but that object may be stale. Compare with the object in
          // storage before skipping the write.
          state = await this.#readStorage()
          current = true
          if (state.stored === undefined || !isAlreadyStored(object, state.stored)) continue
        }
        return state.stored
      }

      const put = StoredValue.fromObject(object)
      const expectedRevision = state.revision
      const written = await leases.withLease(ttlSeconds, (lease) => {
        const request = { key: this.#fullKey, expectedRevision, put, lease, signal: this.#signal }
        return this.#context.request('update', () => this.#context.kv.txn(request))
      })
      if (written.succeeded) {
        return this.#context.decode({ key: this.#fullKey, value: put, modRevision: written.revision })
      }
      state = await this.#stateAfterConflict(written)
      current = true
    }
  }

  /** Deletes the object if it passes the preconditions and validation, retrying on conflict (`conditionalDelete`). */
  async delete(options: DeleteOptions<T>): Promise<StoredObject<T>> {
    const { cachedExistingObject: guess, preconditions, validateDeletion } = options
    let current = guess === undefined
    let state = guess === undefined ? await this.#readState() : stateOfGuess(guess)
    for (;;) {
      const stored = state.stored!
      try {
        const refused = checkPreconditions(this.#shownKey, preconditions, stored)
        if (refused !== undefined) throw refused
        await validateDeletion?.(stored)
      } catch (error) {
        if (current) throw error
        const guessed = state.revision
        state = await this.#readState()
        current = true
        if (guessed === state.revision) throw error
        continue
      }
      const request = { key: this.#fullKey, expectedRevision: state.revision, put: undefined, signal: this.#signal }
      const deleted = await this.#context.request('delete', () => this.#context.kv.txn(request))
      if (deleted.succeeded) return stored.withResourceVersion(deleted.revision)
      state = await this.#stateAfterConflict(deleted)
      current = true
    }
  }
}

function stateOfGuess<T extends KubeObject>(guess: StoredObject<T>): ObjectState<T> {
  return { stored: guess, revision: guess.resourceVersion }
}

/** Returns the error for a failed precondition, if any (`pkg/storage/interfaces.go: Preconditions.Check`). */
function checkPreconditions(
  key: string,
  preconditions: Preconditions | undefined,
  stored: StoredObject | undefined,
): Error | undefined {
  if (preconditions === undefined) return undefined
  const { uid = '', resourceVersion = '' } = stored?.object.metadata ?? {}
  if (preconditions.uid !== undefined && preconditions.uid !== uid) {
    const message = `Precondition failed: UID in precondition: ${preconditions.uid}, UID in object meta: ${uid}`
    return newInvalidObjectError(key, message)
  }
  if (preconditions.resourceVersion !== undefined && preconditions.resourceVersion !== resourceVersion) {
    const message = `Precondition failed: ResourceVersion in precondition: ${preconditions.resourceVersion}, ResourceVersion in object meta: ${resourceVersion}`
    const remedy = typeof preconditions.resourceVersion === 'string' ? '' : ` (the precondition ${versionMustBeString})`
    return newInvalidObjectError(key, message + remedy)
  }
  return undefined
}

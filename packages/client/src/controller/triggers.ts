import { storeKey } from '../cache/store.ts'
import { describeValue, ofType, validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { SourceOptions } from './options.ts'
import { controllerOf } from './owner-references.ts'
import { type ControllerSource, SOURCE, onChange } from './source.ts'

type KeysOf = (object: KubeObject) => readonly string[]

interface Trigger {
  readonly source: ControllerSource
  readonly listener: (object: KubeObject | undefined, before: KubeObject | undefined) => void
}

/** Turns changes in a controller's sources into keys. */
export class Triggers {
  readonly #primary: ControllerSource
  readonly #enqueue: (key: string) => void
  readonly #triggers: Trigger[] = []
  readonly #subscriptions: (() => void)[] = []
  /** The uid of each primary object by key, if the controller owns anything. A view has no synchronous lookup. */
  #uids: Map<string, string | undefined> | undefined

  constructor(primary: ControllerSource, enqueue: (key: string) => void) {
    this.#primary = primary
    this.#enqueue = enqueue
  }

  sources(): ControllerSource[] {
    return [...new Set(this.#triggers.map(({ source }) => source))]
  }

  add(source: ControllerSource, keysOf: KeysOf, options: SourceOptions<KubeObject> | undefined): void {
    if (!SOURCE.test(source)) {
      throw new TypeError(`Controller: a source must be ${SOURCE.expected}, got ${describeValue(source)}`)
    }
    const { predicate } = validateOptions('Controller', options, { predicate: ofType('function') })
    const listener: Trigger['listener'] = (object, before) => {
      if (predicate && !predicate(object, before)) return
      if (before) for (const key of keysOf(before)) this.#enqueue(key)
      if (object) for (const key of keysOf(object)) this.#enqueue(key)
    }
    this.#triggers.push({ source, listener })
  }

  /** Returns a function that maps an object to the primary object that controls it. */
  ownerKeys(): KeysOf {
    const uids = (this.#uids ??= this.#trackUids())
    return (object) => {
      const reference = controllerOf(object)
      if (!reference) return []
      // An owner is in the same namespace, or cluster-scoped.
      const candidates = [`${object.metadata?.namespace ?? ''}/${reference.name}`, `/${reference.name}`]
      return candidates.filter((key) => uids.get(key) === reference.uid)
    }
  }

  /** Enqueues the keys of existing objects, and of each change until {@link stop}. */
  start(): void {
    for (const { source, listener } of this.#triggers) this.#subscriptions.push(onChange(source, listener))
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#uids?.clear()
  }

  #trackUids(): Map<string, string | undefined> {
    const uids = new Map<string, string | undefined>()
    const listener: Trigger['listener'] = (object, before) => {
      if (object) uids.set(storeKey(object), object.metadata?.uid)
      else if (before) uids.delete(storeKey(before))
    }
    this.#triggers.push({ source: this.#primary, listener })
    return uids
  }
}

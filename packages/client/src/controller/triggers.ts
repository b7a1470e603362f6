import { describeValue, ofType, validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { SourceOptions } from './options.ts'
import { controllerOf } from './owner-references.ts'
import { type ChangeListener, type ControllerSource, SOURCE, type Source, keyOf, toSource } from './source.ts'

type KeysOf = (object: KubeObject) => readonly string[]

interface Trigger {
  readonly source: Source
  readonly listener: ChangeListener
  readonly onMissed?: (object: KubeObject) => void
}

/** Turns changes in a controller's sources into keys. */
export class Triggers {
  readonly #primary: Source
  readonly #enqueue: (key: string) => void
  readonly #triggers: Trigger[] = []
  readonly #subscriptions: (() => void)[] = []
  /** The uid of each primary object by key, if the controller owns anything. A view has no synchronous lookup. */
  #uids: Map<string, string | undefined> | undefined

  constructor(primary: Source, enqueue: (key: string) => void) {
    this.#primary = primary
    this.#enqueue = enqueue
  }

  sources(): Source[] {
    return [...new Set(this.#triggers.map(({ source }) => source))]
  }

  add(original: ControllerSource, keysOf: KeysOf, options: SourceOptions<KubeObject> | undefined): void {
    if (!SOURCE.test(original)) {
      throw new TypeError(`Controller: a source must be ${SOURCE.expected}, got ${describeValue(original)}`)
    }
    const { predicate } = validateOptions('Controller', options, { predicate: ofType('function') })
    const listener: ChangeListener = (object, before) => {
      if (predicate && !predicate(object, before)) return
      if (before) for (const key of keysOf(before)) this.#enqueue(key)
      if (object) for (const key of keysOf(object)) this.#enqueue(key)
    }
    const known = [this.#primary, ...this.sources()].find((source) => source.original === original)
    this.#triggers.push({
      source: known ?? toSource(original),
      listener,
      onMissed: (object) => listener(undefined, object),
    })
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
    for (const { source, listener, onMissed } of this.#triggers) {
      this.#subscriptions.push(source.onChange(listener))
      if (onMissed) this.#subscriptions.push(source.onMissed(onMissed))
    }
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#uids?.clear()
  }

  #trackUids(): Map<string, string | undefined> {
    const uids = new Map<string, string | undefined>()
    const listener: ChangeListener = (object, before) => {
      if (object) uids.set(keyOf(object), object.metadata?.uid)
      else if (before) uids.delete(keyOf(before))
    }
    this.#triggers.push({ source: this.#primary, listener })
    return uids
  }
}

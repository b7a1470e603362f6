import { storeKey } from '../../cache/store/object-key.ts'
import type { ChangeListener } from '../../cache/views/view-of-informers.ts'
import { messageOf } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { describeSecret } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ControllerRunOptions } from '../options.ts'
import type { Predicate } from '../objects/predicates.ts'
import { RunningSource } from './running-source.ts'
import { type Source, describeSource } from '../source.ts'
import type { Priority } from '../queue/work-queue.ts'

/** Maps the changes of one source to keys. */
export interface Trigger {
  readonly source: Source
  readonly keysOf: (object: KubeObject) => readonly string[] | Promise<readonly string[]>
  readonly predicate?: Predicate | undefined
  readonly optional?: boolean | undefined
  /** Removes the trigger. */
  readonly signal?: AbortSignal | undefined
  /** Receives every change first, whatever the predicate returns. */
  readonly onChange?: ChangeListener
}

interface TriggersOptions {
  readonly waitForSource: ControllerRunOptions['waitForSource']
  enqueue(key: string, priority: Priority): void
  /** @param key the object for which a predicate or mapping failed, or `''` if a source is failing */
  onError(error: unknown, key: string, warning: string | undefined): void
}

/** A source, and the triggers that share it, each with its disposer. */
interface Entry {
  readonly running: RunningSource
  readonly triggers: Map<Trigger, () => void>
}

/** Turns the changes of a controller's sources into keys, during one run. */
export class Triggers {
  /** The calls of asynchronous `keysOf` functions that are still running. */
  readonly pending: Set<Promise<void>> = new Set()
  readonly #options: TriggersOptions
  readonly #entries = new Map<Source['original'], Entry>()
  /**
   * The triggers that are paused until the sources have synced. Each maps to the last object passed to its `keysOf`.
   *
   * A trigger is paused when `keysOf` first returns a promise. An asynchronous `keysOf` may read a view that is still
   * loading, which could cost one request per object.
   */
  #paused: Map<Trigger, KubeObject> | undefined = new Map()

  constructor(options: TriggersOptions) {
    this.#options = options
  }

  sources(): RunningSource[] {
    return Array.from(this.#entries.values(), ({ running }) => running)
  }

  /** Enqueues the keys of existing objects and of later changes. Resolves once the source has synced. */
  add(trigger: Trigger): Promise<void> {
    const { source, signal } = trigger
    const known = this.#entries.get(source.original)
    const entry = known ?? this.#createEntry(source)
    let isReplaying = true
    entry.triggers.set(trigger, () => {})
    const unsubscribe = source.onChange((object, before) => {
      const isBacklog = !before && (isReplaying || !entry.running.hasSynced)
      trigger.onChange?.(object, before)
      this.#map(trigger, object, before, isBacklog ? 'low' : 'normal')
    })
    isReplaying = false
    const removeAbortListener = onAbort(signal, () => this.#remove(entry, trigger))
    entry.triggers.set(trigger, () => {
      unsubscribe()
      removeAbortListener()
    })
    if (known) return Promise.resolve()
    return entry.running.start().catch((error: unknown) => {
      if (entry.triggers.size > 0) throw error
    })
  }

  onSynced(): void {
    const paused = this.#paused ?? []
    this.#paused = undefined
    for (const [trigger, { metadata: mapped }] of paused) {
      const resume: ChangeListener = (object) => {
        const { uid, resourceVersion } = object?.metadata ?? {}
        const isMapped = uid && uid === mapped?.uid && resourceVersion === mapped.resourceVersion
        if (!isMapped) this.#map(trigger, object, undefined, 'low')
      }
      // Subscribe and unsubscribe immediately, which replays the existing objects.
      if (this.#isActive(trigger)) trigger.source.onChange(resume)()
    }
  }

  /** Stops enqueuing keys. Returns a function that stops the sources. */
  close(): () => void {
    const sources = this.sources()
    for (const { running, triggers } of this.#entries.values()) {
      for (const dispose of triggers.values()) dispose()
      triggers.clear()
      running.remove()
    }
    return () => {
      for (const source of sources) source.stop()
    }
  }

  #createEntry(source: Source): Entry {
    const triggers: Entry['triggers'] = new Map()
    const running = new RunningSource(source, {
      waitForSource: this.#options.waitForSource,
      isOptional: () => [...triggers.keys()].every(({ optional }) => optional),
      onMissed: (object) => {
        for (const trigger of triggers.keys()) this.#map(trigger, undefined, object, 'normal')
      },
      onError: (error, warning) => this.#options.onError(error, '', warning),
    })
    const entry = { running, triggers }
    this.#entries.set(source.original, entry)
    return entry
  }

  #remove({ running, triggers }: Entry, trigger: Trigger): void {
    triggers.get(trigger)?.()
    triggers.delete(trigger)
    if (triggers.size > 0) return
    this.#entries.delete(trigger.source.original)
    running.stop()
  }

  #map(trigger: Trigger, object: KubeObject | undefined, before: KubeObject | undefined, priority: Priority): void {
    const { source, predicate, keysOf } = trigger
    if (this.#paused?.has(trigger)) return
    let hasFailed = false
    const report = (error: unknown): void => {
      if (hasFailed || !this.#isActive(trigger)) return
      hasFailed = true
      const key = storeKey(object ?? before ?? {})
      const warning = `a predicate or mapping failed for ${key} of ${describeSource(source.original)}: ${messageOf(error)}`
      this.#options.onError(error, key, warning)
    }
    const enqueue = (keys: readonly string[]): void => {
      if (this.#isActive(trigger)) for (const key of checkKeys(keys)) this.#options.enqueue(key, priority)
    }
    // Map the old and the new object separately, so that an error for the old one does not hide the change.
    const mapVersion = (version: KubeObject): void => {
      try {
        const keys = keysOf(version)
        if (!isPromise(keys)) return enqueue(keys)
        this.#track(Promise.resolve(keys).then(enqueue).catch(report))
        this.#paused?.set(trigger, version)
      } catch (error) {
        report(error)
      }
    }
    try {
      if (predicate && !predicate(object, before)) return
    } catch (error) {
      // If the predicate throws, reconcile anyway. An unnecessary reconcile does less harm than a missed one.
      report(error)
    }
    if (before) mapVersion(before)
    if (object) mapVersion(object)
  }

  #isActive(trigger: Trigger): boolean {
    return this.#entries.get(trigger.source.original)?.triggers.has(trigger) ?? false
  }

  #track(mapping: Promise<void>): void {
    const tracked = mapping.finally(() => this.pending.delete(tracked))
    this.pending.add(tracked)
  }
}

function isPromise<T>(value: T | Promise<T>): value is Promise<T> {
  return 'then' in Object(value)
}

function checkKeys(keys: readonly string[]): readonly string[] {
  const isList = typeof keys === 'object' && Symbol.iterator in Object(keys)
  const all = isList ? [...keys] : []
  const invalid = all.findIndex((key) => typeof key !== 'string')
  if (isList && invalid < 0) return all
  const got = isList ? `one that contains ${describeSecret(all[invalid])}` : describeSecret(keys)
  throw new TypeError(`Controller.watches: a mapping must return an array such as ["namespace/name"], got ${got}`)
}

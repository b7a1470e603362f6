import type { Story } from '../sessions/story.ts'
import type { Meter, MeteredRequest, Moment } from './meter.ts'
import type { Model } from './model.ts'
import { type Part, type Subject, covers } from './objects.ts'
import type { WriteStep } from './script.ts'

interface Call {
  /** The replica that made it or, for a cached read, served it. */
  readonly process: string
  /** The line of the story where it began. */
  readonly line: number
  readonly began: Moment
  readonly ended: Moment
  readonly endLine: number
  /** The storage's revision when it ended. On real servers, the history may have been behind. */
  readonly revisionAfter: number
  /** The objects that it covered, whether they exist or not. With `namespaceSelector`, also their Namespaces. */
  readonly keys: readonly string[]
}

export interface Write extends Call {
  readonly kind: 'write'
  readonly how: WriteStep['how']
  /** `refused` is a 404 or a 409. `harmless` is any other failure that certainly changed nothing. */
  readonly outcome: 'ok' | 'refused' | 'unknown' | 'harmless'
  readonly results: readonly Subject[]
  readonly revisionBefore: number
}

export interface Read extends Call {
  /** `store` is a look at an informer's store or one of its events. */
  readonly kind: 'cached' | 'live' | 'store'
  readonly caller: string
  readonly part: Part
  /** The part, narrowed by the filter of a list. */
  readonly selection: Part
  /** `undefined` if it failed. */
  readonly items: readonly Subject[] | undefined
  /** The finished calls that it must reflect. */
  readonly known: readonly Operation[]
  /** Present for a cached read. */
  readonly cache?: CacheUse
}

export interface CacheUse {
  readonly isGet: boolean
  /** `own` is the session of the cache's client, and `other cache` that of the other replica. The rest come from tokens. */
  readonly session: 'own' | 'other cache' | 'token' | 'forged'
  /** The token that the session came from. */
  readonly token: string | undefined
  /** What the cache's own session knew, which the read may wait for too. */
  readonly knownToReplica: readonly Operation[]
}

export type CachedRead = Read & { readonly cache: CacheUse }
export type Operation = Write | Read

export function isCachedRead(operation: Operation): operation is CachedRead {
  return operation.kind === 'cached'
}

/** The calls that a read may wait for. */
export function knownTo(read: CachedRead): Operation[] {
  return [...read.known, ...read.cache.knownToReplica]
}

/** Whether a read may have sent a GET or a list, or joined it while it was in flight. */
export function mayHaveUsed(read: Read, { kind, sent, ended, scope }: MeteredRequest): boolean {
  const isDuring = read.began.order < (ended?.order ?? Infinity) && read.ended.order > sent.order
  return kind !== 'watch' && isDuring && covers(scope, read)
}

/** The calls of a run. They are judged afterwards, when the storage's history is complete. */
export class Journal {
  /** In the order in which they ended. */
  readonly operations: Operation[] = []
  /** The storage's revision at each reconcile of a key by the controller that watches a view. */
  readonly wakeUps: { readonly key: string; readonly revision: number }[] = []
  readonly #story: Story
  readonly #meter: Meter
  readonly #model: Model

  constructor(story: Story, meter: Meter, model: Model) {
    this.#model = model
    this.#story = story
    this.#meter = meter
  }

  /** Notes the start of a call, and returns a function that notes its end. */
  begin(process: string, description: string): (result: string) => Omit<Call, 'keys'> {
    const line = this.#story.tell(description)
    const began = this.#meter.now()
    return (result) => {
      const endLine = this.#story.tell(`${description} of line ${line} → ${result}`)
      return { process, line, began, endLine, ended: this.#meter.now(), revisionAfter: this.#model.revision }
    }
  }

  /** Notes something that takes no time. */
  instant(process: string, description: string): Omit<Call, 'keys'> {
    const line = this.#story.tell(description)
    const now = this.#meter.now()
    return { process, line, began: now, endLine: line, ended: now, revisionAfter: this.#model.revision }
  }

  add<O extends Operation>(operation: O): O {
    this.operations.push(operation)
    this.#story.counts[operation.kind === 'write' ? 'writes' : 'reads']++
    return operation
  }
}

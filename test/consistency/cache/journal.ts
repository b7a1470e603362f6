import type { RunLog } from '../sessions/run-log.ts'
import type { Meter, MeteredRequest, Moment } from './meter.ts'
import type { Model } from './model.ts'
import { type Subset, type Subject, covers } from './objects.ts'
import type { WriteStep } from './step.ts'

interface Call {
  /** The replica that made the call. For a read from a view, this is the replica that served it. */
  readonly process: string
  /** The line of the run's log at which the call began. */
  readonly line: number
  readonly began: Moment
  readonly ended: Moment
  readonly endLine: number
  /** The storage's revision when the call ended. With real servers, this value may be slightly behind. */
  readonly revisionAfter: number
  /**
   * The objects in the call's scope, whether they exist or not. With `namespaceSelector`, it includes their Namespaces.
   */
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
  /** `store` means a direct read of an informer's store, or an event from the informer. */
  readonly kind: 'cached' | 'live' | 'store'
  readonly caller: string
  readonly subset: Subset
  /** The objects that the read selects: `subset`, narrowed by the list's own namespace or label filter. */
  readonly selection: Subset
  /** The returned objects, or `undefined` if the read failed. */
  readonly items: readonly Subject[] | undefined
  /** The finished calls that the read must reflect. */
  readonly known: readonly Operation[]
  /** Present for a read from a view. */
  readonly cache?: CacheUse
}

export interface CacheUse {
  readonly isGet: boolean
  /**
   * The session that the read used:
   * - `own`: the session of the cache's client.
   * - `other cache`: the other replica's session.
   * - `token` and `forged`: a session restored from a genuine or a forged token.
   */
  readonly session: 'own' | 'other cache' | 'token' | 'forged'
  /** The token that the session came from. */
  readonly token: string | undefined
  /** The calls known to the cache's own session. The read may wait for these too. */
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

/** Records the calls of a run. They are checked afterwards, when the storage's history is complete. */
export class Journal {
  /** The finished calls, in the order in which they ended. */
  readonly operations: Operation[] = []
  /** Each reconcile by the controller that watches a view, with the storage's revision at that time. */
  readonly wakeUps: { readonly key: string; readonly revision: number }[] = []
  readonly #log: RunLog
  readonly #meter: Meter
  readonly #model: Model

  constructor(log: RunLog, meter: Meter, model: Model) {
    this.#model = model
    this.#log = log
    this.#meter = meter
  }

  /** Logs the start of a call, and returns a function that logs its end. */
  begin(process: string, description: string): (result: string) => Omit<Call, 'keys'> {
    const line = this.#log.append(description)
    const began = this.#meter.now()
    return (result) => {
      const endLine = this.#log.append(`${description} of line ${line} → ${result}`)
      return { process, line, began, endLine, ended: this.#meter.now(), revisionAfter: this.#model.revision }
    }
  }

  /** Logs a call that starts and ends at the same moment. */
  instant(process: string, description: string): Omit<Call, 'keys'> {
    const line = this.#log.append(description)
    const now = this.#meter.now()
    return { process, line, began: now, endLine: line, ended: now, revisionAfter: this.#model.revision }
  }

  add<O extends Operation>(operation: O): O {
    this.operations.push(operation)
    this.#log.counts[operation.kind === 'write' ? 'writes' : 'reads']++
    return operation
  }
}

import { type KubeError, isNotFound, isUnknownPath } from '../../api/kube-error.ts'
import { namespaceNotFound, namespaceRequired } from '../../api/resource/missing-namespace.ts'
import { pathSegment } from '../../api/transport/paths.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { matchFields } from '../../api/resource/selectors.ts'
import { outlastTransientErrors } from '../../api/transport/transient-errors.ts'
import { startTimer } from '../../lib/clock.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { onAbort, standardSignal } from '../../lib/signal.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { briefWaitMs } from '../../retry/policy.ts'
import { timeLeftMs } from '../../retry/time-left.ts'
import type { ResponseEvent } from '../../session/session-events.ts'
import { Informer } from '../informer.ts'
import { findCause } from './failure-cause.ts'
import { describeState } from './object-state.ts'

interface WaitTarget<T> {
  isMet(object: T | undefined): boolean
  /** Completes "waiting for Pod default/a …". */
  readonly description?: string
  describeState?(object: T): string
  /** Starts with a GET, and rejects if the resource, the namespace or the permission is missing. */
  readonly failFast?: boolean
  /** With `failFast`, also rejects if the object is missing. */
  readonly mustExist?: boolean
  /** Whether pods and Events can explain a timeout. Default true. */
  readonly explainsTimeout?: boolean
}

/** Follows one object until it meets a goal, and remembers its last state for the timeout message. */
export class ObjectWait<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #name: string
  readonly #goal: WaitTarget<T>
  readonly #informer: Informer<T>
  #lastSeen: { readonly object: T | undefined } | undefined
  #kind: string | undefined
  /** On a client for all namespaces, that of the object being followed. */
  #namespace: string | undefined
  #namespaceError: KubeError | undefined
  /** The latest attempt's failure. The informer only receives it once the session has stopped retrying. */
  #attemptError: unknown
  #failure: Error | undefined

  constructor(resource: ResourceClient<T>, name: string, goal: WaitTarget<T>) {
    pathSegment('name', name)
    this.#resource = resource
    this.#name = name
    this.#goal = goal
    this.#informer = new Informer(resource, { fieldSelector: matchFields({ 'metadata.name': name }) })
  }

  /** `Pod default/a`. */
  get subject(): string {
    const { name: plural, namespace } = this.#resource
    return `${this.#kind ?? plural} ${namespace ? `${namespace}/` : ''}${this.#name}`
  }

  /** Marks an error of `isMet` as one that the object's pods and Events can explain. */
  explained(error: Error): Error {
    this.#failure ??= error
    return error
  }

  run(limits: CallLimits): Promise<T | undefined> {
    const { session } = this.#resource.client
    // Without a timeout, a server that never responds must still cause an error.
    const maxWaitMs = limits.timeoutMs === undefined ? session.options.maxWaitMs : Infinity
    const wait = async (signal: AbortSignal | undefined): Promise<T | undefined> => {
      signal?.throwIfAborted()
      if (!this.#goal.failFast) return this.#watch(signal)
      return (await this.#checkNow(signal, maxWaitMs)) ? this.#lastSeen?.object : this.#watch(signal)
    }
    let hasTimedOut = false
    const onTimeout = (): string => {
      hasTimedOut = true
      return this.#describe()
    }
    session.on('response', this.#onResponse)
    return withDeadline(session.options.clock, limits, wait, onTimeout)
      .finally(() => session.off('response', this.#onResponse))
      .catch(async (error: Error) => {
        const isTimeout = hasTimedOut && error?.name === 'TimeoutError' && this.#goal.explainsTimeout !== false
        const isFailure = this.#failure && error === this.#failure
        throw isTimeout || isFailure ? await this.#withCause(error, standardSignal(limits.signal)) : error
      })
  }

  async #withCause(error: Error, signal: AbortSignal | undefined): Promise<Error> {
    const object = this.#lastSeen?.object
    if (!object || signal?.aborted) return error
    const cause = await findCause(this.#resource, object, signal)
    // An abort ends the reads at once, but the wait has failed before it.
    if (!cause) return error
    const message = `${error.message}. ${cause}`
    // The message of a DOMException is read-only.
    if (error !== this.#failure) return new DOMException(message, error.name)
    // Node prints the stack, which begins with a copy of the message.
    const stack = error.stack?.replace(error.message, () => message)
    return Object.assign(error, { message, stack })
  }

  readonly #onResponse = ({ request, outcome, status, error }: ResponseEvent): void => {
    const { client, name: plural, namespace } = this.#resource
    if (request.server !== client.server || request.resource !== plural || request.namespace !== namespace) return
    const isOwnRead =
      request.verb === 'get'
        ? request.name === this.#name && !request.subresource
        : request.query.get('fieldSelector') === this.#informer.selection.fieldSelector
    const isTransient = outcome.kind === 'unavailable' || status === 429 || status >= 500
    if (isOwnRead) this.#attemptError = isTransient ? (error ?? `HTTP ${status}`) : undefined
  }

  async #checkNow(signal: AbortSignal | undefined, maxWaitMs: number): Promise<boolean> {
    const { clock } = this.#resource.client.session.options
    const get = (): Promise<T> => this.#resource.get(this.#name, { signal, consistent: true })
    try {
      return this.#check(await outlastTransientErrors(clock, { signal, maxWaitMs }, get))
    } catch (error) {
      if (!isNotFound(error) || isUnknownPath(error)) throw error
      if (!this.#goal.mustExist && this.#check(undefined)) return true
      await this.#checkNamespace(signal)
      if (this.#namespaceError || this.#goal.mustExist) throw this.#namespaceError ?? error
      return false
    }
  }

  async #watch(signal: AbortSignal | undefined): Promise<T | undefined> {
    const informer = this.#informer
    const ended = new AbortController()
    const met = new Promise<T | undefined>((resolve, reject) => {
      const onObjects = (objects: readonly T[]): void => {
        const isFirst = !this.#lastSeen
        try {
          const object = this.#find(objects)
          if (this.#check(object)) resolve(object)
          else if (isFirst && !object) void this.#checkNamespace(ended.signal)
        } catch (error) {
          reject(error as Error)
        }
      }
      const onChange = (): void => void (informer.synced && onObjects(informer.store.list()))
      this.#listIfStalled(onObjects, timeLeftMs(signal), ended.signal)
      for (const event of ['synced', 'add', 'update', 'delete'] as const) informer.on(event, onChange)
      // Only a closed client stops it before the wait has ended.
      informer.on('connection', (state) => state === 'stopped' && reject(informer.lastError as Error))
    })
    try {
      informer.start()
      return await abortable(met, signal)
    } finally {
      ended.abort()
      informer.stop()
    }
  }

  /**
   * If the server's cache has stalled, an informer waits for it twice: in its first watch, and in the list that follows.
   * A deadline or `pinTimeoutMs` may not allow for both, so this lists meanwhile. The informer reports any error that lasts.
   */
  #listIfStalled(onObjects: (objects: readonly T[]) => void, timeoutMs: number, signal: AbortSignal): void {
    const informer = this.#informer
    const list = async (): Promise<void> => {
      if (informer.synced || informer.lastError || this.#attemptError || this.#lastSeen) return
      const { items } = await this.#resource.list({ ...informer.selection, consistent: true, signal }).all()
      if (!informer.synced && !signal.aborted) onObjects(items)
    }
    const { clock, pinTimeoutMs } = this.#resource.client.session.options
    const delayMs = Math.min(pinTimeoutMs, timeoutMs === Infinity ? Infinity : briefWaitMs(timeoutMs))
    onAbort(
      signal,
      startTimer(clock, () => void list().catch(() => {}), delayMs),
    )
  }

  #find(objects: readonly T[]): T | undefined {
    // Some aggregated APIs ignore field selectors.
    const named = objects.filter(({ metadata }) => metadata?.name === this.#name)
    const namespaces = named.flatMap(({ metadata }) => metadata?.namespace || [])
    if (this.#resource.namespace || namespaces.length === 0) return named[0]
    this.#namespace ??= this.#assumeNamespace(namespaces)
    return named.find(({ metadata }) => metadata?.namespace === this.#namespace)
  }

  /** Without a namespace, a wait continues with a warning if the name leaves no doubt. */
  #assumeNamespace(found: readonly string[]): string {
    const { client, name: plural } = this.#resource
    const namespace = found.length === 1 ? found[0] : found.find((each) => each === client.namespace)
    const problem = `${namespaceRequired(plural)}. "${this.#name}" exists in ${found.join(', ')}`
    if (!namespace) throw new TypeError(problem)
    client.session.options.warn(`waitFor: ${problem}; assuming ${namespace}`)
    return namespace
  }

  #check(object: T | undefined): boolean {
    this.#lastSeen = { object }
    this.#kind ??= object?.kind
    if (object) this.#namespaceError = undefined
    return this.#goal.isMet(object)
  }

  async #checkNamespace(signal: AbortSignal | undefined): Promise<void> {
    const { client, namespace } = this.#resource
    if (namespace) this.#namespaceError = await namespaceNotFound(client, namespace, { signal })
  }

  #describe(): string {
    const { description, describeState: describe = describeState } = this.#goal
    const lastError = this.#informer.lastError ?? this.#attemptError
    const object = this.#lastSeen?.object
    const state = object ? describe(object) : this.#lastSeen && (this.#namespaceError?.message ?? 'not found')
    const details = [state, lastError && `last error: ${describeError(lastError)}`].filter(Boolean).join('; ')
    return [this.subject, description, `(${details || 'no response yet'})`].filter(Boolean).join(' ')
  }
}

/** Node's fetch only says "fetch failed", and has the socket's error code in its cause. */
function describeError(error: unknown): string {
  const message = messageOf(error)
  const code = (error as { cause?: { code?: unknown } }).cause?.code
  return typeof code === 'string' && !message.includes(code) ? `${message}: ${code}` : message
}

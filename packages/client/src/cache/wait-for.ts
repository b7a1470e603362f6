import { type KubeError, isNotFound } from '../api/kube-error.ts'
import { namespaceNotFound } from '../api/missing-namespace.ts'
import { pathSegment } from '../api/paths.ts'
import type { ResourceClient } from '../api/resource-client.ts'
import { matchFields } from '../api/selectors.ts'
import { type CallLimits, abortable, withDeadline } from '../lib/deadline.ts'
import { messageOf } from '../lib/platform.ts'
import { type Rules, atLeast, ofType, validateOptions, withMethods } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { Informer } from './informer.ts'
import { describeState, hasCondition } from './object-state.ts'
import { rolloutStatusOf } from './rollout-status.ts'

/** Options of {@link waitForCondition}. */
export interface WaitForConditionOptions extends CallLimits {
  /** Default `True`. */
  readonly status?: 'True' | 'False' | 'Unknown'
}

const LIMIT_RULES: Rules<CallLimits> = {
  signal: withMethods('addEventListener'),
  timeoutMs: { ...atLeast(-Infinity), expected: 'a number of milliseconds' },
}

/**
 * Waits until `condition` accepts the object, which is `undefined` while it does not exist, and returns it. Failed
 * requests are retried. Rejects with a TimeoutError, the signal's reason, or the error that `condition` throws.
 */
export function waitFor<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  condition: (object: T | undefined) => boolean,
  limits?: CallLimits,
): Promise<T | undefined>
/** Accepts a union of different kinds, as `KubeObject`. */
export function waitFor(
  resource: ResourceClient,
  name: string,
  condition: (object: KubeObject | undefined) => boolean,
  limits?: CallLimits,
): Promise<KubeObject | undefined>
export function waitFor<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  condition: (object: T | undefined) => boolean,
  limits: CallLimits = {},
): Promise<T | undefined> {
  if (typeof condition !== 'function') throw new TypeError('waitFor: condition must be a function')
  return new ObjectWait(resource, name, { isMet: condition }).run(limits)
}

/** Waits for an entry of `status.conditions`, like `kubectl wait --for=condition=Ready`. The object need not exist yet. */
export function waitForCondition<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  type: string,
  options?: WaitForConditionOptions,
): Promise<T>
/** Accepts a union of different kinds, as `KubeObject`. */
export function waitForCondition(
  resource: ResourceClient,
  name: string,
  type: string,
  options?: WaitForConditionOptions,
): Promise<KubeObject>
export async function waitForCondition<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  type: string,
  options: WaitForConditionOptions = {},
): Promise<T> {
  if (typeof type !== 'string' || !type)
    throw new TypeError('waitForCondition: expected a condition type, such as "Ready"')
  const { status = 'True', ...limits } = validateOptions('waitForCondition', options, {
    ...LIMIT_RULES,
    status: ofType('string'),
  })
  const isMet = (object: T | undefined): boolean => !!object && hasCondition(object, type, status)
  return (await new ObjectWait(resource, name, { isMet, description: `to have ${type}=${status}`, failFast: true }).run(
    limits,
  ))!
}

/** Waits until the object is gone, or has been replaced by another of the same name. */
export async function waitForDeletion(
  resource: ResourceClient,
  name: string,
  options: CallLimits & {
    /** The object to wait for. Default: the one that exists when the wait starts. */
    readonly uid?: string | undefined
  } = {},
): Promise<void> {
  let { uid } = validateOptions('waitForDeletion', options, { ...LIMIT_RULES, uid: ofType('string') })
  const isMet = (object: KubeObject | undefined): boolean => {
    uid ??= object?.metadata?.uid
    return !object || object.metadata?.uid !== uid
  }
  await new ObjectWait(resource, name, { isMet, description: 'to be deleted', failFast: true }).run(options)
}

/**
 * Waits for a Deployment, StatefulSet or DaemonSet like `kubectl rollout status`. Rejects if it does not exist, is
 * deleted, or exceeds its progress deadline.
 */
export function waitForRollout<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  limits?: CallLimits,
): Promise<T>
/** Accepts a union of different kinds, as `KubeObject`. */
export function waitForRollout(resource: ResourceClient, name: string, limits?: CallLimits): Promise<KubeObject>
export async function waitForRollout<T extends KubeObject>(
  resource: ResourceClient<T>,
  name: string,
  limits: CallLimits = {},
): Promise<T> {
  validateOptions('waitForRollout', limits, LIMIT_RULES)
  const statusOf = rolloutStatusOf(resource.name)
  const wait: ObjectWait<T> = new ObjectWait(resource, name, {
    description: 'to roll out',
    failFast: true,
    mustExist: true,
    isMet(object) {
      const { phase, detail } = object ? statusOf(object) : { phase: 'failed', detail: 'it was deleted' }
      if (phase === 'failed') throw new Error(`The rollout of ${wait.subject} failed: ${detail}`)
      return phase === 'complete'
    },
    describeState: (object) => statusOf(object).detail,
  })
  return (await wait.run(limits))!
}

interface Goal<T> {
  isMet(object: T | undefined): boolean
  /** Completes "waiting for Pod default/a …". */
  readonly description?: string
  describeState?(object: T): string
  /** Starts with a GET, and rejects if the resource, the namespace or the permission is missing. */
  readonly failFast?: boolean
  /** With `failFast`, also rejects if the object is missing. */
  readonly mustExist?: boolean
}

/** Follows one object until it meets a goal, and remembers its last state for the timeout message. */
class ObjectWait<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #name: string
  readonly #goal: Goal<T>
  readonly #informer: Informer<T>
  #lastSeen: { readonly object: T | undefined } | undefined
  #kind: string | undefined
  #namespaceError: KubeError | undefined

  constructor(resource: ResourceClient<T>, name: string, goal: Goal<T>) {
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

  run(limits: CallLimits): Promise<T | undefined> {
    const wait = async (signal: AbortSignal | undefined): Promise<T | undefined> => {
      signal?.throwIfAborted()
      if (!this.#goal.failFast) return this.#watch(signal)
      return (await this.#checkNow(signal)) ? this.#lastSeen?.object : this.#watch(signal)
    }
    return withDeadline(this.#resource.client.session.options.clock, limits, wait, () => this.#describe())
  }

  async #checkNow(signal: AbortSignal | undefined): Promise<boolean> {
    try {
      return this.#check(await this.#resource.get(this.#name, { signal, consistent: true }))
    } catch (error) {
      // A 404 that names no object is about the URL.
      if (!isNotFound(error) || !(error as KubeError).status?.details?.name) throw error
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
      const onChange = (): void => {
        if (!informer.synced) return
        // Some aggregated APIs ignore field selectors.
        const object = informer.store.list().find(({ metadata }) => metadata?.name === this.#name)
        const isFirst = !this.#lastSeen
        try {
          if (this.#check(object)) resolve(object)
          else if (isFirst && !object) void this.#checkNamespace(ended.signal)
        } catch (error) {
          reject(error as Error)
        }
      }
      for (const event of ['synced', 'add', 'update', 'delete'] as const) informer.on(event, onChange)
    })
    try {
      informer.start()
      return await abortable(met, signal)
    } finally {
      ended.abort()
      informer.stop()
    }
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
    const { lastError } = this.#informer
    const object = this.#lastSeen?.object
    const state = object ? describe(object) : this.#lastSeen && (this.#namespaceError?.message ?? 'not found')
    const details = [state, lastError && `last error: ${messageOf(lastError)}`].filter(Boolean).join('; ')
    return [this.subject, description, `(${details || 'no response yet'})`].filter(Boolean).join(' ')
  }
}

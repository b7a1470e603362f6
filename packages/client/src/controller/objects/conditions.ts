import { timestamp } from '../../api/values/timestamp.ts'

/** An entry of `status.conditions`. */
export interface StatusCondition {
  readonly type: string
  readonly status: 'True' | 'False' | 'Unknown' | (string & {})
  /** A CamelCase word. The standard schema, that of `metav1.Condition`, rejects a condition without one. */
  readonly reason?: string | undefined
  /**
   * A message for humans. Default: `''` if there is a `reason`, because the standard schema requires both. If a CRD
   * rejects an empty message, a `KubeClient` repeats the write without it.
   */
  readonly message?: string | undefined
  readonly observedGeneration?: number | undefined
  readonly lastTransitionTime?: string | null | undefined
}

/** An object that may have `status.conditions`. */
export interface WithConditions<C = Partial<StatusCondition>> {
  readonly metadata?: unknown
  status?: { conditions?: readonly C[] | null | undefined } | null | undefined
}

/**
 * Returns the object's condition of the given type, if it has one.
 *
 * @example
 * ```ts
 * console.log(findCondition(deployment, 'Progressing')?.reason)
 * ```
 */
export function findCondition<C extends Partial<StatusCondition>>(
  object: WithConditions<C> | undefined,
  type: string,
): C | undefined {
  return object?.status?.conditions?.find((condition) => condition.type === type)
}

/**
 * Whether the object has the condition with status True. It does not check `observedGeneration`.
 *
 * @example
 * ```ts
 * const ready = pods.filter((pod) => isConditionTrue(pod, 'Ready'))
 * ```
 */
export function isConditionTrue(object: WithConditions | undefined, type: string): boolean {
  return findCondition(object, type)?.status === 'True'
}

/**
 * Returns `condition` with `lastTransitionTime` filled in. If the status is unchanged, the object's existing time is
 * kept, so applying an unchanged condition changes nothing. Otherwise the time is the one in `condition`, or `now`.
 *
 * The result has the form of Go's `metav1.Condition`: a condition with a `reason` always has a `message`, an
 * `observedGeneration` of 0 is omitted, and a new time is in UTC and whole seconds. If `slice` has cut the message
 * inside a character such as an emoji, the remaining half becomes U+FFFD, as on the server.
 *
 * @param now milliseconds since the epoch
 * @example
 * ```ts
 * const ready = nextCondition(website, { type: 'Ready', status: 'True', reason: 'Available' })
 * const status = { conditions: [ready] }
 * await websites.status.apply({ metadata: { name, namespace }, status }, { fieldManager: 'website-controller' })
 * ```
 */
export function nextCondition<C extends StatusCondition>(
  object: WithConditions,
  condition: C,
  now: number = Date.now(),
): C & { lastTransitionTime: string } {
  const current = findCondition(object, condition.type)
  const since = current?.status === condition.status ? current.lastTransitionTime : undefined
  const lastTransitionTime = since || toTimestamp(condition.lastTransitionTime) || timestamp(now)
  // Default the message to `''`, because `metav1.Condition` requires the field. That schema also requires a reason, so
  // a condition without a reason must use another schema and gets no default.
  const message = asStored(condition.message) ?? (condition.reason ? '' : undefined)
  const next = { ...condition, ...(message !== undefined && { message }), lastTransitionTime }
  if (!next.observedGeneration) Reflect.deleteProperty(next, 'observedGeneration')
  return next
}

/** Converts a time to UTC and whole seconds. An invalid time stays unchanged, for the server to reject. */
function toTimestamp(time: StatusCondition['lastTransitionTime']): StatusCondition['lastTransitionTime'] {
  const ms = Date.parse(time ?? '')
  return Number.isNaN(ms) ? time : timestamp(ms)
}

/**
 * Adds or replaces a condition in `object`, in the form that {@link nextCondition} gives. Returns whether it changed.
 *
 * If the server rejects a condition's empty `message`, a `KubeClient` sends that write again without the message, and
 * warns once.
 *
 * @example
 * ```ts
 * if (setCondition(website, { type: 'Ready', status: 'False', reason: 'Pending' })) await websites.status.update(website)
 * ```
 */
export function setCondition(object: WithConditions, condition: StatusCondition, now?: number): boolean {
  const current = findCondition(object, condition.type)
  const next = nextCondition(object, condition, now)
  if (current && isEquivalent(current, next)) return false
  const status = (object.status ??= {})
  const conditions = status.conditions ?? []
  status.conditions = current ? conditions.map((other) => (other === current ? next : other)) : [...conditions, next]
  return true
}

/**
 * Removes a condition from `object`. Returns whether it had one.
 *
 * @example
 * ```ts
 * if (removeCondition(website, 'Degraded')) await websites.status.update(website)
 * ```
 */
export function removeCondition(object: WithConditions, type: string): boolean {
  if (!object.status || !findCondition(object, type)) return false
  object.status.conditions = object.status.conditions?.filter((condition) => condition.type !== type)
  return true
}

/** Compares conditions. Empty strings and zeros count as missing, because the server omits them in built-in kinds. */
function isEquivalent(a: Partial<StatusCondition>, b: StatusCondition): boolean {
  const fields = ['status', 'reason', 'message', 'observedGeneration'] as const
  return fields.every((field) => (asStored(a[field]) || undefined) === (asStored(b[field]) || undefined))
}

/** Replaces a string's lone surrogates, as the server does in an update. In an apply, it rejects them. */
function asStored<T>(value: T): T | string {
  return typeof value === 'string' ? value.toWellFormed() : value
}

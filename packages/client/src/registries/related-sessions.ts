/**
 * The sessions of an original client and of its clients from `with()`. Related sessions have the same map, in which
 * `ordered-write.ts` queues their writes behind one that is being retried.
 */
export const relatedQueues: WeakMap<object, Map<string, unknown>> = new WeakMap()

export function relateSessions(original: object, derived: object): void {
  const queues = relatedQueues.get(original) ?? new Map<string, unknown>()
  relatedQueues.set(original, queues).set(derived, queues)
}

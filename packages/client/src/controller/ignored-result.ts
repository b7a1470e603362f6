/** Describes an unsupported requeue field in a reconciler's result, such as `requeueAfter`, for a message. */
export function ignoredRequeue(result: unknown): string | undefined {
  if (typeof result !== 'object' || result === null || Reflect.get(result, 'requeueAfterMs') !== undefined)
    return undefined
  const key = Object.keys(result).find((name) => /^(requeue|retry_?after)/i.test(name) && Reflect.get(result, name))
  return key && `{ ${key} }`
}

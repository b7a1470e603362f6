/** Describes a reconciler's result that asks for a requeue in another library's terms, and is therefore ignored. */
export function ignoredRequeue(result: unknown): string | undefined {
  if (typeof result !== 'object' || result === null || Reflect.get(result, 'requeueAfterMs') !== undefined)
    return undefined
  const key = Object.keys(result).find((name) => /^(requeue|retry_?after)/i.test(name) && Reflect.get(result, name))
  return key && `{ ${key} }`
}

// A client may retry a consistent read at the version that its 429 names. The result then includes every change from
// before the first attempt, so the journal must not mark it as stale.
import type { RequestScope } from '../../request/scope.ts'
import { firstValue } from '../../wire/query.ts'

/** Many clients never send such a retry. */
const MAX_EXPECTED = 1000

/** The retries that each server expects, as a storage key and a version. */
const expected = new WeakMap<object, string[]>()

/** Remembers the version in `error`, if that is the 429 of a consistent read of `key`. */
export function recordNamedVersion({ host, trace }: RequestScope, key: string, error: unknown): void {
  if (trace.fallback !== 'skipped') return
  const version = /resource version: (\d+)/.exec(String(error))?.[1]
  expected.set(host, [...(expected.get(host) ?? []), `${key} ${version}`].slice(-MAX_EXPECTED))
}

/** Whether a successful read of `key` is the retry of such a 429. Each 429 explains one read. */
export function takeNamedVersion({ host, query }: RequestScope, key: string): boolean {
  const retries = expected.get(host) ?? []
  const index = retries.indexOf(`${key} ${firstValue(query, 'resourceVersion')}`)
  if (index >= 0) retries.splice(index, 1)
  return index >= 0
}

/**
 * Assertions on the requests that a mock server received.
 *
 * Pass {@link kubeMatchers} to `expect.extend()`. {@link KubeMatchers} describes each assertion.
 *
 * @see [Writing tests](../../../../docs/testing/writing-tests.md#assert-on-requests)
 *
 * @module
 */

// Import only types. This entry must load in Jest's jsdom, where core cannot.
import type { MemoryJournal, JournalFilter } from '../control/journal/journal.ts'

export type { JournalFilter }

/**
 * Assertions on a server or its journal.
 *
 * A matcher throws, even under `.not`, for a filter that can never match. It also throws if its result depends on
 * requests that the journal has dropped.
 */
export interface KubeMatchers<R = void> {
  /** Passes if no get or list (among those matching `filter`) returned stale data. */
  toHaveNoStaleReads(filter?: JournalFilter): R
  /** Passes if the server received at least one matching request. With `options.times`, the count must be exactly that. */
  toHaveReceivedRequest(filter: JournalFilter, options?: RequestCount): R
}

/** Options of `toHaveReceivedRequest`. */
export interface RequestCount {
  readonly times?: number
}

declare global {
  // Add the matchers to chai's `Assertion`, which vitest's `Assertion` extends in every version. vitest's interface
  // cannot be augmented directly, because its type parameters vary by version.
  namespace Chai {
    interface Assertion extends KubeMatchers {}
  }
  namespace jest {
    interface Matchers<R> extends KubeMatchers<R> {}
  }
}

/** The result that a matcher returns to `expect`. */
export interface MatcherResult {
  readonly pass: boolean
  readonly message: () => string
}

/**
 * Matchers for vitest and jest: `expect.extend(kubeMatchers)`. The vitest fixture registers them itself.
 *
 * Importing this module adds the matchers' types for vitest and `@types/jest`. With `@jest/globals`, extend the
 * `Matchers<R>` interface of the `expect` module with `KubeMatchers<R>`.
 *
 * @example
 * ```ts
 * expect.extend(kubeMatchers)
 * expect(server).toHaveReceivedRequest({ verb: 'list', resource: 'pods' }, { times: 1 })
 * ```
 */
export const kubeMatchers: {
  readonly toHaveNoStaleReads: (received: unknown, filter?: JournalFilter) => MatcherResult
  readonly toHaveReceivedRequest: (received: unknown, filter: JournalFilter, options?: RequestCount) => MatcherResult
} = {
  toHaveNoStaleReads(received, filter = {}) {
    const journal = journalOf('toHaveNoStaleReads', received, filter)
    const stale = journal.reads(filter).filter((entry) => entry.stale)
    const pass = stale.length === 0
    if (pass) assertComplete('toHaveNoStaleReads', journal)
    return {
      pass,
      message: () =>
        pass
          ? `Expected a stale read, but found none.${lastRequests(journal)}`
          : `Expected no stale reads, but found ${stale.length}:\n${journal.formatEntries(stale)}`,
    }
  },

  toHaveReceivedRequest(received, filter, options = {}) {
    const journal = journalOf('toHaveReceivedRequest', received, filter)
    const times = timesOf(options)
    const count = journal.entries(filter).length
    if (count <= (times ?? 0)) assertComplete('toHaveReceivedRequest', journal)
    const pass = times === undefined ? count > 0 : count === times
    const wanted = times === undefined ? 'a request' : `exactly ${times} request${times === 1 ? '' : 's'}`
    const described = typeof filter === 'function' ? String(filter) : JSON.stringify(filter)
    return {
      pass,
      message: () =>
        `${pass ? 'Did not expect' : 'Expected'} ${wanted} matching ${described}, but found ${count}.${lastRequests(journal)}`,
    }
  },
}

/** Returns the journal to assert on. Invalid arguments throw, so that the assertion fails under `.not` too. */
function journalOf(matcher: string, received: unknown, filter: JournalFilter): MemoryJournal {
  const journal = ((received as { journal?: unknown } | undefined)?.journal ?? received) as MemoryJournal | undefined
  if (typeof journal?.checkFilter !== 'function') {
    throw new TypeError(`${matcher}: pass a server or its journal to expect(), got ${String(received)}`)
  }
  if (Object(filter) !== filter) {
    throw new TypeError(
      `${matcher}: expected a filter such as { verb: 'list', resource: 'pods' }, got ${String(filter)}`,
    )
  }
  const problems = journal.checkFilter(filter)
  if (problems.length > 0 && journal.entries(filter).length === 0)
    throw new TypeError(`${matcher}: ${problems.join(' ')}`)
  return journal
}

function timesOf(options: RequestCount): number | undefined {
  const isObject = typeof options === 'object' && options !== null
  const [unknown] =
    Object.entries(isObject ? options : {}).find(([name, value]) => name !== 'times' && value !== undefined) ?? []
  if (unknown) throw new TypeError(`toHaveReceivedRequest: unknown option "${unknown}"; the options are times`)
  if (isObject && (options.times === undefined || (Number.isInteger(options.times) && options.times >= 0)))
    return options.times
  throw new TypeError(`toHaveReceivedRequest: expected options such as { times: 2 }, got ${JSON.stringify(options)}`)
}

/** Throws if the journal has dropped entries, because it then cannot prove that a request never happened. */
function assertComplete(matcher: string, { dropped }: MemoryJournal): void {
  if (dropped === 0) return
  throw new Error(
    `${matcher}: the journal has dropped its oldest ${dropped} requests. Raise journalLimit, or call journal.clear() earlier.`,
  )
}

function lastRequests(journal: MemoryJournal): string {
  return `\nLast requests:\n${journal.format() || '  (none)'}`
}

// Bugs to plant in the client, to show that the checker detects them. Each replaces one method of an internal class.
import { Departures } from '../../../packages/client/src/cache/freshness/departures.ts'
import { Judge } from '../../../packages/client/src/cache/freshness/judge.ts'
import { LookupResults } from '../../../packages/client/src/cache/freshness/lookup-results.ts'
import { LookupPlan } from '../../../packages/client/src/cache/freshness/lookup-plan.ts'
import { MissedObjects } from '../../../packages/client/src/cache/freshness/missed-objects.ts'
import { SessionFeed } from '../../../packages/client/src/cache/freshness/session-feed.ts'
import { Exclusions } from '../../../packages/client/src/cache/store/exclusions.ts'
import { Waiters } from '../../../packages/client/src/cache/watch/waiters.ts'
import { Store } from '../../../packages/client/src/cache/store/store.ts'
import { CollectionPool } from '../../../packages/client/src/cache/views/collection-pool.ts'
import { SingleFlight } from '../../../packages/client/src/lib/single-flight.ts'
import type { Fact } from '../../../packages/client/src/facts/facts.ts'
import type { Violation } from '../sessions/run-log.ts'

export interface PlantedBug {
  /** The rule that the checker must report. */
  readonly rule: Violation['rule']
  /** A seed whose history shows the bug. */
  readonly seed: number
  /** Disposing of the result removes the bug. */
  plant(): Disposable
}

type Method = (...args: never[]) => unknown

/** Replaces a method of a class. The replacement receives the original, bound to the instance, and the arguments. */
export function replaceMethod<T extends Record<Name, Method>, Name extends string>(
  type: { readonly name: string; readonly prototype: T },
  name: Name,
  replacement: (original: T[Name], ...args: Parameters<T[Name]>) => ReturnType<T[Name]>,
): Disposable {
  const { prototype } = type
  const original = prototype[name]
  if (typeof original !== 'function') {
    throw new TypeError(`Cannot plant a bug in ${type.name}.${name}(), which does not exist; update without.ts`)
  }
  Reflect.set(prototype, name, function (this: T, ...args: Parameters<T[Name]>) {
    return replacement(original.bind(this) as T[Name], ...args)
  })
  return { [Symbol.dispose]: () => void Reflect.set(prototype, name, original) }
}

/** Plants a bug: the cache does not wait for those of the session's writes and reads that `isIgnored` matches. */
function ignoreFacts(isIgnored: (fact: Fact) => boolean): Disposable {
  return replaceMethod(Judge, 'judge', (judge, fact, scope) => (isIgnored(fact) ? 'met' : judge(fact, scope)))
}

/** Each name completes "a cache without…". */
export const PLANTED_BUGS: Readonly<Record<string, PlantedBug>> = {
  deletions: {
    rule: 'guarantee 1',
    seed: 8,
    plant: () => ignoreFacts(({ state }) => state.kind === 'gone'),
  },
  exclusions: {
    rule: 'guarantee 1',
    seed: 16,
    plant: () => replaceMethod(Exclusions, 'admits', () => true),
  },
  'a record of its reads': {
    rule: 'guarantee 2',
    seed: 0,
    plant: () => replaceMethod(SessionFeed, 'report', () => {}),
  },
  'the count of a listing': {
    rule: 'guarantee 2',
    seed: 8,
    plant: () =>
      replaceMethod(Judge, 'judge', (judge, fact, scope) => {
        const { state } = fact
        const isCounted = state.kind === 'listing' && state.count !== undefined
        return judge(isCounted ? { ...fact, state: { ...state, count: Infinity } } : fact, scope)
      }),
  },
  'objects that move between views': {
    rule: 'guarantee 2',
    seed: 43,
    plant: () => replaceMethod(Departures, 'factsFor', () => []),
  },
  'conflicts and lost responses': {
    rule: 'guarantee 3',
    seed: 2,
    plant: () => ignoreFacts(({ state, name }) => state.kind === 'changed' && name !== ''),
  },
  'the scope of a get': {
    rule: 'guarantee 4',
    seed: 8,
    plant: () => replaceMethod(Judge, 'judge', (judge, fact) => judge(fact, { namespace: '', name: '' })),
  },
  'wake-ups': {
    rule: 'guarantee 5',
    seed: 3,
    plant: () => replaceMethod(MissedObjects, 'expect', () => {}),
  },
  'DELETED events': {
    rule: 'guarantee 6',
    seed: 0,
    plant: () =>
      replaceMethod(Store, 'apply', (apply, event, signal) =>
        apply(event.type === 'DELETED' ? { ...event, type: 'MODIFIED' } : event, signal),
      ),
  },
  'selectors in its verdicts': {
    rule: 'cost rule 1',
    seed: 8,
    plant: () =>
      replaceMethod(Judge, 'judge', (judge, fact, scope) => {
        const verdict = judge(fact, scope)
        return verdict === 'met-for-now' && fact.state.kind === 'object' ? 'undecided' : verdict
      }),
  },
  'narrow requests': {
    rule: 'cost rule 2',
    seed: 2,
    plant: () => replaceMethod(LookupPlan, 'isWorthListing', () => true),
  },
  'a memory of its lookups': {
    rule: 'cost rule 3',
    seed: 2,
    plant: () =>
      replaceMethod(LookupResults, 'covering', (covering, object, scope, seenAt) =>
        scope.name ? [] : covering(object, scope, seenAt),
      ),
  },
  'shared requests': {
    rule: 'cost rule 5',
    seed: 2,
    plant: () => replaceMethod(SingleFlight, 'find', () => undefined),
  },
  'the Namespaces of its objects': {
    rule: 'guarantee 1',
    seed: 29,
    plant: () => ignoreFacts(({ state, namespace }) => state.kind === 'changed' && !!state.isAddition && !namespace),
  },
  'watches for namespaces that a read has found': {
    rule: 'cost rule 1',
    seed: 14,
    plant: () =>
      replaceMethod(CollectionPool, 'acquire', (acquire, spec) => acquire({ ...spec, matchedAt: undefined })),
  },
  'summaries that spare other objects': {
    rule: 'cost rule 1',
    seed: 28,
    plant: () =>
      replaceMethod(Judge, 'judge', (judge, fact, scope) => {
        const { state } = fact
        return judge(state.kind === 'changed' ? { ...fact, state: { ...state, fingerprints: undefined } } : fact, scope)
      }),
  },
  'a limit to its waits': {
    rule: 'availability',
    seed: 3,
    plant: () => replaceMethod(Waiters, 'until', (until, isReached) => until(isReached, undefined)),
  },
}

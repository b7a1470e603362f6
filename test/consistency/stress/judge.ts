import type { StorageHistory } from '../history/storage-history.ts'
import { WatchChecker } from '../history/watch-checker.ts'
import { isLinearizable } from './linearizable.ts'
import type { GetResult, ListResult, Observations, WatchResult } from './observations.ts'

/** The checks that responses must pass. */
export type Rule = 'linearizable' | 'get' | 'list' | 'watch'

/** A response, or a combination of responses, that no correct server could return. */
export interface Violation {
  readonly rule: Rule
  readonly text: string
}

const PREFIX = '/registry/configmaps/default/'

/** Compares one round's responses with the storage's history. The round's objects must not have existed before it. */
export function judge(observations: Observations, history: StorageHistory): Violation[] {
  const linearizable = [...observations.operations].map(([name, operations]) => {
    const order = isLinearizable(undefined, operations)
    if (order === undefined) observations.counts.undecided++
    if (order !== false) return undefined
    return `${name}: no order explains its ${operations.length} reads and writes`
  })
  const found: [Rule, (string | undefined)[]][] = [
    ['linearizable', linearizable],
    ['get', observations.gets.map((got) => wrongGet(got, history))],
    ['list', observations.lists.map((list) => wrongList(list, history))],
    ['watch', observations.watches.map((watch) => wrongWatch(watch, history))],
  ]
  return found.flatMap(([rule, texts]) => texts.flatMap((text) => (text === undefined ? [] : [{ rule, text }])))
}

function wrongGet({ name, version, since }: GetResult, history: StorageHistory): string | undefined {
  if (history.firstIn(PREFIX + name, version, since, Infinity) !== undefined) return undefined
  return `${name} was not ${version === undefined ? 'gone' : `in ${version}`} at ${since} or later`
}

function wrongList({ since, exact, version, items, whole }: ListResult, history: StorageHistory): string | undefined {
  if (exact ? version !== since : version < since) return `a list at ${version} where ${since} was asked for`
  const all = history.list(PREFIX, version).map(({ key, revision }) => `${key.slice(PREFIX.length)}@${revision}`)
  const stored = (whole ? all : all.slice(0, items.length)).join()
  return items.join() === stored ? undefined : `at ${version} there was ${stored}, not ${items.join()}`
}

function wrongWatch({ since, events, over }: WatchResult, history: StorageHistory): string | undefined {
  const checker = new WatchChecker(history, PREFIX.replace('default/', ''), PREFIX, since)
  for (const event of events) {
    const wrong = event.type === 'ERROR' ? undefined : checker.check(event)
    if (wrong !== undefined) return wrong
  }
  return over ? undefined : `a watch was told nothing after ${checker.revision}`
}

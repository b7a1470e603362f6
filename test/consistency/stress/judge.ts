import type { StorageHistory } from '../history/storage-history.ts'
import { Watched } from '../history/watched.ts'
import { isLinearizable } from './linearizable.ts'
import type { Got, Listed, Notes, Watching } from './notes.ts'

/** The checks that responses must pass. */
export type Rule = 'linearizable' | 'get' | 'list' | 'watch'

/** A response, or a combination of responses, that no correct server could return. */
export interface Violation {
  readonly rule: Rule
  readonly text: string
}

const PREFIX = '/registry/configmaps/default/'

/** Compares one round's responses with the storage's history. The round's objects must not have existed before it. */
export function judge(notes: Notes, history: StorageHistory): Violation[] {
  const linearizable = [...notes.operations].map(([name, operations]) => {
    const order = isLinearizable(undefined, operations)
    if (order === undefined) notes.counts.undecided++
    if (order !== false) return undefined
    return `${name}: no order explains its ${operations.length} reads and writes`
  })
  const found: [Rule, (string | undefined)[]][] = [
    ['linearizable', linearizable],
    ['get', notes.gets.map((got) => wrongGet(got, history))],
    ['list', notes.lists.map((list) => wrongList(list, history))],
    ['watch', notes.watches.map((watch) => wrongWatch(watch, history))],
  ]
  return found.flatMap(([rule, texts]) => texts.flatMap((text) => (text === undefined ? [] : [{ rule, text }])))
}

function wrongGet({ name, version, since }: Got, history: StorageHistory): string | undefined {
  if (history.firstIn(PREFIX + name, version, since, Infinity) !== undefined) return undefined
  return `${name} was not ${version === undefined ? 'gone' : `in ${version}`} at ${since} or later`
}

function wrongList({ since, exact, version, items, whole }: Listed, history: StorageHistory): string | undefined {
  if (exact ? version !== since : version < since) return `a list at ${version} where ${since} was asked for`
  const all = history.list(PREFIX, version).map(({ key, revision }) => `${key.slice(PREFIX.length)}@${revision}`)
  const held = (whole ? all : all.slice(0, items.length)).join()
  return items.join() === held ? undefined : `at ${version} there was ${held}, not ${items.join()}`
}

function wrongWatch({ since, events, over }: Watching, history: StorageHistory): string | undefined {
  const watched = new Watched(history, PREFIX.replace('default/', ''), PREFIX, since)
  for (const event of events) {
    const wrong = event.type === 'ERROR' ? undefined : watched.take(event)
    if (wrong !== undefined) return wrong
  }
  return over ? undefined : `a watch was told nothing after ${watched.revision}`
}

/*
 * A three-way merge without a schema. `base` is what the user opened, `mine` what the user saved, and `theirs` what the
 * server has now. `undefined` stands for a missing member.
 *
 * Every function returns a value even after a conflict, and builds it from `theirs` and the user's changes alone. A member
 * that the user left unchanged is never taken from `mine`, where it may be outdated or masked. A renamed item and a
 * changed list without unique names count as the user's own, with all their contents.
 */
import { mergeOrder } from './merge-order.ts'
import { type Members, type Tree, isMap, isSame, isUnset } from './tree.ts'

export type Path = readonly string[]
type Value = Tree | undefined

interface Sides<T> {
  readonly base: T
  readonly mine: T
  readonly theirs: T
}

interface MergePosition {
  readonly path: Path
  /** The value is a list's item, so the path ends with its name rather than with a field. */
  readonly isItem: boolean
  /** Collects the paths in conflict. */
  readonly conflicts: Path[]
}

/** The server omits these maps if they are empty. Their keys are unrelated, so a new key never replaces a removed one. */
const INDEPENDENT_MAPS: readonly string[] = ['labels', 'annotations', 'data', 'binaryData']
/** The server omits these maps too. Elsewhere, as in `namespaceSelector: {}`, an empty map has a meaning. */
const OTHER_OMITTED_MAPS: readonly string[] = ['limits', 'requests', 'matchLabels', 'nodeSelector']

export function mergeTrees(sides: Sides<Members>): { readonly merged: Members; readonly conflicts: Path[] } {
  const conflicts: Path[] = []
  return { merged: mergeMembers(sides, { path: [], isItem: false, conflicts }), conflicts }
}

function merge(sides: Sides<Value>, place: MergePosition): Value {
  const { base, mine, theirs } = sides
  if (isSame(base, mine) || isSame(mine, theirs)) return theirs

  const items = convertSides(sides, (side) => itemsOf(side, place))
  if (items) return orAsWritten(mergeList(items, place), sides)
  const isOmittedIfEmpty = isField(place, INDEPENDENT_MAPS) || isField(place, OTHER_OMITTED_MAPS)
  const entries = isOmittedIfEmpty && convertSides(sides, entriesOf)
  if (entries) return orAsWritten(mergeMap(entries, place), sides)
  if (isMap(base) && isMap(mine) && isMap(theirs)) return mergeMap({ base, mine, theirs }, place)

  if (isSame(base, theirs)) return mine
  // The server drops a null or an empty list, so this may be the user's own change, after a lost response.
  if (theirs === undefined && !isMap(mine) && isEmpty(mine)) return theirs
  if (isMap(mine) && isMap(theirs)) return mergeCreated(mine, theirs, place)
  place.conflicts.push(place.path)
  if (isMap(base) && isMap(mine)) return changesOfRemoved(base, mine, place) ?? theirs
  return Array.isArray(mine) ? changesOfList(sides, place) : mine
}

/** Merges each member by itself. The result has their members in their order, and then the user's new ones. */
function mergeMembers({ base, mine, theirs }: Sides<Members>, place: MergePosition, areItems = false): Members {
  const merged: Members = new Map()
  for (const key of new Set([...theirs.keys(), ...mine.keys()])) {
    const inner = { path: [...place.path, key], isItem: areItems, conflicts: place.conflicts }
    const value = merge({ base: base.get(key), mine: mine.get(key), theirs: theirs.get(key) }, inner)
    if (value !== undefined) merged.set(key, value)
  }
  return merged
}

function mergeMap(sides: Sides<Members>, place: MergePosition): Members {
  const { base, mine, theirs } = sides
  const areIndependent = isField(place, INDEPENDENT_MAPS) || isField(place, ['metadata'])
  // Both sides have replaced one member with different ones, such as the source of a volume.
  if (!areIndependent && hasReplacedRemoved(sides) && membersOnlyIn(theirs, base, mine).length > 0)
    place.conflicts.push(place.path)
  return mergeMembers(sides, place)
}

function mergeList(sides: Sides<Members>, place: MergePosition): Tree[] {
  const merged = mergeMembers(sides, place, true)
  const kept = (side: Members): string[] => [...side.keys()].filter((name) => merged.has(name))
  const { names, isAgreed } = mergeOrder(kept(sides.base), kept(sides.mine), kept(sides.theirs))
  const isConflict = !isAgreed || hasReplacedRemoved(sides) || haveRenamedRemovedItem(sides)
  // Finalizers are independent of each other, and run in no particular order.
  if (isConflict && !isFinalizers(place)) place.conflicts.push(place.path)
  return names.map((name) => merged.get(name)!)
}

/**
 * Both sides have created this map, so a blend of the two would be neither's. If theirs only has further fields, it may
 * be the user's own with the server's defaults, after a lost response.
 */
function mergeCreated(mine: Members, theirs: Members, place: MergePosition): Members {
  const merged = mergeMembers({ base: new Map(), mine, theirs }, unreported(place))
  if (!isSame(merged, theirs)) place.conflicts.push(place.path)
  return merged
}

/** Returns what the user has set in a map that they have removed, or `undefined` if the user only removed parts too. */
function changesOfRemoved(base: Members, mine: Members, place: MergePosition): Members | undefined {
  const name: Members = new Map(place.isItem ? [['name', mine.get('name')!]] : [])
  const changes = mergeMembers({ base, mine, theirs: name }, unreported(place))
  return changes.size > name.size || isSame(changes, mine) ? changes : undefined
}

/** Returns a list that is in conflict as a whole. If a side has another type, such as a mask, it counts as missing. */
function changesOfList({ base, mine, theirs }: Sides<Value>, place: MergePosition): Value {
  const [baseList, theirList] = [base, theirs].map((side) => (Array.isArray(side) ? side : undefined))
  if (baseList === base && theirList === theirs) return mine
  return merge({ base: baseList, mine, theirs: theirList }, unreported(place)) ?? theirs
}

/** Whether both sides have removed a member, and the user has added one that they lack, which may be its new name. */
function hasReplacedRemoved({ base, mine, theirs }: Sides<Members>): boolean {
  return membersOnlyIn(base, mine, theirs).length > 0 && membersOnlyIn(mine, base, theirs).length > 0
}

/**
 * Whether they have renamed an item that the user has removed. Only an item with the same contents counts. Otherwise,
 * repeating a save that removes an item would conflict with every item that someone else has added.
 */
function haveRenamedRemovedItem({ base, mine, theirs }: Sides<Members>): boolean {
  const contentsOf = (item: Tree): Members => new Map(isMap(item) ? [...item].filter(([key]) => key !== 'name') : [])
  const added = membersOnlyIn(theirs, base, mine).map(contentsOf)
  return membersOnlyIn(base, mine, theirs)
    .map(contentsOf)
    .some((removed) => removed.size > 0 && added.some((contents) => isSame(removed, contents)))
}

/** Returns the members that are set in `side` and in none of the others. */
function membersOnlyIn(side: Members, ...others: Members[]): Tree[] {
  return [...side]
    .filter(([key, member]) => member !== null && others.every((other) => isUnset(other.get(key))))
    .map(([, member]) => member)
}

/** Chooses between a missing, null and empty collection if nothing is left in it. */
function orAsWritten(merged: Members | Tree[], { base, mine, theirs }: Sides<Value>): Value {
  if (!isEmpty(merged)) return merged
  if (isEmpty(theirs) && !isEmpty(base)) return theirs
  return isEmpty(mine) ? mine : merged
}

/** Returns `undefined` unless every side can be converted, and one of them is set. */
function convertSides(sides: Sides<Value>, convert: (side: Value) => Members | undefined): Sides<Members> | undefined {
  const values = [sides.base, sides.mine, sides.theirs]
  const [base, mine, theirs] = values.map(convert)
  return base && mine && theirs && !values.every(isUnset) ? { base, mine, theirs } : undefined
}

function entriesOf(map: Value): Members | undefined {
  if (isUnset(map)) return new Map()
  // A structure can have the same name as a map of strings, such as a custom resource's volume `data`.
  return isMap(map) && [...map.values()].every((member) => !isMap(member) && !Array.isArray(member)) ? map : undefined
}

/** Returns a list's items by their unique names. Any other list, such as `args` or `tolerations`, is one value. */
function itemsOf(list: Value, place: MergePosition): Members | undefined {
  // The server omits empty lists.
  if (isUnset(list)) return new Map()
  if (!Array.isArray(list)) return undefined
  const items: Members = new Map()
  for (const item of list) {
    const name = isMap(item) ? item.get('name') : isFinalizers(place) && item
    if (typeof name !== 'string' || items.has(name)) return undefined
    items.set(name, item)
  }
  return items
}

function isEmpty(value: Value): boolean {
  return isUnset(value) || (Array.isArray(value) && value.length === 0) || (isMap(value) && value.size === 0)
}

function isField({ path, isItem }: MergePosition, names: readonly string[]): boolean {
  return !isItem && names.includes(path.at(-1)!)
}

function isFinalizers(place: MergePosition): boolean {
  return isField(place, ['finalizers']) && place.path.at(-2) === 'metadata'
}

/** For the parts of a value that is in conflict as a whole. */
function unreported(place: MergePosition): MergePosition {
  return { ...place, conflicts: [] }
}

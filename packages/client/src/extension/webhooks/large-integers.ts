/*
 * A review may hold 64-bit integers, which are parsed as bigints. A user's function expects the numbers that its types
 * declare, and may copy them to any other field. Each bigint is therefore replaced by a unique nearby number. That
 * number identifies the exact value to restore, whichever field it ends up in.
 */

import { copyJSON, setOwn } from '@freshread/core/apiserver'

export interface Rounded<T> {
  /** A deep copy without bigints. Its integers keep their order, and different ones stay different. */
  readonly value: T
  /** Puts the exact integers in place of the rounded ones, and returns `edited`. */
  readonly restore: <Edited>(edited: Edited) => Edited
}

export function roundLargeIntegers<T extends object>(exact: T): Rounded<T> {
  const value = copyJSON(exact)
  const members = largeNumbersIn(value).filter(({ number }) => typeof number === 'bigint')
  const magnitudes = new Set(members.map(({ number }) => (number < 0 ? -number : number)))

  const rounded = new Map<number | bigint, number>()
  let previous = 0
  for (const magnitude of [...magnitudes].toSorted((a, b) => (a < b ? -1 : 1))) {
    previous = Number(magnitude) > previous ? Number(magnitude) : previous * (1 + Number.EPSILON)
    rounded.set(magnitude, previous).set(-magnitude, -previous)
  }
  for (const { parent, key, number } of members) setOwn(parent, key, rounded.get(number))

  const integers = new Map(members.map(({ number }) => [rounded.get(number), number]))
  const restore = <Edited>(edited: Edited): Edited => {
    for (const { parent, key, number } of integers.size > 0 ? largeNumbersIn([edited]) : []) {
      if (integers.has(Number(number))) setOwn(parent, key, integers.get(Number(number)))
    }
    return edited
  }
  return { value, restore }
}

interface Member {
  readonly parent: object
  readonly key: string
  readonly number: number | bigint
}

function largeNumbersIn(root: object): Member[] {
  const found: Member[] = []
  const parents = [root]
  for (const parent of parents) {
    for (const [key, member] of Object.entries(parent) as [string, unknown][]) {
      if (typeof member === 'object' && member !== null) parents.push(member)
      else if (typeof member !== 'number' && typeof member !== 'bigint') continue
      else if (Math.abs(Number(member)) > Number.MAX_SAFE_INTEGER) found.push({ parent, key, number: member })
    }
  }
  return found
}

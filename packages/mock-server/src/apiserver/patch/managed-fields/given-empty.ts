import { setOwn } from '@freshread/core/apiserver'
import { isJsonObject } from '../../../lib/go/json-object.ts'
import type { Atom } from './atom.ts'
import { fieldAtom } from './typed-value.ts'

/** Paths as a tree: what leads on from each step. */
interface Steps extends Map<string, Steps> {}

/**
 * An object whose lists are equal to no stored one where something in them is given and empty: what is stored has lost
 * that, and Go compares a list that is one piece as it is in memory (`structured-merge-diff: value/listreflect.go`).
 *
 * @param empty paths of what is given and empty
 */
export function withGivenEmpty(object: unknown, empty: readonly string[], atom: Atom): unknown {
  const steps: Steps = new Map()
  for (const path of empty) {
    let at = steps
    for (const step of path.split(/[.[\]]+/)) {
      if (!at.has(step)) at.set(step, new Map())
      at = at.get(step)!
    }
  }
  return unlikeStored(object, steps, atom)
}

function unlikeStored(value: unknown, steps: Steps, atom: Atom | undefined): unknown {
  if (steps.size === 0) return value
  if (Array.isArray(value)) {
    if (atom?.list?.associative !== true) return [...(value as unknown[]), undefined]
    const items: unknown[] = [...(value as unknown[])]
    for (const [index, below] of steps) {
      items[Number(index)] = unlikeStored(items[Number(index)], below, atom.list.element)
    }
    return items
  }
  if (!isJsonObject(value) || atom?.map === undefined) return value
  const fields = { ...value }
  for (const [name, below] of steps) {
    if (Object.hasOwn(fields, name)) setOwn(fields, name, unlikeStored(fields[name], below, fieldAtom(atom.map, name)))
  }
  return fields
}

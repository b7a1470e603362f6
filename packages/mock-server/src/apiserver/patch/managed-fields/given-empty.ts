import { setOwn } from '@freshread/core/apiserver'
import { isJsonObject } from '../../../lib/go/json-object.ts'
import type { Atom } from './atom.ts'
import { fieldAtom } from './typed-value.ts'

/** A set of paths as a tree of their segments. */
interface Steps extends Map<string, Steps> {}

/**
 * Upstream treats an atomic list as changed if the request explicitly sets a field inside it to an empty value. The reason
 * is that upstream compares in-memory Go values (`structured-merge-diff: value/listreflect.go`): the request's list still
 * has the empty value, but the stored list lost it during serialization.
 *
 * To get the same result, this function returns a copy of `object` with `undefined` appended to each such list.
 *
 * @param empty the paths that the request explicitly sets to an empty value
 */
export function withGivenEmpty(object: unknown, empty: readonly string[], atom: Atom): unknown {
  const steps: Steps = new Map()
  for (const path of empty) {
    let at = steps
    for (const step of path.split(/[.[\]]+/)) {
      at = at.getOrInsertComputed(step, () => new Map())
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

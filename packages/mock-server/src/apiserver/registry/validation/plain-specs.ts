import { exceeds } from '@freshread/core/apiserver'
import { isJsonObject } from '../../../lib/go/json-object.ts'
import { Latest } from '../../../lib/memoize.ts'
import { isSet, listAt, type Fields } from '../../resources/fields.ts'

const MOST_SPECS = 4
/** Bytes of the largest that is kept. */
const LARGEST_SPEC = 100_000

/**
 * The latest specs of pods that are right, and nothing to warn of. Pods are made by the thousand of one template: that one
 * is like another is seen far sooner than it is found to be right.
 */
export class PlainSpecs {
  readonly #specs = new Latest<Fields>(MOST_SPECS)
  /** The last one that was like one of them. */
  #alike: Fields | undefined

  /** Whether a spec is like one of them in all that rules look at. */
  has(spec: Fields): boolean {
    if (spec === this.#alike) return true
    if (this.#specs.find((one) => isAlike(spec, one)) === undefined) return false
    this.#alike = spec
    return true
  }

  add(spec: Fields): void {
    // The claims for such volumes are named after the pod, too.
    const claims = listAt(spec, 'volumes').some((volume) => isSet(volume, 'ephemeral'))
    if (!claims && !exceeds(LARGEST_SPEC, spec)) this.#specs.add(spec)
  }
}

/** @param areItems of a list: maps, such as labels, may have a `value` that rules look at */
function isAlike(a: unknown, b: unknown, areItems = false): boolean {
  if (a === b) return true
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!isAlike(a[i], b[i], true)) return false
    return true
  }
  if (!isJsonObject(a) || !isJsonObject(b)) return false
  let fields = 0
  for (const name in a) {
    fields++
    if (!Object.hasOwn(b, name)) return false
    if (isAlike(a[name], b[name])) continue
    if (!(areItems && name === 'value' && isOwnBusiness(a) && isOwnBusiness(b))) return false
  }
  for (const _ in b) fields--
  return fields === 0
}

/** No rule looks at what a name stands for, be it a variable, a header or an option, but for references to variables. */
function isOwnBusiness({ name, value, valueFrom }: Fields): boolean {
  return typeof name === 'string' && typeof value === 'string' && valueFrom === undefined && !value.includes('$(')
}

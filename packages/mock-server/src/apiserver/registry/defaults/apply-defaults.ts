import type { Clock } from '@freshread/core'
import { setOwn } from '@freshread/core/apiserver'
import { goTypeOfSchema, type GoType } from '../../../lib/go/types.ts'
import type { Fields } from '../../resources/fields.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'
import type { Defaulter, Defaulters } from './defaulter.ts'
import { sharedDefaults } from './shared.ts'

/** What {@link applyDefaults} may know. */
export interface DefaultsOptions {
  /** Defaults of the kind's own types, which go before those that kinds share. */
  readonly own?: Defaulters | undefined
  /** See {@link Defaulter}. */
  readonly clock?: Clock | undefined
  /** Tells fields of the object that have their defaults. */
  readonly isComplete?: ((field: string) => boolean) | undefined
}

const NONE: Defaulters = {}

/**
 * Fills in the defaults of a built-in kind, in place: what its schema says and what Go's defaulting functions do, to
 * outer structs before those in them. Does nothing for kinds that are not built in.
 */
export function applyDefaults(object: object, schema: SchemaNode | undefined, options: DefaultsOptions = {}): void {
  const { own = NONE, clock, isComplete } = options
  const type = goTypeOfSchema(schema)
  if (type === undefined) return
  let plans = made.get(own)
  if (plans === undefined) made.set(own, (plans = new Plans(own)))
  const plan = plans.of(type)
  if (plan !== undefined) fillIn(object as Fields, plan, clock, isComplete)
}

/** What there is to do to the values of a type. */
interface Plan {
  readonly defaulter: Defaulter | undefined
  /** Those of a struct in which there is something to do. */
  readonly fields: Map<string, Plan>
  /** For what is in a list or map. */
  element: Plan | undefined
  /** Places of the fields in Go's order, where the defaulter may add some. */
  readonly places: ReadonlyMap<string, number> | undefined
}

const made = new WeakMap<Defaulters, Plans>()

/** The plans of one kind, made once for each type. */
class Plans {
  readonly #defaulters: Defaulters
  readonly #plans = new Map<GoType, Plan | undefined>()

  constructor(own: Defaulters) {
    this.#defaulters = { ...sharedDefaults, ...own }
  }

  /** `undefined` where there is no defaulter in or below the type, so that the rest of an object need not be walked. */
  of(type: GoType): Plan | undefined {
    if (type.kind === 'pointer') return this.of(type.element!)
    if (this.#plans.has(type)) return this.#plans.get(type)
    if (!this.#hasDefaulter(type, new Set())) {
      this.#plans.set(type, undefined)
      return undefined
    }
    const defaulter = this.#defaulters[type.id]
    const isStruct = type.kind === 'struct'
    const names = [...type.fields.keys()]
    const places = defaulter && isStruct ? new Map(names.map((name, i) => [name, i])) : undefined
    const plan: Plan = { defaulter, fields: new Map(), element: undefined, places }
    // A type may contain itself.
    this.#plans.set(type, plan)
    if (type.element !== undefined) plan.element = this.of(type.element)
    for (const field of type.fields.values()) {
      const inner = this.of(field.type)
      if (inner !== undefined) plan.fields.set(field.name, inner)
    }
    return plan
  }

  #hasDefaulter(type: GoType, seen: Set<GoType>): boolean {
    if (seen.has(type)) return false
    seen.add(type)
    if (this.#defaulters[type.id] !== undefined) return true
    if (type.element !== undefined) return this.#hasDefaulter(type.element, seen)
    for (const field of type.fields.values()) if (this.#hasDefaulter(field.type, seen)) return true
    return false
  }
}

/** Fills in a struct, list or map. */
function fillIn(value: Fields, plan: Plan, clock: Clock | undefined, isComplete?: (field: string) => boolean): void {
  plan.defaulter?.(value, clock)
  const { element, fields } = plan
  if (element !== undefined && Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) value[i] = filledIn(value[i], element, clock)
    return
  }
  // An object sets few of the fields that its type has.
  for (const name in value) {
    const inner = element ?? fields.get(name)
    if (inner === undefined || isComplete?.(name) === true) continue
    const part = value[name]
    const filled = filledIn(part, inner, clock)
    if (filled !== part) setOwn(value, name, filled)
  }
}

/** A part, filled in. One whose defaulter has added fields gives way to a copy with all in their places. */
function filledIn(part: unknown, plan: Plan, clock: Clock | undefined): unknown {
  if (part === null || part === undefined) return part
  const struct = part as Fields
  fillIn(struct, plan, clock)
  const { places } = plan
  if (places === undefined || isInOrder(struct, places)) return struct
  const placeOf = (name: string): number => places.get(name) ?? -1
  const ordered: Fields = {}
  for (const name of Object.keys(struct).sort((a, b) => placeOf(a) - placeOf(b))) setOwn(ordered, name, struct[name])
  return ordered
}

function isInOrder(struct: Fields, places: ReadonlyMap<string, number>): boolean {
  let last = -1
  for (const name in struct) {
    const place = places.get(name) ?? -1
    if (place < last) return false
    last = place
  }
  return true
}

import type { Clock } from '@freshread/core'
import { setOwn } from '@freshread/core/apiserver'
import { goTypeOfSchema, type GoType } from '../../../lib/go/types.ts'
import type { Fields } from '../../resources/fields.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'
import type { Defaulter, Defaulters } from './defaulter.ts'
import { sharedDefaults } from './shared.ts'

export interface DefaultsOptions {
  /** Defaulters for the Go types that only this kind uses. They take precedence over `sharedDefaults`. */
  readonly own?: Defaulters | undefined
  /** The clock for defaults that depend on the current time. See {@link Defaulter}. */
  readonly clock?: Clock | undefined
  /** Returns true for a top-level field that is already defaulted and can be skipped. */
  readonly isComplete?: ((field: string) => boolean) | undefined
}

const NONE: Defaulters = {}

/**
 * Applies a built-in kind's schema defaults and Go defaulting functions, in place. Outer structs are defaulted before
 * nested ones. Does nothing if the kind is not built in.
 */
export function applyDefaults(object: object, schema: SchemaNode | undefined, options: DefaultsOptions = {}): void {
  const { own = NONE, clock, isComplete } = options
  const type = goTypeOfSchema(schema)
  if (type === undefined) return
  const plans = planCache.getOrInsertComputed(own, () => new Plans(own))
  const plan = plans.of(type)
  if (plan !== undefined) applyPlan(object as Fields, plan, clock, isComplete)
}

/** The precomputed steps for defaulting a value of one Go type. */
interface Plan {
  readonly defaulter: Defaulter | undefined
  /** The plans of the struct fields that need defaulting. */
  readonly fields: Map<string, Plan>
  /** The plan for the elements of a list or map. */
  element: Plan | undefined
  /** Each field's position in the Go struct. It is used to restore the field order after the defaulter adds fields. */
  readonly positions: ReadonlyMap<string, number> | undefined
}

const planCache = new WeakMap<Defaulters, Plans>()

/** Creates the defaulting {@link Plan} for each Go type that one kind uses, and caches it. */
class Plans {
  readonly #defaulters: Defaulters
  readonly #plans = new Map<GoType, Plan | undefined>()

  constructor(own: Defaulters) {
    this.#defaulters = { ...sharedDefaults, ...own }
  }

  /**
   * Returns the plan for a Go type. Returns `undefined` if neither the type nor any nested type has a defaulter, so that
   * the caller can skip values of that type.
   */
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
    const positions = defaulter && isStruct ? new Map(names.map((name, i) => [name, i])) : undefined
    const plan: Plan = { defaulter, fields: new Map(), element: undefined, positions }
    // Cache the plan before recursing, because a type may contain itself.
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

/** Applies defaults to a struct, list or map, in place. */
function applyPlan(value: Fields, plan: Plan, clock: Clock | undefined, isComplete?: (field: string) => boolean): void {
  plan.defaulter?.(value, clock)
  const { element, fields } = plan
  if (element !== undefined && Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) value[i] = withDefaults(value[i], element, clock)
    return
  }
  // Loop over the object's fields instead of `plan.fields`. That is faster, because most objects set only a few fields.
  for (const name in value) {
    const inner = element ?? fields.get(name)
    if (inner === undefined || isComplete?.(name) === true) continue
    const part = value[name]
    const filled = withDefaults(part, inner, clock)
    if (filled !== part) setOwn(value, name, filled)
  }
}

/**
 * Applies defaults to a nested value and returns it. If the value's fields are not in the Go struct's order afterwards,
 * returns a reordered copy.
 */
function withDefaults(part: unknown, plan: Plan, clock: Clock | undefined): unknown {
  if (part === null || part === undefined) return part
  const struct = part as Fields
  applyPlan(struct, plan, clock)
  const { positions } = plan
  if (positions === undefined || isInOrder(struct, positions)) return struct
  const positionOf = (name: string): number => positions.get(name) ?? -1
  const ordered: Fields = {}
  for (const name of Object.keys(struct).sort((a, b) => positionOf(a) - positionOf(b)))
    setOwn(ordered, name, struct[name])
  return ordered
}

function isInOrder(struct: Fields, positions: ReadonlyMap<string, number>): boolean {
  let last = -1
  for (const name in struct) {
    const position = positions.get(name) ?? -1
    if (position < last) return false
    last = position
  }
  return true
}

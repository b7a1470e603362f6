import type { Value } from './values.ts'

/** A parsed expression, with macros expanded and operators represented as calls (`cel-go: common/ast`). */
export type Expr =
  | { readonly kind: 'literal'; readonly id: number; readonly value: Value }
  | { readonly kind: 'ident'; readonly id: number; readonly name: string }
  | SelectExpr
  | CallExpr
  | ListExpr
  | MapExpr
  | StructExpr
  | ComprehensionExpr
  /** A placeholder for an expression with a syntax error. */
  | { readonly kind: 'unspecified'; readonly id: number }

export interface SelectExpr {
  readonly kind: 'select'
  readonly id: number
  readonly operand: Expr
  readonly field: string
  /** True inside `has()`. The expression then returns whether the field is present, instead of the field's value. */
  readonly testOnly: boolean
}

export interface CallExpr {
  readonly kind: 'call'
  readonly id: number
  readonly fn: string
  readonly target: Expr | undefined
  readonly args: readonly Expr[]
}

export interface ListExpr {
  readonly kind: 'list'
  readonly id: number
  readonly elements: readonly Expr[]
  readonly optionals: ReadonlySet<number>
}

export interface MapEntry {
  readonly id: number
  readonly key: Expr
  readonly value: Expr
  readonly optional: boolean
}

export interface MapExpr {
  readonly kind: 'map'
  readonly id: number
  readonly entries: readonly MapEntry[]
}

export interface StructExpr {
  readonly kind: 'struct'
  readonly id: number
  readonly typeName: string
  readonly fields: readonly {
    readonly id: number
    readonly name: string
    readonly value: Expr
    readonly optional: boolean
  }[]
}

export interface ComprehensionExpr {
  readonly kind: 'comprehension'
  readonly id: number
  readonly range: Expr
  readonly iterVar: string
  /** The name of the second iteration variable, or `''` if the comprehension has only one. */
  readonly iterVar2: string
  readonly accuVar: string
  readonly accuInit: Expr
  readonly condition: Expr
  readonly step: Expr
  readonly result: Expr
}

/**
 * The name of the variable in which a macro such as `map` accumulates its result. The name is not a valid identifier,
 * so a user's expression cannot refer to it.
 */
export const accumulatorName = '@result'

/** Returns an expression's direct children. */
export function childrenOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case 'select':
      return [expr.operand]
    case 'call':
      return expr.target === undefined ? expr.args : [expr.target, ...expr.args]
    case 'list':
      return expr.elements
    case 'map':
      return expr.entries.flatMap((entry) => [entry.key, entry.value])
    case 'struct':
      return expr.fields.map((field) => field.value)
    case 'comprehension':
      return [expr.range, expr.accuInit, expr.condition, expr.step, expr.result]
    default:
      return []
  }
}

/** Yields an expression and all its subexpressions, each parent before its children. */
export function* walk(expr: Expr): Generator<Expr> {
  yield expr
  for (const inner of childrenOf(expr)) yield* walk(inner)
}

/** Copies an expression tree, and replaces each id with the result of `newId`. Parents get their ids before children. */
export function copyExpr(expr: Expr, newId: (id: number) => number): Expr {
  const id = newId(expr.id)
  const copy = (inner: Expr): Expr => copyExpr(inner, newId)
  switch (expr.kind) {
    case 'select':
      return { ...expr, id, operand: copy(expr.operand) }
    case 'call':
      return { ...expr, id, target: expr.target && copy(expr.target), args: expr.args.map(copy) }
    case 'list':
      return { ...expr, id, elements: expr.elements.map(copy) }
    case 'map':
      return { ...expr, id, entries: expr.entries.map((e) => ({ ...e, key: copy(e.key), value: copy(e.value) })) }
    case 'struct':
      return { ...expr, id, fields: expr.fields.map((f) => ({ ...f, value: copy(f.value) })) }
    case 'comprehension':
      return {
        ...expr,
        id,
        range: copy(expr.range),
        accuInit: copy(expr.accuInit),
        condition: copy(expr.condition),
        step: copy(expr.step),
        result: copy(expr.result),
      }
    default:
      return { ...expr, id }
  }
}

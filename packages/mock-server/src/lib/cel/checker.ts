import type { CallExpr, ComprehensionExpr, Expr, ListExpr, MapExpr, SelectExpr, StructExpr } from './ast.ts'
import { reservedSymbols } from './escaping.ts'
import { standardTypeNames, typeIdent, type Environment } from './environment.ts'
import type { FunctionDecl } from './functions/declare.ts'
import type { Source } from './source.ts'
import {
  boolType,
  bytesType,
  doubleType,
  dynType,
  errorType,
  formatType,
  intType,
  listType,
  mapType,
  nullType,
  optionalType,
  paramType,
  stringType,
  structType,
  typeType,
  uintType,
  type CelType,
} from './types.ts'
import {
  areAssignable,
  Bindings,
  formatCall,
  isAssignable,
  isDyn,
  isDynOrError,
  mostGeneral,
  sameType,
  substitute,
  unwrapOptional,
} from './unify.ts'
import type { Value } from './values.ts'
import { similarNames, undeclaredMessage } from './suggestions.ts'
import { macroNames } from './macros.ts'

/* This module implements the CEL type checker (`cel-go: checker/checker.go`). */

/** A type-checked expression. */
export interface Checked {
  readonly expr: Expr
  /** The type of each expression, by id. */
  readonly types: ReadonlyMap<number, CelType>
  /** The ids of each call's candidate overloads, by expression id. */
  readonly overloads: ReadonlyMap<number, readonly string[]>
  /** The type name for each identifier that refers to a type, such as `int`, by expression id. */
  readonly typeNames: ReadonlyMap<number, string>
  /** The variables that the expression references. */
  readonly variables: ReadonlySet<string>
}

export interface ObjectType {
  readonly fields: ReadonlyMap<string, { readonly type: { readonly celType: CelType } }> | undefined
}

/**
 * Describes an object type that expressions can construct. Given a field name, it returns the field's type, or
 * `undefined` for an unknown field.
 */
export type MessageType = (field: string) => CelType | undefined

/** The declarations that an expression is checked against. */
export interface CheckOptions {
  readonly environment: Environment
  readonly variables: ReadonlyMap<string, CelType>
  /** Object types by their names. */
  readonly structs: ReadonlyMap<string, ObjectType>
  /**
   * Looks up a type that expressions can construct, as in `Object{spec: …}`. Without this option, no type can be
   * constructed.
   */
  readonly messages?: ((name: string) => MessageType | undefined) | undefined
}

/** Type-checks a parsed expression, and records errors in `source`. */
export function check(expr: Expr, source: Source, options: CheckOptions): Checked {
  return new Checker(source, options).run(expr)
}

function literalType(value: Value): CelType {
  if (value === null) return nullType
  switch (typeof value) {
    case 'boolean':
      return boolType
    case 'bigint':
      return intType
    case 'number':
      return doubleType
    case 'string':
      return stringType
    default:
      return ArrayBuffer.isView(value) ? bytesType : uintType
  }
}

class Checker {
  readonly #source: Source
  readonly #options: CheckOptions
  readonly #types = new Map<number, CelType>()
  readonly #overloads = new Map<number, readonly string[]>()
  readonly #typeNames = new Map<number, string>()
  readonly #variables = new Set<string>()
  readonly #bindings = new Bindings()
  readonly #scopes: Map<string, CelType>[] = []
  #nextVariable = 0

  constructor(source: Source, options: CheckOptions) {
    this.#source = source
    this.#options = options
  }

  run(expr: Expr): Checked {
    const checked = this.#check(expr)
    for (const [id, type] of this.#types) this.#types.set(id, substitute(this.#bindings, type, true))
    return {
      expr: checked,
      types: this.#types,
      overloads: this.#overloads,
      typeNames: this.#typeNames,
      variables: this.#variables,
    }
  }

  #error(id: number, message: string): void {
    this.#source.reportAt(id, message)
  }

  #set(expr: Expr, type: CelType): CelType {
    this.#types.set(expr.id, type)
    return type
  }

  #typeOf(expr: Expr): CelType {
    return this.#types.get(expr.id) ?? errorType
  }

  #freshType(): CelType {
    return paramType(`_var${this.#nextVariable++}`)
  }

  /**
   * Type-checks an expression. In the returned tree, a dotted name such as `a.b` that refers to one variable, type or
   * function is replaced with a single name.
   */
  #check(expr: Expr): Expr {
    switch (expr.kind) {
      case 'literal':
        this.#set(expr, literalType(expr.value))
        return expr
      case 'ident':
        this.#ident(expr.id, expr.name, expr)
        return expr
      case 'select':
        return this.#select(expr)
      case 'call':
        return this.#call(expr)
      case 'list':
        return this.#list(expr)
      case 'map':
        return this.#map(expr)
      case 'struct':
        return this.#struct(expr)
      case 'comprehension':
        return this.#comprehension(expr)
      case 'unspecified':
        this.#set(expr, errorType)
        return expr
    }
  }

  #resolve(name: string): CelType | undefined {
    for (let i = this.#scopes.length - 1; i >= 0; i--) {
      const type = this.#scopes[i]!.get(name)
      if (type !== undefined) return type
    }
    const variable = this.#options.variables.get(name)
    if (variable !== undefined) this.#variables.add(name)
    return variable
  }

  #typeNamed(name: string): CelType | undefined {
    const made = this.#options.messages?.(name)
    return made === undefined ? typeIdent(name) : typeType(structType(name))
  }

  #ident(id: number, name: string, expr: Expr): void {
    const plain = name.startsWith('.') ? name.slice(1) : name
    const type = this.#resolve(plain)
    if (type !== undefined) {
      this.#set(expr, type)
      return
    }
    const named = this.#typeNamed(plain)
    if (named !== undefined) {
      this.#typeNames.set(id, plain)
      this.#set(expr, named)
      return
    }
    this.#set(expr, errorType)
    this.#reportUndeclared(id, name)
  }

  #reportUndeclared(id: number, name: string, similar = this.#similarNames(name)): void {
    this.#error(id, undeclaredMessage(name, similar))
  }

  #similarNames(name: string): readonly string[] {
    const { environment, variables } = this.#options
    const macros = [...macroNames, ...(environment.bindings === true ? ['bind'] : [])]
    // Upstream still declares `in` as a function, although it is a keyword.
    return similarNames(
      name,
      new Set([...variables.keys(), ...environment.functions.keys(), 'in', ...standardTypeNames, ...macros]),
    )
  }

  /** Reports a dotted name as a whole, if its first part is undeclared and it resembles a name such as `sets.contains`. */
  #reportMisspelled(expr: Expr, name: string): boolean {
    const parts = name.split('.')
    const prefixes = parts.slice(1).map((_, i) => parts.slice(0, i + 1).join('.'))
    if (prefixes.some((prefix) => (this.#resolve(prefix) ?? this.#typeNamed(prefix)) !== undefined)) return false
    const similar = this.#similarNames(name)
    if (similar.length === 0) return false
    this.#set(expr, errorType)
    this.#reportUndeclared(expr.id, name, similar)
    return true
  }

  /** Returns the dotted name of a select chain such as `a.b.c`, or `undefined` for any other expression. */
  #qualifiedName(expr: Expr): string | undefined {
    const names: string[] = []
    let at = expr
    while (at.kind === 'select') {
      if (at.testOnly) return undefined
      names.unshift(at.field)
      at = at.operand
    }
    if (at.kind !== 'ident') return undefined
    return [at.name, ...names].join('.')
  }

  #select(expr: SelectExpr): Expr {
    const name = this.#qualifiedName(expr)
    if (name !== undefined && name.includes('.')) {
      const variable = this.#options.variables.get(name)
      if (variable !== undefined) {
        this.#variables.add(name)
        this.#set(expr, variable)
        return { kind: 'ident', id: expr.id, name }
      }
      const named = this.#typeNamed(name.startsWith('.') ? name.slice(1) : name)
      if (named !== undefined && this.#resolve(name.slice(0, name.indexOf('.'))) === undefined) {
        this.#typeNames.set(expr.id, name)
        this.#set(expr, named)
        return { kind: 'ident', id: expr.id, name }
      }
      if (this.#reportMisspelled(expr, name)) return expr
    }
    const operand = this.#check(expr.operand)
    const result = this.#fieldType(expr, operand, expr.field, false)
    this.#set(expr, expr.testOnly ? boolType : substitute(this.#bindings, result, false))
    return { ...expr, operand }
  }

  #fieldType(expr: Expr, operand: Expr, field: string, optional: boolean): CelType {
    const operandType = substitute(this.#bindings, this.#typeOf(operand), false)
    const target = unwrapOptional(operandType)
    const result = this.#plainFieldType(expr, target.type, field)
    return target.optional || optional ? optionalType(result) : result
  }

  #plainFieldType(expr: Expr, target: CelType, field: string): CelType {
    switch (target.kind) {
      case 'map':
        return target.params[1]!
      case 'struct': {
        const struct = this.#options.structs.get(target.name)
        const message = this.#options.messages?.(target.name)
        const fields = struct?.fields
        const declared = fields?.get(field) ?? (reservedSymbols.has(field) ? fields?.get(`__${field}__`) : undefined)
        const type = declared?.type.celType ?? message?.(field)
        if (struct === undefined && message === undefined)
          this.#error(expr.id, `unexpected failed resolution of '${target.name}'`)
        else if (type === undefined) this.#error(expr.id, `undefined field '${field}'`)
        return type ?? errorType
      }
      case 'param':
        isAssignable(this.#bindings, dynType, target)
        return dynType
      default:
        if (!isDynOrError(target)) {
          this.#error(expr.id, `type '${formatType(target)}' does not support field selection`)
        }
        return dynType
    }
  }

  #call(expr: CallExpr): Expr {
    if (expr.fn === '_?._') return this.#optionalSelect(expr)
    const args = expr.args.map((arg) => this.#check(arg))
    const { functions } = this.#options.environment
    if (expr.target === undefined) {
      const name = expr.fn.startsWith('.') ? expr.fn.slice(1) : expr.fn
      const fn = functions.get(name)
      if (fn === undefined) return this.#undeclared(expr, args)
      const checked: CallExpr = { ...expr, fn: name, args }
      this.#resolveOverload(checked, fn, args, false)
      return checked
    }
    const prefix = this.#qualifiedName(expr.target)
    const qualified =
      prefix === undefined ? undefined : `${prefix.startsWith('.') ? prefix.slice(1) : prefix}.${expr.fn}`
    const global = qualified === undefined ? undefined : functions.get(qualified)
    if (global !== undefined) {
      const checked: CallExpr = { ...expr, fn: qualified!, target: undefined, args }
      this.#resolveOverload(checked, global, args, false)
      return checked
    }
    if (qualified !== undefined && this.#reportMisspelled(expr, qualified)) return { ...expr, args }
    const target = this.#check(expr.target)
    const fn = functions.get(expr.fn)
    if (fn === undefined) return this.#undeclared({ ...expr, target }, args)
    const checked: CallExpr = { ...expr, target, args }
    this.#resolveOverload(checked, fn, [target, ...args], true)
    return checked
  }

  #undeclared(expr: CallExpr, args: readonly Expr[]): Expr {
    this.#set(expr, errorType)
    this.#reportUndeclared(expr.id, expr.fn)
    return { ...expr, args }
  }

  #optionalSelect(expr: CallExpr): Expr {
    const [given, field] = expr.args
    const operand = this.#check(given!)
    const name = field?.kind === 'literal' && typeof field.value === 'string' ? field.value : ''
    const result = this.#fieldType(expr, operand, name, true)
    this.#set(expr, substitute(this.#bindings, result, false))
    this.#overloads.set(expr.id, ['select_optional_field'])
    return { ...expr, args: [operand, field!] }
  }

  #resolveOverload(call: CallExpr, fn: FunctionDecl, args: readonly Expr[], member: boolean): void {
    const argTypes = args.map((arg) => this.#typeOf(arg))
    if (fn.name === '_&&_' || fn.name === '_||_') {
      this.#logical(call, fn, args, argTypes)
      return
    }
    let result: CelType | undefined
    const ids: string[] = []
    for (const overload of fn.overloads) {
      if (overload.member !== member) continue
      let wanted = overload.args
      let given = overload.result
      if (overload.params.length > 0) {
        const fresh = new Bindings()
        for (const name of overload.params) fresh.bind(paramType(name), this.#freshType())
        wanted = wanted.map((type) => substitute(fresh, type, false))
        given = substitute(fresh, given, false)
      }
      if (!areAssignable(this.#bindings, argTypes, wanted)) continue
      ids.push(overload.id)
      const type = substitute(this.#bindings, given, false)
      if (result === undefined) result = type
      else if (!isDyn(result) && !sameType(type, result)) result = dynType
    }
    if (result === undefined) {
      const shown = argTypes.map((type) => substitute(this.#bindings, type, true))
      this.#error(call.id, `found no matching overload for '${fn.name}' applied to '${formatCall(shown, member)}'`)
      this.#set(call, errorType)
      return
    }
    this.#set(call, result)
    this.#overloads.set(call.id, ids)
  }

  #logical(call: CallExpr, fn: FunctionDecl, args: readonly Expr[], types: readonly CelType[]): void {
    let failed = false
    for (const [i, type] of types.entries()) {
      if (isAssignable(this.#bindings, type, boolType)) continue
      this.#mismatch(args[i]!.id, boolType, type)
      failed = true
    }
    this.#set(call, failed ? errorType : boolType)
    if (!failed) this.#overloads.set(call.id, [fn.overloads[0]!.id])
  }

  #mismatch(id: number, expected: CelType, actual: CelType): void {
    this.#error(id, `expected type '${formatType(expected)}' but found '${formatType(actual)}'`)
  }

  /**
   * Returns the element type of a list or map literal after one more element is added. `before` is the common type of
   * the earlier elements, and `type` is the type of the new element.
   */
  #join(before: CelType | undefined, type: CelType): CelType {
    if (before === undefined) return type
    if (isAssignable(this.#bindings, before, type)) return mostGeneral(before, type)
    return dynType
  }

  #unwrapEntry(expr: Expr, optional: boolean): CelType {
    const type = this.#typeOf(expr)
    if (!optional) return type
    const unwrapped = unwrapOptional(type)
    if (!unwrapped.optional && !isDyn(type)) this.#mismatch(expr.id, optionalType(type), type)
    return unwrapped.type
  }

  #list(expr: ListExpr): Expr {
    let type: CelType | undefined
    const elements = expr.elements.map((element, i) => {
      const checked = this.#check(element)
      type = this.#join(type, this.#unwrapEntry(checked, expr.optionals.has(i)))
      return checked
    })
    this.#set(expr, listType(type ?? this.#freshType()))
    return { ...expr, elements }
  }

  #map(expr: MapExpr): Expr {
    let keyType: CelType | undefined
    let valueType: CelType | undefined
    const entries = expr.entries.map((entry) => {
      const key = this.#check(entry.key)
      keyType = this.#join(keyType, this.#typeOf(key))
      const value = this.#check(entry.value)
      valueType = this.#join(valueType, this.#unwrapEntry(value, entry.optional))
      return { ...entry, key, value }
    })
    this.#set(expr, mapType(keyType ?? this.#freshType(), valueType ?? this.#freshType()))
    return { ...expr, entries }
  }

  /**
   * Checks an object construction such as `Object{…}`. Only the types that the `messages` option provides can be
   * constructed, because expressions cannot refer to the generated names of schema types.
   */
  #struct(expr: StructExpr): Expr {
    const name = expr.typeName.startsWith('.') ? expr.typeName.slice(1) : expr.typeName
    const message = this.#options.messages?.(name)
    if (message !== undefined) {
      this.#set(expr, structType(name))
      return { ...expr, typeName: name, fields: expr.fields.map((field) => this.#field(field, message)) }
    }
    const type = typeIdent(name)
    this.#set(expr, errorType)
    if (type === undefined) this.#reportUndeclared(expr.id, expr.typeName)
    else this.#error(expr.id, `'${name}' is not a message type`)
    return expr
  }

  #field(field: StructExpr['fields'][number], message: MessageType): StructExpr['fields'][number] {
    const value = this.#check(field.value)
    const given = this.#unwrapEntry(value, field.optional)
    const type = message(field.name)
    if (type === undefined) this.#error(field.id, `undefined field '${field.name}'`)
    else if (!isAssignable(this.#bindings, type, given)) {
      const types = `'${formatType(type)}' but provided type is '${formatType(given)}'`
      this.#error(field.id, `expected type of field '${field.name}' is ${types}`)
    }
    return { ...field, value }
  }

  #comprehension(expr: ComprehensionExpr): Expr {
    const range = this.#check(expr.range)
    const accuInit = this.#check(expr.accuInit)
    const rangeType = substitute(this.#bindings, this.#typeOf(range), false)
    const accuType = this.#typeOf(accuInit)
    this.#scopes.push(new Map([[expr.accuVar, accuType]]))
    const variables = this.#iterationTypes(expr, range, rangeType)
    this.#scopes.push(variables)
    const condition = this.#check(expr.condition)
    this.#assert(condition, boolType)
    const step = this.#check(expr.step)
    this.#assert(step, accuType)
    this.#scopes.pop()
    const result = this.#check(expr.result)
    this.#scopes.pop()
    this.#set(expr, substitute(this.#bindings, this.#typeOf(result), false))
    return { ...expr, range, accuInit, condition, step, result }
  }

  #iterationTypes(expr: ComprehensionExpr, range: Expr, rangeType: CelType): Map<string, CelType> {
    let first: CelType
    let second: CelType
    switch (rangeType.kind) {
      case 'list':
        second = rangeType.params[0]!
        first = expr.iterVar2 === '' ? second : intType
        break
      case 'map':
        first = rangeType.params[0]!
        second = rangeType.params[1]!
        break
      case 'dyn':
      case 'error':
      case 'param':
        isAssignable(this.#bindings, dynType, rangeType)
        first = second = dynType
        break
      default:
        this.#error(
          range.id,
          `expression of type '${formatType(rangeType)}' cannot be range of a comprehension (must be list, map, or dynamic)`,
        )
        first = second = errorType
    }
    const variables = new Map([[expr.iterVar, first]])
    if (expr.iterVar2 !== '') variables.set(expr.iterVar2, second)
    return variables
  }

  #assert(expr: Expr, type: CelType): void {
    if (!isAssignable(this.#bindings, type, this.#typeOf(expr))) this.#mismatch(expr.id, type, this.#typeOf(expr))
  }
}

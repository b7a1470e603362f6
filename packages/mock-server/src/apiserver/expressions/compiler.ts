import type { ObjectType } from '../../lib/cel/checker.ts'
import { compileExpression, type Compiled } from '../../lib/cel/compile.ts'
import { structTypes, type DeclType } from '../../lib/cel/decl-type.ts'
import { withPatches, type Environment } from '../../lib/cel/environment.ts'
import type { Program } from '../../lib/cel/evaluator.ts'
import { dynType, listType, mapType, structType, typeText, type CelType } from '../../lib/cel/types.ts'
import { sameType } from '../../lib/cel/unify.ts'
import { authorizerVariables, objectTypes, requestVariables } from './declarations.ts'
import { patchTypes } from './patch-types.ts'

/** A compiled CEL expression of an admission policy or webhook. */
export interface Expression {
  readonly text: string
  /** Undefined if compilation failed. */
  readonly program: Program | undefined
  /** The compile error; `''` if there is none. */
  readonly error: string
  /** Whether `error` is an internal error: the expression passed type checking, but building its program failed. */
  readonly internal: boolean
}

export interface CompileOptions {
  readonly environment: Environment
  /** The allowed result types. An empty list allows any type. */
  readonly returns: readonly CelType[]
  /** Whether the expression can use `authorizer`. Default true. */
  readonly authorizer?: boolean
  /** Whether the expression can construct `Object` and `JSONPatch` values. Default false. */
  readonly patches?: boolean
}

/** Selects the variables that expressions can reference. */
interface CompilerOptions {
  readonly params: boolean
  readonly composed: boolean
  readonly types?: { readonly object?: DeclType | undefined; readonly params?: DeclType | undefined }
}

/** The CEL type name of a policy's `variables`. */
const VARIABLES = 'kubernetes.variables'

/** Compiles the expressions of one policy or webhook (`apiserver: pkg/admission/plugin/cel: CompositedCompiler`). */
export class ExpressionCompiler {
  readonly #names: Readonly<Record<string, CelType>>
  readonly #authorizer: Readonly<Record<string, CelType>>
  readonly #composed = new Map<string, { readonly type: { readonly celType: CelType } }>()
  readonly #structs: ReadonlyMap<string, ObjectType>

  /**
   * @param params whether to declare `params`
   * @param composed whether to declare `variables`
   * @param types the types of `object` and `params`, if known
   */
  constructor({ params, composed, types }: CompilerOptions) {
    const object = types?.object?.celType ?? dynType
    // Callers pass `types` only when they type-check a policy to produce warnings. Upstream does not declare
    // `authorizer.requestResource` during that type check, so omit it here too.
    this.#authorizer = types === undefined ? authorizerVariables : { authorizer: authorizerVariables['authorizer']! }
    this.#names = {
      ...requestVariables,
      object,
      oldObject: object,
      ...(params && { params: types?.params?.celType ?? dynType }),
      ...(composed && { variables: structType(VARIABLES) }),
    }
    this.#structs = new Map<string, ObjectType>([
      ...objectTypes,
      ...(types?.object ? structTypes(types.object) : []),
      ...(types?.params ? structTypes(types.params) : []),
      ...(composed ? [[VARIABLES, { fields: this.#composed }] as const] : []),
    ])
  }

  compile(text: string, options: CompileOptions): Expression {
    return this.#compile(text, options).expression
  }

  /** Compiles an entry of a policy's `spec.variables`. Expressions compiled later can use it as `variables.NAME`. */
  addVariable(name: string, text: string, environment: Environment): Expression {
    const { expression, type } = this.#compile(text, { environment, returns: [] })
    this.#composed.set(name, { type: { celType: composedType(type) } })
    return expression
  }

  /** Returns the parse and type errors of an expression, without checking its result type. */
  issues(text: string, environment: Environment): string | undefined {
    return this.#check(text, { environment }).issues
  }

  #check(
    text: string,
    { environment: plain, authorizer = true, patches = false }: Omit<CompileOptions, 'returns'>,
  ): Compiled {
    const variables = new Map(Object.entries(authorizer ? { ...this.#names, ...this.#authorizer } : this.#names))
    const environment = patches ? withPatches(plain) : plain
    const messages = patches ? patchTypes : undefined
    return compileExpression(text, { environment, variables, structs: this.#structs, messages })
  }

  #compile(text: string, options: CompileOptions): { readonly expression: Expression; readonly type: CelType } {
    const { returns } = options
    const compiled = this.#check(text, options)
    const wrong = (error: string, internal = false): Expression => ({ text, program: undefined, error, internal })
    if (compiled.issues !== undefined)
      return { expression: wrong(`compilation failed: ${compiled.issues}`), type: dynType }
    const { outputType: type, program, instantiation } = compiled
    if (returns.length > 0 && !returns.some((wanted) => sameType(wanted, type))) {
      const wanted = returns.map(typeText)
      const expected = wanted.length === 1 ? wanted[0] : `one of [${wanted.join(' ')}]`
      return { expression: wrong(`must evaluate to ${expected} but got ${typeText(type)}`), type }
    }
    if (program === undefined)
      return { expression: wrong(`program instantiation failed: ${instantiation}`, true), type: dynType }
    return { expression: { text, program, error: '', internal: false }, type }
  }
}

/**
 * Converts the result type of a variable's expression to the type under which the variable is declared. Struct, opaque
 * and other special types become `dyn` (`convertCelTypeToDeclType`).
 */
function composedType(type: CelType): CelType {
  switch (type.kind) {
    case 'list':
      return listType(composedType(type.params[0]!))
    case 'map':
      return mapType(composedType(type.params[0]!), composedType(type.params[1]!))
    case 'struct':
    case 'opaque':
    case 'type':
    case 'param':
    case 'error':
      return dynType
    default:
      return type
  }
}

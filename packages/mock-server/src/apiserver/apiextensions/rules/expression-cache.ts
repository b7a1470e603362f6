import { compileExpression } from '../../../lib/cel/compile.ts'
import { estimateCost } from '../../../lib/cel/cost.ts'
import { assignTypeNames, structTypes, type DeclType } from '../../../lib/cel/decl-type.ts'
import { environmentOf } from '../../../lib/cel/environment.ts'
import type { Program } from '../../../lib/cel/evaluator.ts'
import { optionalType, typeText, type CelType } from '../../../lib/cel/types.ts'
import { onceForEach } from '../../../lib/memoize.ts'

/** Everything that the compiler reads, apart from the type of `self`. */
export interface Expression {
  readonly text: string
  /** The Kubernetes minor version whose functions the expression may use. */
  readonly minor: number
  readonly optionalOldSelf: boolean
}

/** The result of compiling one `rule` or `messageExpression` string. `program` is unset if compilation failed. */
export interface CompiledText {
  /** The compiler's error messages. */
  readonly issues?: string
  readonly instantiation?: string
  readonly outputType?: CelType
  readonly usesOldSelf?: boolean
  readonly program?: Program
  readonly maxCost?: bigint
}

/** A type of `self`, with the expressions that were compiled for it. */
interface TypeEntry {
  readonly self: DeclType
  readonly structs: ReadonlyMap<string, DeclType>
  readonly expressions: Map<string, CompiledText>
}

/** Compiles each expression once for each type of `self`. Programs keep no state, so servers can share them. */
export class ExpressionCache {
  readonly #types = new Map<string, TypeEntry>()
  readonly #maxCharacters: number
  #characters = 0

  /** @param maxCharacters the total length of the keys above which the cache is cleared */
  constructor(maxCharacters: number) {
    this.#maxCharacters = maxCharacters
  }

  /** Returns a function that compiles the expressions of one schema node. */
  compilerFor(declType: DeclType): (expression: Expression) => CompiledText {
    const type = this.#getOrCreate(this.#types, typeKey(declType), () => newTypeEntry(declType))
    return (expression) => {
      const key = JSON.stringify(expression)
      // Compile a copy. In V8, a substring keeps its parent in memory, which could be a manifest with Secrets.
      return this.#getOrCreate(type.expressions, key, () => compile(JSON.parse(key) as Expression, type))
    }
  }

  #getOrCreate<V>(entries: Map<string, V>, key: string, create: () => V): V {
    const known = entries.get(key)
    if (known !== undefined) return known
    const value = create()
    entries.set(key, value)
    this.#characters += key.length
    if (this.#characters > this.#maxCharacters) {
      this.#types.clear()
      this.#characters = 0
    }
    return value
  }
}

/** Serializes a whole type, including the size bounds that determine an expression's estimated cost. */
const typeKey: (type: DeclType) => string = onceForEach((type) => {
  const fields = [...(type.fields ?? [])].map(
    ([name, field]) => `${name}${field.required ? '!' : '?'}${typeKey(field.type)}`,
  )
  // The annotation makes it a type error to add a property to `DeclType` without adding it to the key.
  const parts: Record<keyof DeclType, string | number | undefined> = {
    celType: typeText(type.celType),
    // Field names are CEL identifiers, so they cannot contain a separator.
    fields: fields.join(' '),
    keyType: type.keyType && typeKey(type.keyType),
    elemType: type.elemType && typeKey(type.elemType),
    maxElements: type.maxElements,
    minSerializedSize: type.minSerializedSize,
  }
  return `(${Object.values(parts).join(',')})`
})

let typeCount = 0

function newTypeEntry(declType: DeclType): TypeEntry {
  // Give the type of `self` an unpredictable name, so that rules cannot depend on the name.
  const self = assignTypeNames(declType, `selfType${Date.now() % 1_000_000}${typeCount++ % 1000}`)
  return { self, structs: structTypes(self), expressions: new Map() }
}

function compile({ text, minor, optionalOldSelf }: Expression, { self, structs }: TypeEntry): CompiledText {
  const environment = environmentOf(minor)
  const variables = new Map([
    ['self', self.celType],
    ['oldSelf', optionalOldSelf ? optionalType(self.celType) : self.celType],
  ])
  const compiled = compileExpression(text, { environment, variables, structs })
  if (compiled.issues !== undefined) return { issues: compiled.issues }
  const { checked, outputType, program, instantiation } = compiled
  const usesOldSelf = checked.variables.has('oldSelf')
  if (program === undefined) return { outputType, usesOldSelf, instantiation }
  return { outputType, usesOldSelf, program, maxCost: estimateCost(checked, self).max }
}

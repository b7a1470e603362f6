import ts from 'typescript'
import { compilerOptions, type EntryPoint } from './entry-points.ts'

/**
 * Maps a path segment to the types that it leads to. A segment is `.member`, `(0)` for a parameter, `()` for a return
 * type, or `"literal"`.
 */
type Steps = Map<string, ts.Type[]>
type Step = readonly [label: string, type: ts.Type]

/**
 * The maximum number of path segments below an export. It reaches a method's nested options, and cuts off recursive
 * types.
 */
const MAX_DEPTH = 4

/**
 * The public API as a set of paths, such as `core type:Cacher .get (1)`. Paths follow the structure of the types, so
 * they do not change when a member moves to a base type or an anonymous type gets a name.
 */
export class Surface {
  readonly #checker: ts.TypeChecker
  readonly #exports = new Map<string, Steps>()
  readonly #exportedTypes = new Set<ts.Type>()

  constructor(entries: readonly Pick<EntryPoint, 'name' | 'declarations'>[], options: object = compilerOptions) {
    const files = entries.map(({ declarations }) => declarations)
    const program = ts.createProgram(files, ts.convertCompilerOptionsFromJson(options, '.').options)
    this.#checker = program.getTypeChecker()
    for (const { name, declarations } of entries) {
      const module = this.#checker.getSymbolAtLocation(program.getSourceFile(declarations)!)!
      const steps = this.#checker.getExportsOfModule(module).flatMap((symbol) => this.#meanings(symbol))
      this.#exports.set(name, group(steps))
      for (const [label, type] of steps) if (label.startsWith('type:')) this.#exportedTypes.add(type)
    }
  }

  /** Lists the API's paths, omitting any that is a prefix of another. */
  paths(): string[] {
    return [...this.#exports]
      .flatMap(([entry, steps]) => [...steps].flatMap(([label, types]) => this.#list(`${entry} ${label}`, types, 0)))
      .sort()
  }

  has(path: string): boolean {
    const [entry = '', name = '', ...labels] = path.split(' ')
    let types = this.#exports.get(entry)?.get(name)
    for (const label of labels) {
      if (types === undefined) return false
      if (label.startsWith('"') && types.flatMap(unionMembers).includes(this.#checker.getStringType())) return true
      // Accept any path below a generic type. Its shape depends on its type arguments, which are checked separately.
      if (types.some(({ flags }) => flags & ts.TypeFlags.Instantiable)) return true
      // Include members that libraries declare, because a released member may now be inherited from one.
      types = group(types.flatMap((type) => this.#steps(type, isPublic))).get(label)
    }
    return types !== undefined
  }

  #list(path: string, types: readonly ts.Type[], depth: number): string[] {
    if (depth === MAX_DEPTH || path.endsWith('"')) return [path]
    const expanded = depth === 0 ? types : types.filter((type) => !this.#isLeaf(type))
    const steps = group(expanded.flatMap((type) => this.#steps(type, isOwnPublic)))
    return steps.size === 0
      ? [path]
      : [...steps].flatMap(([label, next]) => this.#list(`${path} ${label}`, next, depth + 1))
  }

  /**
   * Whether to omit a type's members from the paths. Exported types and type arguments are listed under their own
   * names, and unexported classes are internal.
   */
  #isLeaf(type: ts.Type): boolean {
    if (type.flags & ts.TypeFlags.Instantiable) return true
    const defined = this.#checker.getNonNullableType(type)
    const symbol = defined.aliasSymbol ?? defined.getSymbol()
    if (symbol === undefined) return false
    return (
      (symbol.flags & ts.SymbolFlags.Class) !== 0 ||
      this.#exportedTypes.has(this.#checker.getDeclaredTypeOfSymbol(symbol))
    )
  }

  /** Returns one step for an export's value and one for its type. An export can have either or both. */
  #meanings(exported: ts.Symbol): Step[] {
    const checker = this.#checker
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
    const typeOnly = exported.declarations?.some(ts.isTypeOnlyExportDeclaration)
    const steps: Step[] = []
    if (symbol.flags & ts.SymbolFlags.Value && !typeOnly) steps.push([exported.name, checker.getTypeOfSymbol(symbol)])
    if (symbol.flags & ts.SymbolFlags.Type)
      steps.push([`type:${exported.name}`, checker.getDeclaredTypeOfSymbol(symbol)])
    return steps
  }

  #steps(type: ts.Type, accepts: (declaration: ts.Declaration) => boolean): Step[] {
    const checker = this.#checker
    if (type.isUnionOrIntersection()) return type.types.flatMap((member) => this.#steps(member, accepts))
    if (type.isStringLiteral()) return [[`"${encodeURI(type.value)}"`, type]]
    if (checker.isArrayLikeType(type) && type.getNumberIndexType()) return [['[]', type.getNumberIndexType()!]]
    // Members of mapped types, such as Record<Name, number>, have no declaration.
    const members = type
      .getProperties()
      .filter(({ name, declarations }) => !/^(prototype$|#)/.test(name) && (declarations?.some(accepts) ?? true))
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()]
    return [
      ...members.map((member): Step => [`.${memberName(member)}`, checker.getTypeOfSymbol(member)]),
      ...signatures
        .filter(({ declaration }) => declaration && accepts(declaration))
        .flatMap((one) => this.#callSteps(one)),
    ]
  }

  #callSteps(signature: ts.Signature): Step[] {
    const result = signature.getReturnType()
    return [
      ['()', this.#checker.getAwaitedType(result) ?? result],
      ...signature.parameters.map((parameter, index): Step => [`(${index})`, this.#checker.getTypeOfSymbol(parameter)]),
    ]
  }
}

function isPublic(declaration: ts.Declaration): boolean {
  return (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) === 0
}

function isOwnPublic(declaration: ts.Declaration): boolean {
  return isPublic(declaration) && !declaration.getSourceFile().fileName.includes('/node_modules/')
}

/** Returns a stable member name. TypeScript names symbol keys like `__@iterator@12`, with a number that varies. */
function memberName({ name }: ts.Symbol): string {
  return encodeURI(name.replace(/^__(@\w+)@\d+$/, '$1'))
}

function unionMembers(type: ts.Type): ts.Type[] {
  return type.isUnion() ? type.types : [type]
}

function group(steps: readonly Step[]): Steps {
  const grouped: Steps = new Map()
  for (const [label, type] of steps) grouped.set(label, [...(grouped.get(label) ?? []), type])
  return grouped
}

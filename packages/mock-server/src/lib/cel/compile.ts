import { check, type Checked, type CheckOptions } from './checker.ts'
import { plan, PlanError, type Program } from './evaluator.ts'
import { checkLiterals } from './literal-checks.ts'
import { parse } from './parser.ts'
import { Source } from './source.ts'
import type { CelType } from './types.ts'

/** The result of compiling an expression. */
export type Compiled =
  /** The formatted parse or type errors. */
  | { readonly issues: string }
  | {
      readonly issues?: undefined
      readonly checked: Checked
      readonly outputType: CelType
      /** The executable program. Undefined if a constant is invalid, such as a malformed regular expression. */
      readonly program: Program | undefined
      /** The error message that explains why `program` is undefined, or `''` if there is a program. */
      readonly instantiation: string
    }

/** Parses and type-checks an expression, and builds an executable program (`cel-go: Env.Compile, Env.Program`). */
export function compileExpression(text: string, options: CheckOptions): Compiled {
  const source = new Source(text)
  const failed = (): boolean => source.errors.length > 0
  const parsed = parse(source, options.environment.bindings)
  if (failed()) return { issues: source.display() }
  const checked = check(parsed, source, options)
  if (!failed()) checkLiterals(checked, source)
  if (failed()) return { issues: source.display() }
  const outputType = checked.types.get(checked.expr.id)!
  try {
    return { checked, outputType, program: plan(checked, options.environment), instantiation: '' }
  } catch (error) {
    if (!(error instanceof PlanError)) throw error
    return { checked, outputType, program: undefined, instantiation: error.message }
  }
}

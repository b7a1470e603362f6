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
      /** The program to evaluate, or undefined if planning failed because of an invalid constant. */
      readonly program: Program | undefined
      /** The planning error, or `''` if there was none. */
      readonly instantiation: string
    }

/** Parses, checks and plans an expression (`cel-go: Env.Compile, Env.Program`). */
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

import { goQuote } from '@freshread/core/apiserver'
import { CostLimitExceeded } from '../../lib/cel/evaluation.ts'
import type { Program } from '../../lib/cel/evaluator.ts'
import { CelError, CelMap, isError, type Value } from '../../lib/cel/values.ts'
import type { Expression } from './compiler.ts'

/*
 * Evaluates the expressions of a policy or a webhook (`apiserver: pkg/admission/plugin/cel: activation.go`).
 */

/** The total CEL cost that a list of expressions, such as a policy's validations, may use for one request. */
export const REQUEST_BUDGET = 10_000_000
/** The CEL cost budget that the `matchConditions` of one policy or webhook share. */
export const CONDITIONS_BUDGET: number = REQUEST_BUDGET / 4
/** The maximum CEL cost of evaluating a single expression. */
const CALL_LIMIT = 1_000_000

/** Thrown when expressions exceed their total cost budget. */
export class OutOfBudget extends Error {
  constructor() {
    super('validation failed due to running out of cost budget, no further validation rules will be run')
  }
}

/** The result of an expression: a value or an error message. */
export type Outcome =
  | { readonly value: Value; readonly error?: undefined }
  | { readonly value?: undefined; readonly error: string }

/** The variables for an evaluation. */
export interface Inputs {
  readonly values: ReadonlyMap<string, Value>
  /** The policy's `spec.variables` by name. */
  readonly variables: ReadonlyMap<string, Expression>
}

/**
 * Evaluates expressions in order, and charges their cost to `budget`. An `undefined` entry is skipped, and its outcome
 * is `undefined`.
 *
 * @throws OutOfBudget
 * @returns the outcomes and the remaining budget
 */
export function evaluateAll(
  expressions: readonly (Expression | undefined)[],
  { values, variables }: Inputs,
  budget: number,
): { readonly outcomes: readonly (Outcome | undefined)[]; readonly budget: number } {
  let left = budget
  const spend = (cost: number): void => {
    left -= cost
    if (left < 0) throw new OutOfBudget()
  }
  let composed = 0
  const known = new Map(values)
  known.set('variables', new ComposedVariables(variables, known, (cost) => (composed += cost)))
  const outcomes = expressions.map((expression): Outcome | undefined => {
    if (expression === undefined) return undefined
    if (expression.program === undefined) return { error: `compilation error: ${expression.error}` }
    const { value, cost } = run(expression.program, known)
    spend(composed)
    composed = 0
    spend(cost)
    if (!isError(value)) return { value }
    return { error: `expression '${expression.text}' resulted in error: ${value.message}` }
  })
  return { outcomes, budget: left }
}

function run(program: Program, values: ReadonlyMap<string, Value>): { readonly value: Value; readonly cost: number } {
  try {
    return program.evaluate(values, CALL_LIMIT)
  } catch (error) {
    if (!(error instanceof CostLimitExceeded)) throw error
    return { value: new CelError(error.message), cost: error.cost }
  }
}

/** The variables of a policy, each evaluated on first use. */
class ComposedVariables extends CelMap {
  readonly #variables: ReadonlyMap<string, Expression>
  readonly #values: ReadonlyMap<string, Value>
  readonly #spend: (cost: number) => void
  readonly #results = new Map<string, Value>()

  constructor(
    variables: ReadonlyMap<string, Expression>,
    values: ReadonlyMap<string, Value>,
    spend: (cost: number) => void,
  ) {
    super()
    this.#variables = variables
    this.#values = values
    this.#spend = spend
  }

  override get size(): number {
    return this.#variables.size
  }

  override find(name: Value): Value | undefined {
    if (typeof name !== 'string') return undefined
    const variable = this.#variables.get(name)
    if (variable === undefined) return undefined
    return this.#results.getOrInsertComputed(name, () => this.#evaluate(name, variable))
  }

  override keys(): Iterable<Value> {
    return this.#variables.keys()
  }

  #evaluate(name: string, { program, error }: Expression): Value {
    if (program === undefined) return new CelError(`composited variable ${goQuote(name)} fails to compile: ${error}`)
    const { value, cost } = run(program, this.#values)
    this.#spend(cost)
    if (!isError(value)) return value
    return new CelError(`composited variable ${goQuote(name)} fails to evaluate: ${value.message}`)
  }
}

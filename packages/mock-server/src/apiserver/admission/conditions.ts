import { aggregateMessage } from '@freshread/core/apiserver'
import { storedExpressions } from '../../lib/cel/environment.ts'
import { boolType } from '../../lib/cel/types.ts'
import type { Expression, ExpressionCompiler } from '../expressions/compiler.ts'
import { CONDITIONS_BUDGET, evaluateAll, OutOfBudget, type Inputs } from '../expressions/evaluation.ts'
import { jsonOf, untypedValue } from '../expressions/json-value.ts'
import { stringAt, type Fields } from '../resources/fields.ts'

/** A compiled entry of `matchConditions`. */
export interface Condition {
  readonly name: string
  readonly expression: Expression
}

/** Compiles the `matchConditions` of a policy or a webhook. */
export function compileConditions(conditions: readonly Fields[], compiler: ExpressionCompiler): readonly Condition[] {
  return conditions.map((condition) => ({
    name: stringAt(condition, 'name'),
    expression: compiler.compile(stringAt(condition, 'expression'), {
      environment: storedExpressions,
      returns: [boolType],
    }),
  }))
}

/**
 * Whether all match conditions of a policy or a webhook are true. If one condition is false, evaluation errors in the
 * others are ignored (`apiserver: pkg/admission/plugin/webhook/matchconditions: matcher.go`).
 */
export function conditionsHold(
  conditions: readonly Condition[],
  { values, variables }: Inputs,
): { readonly hold: boolean; readonly error?: string } {
  if (conditions.length === 0) return { hold: true }
  // As upstream does, override two variables for match conditions: `namespaceObject` is null, and `request.resource` has
  // the API version that the client requested.
  const request = jsonOf(values.get('request')!) as Fields
  const unconverted = untypedValue({ ...request, resource: request['requestResource'] })
  const inputs = { variables, values: new Map([...values, ['namespaceObject', null], ['request', unconverted]]) }
  try {
    const { outcomes } = evaluateAll(
      conditions.map(({ expression }) => expression),
      inputs,
      CONDITIONS_BUDGET,
    )
    if (outcomes.some((outcome) => outcome!.value === false)) return { hold: false }
    const errors = outcomes.flatMap((outcome) => outcome!.error ?? [])
    return errors.length === 0 ? { hold: true } : { hold: false, error: aggregateMessage(errors) }
  } catch (error) {
    if (!(error instanceof OutOfBudget)) throw error
    return { hold: false, error: error.message }
  }
}

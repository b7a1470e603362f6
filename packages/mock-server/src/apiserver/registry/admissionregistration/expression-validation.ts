import { duplicate, internalFieldError, invalid, required, tooMany, type FieldError } from '@freshread/core/apiserver'
import { environmentFor, type Preexisting } from '../../../lib/cel/environment.ts'
import { boolType } from '../../../lib/cel/types.ts'
import { stringAt, type Fields } from '../../resources/fields.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'
import { ExpressionCompiler, type Expression } from '../../expressions/compiler.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const MAX_CONDITIONS = 64

/** Converts a CEL expression's compile error, if any, to a field error. */
export function expressionErrors(
  path: string,
  { text, error, internal }: Expression,
  shown: string = text,
): FieldError[] {
  if (error === '') return []
  return [internal ? internalFieldError(path, error) : invalid(path, shown, error)]
}

/**
 * Validates the `matchConditions` of a policy or a webhook.
 *
 * @param params whether the expressions may use the `params` variable
 * @param preexisting the expressions that are already stored. These may use CEL functions that are not allowed in new
 *   expressions.
 */
export function validateMatchConditions(
  path: string,
  conditions: readonly Fields[],
  params: boolean,
  preexisting: Preexisting,
): FieldError[] {
  if (conditions.length === 0) return []
  const errors = conditions.length > MAX_CONDITIONS ? [tooMany(path, conditions.length, MAX_CONDITIONS)] : []
  const compiler = new ExpressionCompiler({ params, composed: false })
  const names = conditions.map((condition) => stringAt(condition, 'name'))
  const repeated = duplicateIndexes(names)
  for (const [i, condition] of conditions.entries()) {
    const at = `${path}[${i}]`
    const name = names[i]!
    const text = stringAt(condition, 'expression').trim()
    if (text === '') errors.push(required(`${at}.expression`, ''))
    else {
      const compiled = compiler.compile(text, { environment: environmentFor(text, preexisting), returns: [boolType] })
      errors.push(...expressionErrors(`${at}.expression`, compiled))
    }
    errors.push(...(name === '' ? [required(`${at}.name`, '')] : qualifiedName(`${at}.name`, name)))
    if (name !== '' && repeated.has(i)) errors.push(duplicate(`${at}.name`, name))
  }
  return errors
}

import { invalid, notSupported, required, utf8Length, type FieldError } from '@freshread/core/apiserver'
import { environmentFor, type Preexisting } from '../../../lib/cel/environment.ts'
import { isIdentifier } from '../../../lib/cel/escaping.ts'
import { boolType, listType, nullType, stringType } from '../../../lib/cel/types.ts'
import { fieldsAt, isSet, stringAt, type Fields } from '../../resources/fields.ts'
import { supported } from '../validation/admission-rules.ts'
import { qualifiedName } from '../../../lib/validation/names.ts'
import type { ExpressionCompiler } from '../../expressions/compiler.ts'
import { appliedType, operationType } from '../../expressions/patch-types.ts'
import { expressionErrors } from './expression-validation.ts'

const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge']
const MAX_ANNOTATION_BYTES = 5 * 1024

/**
 * The validation rules for a mutation, keyed by its `patchType`:
 * - `field` names the mutation's field that must hold the CEL expression.
 * - `other` names the field of the other patch type, which must be unset.
 * - `returns` is the type that the expression must return.
 */
const MUTATIONS = {
  ApplyConfiguration: { field: 'applyConfiguration', other: 'jsonPatch', returns: appliedType },
  JSONPatch: { field: 'jsonPatch', other: 'applyConfiguration', returns: listType(operationType) },
} as const

/**
 * Validates a policy's CEL expressions. Call `variable()` for each of the policy's variables first, because the other
 * expressions may refer to them.
 */
export class PolicyExpressions {
  readonly #compiler: ExpressionCompiler
  readonly #stored: Preexisting

  constructor(compiler: ExpressionCompiler, stored: Preexisting) {
    this.#compiler = compiler
    this.#stored = stored
  }

  variable(path: string, variable: Fields): FieldError[] {
    const [name, text] = [stringAt(variable, 'name'), stringAt(variable, 'expression')]
    const errors: FieldError[] = []
    if (name.trim() === '') errors.push(required(`${path}.name`, 'name is not specified'))
    else if (!isIdentifier(name)) errors.push(invalid(`${path}.name`, name, 'must be a valid CEL identifier'))
    if (text.trim() === '') return [...errors, required(`${path}.expression`, 'expression is not specified')]
    const compiled = this.#compiler.addVariable(name, text, environmentFor(text, this.#stored))
    return [...errors, ...expressionErrors(`${path}.expression`, compiled)]
  }

  validation(path: string, validation: Fields): FieldError[] {
    const errors: FieldError[] = []
    const text = stringAt(validation, 'expression')
    if (text.trim() === '') errors.push(required(`${path}.expression`, 'expression is not specified'))
    else {
      const compiled = this.#compiler.compile(text, {
        environment: environmentFor(text, this.#stored),
        returns: [boolType],
      })
      errors.push(...expressionErrors(`${path}.expression`, compiled))
    }
    const [message, messageExpression] = [stringAt(validation, 'message'), stringAt(validation, 'messageExpression')]
    if (messageExpression !== '' && messageExpression.trim() === '') {
      errors.push(invalid(`${path}.messageExpression`, messageExpression, 'must be non-empty if specified'))
    } else if (messageExpression !== '') {
      const compiled = this.#compiler.compile(messageExpression, {
        environment: environmentFor(messageExpression, this.#stored),
        returns: [stringType],
        authorizer: false,
      })
      errors.push(...expressionErrors(`${path}.messageExpression`, compiled))
    }
    if (message !== '' && message.trim() === '')
      errors.push(invalid(`${path}.message`, message, 'must be non-empty if specified'))
    else if (/[\n\r]/.test(message.trim()))
      errors.push(invalid(`${path}.message`, message, 'must not contain line breaks'))
    return [...errors, ...supported(path, validation, 'reason', REASONS)]
  }

  /** Validates one entry of `spec.mutations` (`validateMutation`). */
  mutation(path: string, mutation: Fields): FieldError[] {
    const type = stringAt(mutation, 'patchType')
    if (type === '') return [required(`${path}.patchType`, '')]
    if (!Object.hasOwn(MUTATIONS, type)) return [notSupported(`${path}.patchType`, type, Object.keys(MUTATIONS))]
    const { field, other, returns } = MUTATIONS[type as keyof typeof MUTATIONS]
    const errors: FieldError[] = []
    const wanted = fieldsAt(mutation, field)
    const at = `${path}.${field}`
    const text = stringAt(wanted, 'expression')
    if (wanted === undefined) errors.push(required(at, `must be specified when patchType is ${type}`))
    else if (text.trim() === '') errors.push(required(`${at}.expression`, ''))
    else {
      const environment = environmentFor(text, this.#stored)
      const compiled = this.#compiler.compile(text.trim(), { environment, returns: [returns], patches: true })
      errors.push(...expressionErrors(`${at}.expression`, compiled))
    }
    if (!isSet(mutation, other)) return errors
    return [...errors, invalid(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${type}`)]
  }

  annotation(path: string, annotation: Fields, policy: string): FieldError[] {
    const [key, text] = [stringAt(annotation, 'key'), stringAt(annotation, 'valueExpression')]
    const errors =
      policy === ''
        ? [invalid(`${path}.key`, key, 'requires metadata.name be non-empty')]
        : qualifiedName(`${path}.key`, `${policy}/${key}`)
    const trimmed = text.trim()
    const at = `${path}.valueExpression`
    if (trimmed === '') return [...errors, required(at, 'valueExpression is not specified')]
    if (utf8Length(trimmed) > MAX_ANNOTATION_BYTES)
      return [...errors, required(at, `must not exceed ${MAX_ANNOTATION_BYTES} bytes in length`)]
    const compiled = this.#compiler.compile(trimmed, {
      environment: environmentFor(text, this.#stored),
      returns: [stringType, nullType],
    })
    return [...errors, ...expressionErrors(at, compiled, text)]
  }
}

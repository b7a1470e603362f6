import type { KubeObject } from '@freshread/core'
import { utf8Length } from '@freshread/core/apiserver'
import { storedExpressions } from '../../lib/cel/environment.ts'
import { boolType, nullType, stringType, type CelType } from '../../lib/cel/types.ts'
import type { Value } from '../../lib/cel/values.ts'
import { ExpressionCompiler, type Expression } from '../expressions/compiler.ts'
import { evaluateAll, OutOfBudget, REQUEST_BUDGET, type Outcome } from '../expressions/evaluation.ts'
import { fieldsAt, listAt, stringAt, type Fields } from '../resources/fields.ts'
import { compileConditions, conditionsHold, type Condition } from './conditions.ts'

/** A failed validation of a policy. */
export interface Denial {
  readonly message: string
  /** The validation's `reason`, such as `Forbidden`; `''` if it specifies none. */
  readonly reason: string
  /** The index of the failed validation in the policy's `spec.validations`. */
  readonly index: number
}

/** An evaluated entry of a policy's `auditAnnotations`. */
export interface PolicyAnnotation {
  readonly key: string
  readonly value: string
}

/** The maximum size of the result of a `messageExpression`, in bytes. */
const MAX_MESSAGE_BYTES = 5 * 1024

/** A ValidatingAdmissionPolicy, compiled (`apiserver: pkg/admission/plugin/policy/validating: validator.go`). */
export class CompiledPolicy {
  readonly #ignoresErrors: boolean
  readonly #variables: ReadonlyMap<string, Expression>
  readonly #conditions: readonly Condition[]
  readonly #validations: readonly Fields[]
  readonly #expressions: readonly Expression[]
  readonly #messages: readonly (Expression | undefined)[]
  readonly #annotationKeys: readonly string[]
  readonly #annotations: readonly Expression[]

  constructor(policy: KubeObject) {
    const spec = fieldsAt(policy, 'spec')
    const compiler = new ExpressionCompiler({ params: fieldsAt(spec, 'paramKind') !== undefined, composed: true })
    const compile = (text: string, returns: readonly CelType[], authorizer = true): Expression =>
      compiler.compile(text, { environment: storedExpressions, returns, authorizer })
    this.#ignoresErrors = stringAt(spec, 'failurePolicy') === 'Ignore'
    this.#variables = new Map(
      listAt(spec, 'variables').map((variable) => {
        const name = stringAt(variable, 'name')
        return [name, compiler.addVariable(name, stringAt(variable, 'expression'), storedExpressions)]
      }),
    )
    this.#conditions = compileConditions(listAt(spec, 'matchConditions'), compiler)
    this.#validations = listAt(spec, 'validations')
    this.#expressions = this.#validations.map((validation) => compile(stringAt(validation, 'expression'), [boolType]))
    this.#messages = this.#validations.map((validation) => {
      const text = stringAt(validation, 'messageExpression')
      return text === '' ? undefined : compile(text, [stringType], false)
    })
    const annotations = listAt(spec, 'auditAnnotations')
    this.#annotationKeys = annotations.map((annotation) => stringAt(annotation, 'key'))
    this.#annotations = annotations.map((annotation) =>
      compile(stringAt(annotation, 'valueExpression'), [stringType, nullType]),
    )
  }

  /**
   * Evaluates the policy for one write.
   *
   * @param values the variables that expressions can reference
   * @returns a denial for each failed validation, the audit annotations, and the errors from evaluating those annotations
   */
  evaluate(values: ReadonlyMap<string, Value>): {
    readonly denials: readonly Denial[]
    readonly errors: readonly Denial[]
    readonly annotations: readonly PolicyAnnotation[]
  } {
    const inputs = { values, variables: this.#variables }
    const failed = (messages: readonly string[], index = 0): Denial[] =>
      this.#ignoresErrors ? [] : messages.map((message) => ({ message, reason: '', index }))
    const none = { denials: [], errors: [], annotations: [] }
    const conditions = conditionsHold(this.#conditions, inputs)
    if (conditions.error !== undefined) return { ...none, denials: failed([conditions.error]) }
    if (!conditions.hold) return none
    try {
      const { outcomes, budget } = evaluateAll(this.#expressions, inputs, REQUEST_BUDGET)
      const messages = this.#evaluateMessages(inputs, budget)
      const denials = outcomes.flatMap((outcome, i): readonly Denial[] => {
        if (outcome!.error !== undefined) return failed([outcome!.error], i)
        if (typeof messages === 'string') return failed([`failed messageExpression: ${messages}`], i)
        return outcome!.value === true ? [] : [this.#denial(i, messages[i])]
      })
      const annotationOutcomes = evaluateAll(this.#annotations, inputs, REQUEST_BUDGET).outcomes
      const annotations = annotationOutcomes.flatMap((outcome, i) => {
        const value = typeof outcome!.value === 'string' ? outcome!.value.trim() : ''
        return value === '' ? [] : [{ key: this.#annotationKeys[i]!, value }]
      })
      return { denials, errors: failed(annotationOutcomes.flatMap((outcome) => outcome!.error ?? [])), annotations }
    } catch (error) {
      if (!(error instanceof OutOfBudget)) throw error
      return { ...none, denials: failed([error.message]) }
    }
  }

  /** Returns the result of each validation's `messageExpression`, or an error message if the cost budget runs out. */
  #evaluateMessages(
    inputs: Parameters<typeof evaluateAll>[1],
    budget: number,
  ): readonly (Outcome | undefined)[] | string {
    try {
      return evaluateAll(this.#messages, inputs, budget).outcomes
    } catch (error) {
      if (!(error instanceof OutOfBudget)) throw error
      return error.message
    }
  }

  #denial(index: number, made: Outcome | undefined): Denial {
    const validation = this.#validations[index]!
    const text = typeof made?.value === 'string' ? made.value.trim() : ''
    const usable = utf8Length(text) <= MAX_MESSAGE_BYTES && !text.includes('\n')
    const message =
      (usable && text) ||
      stringAt(validation, 'message').trim() ||
      `failed expression: ${stringAt(validation, 'expression').trim()}`
    return { message, reason: stringAt(validation, 'reason'), index }
  }
}
